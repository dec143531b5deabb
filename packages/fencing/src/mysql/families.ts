// The SQL for a family of locks, which is all locks whose names start with a prefix. Without a
// column, each of them may write any row. With the prefix `account/` and the column `id`, the row
// with the id 7 needs the lock `account/7`.
//
// Databases store a family under the name `raftd family ["PREFIX","COLUMN"]`, so that name must
// not change. A trigger's text can: `protect` replaces each installed trigger that differs from its
// own by more than white space. Two releases then replace each other's triggers at each start, so
// each must work with both texts. No code parses the messages. The tests "families of locks" of
// `test/processes/fencing/mysql.test.ts` run on MariaDB, and in `npm run soak -- stores` on MySQL.

import { type LockFamily, nameOf } from '../sql/families.js';
import { hexDigits, quoteName } from './fence-table.js';

export type TriggerEvent = 'INSERT' | 'UPDATE' | 'DELETE';

/**
 * The parts that `tableTriggerBody` puts into a trigger, which runs for each written row:
 *
 *     DECLARE accepted INT DEFAULT 0; <declarations>
 *     for each lock that the transaction has checked, until accepted: <accept>
 *     IF accepted = 0 THEN <refuse> END IF;
 *
 * The trigger also declares `checked`, `guarded` and `transaction_id`. A table without families
 * gets none of these parts. They must have no comments, backslashes or character set introducers,
 * which the server rewrites.
 */
interface FamilyTest {
  readonly declarations: string;
  readonly accept: string;
  readonly refuse: string;
}

/**
 * `checked_name` is the name of the loop's lock, or NULL if its token is no longer the stored one.
 * `has_old` and `has_new` say whether the loop has met the row's lock before and after the write.
 */
const DECLARATIONS = `
  DECLARE checked_name BLOB;
  DECLARE has_old, has_new INT DEFAULT 0;
  DECLARE refusal TEXT CHARACTER SET utf8mb4;`;

/**
 * Matches the rows of `information_schema.columns` for columns that can be part of a lock's name:
 * integer, text and UUID columns, whose values have the same text in SQL and in a program.
 * `protect` and migrations refuse any other column, with the message of `unsuitableColumn`.
 */
export const IS_NAME_COLUMN = `data_type IN ('tinyint', 'smallint', 'mediumint', 'int', 'bigint',
    'char', 'varchar', 'tinytext', 'text', 'mediumtext', 'longtext', 'uuid')
    AND NOT LOCATE('zerofill', column_type)`;

/**
 * The SQL condition that two rows can spell one id differently, such as `Ada` and `ada`, and so
 * have different locks. `isTable` is the condition for `table_name`. `protect` and migrations
 * refuse such a column, and recommend `EXACT_COLLATION`.
 */
export function hasTwoSpellings(isTable: string, column: string): string {
  const ofTable = `WHERE table_schema = DATABASE() AND ${isTable}`;
  const isColumn = `HEX(LOWER(column_name)) = '${hexDigits(column)}'`;
  // Other collations ignore case, accents or trailing spaces. CHAR stores no trailing spaces.
  const exactCollations = "IF(data_type = 'char', '_bin$', '(nopad|0900)_bin$')";
  // An index of a prefix does not count: equal values such as `ß` and `ss` differ in length.
  const isOfWholeColumn = `COUNT(*) = 1 AND MAX(${isColumn} AND sub_part IS NULL)`;
  return `EXISTS (SELECT 1 FROM information_schema.columns ${ofTable}
    AND ${isColumn} AND data_type <> 'uuid'
    AND collation_name NOT REGEXP ${exactCollations})
  AND NOT EXISTS (SELECT 1 FROM information_schema.statistics ${ofTable} AND non_unique = 0
    GROUP BY index_name HAVING ${isOfWholeColumn})`;
}

/** For each server, a collation that compares bytes. */
export const EXACT_COLLATION = { mariadb: 'utf8mb4_nopad_bin', mysql: 'utf8mb4_0900_bin' } as const;

