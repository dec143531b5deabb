import type { Connection, Pool, QueryError } from 'mysql2/promise';
import { checkDriver } from '../base-fence.js';
import type { GrantSource } from '../grant-source.js';
import type { Grant } from '../grant.js';
import type { Maximum } from '../rule.js';
import { SqlFence, type SqlFenceOptions, usageError } from '../sql-fence.js';
import {
  type EitherApi,
  inTransaction,
  promiseApi,
  transact,
  withConnection,
} from './connection.js';
import { lockMaximum, readMaximum, SCHEMA_SQL, storeMaximum } from './records.js';

/**
 * Creates an object that checks fencing tokens on writes to MySQL or MariaDB. `db` is either a
 * pool, or a single connection that nothing else uses.
 */
export function createFence(
  db: EitherApi<Pool | Connection>,
  options: SqlFenceOptions = {},
): Fence {
  return new Fence(db, options);
}

export class Fence extends SqlFence {
  readonly #db: Pool | Connection;

  constructor(db: EitherApi<Pool | Connection>, options: SqlFenceOptions = {}) {
    super(options);
    checkDriver(db, 'execute', 'a pool or connection of the mysql2 package');
    this.#db = promiseApi(db);
  }

  /**
   * Checks the fencing token and runs `work` in one transaction. `work` must use the given
   * connection.
   */
  async write<T>(
    source: GrantSource,
    work: (connection: Connection) => T | Promise<T>,
  ): Promise<T> {
    const parsed = this.parse(source);
    const { grant } = parsed;
    await this.install();
    return await withConnection(this.#db, async (connection) => {
      // Read the stored token before the transaction, only to choose a shared or exclusive row
      // lock. A read inside the transaction would fix MySQL's read snapshot before the row lock is
      // taken, and `work` would miss the previous holder's last writes.
      const shared =
        grant !== undefined && !this.admit(grant, await readMaximum(connection, grant.lock));
      let raised = false;
      const result = await transact(connection, grant, this.idleTimeoutMs, async () => {
        raised = await this.#check(grant, connection, shared);
        return await work(connection);
      });
      this.countAccepted(parsed, raised);
      return result;
    }).catch((error: unknown) => this.rethrow(source, error));
  }

  /**
   * Checks the fencing token in a transaction that the caller opened. On a refusal, rolls that
   * transaction back and starts a read-only one, so that a caller that ignores the error cannot
   * write. The caller must still commit or roll back.
   */
  async check(source: GrantSource, transaction: EitherApi<Connection>): Promise<void> {
    const connection = promiseApi(transaction);
    if (!(await inTransaction(connection))) throw usageError('noTransaction');
    try {
      const parsed = this.parse(source);
      this.countAccepted(parsed, await this.#check(parsed.grant, connection, false));
    } catch (error) {
      await connection
        .query('ROLLBACK')
        .then(() => connection.query('START TRANSACTION READ ONLY'))
        .catch(() => connection.destroy());
      throw isMissingTable(error) ? usageError('notInstalled') : error;
    }
  }

  async maximum(lock: string): Promise<Maximum | undefined> {
    await this.install();
    return await readMaximum(this.#db, lock);
  }

  protected async createSchema(): Promise<void> {
    await withConnection(this.#db, async (connection) => {
      // Run CREATE TABLE only if the table is missing, so that a user without the CREATE privilege
      // can use an existing table.
      await connection.query('SELECT 1 FROM raftd_fence LIMIT 0').catch(async (error: unknown) => {
        if (!isMissingTable(error)) throw error;
        await connection.query(SCHEMA_SQL);
      });
    });
  }

  async #check(
    grant: Grant | undefined,
    connection: Connection,
    shared: boolean,
  ): Promise<boolean> {
    if (grant === undefined) return false;
    const maximum = shared
      ? await readMaximum(connection, grant.lock, 'LOCK IN SHARE MODE')
      : undefined;
    const raised = this.admit(grant, maximum ?? (await lockMaximum(connection, grant.lock)));
    if (raised) await storeMaximum(connection, grant);
    return raised;
  }
}

function isMissingTable(error: unknown): boolean {
  return (error as QueryError).code === 'ER_NO_SUCH_TABLE';
}
