// Ends the transactions of an older leader that keep a new one waiting. InnoDB shows who holds a
// lock only while another transaction waits for it, so this needs a second connection.

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection, ConnectionOptions, Pool, RowDataPacket } from 'mysql2/promise';
import type { Grant } from '../grant.js';
import { hasCode } from '../sql/errors.js';
import type { Session } from '../sql/libraries.js';
import { BUSY_FACTOR, fenceBusy } from '../takeover.js';
import { isPool, sessionOf } from './connection.js';
import { readMaximum } from './records.js';

/** InnoDB refreshes its list of transactions only if nobody has read it for 100 ms. */
const POLL_MS = 110;
/** A lock wait timeout, a deadlock, and the statement timeouts of MariaDB and MySQL. */
const WAIT_FAILED = ['1205', '1213', '1969', '3024'];

const CONNECTION_OPTIONS = [
  ...['host', 'port', 'socketPath', 'localAddress', 'ssl', 'connectTimeout'],
  ...['user', 'password', 'password2', 'password3', 'authPlugins', 'enableCleartextPlugin'],
];

/** The statements that wait with one grant, which share one second connection. */
interface Wait {
  /** A comment that identifies the statements in the server's process list. */
  readonly marker: string;
  count: number;
  isOver: boolean;
  timer?: NodeJS.Timeout;
  /** Set before the statements are cancelled. */
  blocker?: string;
}

export class Takeover {
  readonly #db: Pool | Connection;
  readonly #afterMs: number;
  readonly #waits = new Map<string, Wait>();

  constructor(db: Pool | Connection, afterMs: number) {
    this.#db = db;
    this.#afterMs = afterMs;
  }

  /** Runs a statement that locks the stored token. Throws FENCE_BUSY if it stays blocked. */
  async lock(session: Session, grant: Grant, sql: string): Promise<void> {
    const key = `${grant.token} ${grant.lock}`;
    const known = this.#waits.get(key);
    const wait = known?.isOver === false ? known : this.#start(key, grant);
    wait.count += 1;
    try {
      await session(`${wait.marker} ${sql}`);
    } catch (error) {
      if (wait.blocker === undefined && !hasCode(error, ...WAIT_FAILED)) throw error;
      throw fenceBusy(grant, wait.blocker ?? 'another transaction, until the wait failed', error);
    } finally {
      wait.count -= 1;
      if (wait.count === 0) {
        clearTimeout(wait.timer);
        wait.isOver = true;
        if (this.#waits.get(key) === wait) this.#waits.delete(key);
      }
    }
  }

  #start(key: string, grant: Grant): Wait {
    const wait: Wait = { marker: `/* raftd ${randomUUID()} */`, count: 0, isOver: false };
    this.#waits.set(key, wait);
    wait.timer = setTimeout(() => {
      // If this fails, the statements wait until the server's lock wait timeout.
      this.#intervene(wait, grant).catch((error: unknown) => {
        wait.blocker ??= `another transaction, which could not be inspected: ${String(error)}`;
        wait.isOver = true;
      });
    }, this.#afterMs);
    return wait;
  }

  async #intervene(wait: Wait, grant: Grant): Promise<void> {
    const giveUpAtMs = performance.now() + (BUSY_FACTOR - 1) * this.#afterMs;
    const connection = await this.#connect();
    try {
      await connection.query('SET SESSION TRANSACTION ISOLATION LEVEL READ UNCOMMITTED');
      const ended = new Set<number>();
      for (; !wait.isOver; await sleep(POLL_MS * (1 + Math.random()))) {
        const before = ended.size;
        const blocker = await endOlder(connection, wait.marker, grant, ended);
        if (blocker === undefined || ended.size > before) continue;
        if (performance.now() < giveUpAtMs) continue;
        wait.blocker = blocker;
        wait.isOver = true;
        for (const { id } of await waiters(connection, wait.marker)) {
          await connection.query(`KILL QUERY ${Number(id)}`);
        }
      }
    } finally {
      await connection.end().catch(() => connection.destroy());
    }
  }

  /** The pool cannot supply this connection, because all of its own may be waiting. */
  async #connect(): Promise<Connection> {
    const db = this.#db;
    const pooled = isPool(db) && (db.pool.config as { connectionConfig?: object }).connectionConfig;
    const config = (pooled || db.config) as Record<string, unknown>;
    const names = [
      ...CONNECTION_OPTIONS,
      ...(typeof config['stream'] === 'function' ? ['stream'] : []),
    ];
    const options = names.filter((name) => config[name]).map((name) => [name, config[name]]);
    const { createConnection } = await import('mysql2/promise');
    const connection = await createConnection(Object.fromEntries(options) as ConnectionOptions);
    return connection.on('error', () => undefined);
  }
}

