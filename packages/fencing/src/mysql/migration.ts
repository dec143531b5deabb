// The statements with which a guard or a migration installs the fence and protects tables.

import { FenceError } from '../fence-error.js';
import { MAX_NAME_LENGTH, MAX_TOKEN } from '../grant.js';
import { parseTables, parseUsers, type Protection } from '../sql/protection.js';
import {
  hexDigits,
  lockExclusive,
  notesIdOf,
  quoteName,
  refusalMark,
  SCHEMA_SQL,
} from './records.js';
import {
  CREATE_FENCE_TRIGGER,
  createTriggers,
  FENCE_TRIGGER,
  RESTORE_SQL_MODE,
  ruleOf,
  SET_SQL_MODE,
  triggerNames,
} from './triggers.js';

/** The check for other languages. It takes the same locks as the guard, but ends no transaction. */
const CREATE_CHECK = `CREATE PROCEDURE raftd_fence_check(
  given_lock TEXT CHARACTER SET utf8mb4, given_token BIGINT, given_holder TEXT CHARACTER SET utf8mb4
) SQL SECURITY INVOKER
BEGIN
  DECLARE lock_id BINARY(32) DEFAULT UNHEX(SHA2(given_lock, 256));
  DECLARE stored_token BIGINT;
  DECLARE stored_holder BLOB;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN
    ROLLBACK;
    START TRANSACTION READ ONLY;
    IF stored_token > given_token THEN
      DO RELEASE_LOCK(${refusalMark('lock_id', 'stored_token')});
    END IF;
    RESIGNAL;
  END;
  IF COALESCE(given_token, 0) = 0 THEN
    SIGNAL SQLSTATE 'RF003' SET MESSAGE_TEXT = 'TOKEN_REQUIRED: a fencing token is required';
  ELSEIF (given_token BETWEEN 1 AND ${MAX_TOKEN}
      AND CHAR_LENGTH(given_lock) BETWEEN 1 AND ${MAX_NAME_LENGTH}
      AND CHAR_LENGTH(given_holder) BETWEEN 1 AND ${MAX_NAME_LENGTH}) IS NOT TRUE THEN
    SIGNAL SQLSTATE 'RF004' SET MESSAGE_TEXT =
      'INVALID_GRANT: tokens are 1 to 2^53 - 1, and names have 1 to ${MAX_NAME_LENGTH} characters';
  END IF;
  ${lockExclusive({ id: 'lock_id', lock: 'given_lock', token: 'given_token' })};
  SELECT token, holder INTO stored_token, stored_holder FROM raftd_fence
    WHERE id = lock_id FOR UPDATE;
  IF stored_token > given_token THEN
    SIGNAL SQLSTATE 'RF001' SET MESSAGE_TEXT = 'FENCED: the lock already has a higher token';
  ELSEIF stored_holder = '' THEN
    UPDATE raftd_fence SET holder = given_holder WHERE id = lock_id;
  ELSEIF stored_holder <> CAST(given_holder AS BINARY) THEN
    SIGNAL SQLSTATE 'RF002' SET MESSAGE_TEXT = 'TOKEN_CONFLICT: the token has another holder';
  END IF;
END`;

/**
 * Returns the statements that install the fence, and protect the given tables. Run them in order on
 * one connection. Unlike `protect`, they replace the locks and users that a table had.
 */
export function migrationStatements(protection?: Protection): string[] {
  const install = [
    SET_SQL_MODE,
    SCHEMA_SQL.replace(/;$/, ''),
    'DROP PROCEDURE IF EXISTS raftd_fence_check',
    CREATE_CHECK,
  ];
  if (protection === undefined) return [...install, RESTORE_SQL_MODE];
  const { tables, locks, ...options } = protection;
  const [targets, rule] = [parseTables(tables), ruleOf(locks, parseUsers(locks, options))];
  if ('schema' in targets) {
    throw new TypeError('a MySQL script cannot list a schema: name the tables, or call protect()');
  }
  const names = [...new Set(targets.names.map(parseTableName))];
  const protectTable = (table: string): string[] => [
    ...triggerNames(table).map((name) => `DROP TRIGGER IF EXISTS ${name}`),
    ...createTriggers(table, triggerNames(table), rule),
    forgetTable(table),
    ...locks.map((lock) => recordTable(table, lock)),
  ];
  return [
    ...install,
    lockTables(names),
    `DROP TRIGGER IF EXISTS ${FENCE_TRIGGER}`,
    CREATE_FENCE_TRIGGER,
    ...names.flatMap(protectTable),
    'UNLOCK TABLES',
    RESTORE_SQL_MODE,
  ];
}

/** Accepts a name with or without backticks. */
export function parseTableName(text: string): string {
  const quoted = /^`((?:[^`]|``)+)`$/.exec(text)?.[1]?.replaceAll('``', '`');
  if (quoted === undefined && text.includes('.')) {
    const message = `name the table ${text} without its database, which is the connection's`;
    throw new FenceError('INVALID_OPERATION', message);
  }
  if ((quoted ?? text) !== 'raftd_fence') return quoted ?? text;
  throw new FenceError('INVALID_OPERATION', 'table raftd_fence cannot be protected');
}

/** MySQL cannot replace a trigger in one step, so writers must wait. */
export function lockTables(tables: readonly string[]): string {
  const locks = ['raftd_fence', ...tables].map((it) => `${quoteName(it)} WRITE`);
  return `LOCK TABLES ${locks.join(', ')}`;
}

/** Adds a table to the list of a lock, in which each entry is `/HEX/`. */
export function recordTable(table: string, lock: string): string {
  const entry = `'/${hexDigits(table)}/'`;
  return `INSERT INTO raftd_fence VALUES (${notesIdOf(lock)}, '', 0, ${entry})
  ON DUPLICATE KEY UPDATE holder = CONCAT(REPLACE(holder, ${entry}, ''), ${entry})`;
}

/** Leaves a dot, so that an emptied list differs from one that was lost with the fence table. */
export function forgetTable(table: string): string {
  const entry = `'/${hexDigits(table)}/'`;
  return `UPDATE raftd_fence
  SET holder = CONCAT('.', TRIM(LEADING '.' FROM REPLACE(holder, ${entry}, '')))
  WHERE lock_name = '' AND LOCATE(${entry}, holder)`;
}
