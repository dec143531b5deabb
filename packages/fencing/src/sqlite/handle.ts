import { usageError } from '../sql/errors.js';
import { restrict } from '../sql/handle.js';
import { transactionControlOf } from '../sql/statements.js';

/** The part of a `better-sqlite3` database that the guard uses. */
export interface SqliteLike {
  readonly inTransaction?: boolean;
  exec(sql: string): unknown;
  prepare(sql: string): { get(...values: unknown[]): unknown; run(...values: unknown[]): unknown };
  transaction(work: () => unknown): { immediate(): unknown };
}

/**
 * Returns the database that `write` callbacks get. It and its statements work only while
 * `isWriting`, so a statement that was prepared in one callback can be reused in another.
 */
export function createHandle<Db extends SqliteLike>(db: Db, isWriting: () => boolean): Db {
  const assertOpen = (): void => {
    // SQLite itself rolls back after some errors, which the callback may have caught.
    if (!isWriting() || db.inTransaction === false) throw usageError('ended');
  };
  const assertAllowed = (sql: string): void => {
    assertOpen();
    if (transactionControlOf(String(sql), 'sqlite') !== undefined)
      throw usageError('sqliteControl');
  };
  const handle: Db = restrict(db, assertOpen, {
    exec(sql: string): Db {
      assertAllowed(sql);
      db.exec(sql);
      return handle;
    },
    prepare(sql: string, ...rest: []): unknown {
      assertAllowed(sql);
      return restrict(db.prepare(sql, ...rest), assertOpen, { database: handle });
    },
  });
  return handle;
}
