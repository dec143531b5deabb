import { createHash } from 'node:crypto';
import type { Grant } from '../grant.js';
import { type Maximum, parseMaximum } from '../rule.js';
import type { Session } from '../sql/libraries.js';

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

/** Values are written in hexadecimal instead of bound, because libraries bind differently. */
export async function readMaximum(
  session: Session,
  lock: string,
  locking: '' | 'LOCK IN SHARE MODE' = '',
  table = 'raftd_fence',
): Promise<Maximum | undefined> {
  const columns = "CONCAT(token, ' ', HEX(holder)) AS maximum";
  const row = await session(`SELECT ${columns} FROM ${table} WHERE id = ${idOf(lock)} ${locking}`);
  const [token, holder = ''] = row?.split(' ') ?? [];
  if (token === undefined) return undefined;
  return parseMaximum(lock, token, Buffer.from(holder, 'hex').toString());
}

/**
 * Returns the statement that takes an exclusive lock on the stored token. If the grant's token is
 * higher, the statement also stores it, with an empty holder. A successor can thus always tell
 * whether the transaction that blocks it is older.
 */
export function lockExclusive(grant: Grant): string {
  return `INSERT INTO ${newRow(grant)} ON DUPLICATE KEY UPDATE
    holder = IF(token < ${grant.token}, '', holder), token = GREATEST(token, ${grant.token})`;
}

/**
 * Returns the statement that takes a shared lock on the stored token. Unlike a locking read, it
 * gives the transaction an id in MariaDB, by which a successor can find it.
 */
export function lockShared(grant: Grant): string {
  return `INSERT IGNORE INTO ${newRow(grant)}`;
}

export async function storeHolder(session: Session, { lock, holder }: Grant): Promise<void> {
  await session(`UPDATE raftd_fence SET holder = ${hex(holder)} WHERE id = ${idOf(lock)}`);
}

function newRow({ lock, token }: Grant): string {
  return `raftd_fence VALUES (${idOf(lock)}, ${hex(lock)}, ${token}, '')`;
}

function idOf(lock: string): string {
  return `X'${createHash('sha256').update(lock).digest('hex')}'`;
}

function hex(text: string): string {
  return `X'${Buffer.from(text).toString('hex')}'`;
}
