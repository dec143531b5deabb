/** A worker that transfers money and pays interest. It reports to the test on stdout. */
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { connect, type HeldLocks } from '@raftd/client';
import { createFence as createMySqlFence } from '@raftd/fencing/mysql';
import { createFence as createPostgresFence, type GrantSource } from '@raftd/fencing/postgres';
import { createPool } from 'mysql2/promise';
import pg from 'pg';

import { Random } from '../random.js';
import type { FreezePoint, WorkerEvent } from './system.js';

interface Queries {
  query(sql: string): Promise<unknown>;
}

interface Account {
  readonly balance: number;
  readonly interest_at: number;
}

type Work = (db: Queries) => Promise<void>;

const ACCOUNTS = 20;
const INTEREST_BATCH = 5;
/** Fewer than the concurrent transfers. */
const CONNECTIONS = 2;
const LANES = [0, 1, 2];
const LEVELS = ['read committed', 'repeatable read', 'serializable'] as const;
const [name = '', endpoints = '', host = '', port = '', seed = '', dialect, checks] =
  process.argv.slice(2);
const report = (event: WorkerEvent): boolean => process.stdout.write(`${JSON.stringify(event)}\n`);
const random = new Random(Number(seed));

let freezePoint = 'never';
createInterface(process.stdin)
  .on('line', (line) => (freezePoint = line))
  .on('close', () => process.exit());

const pool =
  dialect === 'postgres'
    ? new pg.Pool({ host, port: Number(port), user: 'postgres', max: CONNECTIONS }).on(
        'error',
        () => undefined,
      )
    : createPool({
        socketPath: join(host, 'socket'),
        user: 'root',
        database: 'test',
        connectionLimit: CONNECTIONS,
      });
const options = { takeoverAfterMs: 1000, onRefused: () => report({ type: 'refused' }) };
const fence =
  pool instanceof pg.Pool ? createPostgresFence(pool, options) : createMySqlFence(pool, options);
// With this, each body begins with a raise of all its locks.
if (checks === 'all') await fence.protect('transfers', { prefix: 'account/' });
const orm =
  pool instanceof pg.Pool
    ? (await import('drizzle-orm/node-postgres')).drizzle(pool)
    : (await import('drizzle-orm/mysql2')).drizzle(pool);
const client = await connect(endpoints, { callTimeoutMs: 30_000 });

async function read(db: Queries, account: number): Promise<Account> {
  const result = await db.query(`SELECT * FROM accounts WHERE id = ${account}`);
  return (Array.isArray(result) ? result[0] : (result as pg.QueryResult).rows)[0];
}

/** Runs a transaction at any isolation level, and repeats it after a serialization failure. */
async function transact(by: 'write' | 'check', source: GrantSource, work: Work): Promise<void> {
  const isolation = random.pick(LEVELS);
  const checked = async (tx: { execute(sql: string): Promise<unknown> }): Promise<void> => {
    await fence.check(source, tx);
    await work({ query: (sql) => tx.execute(sql) });
  };
  try {
    if (by === 'write') await fence.write(source, work, { isolation });
    else await orm.transaction(checked, { isolationLevel: isolation });
  } catch (error) {
    const { code, cause } = error as { code?: string; cause?: { code?: string } };
    if (isolation !== 'serializable' || (code ?? cause?.code) !== '40001') throw error;
    await transact(by, source, work);
  }
}

function reportFailure(error: Error): void {
  report({ type: 'failed', error: `${error} ${error.cause ?? ''}` });
}

function mayFreeze(point: FreezePoint, account: number): void {
  if (freezePoint !== point) return;
  freezePoint = 'never';
  report({ type: 'frozen', account });
  process.kill(process.pid, 'SIGSTOP');
}

/** Bare tokens do not know of their loss, so that only the database can refuse them. */
function sourceOf(locks: HeldLocks, from: number): GrantSource {
  const tokens = [...locks].map(({ election, token, holder }) => ({ election, token, holder }));
  if (checks === 'one') return tokens.filter(({ election }) => election === `account/${from}`);
  return random.pick([locks, locks.get(`account/${from}`), tokens, tokens]);
}

/** Locks no row and checks no signal: only the fence prevents a lost update. */
async function transfer(id: string, from: number, to: number, locks: HeldLocks): Promise<void> {
  const source = sourceOf(locks, from);
  const amount = 1 + random.below(100);
  const balances = async (db: Queries): Promise<number[]> => [
    (await read(db, from)).balance - amount,
    (await read(db, to)).balance + amount,
  ];
  const readsFirst = checks === 'one' || random.below(2) === 0;
  if (checks === 'one') await fence.raise(source);
  const early = readsFirst ? await balances(pool) : undefined;
  mayFreeze('before', to);
  await transact(random.pick(['write', 'check'] as const), source, async (db) => {
    const [debited, credited] = early ?? (await balances(db));
    await db.query(`UPDATE accounts SET balance = ${debited} WHERE id = ${from}`);
    mayFreeze('inside', to);
    await db.query(`UPDATE accounts SET balance = ${credited} WHERE id = ${to}`);
    await db.query(`INSERT INTO transfers VALUES ('${id}', ${from}, ${to}, ${amount})`);
  });
  report({ type: 'transferred', id, accounts: [from, to] });
}

async function keepTransferring(lane: number): Promise<never> {
  for (let count = 0; ; count += 1) {
    const from = random.below(ACCOUNTS);
    const to = (from + 1 + random.below(ACCOUNTS - 1)) % ACCOUNTS;
    // A short TTL would be a fault of its own on a busy machine.
    const ttlMs = freezePoint === 'never' ? 10_000 : 3000;
    await client
      .locks([`account/${from}`, `account/${to}`])
      .run({ ttlMs }, (locks) => transfer(`${name}/${lane}/${count}`, from, to, locks))
      .catch(reportFailure);
    await pause(random.below(100));
  }
}

/** The nightly job. Interest is a transfer without a payer. */
async function payInterest(job: GrantSource, night: number): Promise<void> {
  for (let first = 0; first < ACCOUNTS; first += INTEREST_BATCH) {
    const ids = Array.from({ length: INTEREST_BATCH }, (_, at) => first + at);
    const work: Work = async (db) => {
      for (const id of ids) {
        const { balance, interest_at } = await read(db, id);
        if (interest_at >= night) continue;
        await db.query(
          `UPDATE accounts SET balance = ${balance + 1}, interest_at = ${night} WHERE id = ${id}`,
        );
        await db.query(`INSERT INTO transfers VALUES ('interest/${night}/${id}', NULL, ${id}, 1)`);
      }
    };
    await client.locks(ids.map((id) => `account/${id}`)).run(async (locks) => {
      if (checks === 'one') await fence.raise(locks);
      await transact('write', [job, locks], work);
    });
  }
  report({ type: 'paid interest' });
}

await Promise.all([
  ...LANES.map(keepTransferring),
  client.schedule('interest', { cron: '@every 3s' }, (tick) =>
    payInterest(tick, tick.scheduledAt.getTime() / 1000).catch(reportFailure),
  ),
]);
