// Reads which tables are protected, and whether they still have their triggers.

import { hasCode, tableDropped } from '../sql/errors.js';
import { FAMILIES, familyOf } from '../sql/families.js';
import type { SqlSession } from '../sql/libraries.js';
import type { Inspection } from '../sql/protection-watch.js';
import { withoutJsonPrefix } from '../sql/results.js';
import { NO_SUCH_TABLE } from './connection.js';
import { hex, hexDigits, metadataRowIdOf } from './fence-table.js';

/** Matches the rows of `information_schema.tables` that can have triggers. */
export const IS_TABLE = "table_type NOT IN ('VIEW', 'SEQUENCE') AND engine IS NOT NULL";

/**
 * Finds which of a lock's protected tables still have their triggers. Call it in a transaction that
 * has locked the stored token. The list is read with a lock, so that the snapshot is not fixed
 * before the check of a second lock. The INSERT runs the fence table's trigger, and ensures that
 * the row exists, so that the read locks no gap.
 */
export async function inspectTables(
  session: SqlSession,
  lock: string,
  remembered: readonly string[],
): Promise<Inspection> {
  await session("SET @raftd_tables = ''");
  await session(`INSERT IGNORE INTO raftd_fence VALUES (${metadataRowIdOf(lock)}, '', 0, '')`);
  const list = await readList(session, lock, 'LOCK IN SHARE MODE');
  const expected = list === '' ? remembered : namesIn(list);
  const found = withoutJsonPrefix(
    await session("SELECT CONCAT_WS('', '#', CAST(@raftd_tables AS CHAR)) AS found"),
  );
  const lost: string[] = [];
  for (const table of expected.filter((it) => !found.includes(`"${hexDigits(it)}/`))) {
    const exists = await session(`SELECT 1 AS found FROM information_schema.tables
      WHERE table_schema = DATABASE() AND ${IS_TABLE}
        AND CAST(table_name AS BINARY) = ${hex(table)}`);
    if (exists !== undefined) lost.push(table);
  }
  return { expected, lost, protects: found.includes('/'), coversUser: found.includes('/1"') };
}

/** Reads the names in a lock's list without a lock. In a transaction, that fixes the snapshot. */
export async function readRecorded(session: SqlSession, name: string): Promise<string[]> {
  return namesIn(await readList(session, name, ''));
}

/** Reads which of these locks, and which families, have a table in their list. */
export async function readProtected(
  session: SqlSession,
  locks: readonly string[],
): Promise<string[]> {
  const withLists = async (names: readonly string[]): Promise<string[]> => {
    const tests = names.map(
      (it) => `EXISTS (SELECT 1 FROM raftd_fence
        WHERE id = ${metadataRowIdOf(it)} AND LOCATE('/', holder))`,
    );
    const found = withoutJsonPrefix(await session(`SELECT CONCAT(${["'#'", ...tests]}) AS found`));
    return names.filter((_, at) => found[at] === '1');
  };
  const listed = await withLists([FAMILIES, ...locks.filter((it) => !familyOf(it))]);
  if (listed[0] !== FAMILIES) return listed;
  return [...listed.slice(1), ...(await withLists(await readRecorded(session, FAMILIES)))];
}

async function readList(session: SqlSession, lock: string, locking: string): Promise<string> {
  const sql = `SELECT CONCAT('#', CAST(holder AS CHAR)) AS list
    FROM raftd_fence WHERE id = ${metadataRowIdOf(lock)}`;
  const list = await session(`${sql} ${locking}`).catch((error: unknown) => {
    throw hasCode(error, NO_SUCH_TABLE) ? tableDropped(error) : error;
  });
  return withoutJsonPrefix(list ?? '#');
}

function namesIn(list: string): string[] {
  return (list.match(/\w+/g) ?? []).map((digits) => Buffer.from(digits, 'hex').toString());
}
