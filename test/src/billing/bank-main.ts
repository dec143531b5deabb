/** A worker that transfers money between accounts. It reports to the test on stdout. */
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

const ACCOUNTS = 20;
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
    ? new pg.Pool({ host, port: Number(port), user: 'postgres' }).on('error', () => undefined)
    : createPool({ socketPath: join(host, 'socket'), user: 'root', database: 'test' });
const options = { takeoverAfterMs: 1000, onRefused: () => report({ type: 'refused' }) };
const fence =
  pool instanceof pg.Pool ? createPostgresFence(pool, options) : createMySqlFence(pool, options);
const client = await connect(endpoints, { callTimeoutMs: 30_000 });

async function balanceOf(account: number): Promise<number> {
  const sql = `SELECT balance FROM accounts WHERE id = ${account}`;
  const rows = pool instanceof pg.Pool ? (await pool.query(sql)).rows : (await pool.query(sql))[0];
  return (rows as [{ balance: number }])[0].balance;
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

/** Reads outside the transaction and checks no signal: only the fence prevents a lost update. */
async function transfer(id: string, from: number, to: number, locks: HeldLocks): Promise<void> {
  const source = sourceOf(locks, from);
  const amount = 1 + random.below(100);
  await fence.raise(source);
  const [debited, credited] = [(await balanceOf(from)) - amount, (await balanceOf(to)) + amount];
  mayFreeze('before', to);
  await fence.write(source, async (db: Queries) => {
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
      .catch((error: unknown) => report({ type: 'failed', error: String(error) }));
    await pause(random.below(100));
  }
}

await Promise.all([0, 1].map(keepTransferring));
