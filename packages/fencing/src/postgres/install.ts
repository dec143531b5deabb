import type { ClientBase, Pool } from 'pg';
import { hasCode } from '../sql/errors.js';
import { warn, warnTableWasDropped } from '../sql/protection.js';
import { SCHEMA_SQL, SCHEMA_VERSION } from './schema.js';

const PROBE = `SELECT
  to_regclass($1 || 'raftd_fence')::text AS fence,
  (SELECT coalesce(substring(prosrc FROM '-- version ([0-9]+)'), '1') FROM pg_proc
    WHERE oid = to_regproc($1 || 'raftd_fence_check')) AS version,
  (SELECT string_agg(relnamespace::regnamespace::text, ', ') FROM pg_class
    WHERE relname = 'raftd_fence' AND relkind = 'r') AS schemas`;

export interface Installed {
  /** The table's name, or null if it is missing. */
  readonly fence: string | null;
  /** The version of the functions, or null if they are missing. */
  readonly version: string | null;
  /** All schemas that have a fence table. */
  readonly schemas: string | null;
}

/** `schema` is a quoted identifier. Without it, `search_path` applies. */
export async function probe(db: Pool | ClientBase, schema: string | undefined): Promise<Installed> {
  const { rows } = await db.query<Installed>(PROBE, [schema === undefined ? '' : `${schema}.`]);
  return rows[0] as Installed;
}

export function isCurrent({ fence, version }: Installed): boolean {
  return fence !== null && Number(version) >= SCHEMA_VERSION;
}

/** Changes the database only if needed, so that a role without CREATE can use an existing fence. */
export async function install(client: ClientBase, schema: string | undefined): Promise<void> {
  let found = await probe(client, schema);
  if (!isCurrent(found)) {
    const { fence, version } = found;
    if (schema !== undefined) await createSchema(client, schema);
    // The statements of one query are one transaction.
    const prefix = schema === undefined ? '' : `SET LOCAL search_path = ${schema};`;
    await client.query(`${prefix}\n${SCHEMA_SQL}`).catch((error: unknown) => {
      if (fence === null || version === null || !hasCode(error, '42501', '25006')) throw error;
      warn(
        'the fence functions are outdated, and this role cannot replace them. Takeovers and ' +
          'protect() are limited until their owner runs "raftctl fence sql postgres | psql"',
      );
    });
    if (fence === null && version !== null) warnTableWasDropped();
    found = await probe(client, schema);
  }
  if (schema === undefined && found.schemas?.includes(', ')) {
    warn(
      `the schemas ${found.schemas} each have a table raftd_fence. Writers of the same data must ` +
        'use the same one: set the schema option',
    );
  }
}

/** CREATE SCHEMA IF NOT EXISTS would need the privilege even if the schema exists. */
async function createSchema(client: ClientBase, schema: string): Promise<void> {
  const missing = await client.query('SELECT WHERE to_regnamespace($1) IS NULL', [schema]);
  if (missing.rowCount === 0) return;
  await client.query(`CREATE SCHEMA ${schema}`).catch((error: unknown) => {
    // Another session was faster.
    if (!hasCode(error, '42P06', '23505')) throw error;
  });
}