/** The error message for a table that lacks the column, or whose column has an unsupported type. */
export function unsuitableColumn(table: string, column: string): string {
  return `table ${table} needs a column ${column} of an integer or text or UUID type`;
}

/**
 * The name under which a lock or family is stored. A family's column is put in lower case, because
 * the server ignores the case of a column's name.
 */
export function storedNameOf(lock: string | LockFamily): string {
  if (typeof lock === 'string' || lock.column === undefined) return nameOf(lock);
  const column = lock.column.replace(/^`(.+)`$/, '$1').toLowerCase();
  // Restrict the name: it goes into a trigger's body, which a migration puts in an SQL comment.
  if (/^[\p{L}\p{N}_ -]{1,64}$/u.test(column)) return nameOf({ ...lock, column });
  throw new TypeError('column must have 1 to 64 letters, digits, spaces, hyphens or underscores');
}

/**
 * Builds the parts for a table's families, or returns undefined if it has none. `protect` allows
 * only one with a column, whose name `storedNameOf` has put in lower case. `isListed` is the
 * condition that the loop's lock is one of the table's single locks. `stored` is a FROM clause with
 * that lock's row of `raftd_fence`, if its token is current.
 */
export function familyTest(
  families: readonly LockFamily[],
  event: TriggerEvent,
  isListed: string,
  stored: string,
): FamilyTest | undefined {
  const family = families.find(({ column }) => column !== undefined) ?? families[0];
  if (family === undefined) return undefined;
  const readName = `SELECT MAX(lock_name) INTO checked_name FROM ${stored};`;
  const protectsTable = [isListed, ...families.map(isInFamily)].join(' OR ');
  const acceptAnyRow = `SET accepted = checked_name IS NOT NULL AND (${protectsTable});`;
  const { prefix, column } = family;
  if (column === undefined) {
    const accept = `${readName}\n        ${acceptAnyRow}`;
    return { declarations: DECLARATIONS, accept, refuse: refuseFor(bytes(`${prefix}*`)) };
  }
  const lockOf = (row: 'OLD' | 'NEW'): string =>
    `CONCAT(${bytes(prefix)}, CAST(CONVERT(${row}.${quoteName(column)} USING utf8mb4) AS BINARY))`;
  // An update that changes the column needs two locks. An insert or delete has only one row.
  const oldLock = lockOf(event === 'INSERT' ? 'NEW' : 'OLD');
  const newLock = lockOf(event === 'DELETE' ? 'OLD' : 'NEW');
  // A lock of this family may write only its own rows, even if `protectsTable` holds for it.
  const accept = `${readName}
        IF ${isInFamily(family)} THEN
          SET has_old = has_old OR checked_name <=> ${oldLock};
          SET has_new = has_new OR checked_name <=> ${newLock};
          SET accepted = has_old AND has_new;
        ELSE
          ${acceptAnyRow}
        END IF;`;
  const ifNull = bytes(`${prefix}<${column}>, but that column is NULL`);
  const missingLock = `COALESCE(IF(has_old, ${newLock},\n        ${oldLock}), ${ifNull})`;
  return { declarations: DECLARATIONS, accept, refuse: refuseFor(missingLock) };
}

function isInFamily({ prefix }: LockFamily): string {
  return `LEFT(checked_name, ${Buffer.byteLength(prefix)}) = ${bytes(prefix)}`;
}

/** Refuses the row, and names `lock`, an SQL value. MySQL allows 128 characters in a message. */
function refuseFor(lock: string): string {
  return `SET refusal = LEFT(CONCAT('TOKEN_REQUIRED: this row needs lock ',
        CONVERT(${lock} USING utf8mb4), ', checked in this transaction'), 128);
      SIGNAL SQLSTATE 'RF003' SET MESSAGE_TEXT = refusal;`;
}

/** A binary SQL value, so that names are compared byte by byte in any character set. */
function bytes(text: string): string {
  return `UNHEX('${hexDigits(text)}')`;
}
