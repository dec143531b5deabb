// Makes the rows of a `mysql2` query independent of the application's settings.

import type { Connection, PoolOptions, QueryOptions, RowDataPacket } from 'mysql2/promise';

const ROW_DEFAULTS = { rowsAsArray: false, nestTables: false, typeCast: true } as const;

/** The query options that override an application's settings for the shape and types of rows. */
export const PLAIN_ROWS: Omit<QueryOptions, 'sql'> = {
  rowsAsArray: false,
  nestTables: false,
  // If the connection's `typeCast` is a function, only another function overrides it.
  typeCast: (_field, next) => next(),
};

/** Other drivers lack these members, and so may an object that wraps a pool or a connection. */
interface Configured {
  readonly pool?: { readonly config?: { readonly connectionConfig: PoolOptions } };
  readonly config?: PoolOptions;
}

/**
 * Runs a query whose rows do not depend on the given `settings`. If they have their defaults, it
 * passes a plain string, because the application may have wrapped `query` in a function that
 * accepts only strings.
 */
export function queryWithout(
  settings: readonly (keyof typeof ROW_DEFAULTS)[],
  db: object,
  sql: string,
): Promise<[RowDataPacket[], unknown]> {
  const { pool, config } = db as Configured;
  const actual = pool?.config?.connectionConfig ?? config ?? {};
  return settings.every((name) => actual[name] === undefined || actual[name] === ROW_DEFAULTS[name])
    ? (db as Connection).query<RowDataPacket[]>(sql)
    : (db as Connection).query<RowDataPacket[]>({ sql, ...PLAIN_ROWS });
}
