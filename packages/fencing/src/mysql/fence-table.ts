import { createHash } from 'node:crypto';
import type { Grant } from '../grant.js';
import { type Maximum, parseMaximum } from '../rule.js';
import type { SqlSession } from '../sql/libraries.js';
import { resultChanged } from '../sql/results.js';

/**
 * Creates the table of fencing tokens. Lock and holder names are stored as binary, because text
 * collations may ignore case or trailing spaces.
 */
export const SCHEMA_SQL = `CREATE TABLE IF NOT EXISTS raftd_fence (
  id BINARY(32) PRIMARY KEY COMMENT 'SHA-256 of lock_name',
  lock_name BLOB NOT NULL,
  token BIGINT NOT NULL,
  holder BLOB NOT NULL
) ENGINE = InnoDB;`;

/** A lock and a token as SQL expressions. */
export interface GrantSql {
  readonly id: string;
  readonly lock: string;
  readonly token: string;
}

/**
 * Converts a grant to SQL literals. The lock is written in hexadecimal instead of being bound as a
 * parameter, because each library binds parameters differently.
 */
export function sqlOf({ lock, token }: Grant): GrantSql {
  return { id: idOf(lock), lock: hex(lock), token: String(token) };
}

/** Reads a lock's stored token and holder. Returns undefined for a new lock. */
export async function readMaximum(
  session: SqlSession,
  lock: string,
  locking: '' | 'LOCK IN SHARE MODE' = '',
  table = 'raftd_fence',
): Promise<Maximum | undefined> {
  return parseRow(lock, await session(`${maximumQuery(lock, table)} ${locking}`));
}

/** Reads the stored tokens with one statement, and without locks. */
export async function readMaxima(
  session: SqlSession,
  locks: readonly string[],
): Promise<(Maximum | undefined)[]> {
  if (locks.length === 0) return [];
  const values = locks.map((lock) => `COALESCE((${maximumQuery(lock, 'raftd_fence')}), '')`);
  const rows = (await session(`SELECT CONCAT_WS(',', ${values}) AS maxima`))?.split(',');
  return locks.map((lock, at) => parseRow(lock, rows?.[at] || undefined));
}

function maximumQuery(lock: string, table: string): string {
  return `SELECT CONCAT(token, ' ', HEX(holder)) AS maximum FROM ${table} WHERE id = ${idOf(lock)}`;
}

function parseRow(lock: string, row: string | undefined): Maximum | undefined {
  if (row === undefined) return undefined;
  if (!/^-?\d+( [\dA-F]*)?$/i.test(row)) throw resultChanged();
  const [token, holder = ''] = row.split(' ');
  return parseMaximum(lock, token, Buffer.from(holder, 'hex').toString());
}

/**
 * The name of a user-level lock that a connection takes before it locks a stored token. A successor
 * checks this user-level lock to tell a guard's transaction from any other transaction that reads
 * the fence table.
 */
export function guardMark(connectionId = 'CONNECTION_ID()'): string {
  return `CONCAT('raftd guard ', ${connectionId})`;
}

/**
 * The name of the user-level lock that marks a connection which has locked the token `stored`
 * although its own token is older. The locking statement itself takes it, because the client may
 * freeze before it learns of the refusal.
 */
export function refusalMark(id: string, stored: string, database = 'DATABASE()'): string {
  const hash = `SHA2(CONCAT(HEX(${database}), HEX(${id}), ${stored}), 256)`;
  return `CONCAT('raftd refused ', LEFT(${hash}, 40))`;
}

/**
 * Returns the statement that takes an exclusive lock on the stored token. If this token is
 * higher, the statement also stores it, with an empty holder. A successor can thus always tell
 * whether the transaction that blocks it is older.
 */
export function lockExclusive(grant: GrantSql): string {
  const { token } = grant;
  const mark = `token > ${token} AND GET_LOCK(${refusalMark('id', 'token')}, 0)`;
  return `INSERT INTO ${newRow(grant)} ON DUPLICATE KEY UPDATE
    lock_name = IF(${mark}, lock_name, lock_name),
    holder = IF(token < ${token}, '', holder), token = GREATEST(token, ${token})`;
}

/**
 * Returns a statement that fails if a transaction has locked one of the tokens. It keeps no lock,
 * and so does nothing without autocommit.
 */
export function failIfLocked(grants: readonly Grant[]): string {
  return `SELECT COUNT(*) FROM raftd_fence FORCE INDEX (PRIMARY)
    WHERE @@autocommit AND id IN (${grants.map(({ lock }) => idOf(lock))}) FOR UPDATE NOWAIT`;
}

/**
 * Returns the statement that takes a shared lock on the stored token. Unlike a locking read, it
 * gives the transaction an id in MariaDB, by which a successor can find it.
 */
export function lockShared(grant: GrantSql): string {
  return `INSERT IGNORE INTO ${newRow(grant)}`;
}

/**
 * The id of a lock's metadata row, also called its notes: a second row in the fence table, with an
 * empty name. The row's `holder` lists the protected tables. The row's `token` is the negative of
 * the last token that a guard has stored.
 */
export function metadataRowIdOf(lock: string): string {
  return `X'${digest(lock).reverse().toString('hex')}'`;
}

/**
 * Marks the session as a guard's. Otherwise the fence table's trigger would treat the metadata rows
 * and counters that the session inserts as rows of a dump (see `fenceTriggerBody`).
 */
export const MARK_OWN_ROWS = "SET @raftd_tables = '[]'";

/**
 * Stores the holders of new tokens, and updates their locks' metadata rows. The session must have
 * run `MARK_OWN_ROWS`.
 */
export async function storeHolders(session: SqlSession, grants: readonly Grant[]): Promise<void> {
  if (grants.length === 0) return;
  const holders = grants.map(({ lock, holder }) => `WHEN ${idOf(lock)} THEN ${hex(holder)}`);
  // A scan of a small table would lock the tokens of other locks.
  await session(`UPDATE raftd_fence FORCE INDEX (PRIMARY)
    SET holder = CASE id ${holders.join(' ')} END
    WHERE id IN (${grants.map(({ lock }) => idOf(lock))})`);
  const notes = grants.map(({ lock, token }) => `(${metadataRowIdOf(lock)}, '', -${token}, '')`);
  const tokens = grants.map(({ lock, token }) => `WHEN ${metadataRowIdOf(lock)} THEN -${token}`);
  await session(`INSERT INTO raftd_fence VALUES ${notes}
    ON DUPLICATE KEY UPDATE token = CASE id ${tokens.join(' ')} END`);
}

function newRow({ id, lock, token }: GrantSql): string {
  const mark = `IS_USED_LOCK(${guardMark()}) OR GET_LOCK(${guardMark()}, 0)`;
  // Release a leftover `refusalMark`: a library can end a transaction before its check does so.
  const unmark = `RELEASE_LOCK(${refusalMark(id, token)})`;
  return `raftd_fence VALUES (${id}, ${lock}, ${token}, IF(CONCAT(${mark}, ${unmark}), '', ''))`;
}

/** The SQL literal of the id of the row that stores a lock's token. */
export function idOf(lock: string): string {
  return `X'${digest(lock).toString('hex')}'`;
}

/** The SHA-256 hash of the text. */
export function digest(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}

/** Returns the text as a hexadecimal SQL literal. */
export function hex(text: string): string {
  return `X'${hexDigits(text)}'`;
}

/** Returns upper-case hexadecimal digits, as the server's HEX() does. */
export function hexDigits(text: string | Buffer): string {
  return Buffer.from(text).toString('hex').toUpperCase();
}

export function quoteName(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``;
}
