import type { Connection, Pool, QueryError, ResultSetHeader } from 'mysql2/promise';
import { outcomeUnknown } from '../fence-error.js';
import type { Grant } from '../grant.js';
import { enqueue } from '../queue.js';
import { usageError } from '../sql-fence.js';

/** An object of the promise API of `mysql2`, or of its callback API. */
export type EitherApi<T> = T | { promise(): T };

const STATUS_IN_TRANSACTION = 1;

export function promiseApi<T extends Connection>(db: EitherApi<T>): T {
  return 'promise' in db ? db.promise() : db;
}

export async function inTransaction(connection: Connection): Promise<boolean> {
  const [{ serverStatus }] = await connection.query<ResultSetHeader>('DO 0');
  return (serverStatus & STATUS_IN_TRANSACTION) !== 0;
}

/** Gives `use` exclusive use of a connection that is not in a transaction. */
export async function withConnection<T>(
  db: Pool | Connection,
  use: (connection: Connection) => Promise<T>,
): Promise<T> {
  if ('getConnection' in db) {
    const connection = await db.getConnection();
    return await use(connection).finally(() => connection.release());
  }
  // Run one call at a time per underlying connection, not per `db`, because several promise
  // wrappers can share that connection.
  return await enqueue((db as { connection?: object }).connection ?? db, async () => {
    // Refuse a connection that has an open transaction, because START TRANSACTION and CREATE TABLE
    // would commit it.
    if (await inTransaction(db)) throw usageError('inTransaction');
    return await use(db);
  });
}

/**
 * Runs `work` in a transaction. In MySQL, a deadlock or DDL statement ends a transaction early and
 * releases the row lock on the fencing token, so later statements must not commit. This function
 * therefore turns autocommit off, detects an early end with a savepoint, and then rolls back.
 */
export async function transact<T>(
  connection: Connection,
  grant: Grant | undefined,
  idleTimeoutMs: number,
  work: () => Promise<T>,
): Promise<T> {
  await connection.query(
    `SET @raftd_autocommit = @@autocommit, @raftd_wait_timeout = @@wait_timeout,
      autocommit = 0, wait_timeout = ${Math.ceil(idleTimeoutMs / 1000) || '@@wait_timeout'}`,
  );
  try {
    await connection.query('START TRANSACTION');
    await connection.query('SAVEPOINT raftd_fence');
    const result = await work();
    await connection.query('RELEASE SAVEPOINT raftd_fence').catch((error: QueryError) => {
      if (error.code !== 'ER_SP_DOES_NOT_EXIST') throw error;
      throw outcomeUnknown(
        grant,
        'the callback ended the transaction (by DDL, COMMIT or a caught deadlock error)',
      );
    });
    await connection.query('COMMIT').catch((error: unknown) => {
      throw outcomeUnknown(grant, error);
    });
    return result;
  } catch (error) {
    await connection.query('ROLLBACK').catch(() => connection.destroy());
    throw error;
  } finally {
    await connection
      .query('SET autocommit = @raftd_autocommit, wait_timeout = @raftd_wait_timeout')
      .catch(() => connection.destroy());
  }
}
