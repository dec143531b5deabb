import { randomInt, randomUUID } from 'node:crypto';

import { type Client, connect, type Locks } from '@raftd/client';
import { createFence } from '@raftd/fencing/postgres';
import { startPostgres } from '@raftd/scripts';
import pg from 'pg';

import type { Context } from './context.js';
import { LoadGenerator } from './load/generator.js';
import { RUN_MANY } from './one-node.js';
import { parallel } from './parallel.js';
import { format } from './report/figures.js';
import { BASELINE, startRaftd } from './systems/raftd.js';
import type { Cluster } from './systems/system.js';
import { passRetention } from './throughput.js';

const ACCOUNTS = 1_000;
const BALANCE = 1_000_000;
const WORKERS = 16;
const MANY_LOCKS = 100;
const ADVISORY_LOCKS = 'SELECT pg_advisory_xact_lock(id) FROM unnest($1::int[]) AS id';

/** Runs `work` in a transaction, with the locks of these accounts. */
type Locked = (
  worker: number,
  accounts: number[],
  work: (db: Connection) => Promise<unknown>,
) => Promise<unknown>;

/** Connects for one turn, because a process with clients of several clusters raises no token. */
type Side = (clients: Client[]) => Promise<Locked>;

interface Row {
  readonly workers: number;
  run(locked: Locked, worker: number): Promise<unknown>;
}

const ROWS: Readonly<Record<string, Row>> = {
  'Update of one account': { workers: 1, run: (locked) => update(locked, 1) },
  [`${WORKERS} transfers at a time`]: {
    workers: WORKERS,
    run: (locked) => transfer(locked, 0, ACCOUNTS),
  },
  'One transfer at a time': { workers: 1, run: (locked) => transfer(locked, 0, ACCOUNTS) },
  [`${WORKERS} clients, 20 accounts`]: {
    workers: WORKERS,
    run: (locked, worker) => transfer(locked, worker, 20),
  },
  [`Update of ${MANY_LOCKS} accounts`]: { workers: 1, run: (locked) => update(locked, MANY_LOCKS) },
};

interface Library {
  readonly connect: typeof connect;
  readonly createFence: typeof createFence;
}

interface Connection {
  query(sql: string, values: unknown[]): Promise<{ rows: unknown[] }>;
}

/**
 * Compares raftd's locks and a guarded write with advisory locks and a plain transaction.
 * `baseline` is another checkout's `bin/raftd.js`. It runs with its own client and guard.
 */
export async function measureTransfers(context: Context, baseline?: string): Promise<void> {
  await using single = await startRaftd({ isSingle: true });
  await using three = await startRaftd();
  await using old =
    baseline === undefined ? undefined : await startRaftd({ isSingle: true, bin: baseline });
  await using oldThree = baseline === undefined ? undefined : await startRaftd({ bin: baseline });
  await using server = await startPostgres();
  const pools: pg.Pool[] = [];
  const openBank = async (): Promise<pg.Pool> => {
    const pool = await createBank(server.url, `bank${pools.length}`);
    pools.push(pool);
    return pool;
  };
  const guarded = async (cluster: Cluster): Promise<Side> => {
    await using load = new LoadGenerator(cluster);
    await passRetention(load, RUN_MANY);
    const { addresses, clientModule } = await cluster.target();
    const library = await libraryOf(clientModule);
    const schema = `bank${pools.length}`;
    const fence = library.createFence(await openBank(), { schema });
    // The banks share this process, so each needs names of its own for the raise before a body.
    const prefix = `${schema}/account/`;
    await fence.protect('accounts', { prefix, column: 'id' });
    await fence.protect('transfers', { prefix });
    return async (clients) => {
      while (clients.length < WORKERS) clients.push(await library.connect(addresses));
      return (worker, accounts, work) => {
        const client = clients[worker] as Client;
        const names = accounts.map((id) => `${prefix}${id}`);
        const locks = names.length === 1 ? client.lock(names[0] as string) : client.locks(names);
        return (locks as Locks).run((held) => fence.write(held, work));
      };
    };
  };
  try {
    // An older guard raises only if it has protected a table before any newer one.
    const oldSide = old && (await guarded(old));
    const advisory = withAdvisoryLocks(await openBank());
    await compare(context, {
      raftd: await guarded(single),
      ...(oldSide !== undefined && { [BASELINE]: oldSide }),
      'raftd, three nodes': await guarded(three),
      ...(oldThree !== undefined && { [`${BASELINE}, three nodes`]: await guarded(oldThree) }),
      'PostgreSQL advisory locks': () => Promise.resolve(advisory),
    });
    for (const pool of pools) {
      const sum = await pool.query<{ sum: string }>('SELECT sum(balance) FROM accounts');
      const change = Number(sum.rows[0]?.sum) - ACCOUNTS * BALANCE;
      if (change !== 0) throw new Error(`the total of the accounts changed by ${change}`);
    }
  } finally {
    await Promise.all(pools.map((it) => it.end()));
  }
}

