import { createHash } from 'node:crypto';
import type { Connection, RowDataPacket } from 'mysql2/promise';
import type { Grant } from '../grant.js';
import { type Maximum, parseMaximum } from '../rule.js';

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

export async function readMaximum(
  connection: Connection,
  lock: string,
  locking: '' | 'LOCK IN SHARE MODE' | 'FOR UPDATE' = '',
): Promise<Maximum | undefined> {
  const sql = `SELECT CAST(token AS CHAR), HEX(holder) FROM raftd_fence WHERE id = ? ${locking}`;
  const options = { sql, rowsAsArray: true, nestTables: false };
  const [[row]] = await connection.execute<RowDataPacket[]>(options, [idOf(lock)]);
  return row && parseMaximum(lock, String(row[0]), Buffer.from(String(row[1]), 'hex').toString());
}

/** Takes an exclusive row lock on the stored token. A missing row is first created with token 0. */
export async function lockMaximum(
  connection: Connection,
  lock: string,
): Promise<Maximum | undefined> {
  const sql = "INSERT INTO raftd_fence VALUES (?, ?, 0, '') ON DUPLICATE KEY UPDATE token = token";
  await connection.execute(sql, [idOf(lock), Buffer.from(lock)]);
  return await readMaximum(connection, lock, 'FOR UPDATE');
}

export async function storeMaximum(connection: Connection, grant: Grant): Promise<void> {
  const values = [String(grant.token), Buffer.from(grant.holder), idOf(grant.lock)];
  await connection.execute('UPDATE raftd_fence SET token = ?, holder = ? WHERE id = ?', values);
}

function idOf(lock: string): Buffer {
  return createHash('sha256').update(lock).digest();
}
