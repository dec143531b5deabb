import type { ClientBase } from 'pg';
import { hasCode } from '../sql/errors.js';
import { noTables, type Targets } from '../sql/protection.js';
import { withAdvice } from '../sql/remedies.js';
import { firstValue } from '../sql/results.js';
import { readRows } from './rows.js';
import { tablesQuery, warnOfPartition } from './tables.js';

/** The tables that differ from a missing one only in case, quotes or an omitted schema. */
const SIMILAR = `SELECT oid::regclass::text AS name FROM pg_class, unnest($1::text[]) AS given
  WHERE to_regclass(given) IS NULL AND relkind IN ('r', 'p') AND lower(replace(given, '"', ''))
    IN (lower(relname), lower(replace(relnamespace::regnamespace || '.' || relname, '"', '')))`;

/**
 * Runs a statement for each table in a separate transaction, because locking several tables could
 * deadlock their writers. It commits the first only after it has tried all others, so that a
 * refusal changes nothing. Concurrent calls take the tables in the same order.
 */
export async function forEachTable(
  client: ClientBase,
  targets: Targets,
  limitMs: number,
  statement: (table: string) => string,
): Promise<void> {
  const rows = await readRows<{ target: string }>(
    client,
    `SELECT target::oid FROM (${tablesQuery(targets)}) AS it ORDER BY 1`,
  ).catch(async (error: unknown) => {
    if (!('names' in targets && hasCode(error, '42P01'))) throw error;
    const [similar] = await readRows<{ name: string }>(client, SIMILAR, [targets.names]);
    throw similar ? withAdvice(error, `Did you mean '${similar.name}'?`) : error;
  });
  if ('schema' in targets && rows.length === 0) throw noTables(targets.schema);
  // Limit the wait, because other writers queue behind a change that waits for its lock.
  const begin = `BEGIN ISOLATION LEVEL READ COMMITTED;
        SELECT set_config('lock_timeout', '${limitMs}', true)
        WHERE current_setting('lock_timeout') = '0'`;
  const changing = rows.slice(0, 1);
  for (const row of rows.slice(1)) {
    // Only a transaction that has changed something has an id.
    const readId = 'SELECT txid_current_if_assigned()';
    const trial = `${begin}; ${statement(row.target)} ${readId}; ROLLBACK`;
    if (firstValue([await client.query(trial)].flat().at(-2)) !== undefined) changing.push(row);
  }
  client.on('notice', warnOfPartition);
  try {
    for (const { target } of changing) {
      await client.query(`${begin}; ${statement(target)} COMMIT`);
    }
  } finally {
    client.off('notice', warnOfPartition);
  }
}
