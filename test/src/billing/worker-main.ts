/** A billing worker that also reads and writes keys. It reports to the test on stdout. */
import { setTimeout as pause } from 'node:timers/promises';
import { connect, RaftdError, type Tick } from '@raftd/client';
import { createFence } from '@raftd/fencing/postgres';
import pg from 'pg';

import { Random } from '../random.js';
import type { WorkerEvent } from './system.js';

const [name = '', endpoints = '', host = '', port = '', seed = ''] = process.argv.slice(2);
const report = (event: WorkerEvent): boolean => process.stdout.write(`${JSON.stringify(event)}\n`);
const monotonicMs = (): number => Number(process.hrtime.bigint()) / 1e6;

let freezeBeforeWrite = false;
process.stdin.on('data', (data) => {
  freezeBeforeWrite = String(data).endsWith('before\n');
});
process.stdin.on('end', () => process.exit());

const pool = new pg.Pool({ host, port: Number(port), user: 'postgres' });
pool.on('error', (error) => process.emitWarning(error));
const fence = createFence(pool, {
  idleTimeoutMs: 2000,
  onRefused: () => report({ type: 'refused' }),
});
const client = await connect(endpoints, { callTimeoutMs: 30_000 });

/** Checks no signal, and the table has no unique index: only the fence prevents double charges. */
async function bill({ leadership, scheduledAt }: Tick): Promise<void> {
  await fence.raise(leadership);
  const due = 'SELECT id FROM customers EXCEPT SELECT customer FROM charges WHERE tick = $1';
  for (const { id } of (await pool.query(due, [scheduledAt])).rows) {
    if (freezeBeforeWrite) {
      freezeBeforeWrite = false;
      report({ type: 'frozen' });
      process.kill(process.pid, 'SIGSTOP');
    }
    await fence.write(leadership, (db) =>
      db.query('INSERT INTO charges VALUES ($1, $2)', [scheduledAt, id]),
    );
  }
  report({ type: 'billed', tickMs: scheduledAt.getTime(), wallMs: Date.now() });
}

async function useKeys(random: Random): Promise<never> {
  for (let count = 0; ; count += 1) {
    await pause(random.below(100));
    const id = `${name}/${count}`;
    const key = `history/${random.below(3)}`;
    const isPut = random.below(2) === 0;
    const request = isPut ? { operation: 'put', value: id } : { operation: 'get' };
    const line = { process: name, key, ...request, call: monotonicMs() };
    // Reported before the call, so that a killed worker leaves a write with an unknown outcome.
    if (isPut) report({ type: 'operation', id, line });
    try {
      const result = isPut ? await client.put(key, id).then(() => ({})) : await read(key);
      report({ type: 'operation', id, line: { ...line, result, return: monotonicMs() } });
    } catch (error) {
      if (!(error instanceof RaftdError)) throw error;
      if (error.class !== 'indeterminate') report({ type: 'operation', id, line: undefined });
    }
  }
}

async function read(key: string): Promise<object> {
  const record = await client.get(key);
  if (record === undefined) return { found: false };
  return { found: true, value: record.valueText, version: record.version };
}

const schedule = { cron: '*/2 * * * * *', missed: 'all', retries: Infinity, ttlMs: 3000 } as const;
await Promise.all([client.schedule('billing', schedule, bill), useKeys(new Random(Number(seed)))]);
