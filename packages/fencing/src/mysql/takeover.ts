// Ends the transactions of an older leader that keep a new one waiting. InnoDB shows who holds a
// lock only while another transaction waits for it, so this needs a second connection.

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection, Pool, PoolConnection } from 'mysql2/promise';
import type { Grant } from '../grant.js';
import type { Maximum } from '../rule.js';
import { hasCode } from '../sql/errors.js';
import type { SqlSession } from '../sql/libraries.js';
import { ignoreErrorEvents } from '../sql/patches/patch.js';
import { CLOSE_AFTER_MS } from '../sql/spare-connection.js';
import { BUSY_FACTOR, fenceBusy } from '../takeover.js';
import { coreOf, openSimilarPool, sessionOf } from './connection.js';
import { holdersFor, waiters } from './lock-holders.js';
import { guardMark, hex, idOf, quoteName, readMaximum, refusalMark } from './fence-table.js';

/** MariaDB refreshes its list of transactions only if nobody has read it for 100 ms. */
const POLL_MS = 110;
/** With `innodb_snapshot_isolation`, MariaDB cannot lock a row that is newer than the snapshot. */
export const RECORD_CHANGED = '1020';
/**
 * The errors of a failed wait for a lock: a changed record, a lock wait timeout, a deadlock, and
 * the statement timeouts of MariaDB and MySQL.
 */
const WAIT_FAILED = [RECORD_CHANGED, '1205', '1213', '1969', '3024'];

const PRIVILEGES =
  'This user needs PROCESS (MariaDB) or SELECT on performance_schema (MySQL), and must be the ' +
  'same user or have CONNECTION ADMIN';

/** The statements that wait with one grant, which share one second connection. */
interface Wait {
  /** A comment that identifies the statements in the server's process list. */
  readonly marker: string;
  /** The number of statements that are waiting. */
  count: number;
  /** True once the statements have finished or the guard has given up on the takeover. */
  isOver: boolean;
  timer?: NodeJS.Timeout;
  /**
   * Describes what blocks the statements, for the FENCE_BUSY error. It is set before they are
   * cancelled.
   */
  blocker?: string;
}

/** Runs the statements that lock stored tokens, and ends older transactions that block them. */
export class Takeover {
  readonly #db: Pool | Connection;
  readonly #afterMs: number;
  /** The current waits, by token and lock name. */
  readonly #waits = new Map<string, Wait>();

  constructor(db: Pool | Connection, afterMs: number) {
    this.#db = db;
    this.#afterMs = afterMs;
  }

  /** Runs a statement that locks the stored token. Throws FENCE_BUSY if it stays blocked. */
  async lock(session: SqlSession, grant: Grant, sql: string): Promise<void> {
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
        wait.blocker ??=
          `another transaction, which could not be inspected: ${String(error)}. ` +
          'The guard must be able to open one more connection';
        wait.isOver = true;
      });
    }, this.#afterMs);
    return wait;
  }

  /** Kills older holders' connections, and ends the wait if it stays blocked for too long. */
  async #intervene(wait: Wait, grant: Grant): Promise<void> {
    const giveUpAtMs = performance.now() + (BUSY_FACTOR - 1) * this.#afterMs;
    // The application's pool cannot supply a connection, because all of them may be waiting.
    const own = await openSimilarPool(this.#db);
    let connection: PoolConnection | undefined;
    try {
      connection = await own.getConnection();
      ignoreErrorEvents(coreOf(connection));
      const ended = new Set<number>();
      for (; !wait.isOver; await sleep(POLL_MS * (1 + Math.random()))) {
        const before = ended.size;
        const blocker = await endOlder(connection, wait.marker, grant, ended);
        if (blocker === undefined || ended.size > before) continue;
        if (performance.now() < giveUpAtMs) continue;
        wait.blocker = blocker;
        wait.isOver = true;
        for (const { id } of await waiters(connection, wait.marker)) {
          await connection.query(`KILL QUERY ${id}`);
        }
      }
    } finally {
      connection?.release();
      sleep(CLOSE_AFTER_MS)
        .then(() => own.end())
        .catch(() => connection?.destroy());
    }
  }
}

/**
 * Reads uncommitted rows. The settings are queued together with each read, because the listeners of
 * the application's pool may still be changing the session.
 */
function uncommittedSessionOf(connection: Connection): SqlSession {
  const settings = [
    'SET autocommit = 1',
    'SET SESSION TRANSACTION ISOLATION LEVEL READ UNCOMMITTED',
  ];
  return async (sql) => (await Promise.all([...settings, sql].map(sessionOf(connection)))).at(-1);
}

/**
 * Kills the connections that hold the lock with a token below the grant's or the stored one, and
 * adds them to `ended`. Returns a description of the blockers, or undefined if they are not older.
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
    if (!hasCode(error, '1094')) problem = `: ${(error as Error).message}. ${PRIVILEGES}`;
    return [];
  };
  const end = async (ids: readonly number[]): Promise<string> => {
    for (const id of ids.filter((it) => !ended.has(it))) {
      await connection.query(`KILL CONNECTION ${id}`).then(() => ended.add(id), note);
    }
    const where = ids.length === 0 ? '' : ` on connection ${ids.join(', ')}`;
    return `${where}, which could not be ended${problem}`;
  };
  const session = uncommittedSessionOf(connection);
  const table = `${quoteName(waiter.database)}.raftd_fence`;
  const refused =
    await session(`SELECT IS_USED_LOCK(${refusalMark('id', 'token', hex(waiter.database))})
    FROM ${table} WHERE id = ${idOf(grant.lock)}`);
  const readOlder = async (): Promise<Maximum | undefined> => {
    const found = await readMaximum(session, grant.lock, '', table);
    return found !== undefined && found.token < grant.token ? found : undefined;
  };
  // A needless search would keep MariaDB's list of transactions stale for other takeovers.
  if (refused === undefined && (await readOlder()) === undefined) return undefined;
  const holders = await holdersFor(connection, waiter.id, table).catch(note);
  if (holders.includes(Number(refused))) return `a stale token${await end([Number(refused)])}`;
  // This read sees uncommitted tokens, so no holder found above can have a higher one.
  const stored = await readOlder();
  if (stored === undefined) return undefined;
  const marks = holders.map((id) => session(`SELECT IS_USED_LOCK(${guardMark(String(id))})`));
  const owners = await Promise.all(marks);
  const guards = holders.filter((id, at) => owners[at] === String(id));
  if (guards.length === 0 && holders.length > 0) {
    return `connection ${holders.join(', ')}, which has locked table raftd_fence without a token`;
  }
  return `token ${stored.token} (holder ${stored.holder})${await end(guards)}`;
}
