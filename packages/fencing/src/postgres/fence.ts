import type { ClientBase, DatabaseError, Pool } from 'pg';
import { checkDriver, type ParsedSource } from '../base-fence.js';
import { FenceError } from '../fence-error.js';
import type { GrantSource } from '../grant-source.js';
import type { Grant } from '../grant.js';
import { type Maximum, parseMaximum } from '../rule.js';
import { SqlFence, type SqlFenceOptions, usageError } from '../sql-fence.js';
import { commit, withConnection } from './connection.js';
import { SCHEMA_SQL } from './schema.js';

interface Result {
  readonly rows: readonly unknown[];
}

/** A `pg` client in a transaction, or an adapter for the transaction of a query builder. */
export interface Transaction {
  query(sql: string): PromiseLike<Result>;
}

const ABORT = "DO $$ BEGIN RAISE 'the fencing check failed'; END $$";

/** Guards writes to PostgreSQL, through a pool or a connected client that nothing else uses. */
export function createFence(db: Pool | ClientBase, options: SqlFenceOptions = {}): Fence {
  return new Fence(db, options);
}

export class Fence extends SqlFence {
  readonly #db: Pool | ClientBase;

  constructor(db: Pool | ClientBase, options: SqlFenceOptions = {}) {
    super(options);
    checkDriver(db, 'query', 'a Pool or Client of the pg package');
    this.#db = db;
  }

  /**
   * Checks the fencing token and runs `work` in one transaction. `work` must use the given client.
   */
  async write<T>(source: GrantSource, work: (client: ClientBase) => T | Promise<T>): Promise<T> {
    const parsed = this.parse(source);
    await this.install();
    return await withConnection(this.#db, async (client, assertConnected) => {
      let raised = false;
      if (parsed.grant === undefined) await client.query('BEGIN');
      else raised = await this.#check(parsed.grant, client, 'BEGIN;');
      const result = await work(client);
      assertConnected();
      await commit(client, parsed.grant);
      this.countAccepted(parsed, raised);
      return result;
    }).catch((error: unknown) => this.rethrow(source, error));
  }

  /**
   * Checks the fencing token in a transaction that the caller opened. Aborts the transaction if the
   * token is refused.
   */
  async check(source: GrantSource, transaction: Transaction): Promise<void> {
    try {
      const parsed = this.parse(source);
      // This statement only checks that a transaction is open, because LOCK TABLE fails outside
      // one. ACCESS SHARE mode does not block writers.
      await transaction.query('LOCK TABLE raftd_fence IN ACCESS SHARE MODE');
      const raised = parsed.grant !== undefined && (await this.#check(parsed.grant, transaction));
      this.countAccepted(parsed, raised);
    } catch (error) {
      const code = serverError(error)?.code;
      if (code === '25P01') throw usageError('noTransaction');
      if (code === '42P01') throw usageError('notInstalled');
      await transaction.query(ABORT).then(undefined, () => undefined);
      throw error;
    }
  }

  /**
   * Adds a trigger that refuses writes to `table` unless they passed the token check for `lock`.
   */
  async protect(table: string, lock: string): Promise<void> {
    await this.install();
    await withConnection(this.#db, (client) =>
      client.query('SELECT raftd_fence_protect($1, $2)', [table, lock]),
    );
  }

  async maximum(lock: string): Promise<Maximum | undefined> {
    await this.install();
    const sql = 'SELECT token::text, holder FROM raftd_fence WHERE id = sha256($1)';
    const { rows } = await this.#db.query(sql, [Buffer.from(lock)]);
    return rows.length === 0 ? undefined : parseMaximum(lock, rows[0].token, rows[0].holder);
  }

  protected async createSchema(): Promise<void> {
    await withConnection(this.#db, async (client) => {
      // Install the schema only if it is missing, so that a role without CREATE can use an existing
      // one.
      const missing = await client.query("SELECT WHERE to_regproc('raftd_fence_check') IS NULL");
      if (missing.rowCount !== 0) await client.query(SCHEMA_SQL);
    });
  }

  protected override parse(source: GrantSource): ParsedSource {
    const parsed = super.parse(source);
    const { grant } = parsed;
    return this.reportRefusal(() => {
      if (grant === undefined || !(grant.lock + grant.holder).includes('\0')) return parsed;
      throw new FenceError('INVALID_GRANT', 'the lock and holder must not contain U+0000', grant);
    });
  }

  /**
   * Checks the token in the database, and returns true if it raised the stored token. Values are
   * quoted instead of bound, so that BEGIN and the check take one round trip.
   */
  async #check(grant: Grant, transaction: Transaction, begin = ''): Promise<boolean> {
    const values = [quote(grant.lock), grant.token, quote(grant.holder), this.idleTimeoutMs];
    try {
      const results = await transaction.query(`${begin}SELECT WHERE raftd_fence_check(${values})`);
      const result: Result = Array.isArray(results) ? results[1] : results;
      return result.rows.length > 0;
    } catch (error) {
      const { code, detail = '[]' } = serverError(error) ?? {};
      if (code === 'RF001' || code === 'RF002') {
        const [token, holder] = JSON.parse(detail) as unknown[];
        // `admit` throws FENCED or TOKEN_CONFLICT, with the same message as for other databases.
        this.admit(grant, parseMaximum(grant.lock, token, holder));
      }
      throw error;
    }
  }
}

/**
 * Returns a PostgreSQL string literal. Special characters are escaped, including those that a query
 * builder would read as placeholders.
 */
function quote(text: string): string {
  const escape = (character: string): string =>
    `\\U${character.codePointAt(0)?.toString(16).padStart(8, '0')}`;
  return `E'${text.replace(/[^\w ./-]/gu, escape)}'`;
}

/** Finds the PostgreSQL error in the `cause` chain, because some query builders wrap it. */
function serverError(error: unknown): DatabaseError | undefined {
  if (!(error instanceof Error)) return undefined;
  return 'severity' in error ? (error as DatabaseError) : serverError(error.cause);
}
