import { randomUUID } from 'node:crypto';
import type { Connection, RowDataPacket } from 'mysql2/promise';
import { queryWithout } from '../sql/mysql2-rows.js';
import { sessionOf } from './connection.js';

/** A connection whose statement is waiting for a lock. */
export interface Waiter {
  readonly id: number;
  readonly database: string;
}

/**
 * Returns the connections whose statement contains `marker`. A user sees its own connections
 * without any privilege. In MySQL, the lists in `information_schema` cannot replace this one: they
 * fail while any running statement contains binary data or an emoji.
 */
export async function waiters(db: Connection, marker: string): Promise<Waiter[]> {
  // Without FULL, the list has only the first 100 characters, which a tracer's comment can fill.
  return (await rows(db, 'SHOW FULL PROCESSLIST'))
    .filter((row) => String(row['Info']).includes(marker))
    .map((row) => ({ id: Number(row['Id']), database: String(row['db']) }));
}

/** Returns the connections whose transactions hold the lock that connection `waiter` waits for. */
export async function holdersFor(db: Connection, waiter: number, table: string): Promise<number[]> {
  const isMariaDb = /MariaDB/.test((await sessionOf(db)('SELECT VERSION()')) ?? '');
  const found = await (isMariaDb ? inMariaDb(db, waiter, table) : inMySql(db, waiter));
  return found.map((row) => Number(row['id']));
}

function inMySql(db: Connection, waiter: number): Promise<RowDataPacket[]> {
  return rows(
    db,
    `SELECT DISTINCT h.processlist_id AS id FROM performance_schema.data_lock_waits waits
    JOIN performance_schema.data_locks l ON l.engine_lock_id = waits.blocking_engine_lock_id
    JOIN performance_schema.threads w ON w.thread_id = waits.requesting_thread_id
    JOIN performance_schema.threads h ON h.thread_id = waits.blocking_thread_id
    WHERE w.processlist_id = ${waiter} AND l.lock_status = 'GRANTED'
      AND h.thread_id <> w.thread_id`,
  );
}

async function inMariaDb(db: Connection, waiter: number, table: string): Promise<RowDataPacket[]> {
  // The list of transactions is current only if it contains this very statement, which therefore
  // needs a transaction. In an old list, a connection may have moved on to another one.
  const nonce = randomUUID();
  await db.query('START TRANSACTION');
  await db.query(`SELECT 1 FROM ${table} LIMIT 1`);
  const found = await rows(
    db,
    `/* ${nonce} */ SELECT h.trx_mysql_thread_id AS id, h.trx_id = 0 AS unnamed, COUNT(*) AS locks
    FROM information_schema.innodb_lock_waits waits
    JOIN information_schema.innodb_trx w ON w.trx_id = waits.requesting_trx_id
    JOIN information_schema.innodb_trx h ON h.trx_id = waits.blocking_trx_id
    JOIN information_schema.innodb_trx self ON self.trx_mysql_thread_id = CONNECTION_ID()
    WHERE w.trx_mysql_thread_id = ${waiter} AND INSTR(self.trx_query, '${nonce}')
      AND h.trx_rows_locked > 0 AND NOT h.trx_requested_lock_id <=> waits.blocking_lock_id
    GROUP BY 1, 2`,
  ).finally(() => db.query('COMMIT'));
  // All transactions that have only read have id 0, and one of them, such as a backup, may hold the
  // lock. They count as holders only if their number equals that of the blocking locks.
  const unnamed = found.filter((row) => Number(row['unnamed']) === 1);
  return found.filter((row) => !unnamed.includes(row) || Number(row['locks']) === unnamed.length);
}

async function rows(db: Connection, sql: string): Promise<RowDataPacket[]> {
  return (await queryWithout(['rowsAsArray', 'nestTables', 'typeCast'], db, sql))[0];
}
