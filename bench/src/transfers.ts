import { randomInt, randomUUID } from 'node:crypto';

import { connect } from '@raftd/client';
import { createFence } from '@raftd/fencing/postgres';
import { startPostgres } from '@raftd/scripts';
import pg from 'pg';

import type { Context } from './context.js';
import { parallel } from './parallel.js';
import { format } from './report/figures.js';
import { startRaftd } from './systems/raftd.js';

const ACCOUNTS = 1_000;
const BALANCE = 1_000_000;
const WORKERS = 16;
const ROWS = { [`${WORKERS} at a time`]: WORKERS, 'One at a time': 1 };
const ADVISORY_LOCKS = 'SELECT pg_advisory_xact_lock($1), pg_advisory_xact_lock($2)';

type Transfer = (payer: number, payee: number) => Promise<unknown>;
/** The prefix of one side's tables. */
type Side = 'guarded' | 'plain';

interface Connection {
  query(sql: string, values: unknown[]): Promise<{ rows: unknown[] }>;
}

/** Compares two raftd locks and a guarded write with two advisory locks and a plain transaction. */
export async function measureTransfers(context: Context): Promise<void> {
  await using cluster = await startRaftd();
  await using client = await connect((await cluster.target()).addresses);
  await using server = await startPostgres();
  const pool = new pg.Pool({ connectionString: server.url, max: WORKERS, idleTimeoutMillis: 0 });
  // end() resolves before the connections have closed, so they may see the server stop.
  pool.on('error', () => undefined);
  try {
    const sides: readonly Side[] = ['guarded', 'plain'];
    for (const side of sides) await createTables(pool, side);
    const fence = createFence(pool);
    await fence.protect('guarded_accounts', { prefix: 'account/', column: 'id' });
    await fence.protect('guarded_transfers', { prefix: 'account/' });
    await compare(context, {
      'raftd locks and guard': (payer, payee) =>
        client
          .locks([`account/${payer}`, `account/${payee}`])
          .run((locks) => fence.write(locks, (db) => pay(db, 'guarded', payer, payee))),
      'PostgreSQL advisory locks': (payer, payee) => payUnderAdvisoryLocks(pool, payer, payee),
    });
    for (const side of sides) {
      const sum = await pool.query<{ sum: string }>(`SELECT sum(balance) FROM ${side}_accounts`);
      const change = Number(sum.rows[0]?.sum) - ACCOUNTS * BALANCE;
      if (change !== 0) throw new Error(`the total of the ${side} accounts changed by ${change}`);
    }
  } finally {
    await pool.end();
  }
}

async function createTables(pool: pg.Pool, side: Side): Promise<void> {
  await pool.query(`
    CREATE TABLE ${side}_accounts (id int PRIMARY KEY, balance int NOT NULL);
    CREATE TABLE ${side}_transfers (id text PRIMARY KEY, payer int, payee int, cents int);
    INSERT INTO ${side}_accounts SELECT generate_series(0, ${ACCOUNTS - 1}), ${BALANCE}`);
}

async function payUnderAdvisoryLocks(pool: pg.Pool, payer: number, payee: number): Promise<void> {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    await db.query(ADVISORY_LOCKS, [Math.min(payer, payee), Math.max(payer, payee)]);
    await pay(db, 'plain', payer, payee);
    await db.query('COMMIT');
  } finally {
    db.release();
  }
}

/** Computes the new balances in the client, so that overlapping transfers change the total. */
async function pay(db: Connection, side: Side, payer: number, payee: number): Promise<void> {
  const [id, cents] = [randomUUID(), randomInt(1, 100)];
  const [accounts, transfers] = [`${side}_accounts`, `${side}_transfers`];
  await db.query(`SELECT FROM ${transfers} WHERE id = $1`, [id]);
  const { rows } = await db.query(`SELECT * FROM ${accounts} WHERE id IN ($1, $2)`, [payer, payee]);
  for (const account of rows as { id: number; balance: number }[]) {
    const balance = account.balance + (account.id === payer ? -cents : cents);
    await db.query(`UPDATE ${accounts} SET balance = $2 WHERE id = $1`, [account.id, balance]);
  }
  await db.query(`INSERT INTO ${transfers} VALUES ($1, $2, $3, $4)`, [id, payer, payee, cents]);
}

/** The sides take turns in every round, so that machine noise affects both. */
async function compare(
  { figures, rounds, measureMs, say }: Context,
  sides: Readonly<Record<string, Transfer>>,
): Promise<void> {
  for (const transfer of Object.values(sides)) await perSecond(transfer, WORKERS, 10 * measureMs);
  for (const [row, workers] of Object.entries(ROWS)) {
    for (let round = 0; round < rounds; round += 1) {
      for (const [system, transfer] of Object.entries(sides)) {
        const rate = await perSecond(transfer, workers, measureMs);
        figures.add('transfers', row, system, rate);
        say(`${row}: ${system}: ${format(rate)} transfers/s`);
      }
    }
  }
}

async function perSecond(transfer: Transfer, workers: number, ms: number): Promise<number> {
  const start = performance.now();
  let count = 0;
  await parallel(workers, workers, async () => {
    for (; performance.now() < start + ms; count += 1) {
      const payer = randomInt(ACCOUNTS);
      await transfer(payer, (payer + randomInt(1, ACCOUNTS)) % ACCOUNTS);
    }
  });
  return (count * 1000) / (performance.now() - start);
}
