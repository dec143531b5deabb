import { createFence as createPostgresFence } from '@raftd/fencing/postgres';
import { createFence as createRedisFence } from '@raftd/fencing/redis';
import { startPostgres, startRedis } from '@raftd/scripts';
import { Redis } from 'ioredis';
import pg from 'pg';

import { rounded } from './rounded.js';

/** Median latency of one write at a time, without and with the guard. */
export interface FencingRow {
  readonly store: string;
  readonly plainMs: number;
  readonly guardedMs: number;
  readonly ratio: number;
}

type Write = () => Promise<unknown>;
type Compare = (store: string, plain: Write, guarded: Write) => Promise<void>;

const GRANT = { lock: 'billing', token: 2n ** 48n, holder: '0123456789abcdef0123456789abcdef' };
const VALUE = 'x'.repeat(256);
const WARM_UP_WRITES = 1_000;

export async function measureFencing(
  seconds: number,
  print: (line: string) => void,
): Promise<FencingRow[]> {
  const rows: FencingRow[] = [];
  const compare: Compare = async (store, plain, guarded) => {
    const [plainMs = 0, guardedMs = 0] = await medians([plain, guarded], seconds);
    const ratio = rounded(guardedMs / plainMs);
    rows.push({ store, plainMs: rounded(plainMs), guardedMs: rounded(guardedMs), ratio });
    print(`${store}: ${rounded(plainMs)} ms, guarded ${rounded(guardedMs)} ms, ratio ${ratio}`);
  };
  await measurePostgres(compare);
  await measureRedis(compare);
  return rows;
}

/** The writes alternate, so that other load on the machine affects them equally. */
async function medians(writes: readonly Write[], seconds: number): Promise<number[]> {
  for (let count = 0; count < WARM_UP_WRITES; count += 1) for (const write of writes) await write();
  const sides = writes.map((write) => ({ write, times: [] as number[] }));
  const end = performance.now() + seconds * 1000;
  do {
    for (const { write, times } of sides) {
      const start = performance.now();
      await write();
      times.push(performance.now() - start);
    }
  } while (performance.now() < end);
  return sides.map(({ times }) => times.sort((a, b) => a - b)[times.length >> 1] ?? 0);
}

async function measurePostgres(compare: Compare): Promise<void> {
  await using server = await startPostgres();
  const pool = new pg.Pool({ connectionString: server.url });
  // end() resolves before the connections have closed, so they may see the server stop.
  pool.on('error', () => undefined);
  try {
    await pool.query('CREATE TABLE charges (id bigserial PRIMARY KEY, value text)');
    const fence = createPostgresFence(pool);
    const insert = (client: pg.ClientBase): Promise<unknown> =>
      client.query('INSERT INTO charges (value) VALUES ($1)', [VALUE]);
    const plain: Write = async () => {
      const client = await pool.connect();
      try {
        await client.query('BEGIN');
        await insert(client);
        await client.query('COMMIT');
      } finally {
        client.release();
      }
    };
    await compare('postgres', plain, () => fence.write(GRANT, insert));
  } finally {
    await pool.end();
  }
}

async function measureRedis(compare: Compare): Promise<void> {
  await using server = await startRedis();
  const redis = new Redis(server.url);
  try {
    const fence = createRedisFence(redis);
    const plain: Write = () => redis.set('charge', VALUE);
    const guarded: Write = () => fence.write(GRANT, [['SET', 'charge', VALUE]]);
    await compare('redis, appendfsync always', plain, guarded);
    await redis.config('SET', 'appendonly', 'no');
    await compare('redis, appendonly no', plain, guarded);
  } finally {
    redis.disconnect();
  }
}