/**
 * Kills the connections that hold the lock with a token below the grant's, and adds them to
 * `ended`. Returns a description of them, or undefined if the holders are not older.
 */
async function endOlder(
  connection: Connection,
  marker: string,
  grant: Grant,
  ended: Set<number>,
): Promise<string | undefined> {
  const [waiter] = await waiters(connection, marker);
  if (waiter === undefined) return undefined;
  let problem = '';
  const note = (error: unknown): number[] => {
    if (!hasCode(error, '1094')) problem = `: ${(error as Error).message}`;
    return [];
  };
  const table = `\`${String(waiter['db']).replaceAll('`', '``')}\`.raftd_fence`;
  const holders = await holdersFor(connection, Number(waiter['id']), table).catch(note);
  // This read sees uncommitted tokens, so no holder found above can have a higher one.
  const stored = await readMaximum(sessionOf(connection), grant.lock, '', table);
  if (stored === undefined || stored.token >= grant.token) return undefined;
  for (const id of holders.filter((it) => !ended.has(it))) {
    await connection.query(`KILL CONNECTION ${id}`).then(() => ended.add(id), note);
  }
  const where = holders.length === 0 ? '' : ` on connection ${holders.join(', ')}`;
  const blocker = `token ${stored.token} (holder ${stored.holder})${where}`;
  return `${blocker}, which could not be ended${problem}`;
}

/** A user sees its own connections without any privilege. */
async function waiters(connection: Connection, marker: string): Promise<RowDataPacket[]> {
  const sql = 'SELECT id AS id, db AS db FROM information_schema.processlist WHERE INSTR(info, ?)';
  return await rows(connection, `${sql} AND id <> CONNECTION_ID()`, [marker]);
}

/** Returns the connections whose transactions hold the lock that connection `waiter` waits for. */
async function holdersFor(
  connection: Connection,
  waiter: number,
  table: string,
): Promise<number[]> {
  const isMariaDb = /MariaDB/.test((await sessionOf(connection)('SELECT VERSION()')) ?? '');
  const waits = isMariaDb
    ? `SELECT requesting_trx_id AS waiter, blocking_trx_id AS holder, blocking_lock_id AS lock_id
        FROM information_schema.innodb_lock_waits`
    : `SELECT requesting_engine_transaction_id AS waiter, blocking_engine_transaction_id AS holder,
        blocking_engine_lock_id AS lock_id FROM performance_schema.data_lock_waits`;
  // The list is current only if it contains this very statement. In an old list, a connection may
  // have moved on to another transaction.
  const nonce = randomUUID();
  await connection.query('START TRANSACTION');
  await connection.query(`SELECT 1 FROM ${table} LIMIT 1`);
  const found = await rows(
    connection,
    `/* ${nonce} */ SELECT h.trx_mysql_thread_id AS id, waits.holder = 0 AS unnamed,
      COUNT(*) AS locks
    FROM information_schema.innodb_trx self, information_schema.innodb_trx w, (${waits}) waits,
      information_schema.innodb_trx h
    WHERE self.trx_mysql_thread_id = CONNECTION_ID() AND INSTR(self.trx_query, '${nonce}')
      AND w.trx_mysql_thread_id = ${waiter} AND waits.waiter = w.trx_id AND h.trx_id = waits.holder
      AND h.trx_rows_locked > 0 AND NOT h.trx_requested_lock_id <=> waits.lock_id
    GROUP BY 1, 2`,
  ).finally(() => connection.query('COMMIT'));
  // MariaDB gives id 0 to every transaction that has only read, as a worker of an earlier release
  // may have. They are all holders only if there are as many of them as blocking locks.
  const unnamed = found.filter((row) => row['unnamed']).length;
  const holders = found.filter((row) => !row['unnamed'] || row['locks'] === unnamed);
  return holders.map((row) => Number(row['id']));
}

async function rows(db: Connection, sql: string, values?: unknown[]): Promise<RowDataPacket[]> {
  return (await db.query<RowDataPacket[]>(sql, values))[0];
}