async function libraryOf(clientModule: string | undefined): Promise<Library> {
  if (clientModule === undefined) return { connect, createFence };
  const load = (path: string): Promise<Library> => import(new URL(path, clientModule).href);
  return { ...(await load(clientModule)), ...(await load('../../fencing/dist/postgres.js')) };
}

async function createBank(connectionString: string, schema: string): Promise<pg.Pool> {
  const options = `-c search_path=${schema}`;
  const pool = new pg.Pool({ connectionString, options, max: WORKERS, idleTimeoutMillis: 0 });
  await pool.query(`CREATE SCHEMA ${schema};
    CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL);
    CREATE TABLE transfers (id text PRIMARY KEY, payer int, payee int, cents int);
    INSERT INTO accounts SELECT generate_series(0, ${ACCOUNTS - 1}), ${BALANCE}`);
  // end() resolves before the connections have closed, so they may see the server stop.
  return pool.on('error', () => undefined);
}

function withAdvisoryLocks(pool: pg.Pool): Locked {
  return async (_, accounts, work) => {
    const db = await pool.connect();
    try {
      await db.query('BEGIN');
      await db.query(ADVISORY_LOCKS, [accounts.toSorted((a, b) => a - b)]);
      await work(db);
      await db.query('COMMIT');
    } finally {
      db.release();
    }
  };
}

/** Computes the new balances in the client, so that overlapping transfers change the total. */
function transfer(locked: Locked, worker: number, accounts: number): Promise<unknown> {
  const [id, cents, payer] = [randomUUID(), randomInt(1, 100), randomInt(accounts)];
  const payee = (payer + randomInt(1, accounts)) % accounts;
  return locked(worker, [payer, payee], async (db) => {
    await db.query('SELECT FROM transfers WHERE id = $1', [id]);
    const { rows } = await db.query('SELECT * FROM accounts WHERE id IN ($1, $2)', [payer, payee]);
    for (const account of rows as { id: number; balance: number }[]) {
      const balance = account.balance + (account.id === payer ? -cents : cents);
      await db.query('UPDATE accounts SET balance = $2 WHERE id = $1', [account.id, balance]);
    }
    await db.query('INSERT INTO transfers VALUES ($1, $2, $3, $4)', [id, payer, payee, cents]);
  });
}

function update(locked: Locked, count: number): Promise<unknown> {
  const first = randomInt(ACCOUNTS - count);
  const ids = Array.from({ length: count }, (_, at) => first + at);
  return locked(0, ids, (db) =>
    db.query('UPDATE accounts SET balance = balance WHERE id = ANY ($1)', [ids]),
  );
}

/** The variants take turns in every round, so that machine noise affects them all. */
async function compare(
  { figures, rounds, measureMs, printProgress }: Context,
  sides: Readonly<Record<string, Side>>,
): Promise<void> {
  for (const [name, row] of Object.entries(ROWS)) {
    for (let round = 0; round < rounds; round += 1) {
      for (const [system, side] of Object.entries(sides)) {
        const clients: Client[] = [];
        await using stack = new AsyncDisposableStack();
        stack.defer(async () => void (await Promise.all(clients.map((it) => it.close()))));
        const locked = await side(clients);
        await perSecond(locked, row, (round === 0 ? 5 : 1) * measureMs);
        const rate = await perSecond(locked, row, 5 * measureMs);
        figures.add('transfers', name, system, rate);
        printProgress(`${name}: ${system}: ${format(rate)} per second`);
      }
    }
  }
}

async function perSecond(locked: Locked, { workers, run }: Row, ms: number): Promise<number> {
  const start = performance.now();
  let count = 0;
  await parallel(workers, workers, async (worker) => {
    for (; performance.now() < start + ms; count += 1) await run(locked, worker);
  });
  return (count * 1000) / (performance.now() - start);
}
