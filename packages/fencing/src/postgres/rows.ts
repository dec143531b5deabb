import type { ClientBase, Pool } from 'pg';
import { firstValue, withoutJsonPrefix } from '../sql/results.js';

/** Returns the rows of a query as PostgreSQL converts them to JSON, whatever parsers `db` has. */
export async function readRows<Row>(
  db: Pool | ClientBase,
  sql: string,
  values?: unknown[],
): Promise<Row[]> {
  const asJson = `SELECT '#' || coalesce(json_agg(it)::text, '[]') AS json FROM (${sql}) AS it`;
  return JSON.parse(withoutJsonPrefix(firstValue(await db.query(asJson, values)))) as Row[];
}
