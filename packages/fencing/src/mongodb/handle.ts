import type { ClientSession, Collection, CollectionOptions, Db, Document } from 'mongodb';
import { FenceError } from '../fence-error.js';
import { handleExpired } from '../write-queues.js';

/** The collection methods that can run in a transaction, with the position of their options. */
const OPTIONS_AT = {
  aggregate: 1,
  bulkWrite: 1,
  countDocuments: 1,
  deleteMany: 1,
  deleteOne: 1,
  distinct: 2,
  find: 1,
  findOne: 1,
  findOneAndDelete: 1,
  findOneAndReplace: 2,
  findOneAndUpdate: 2,
  insertMany: 1,
  insertOne: 1,
  replaceOne: 2,
  updateMany: 2,
  updateOne: 2,
} as const;

const TRANSACTION_CONTROL = new Set<string | symbol>([
  'startTransaction',
  'commitTransaction',
  'abortTransaction',
  'withTransaction',
  'endSession',
  Symbol.asyncDispose,
]);

/** A collection whose operations run in the guarded transaction. */
export type GuardedCollection<Schema extends Document = Document> = Pick<
  Collection<Schema>,
  keyof typeof OPTIONS_AT
>;

/** The database inside one guarded transaction. It is unusable once the callback has settled. */
export interface GuardedDb {
  collection<Schema extends Document = Document>(
    name: string,
    options?: CollectionOptions,
  ): GuardedCollection<Schema>;
  /** For libraries that take a session, and for other databases of the same client. */
  readonly session: ClientSession;
}

/** Tracks the operations of one write, so that it commits only if all of them succeeded. */
export class Operations {
  /** The number of operations that have not settled. */
  #pending = 0;
  #failure: { readonly cause: unknown } | undefined;

  /** Counts the operation as pending until it succeeds, and remembers the first failure. */
  track(operation: Promise<unknown>): void {
    this.#pending += 1;
    operation.then(
      () => (this.#pending -= 1),
      (cause: unknown) => (this.#failure ??= { cause }),
    );
  }

  /** Throws if an operation has failed or is still pending. */
  assertSucceeded(): void {
    if (this.#failure !== undefined) {
      const message = 'an operation failed, so MongoDB rolled back the whole transaction';
      throw new FenceError('ROLLED_BACK', message, this.#failure);
    }
    if (this.#pending === 0) return;
    const message = 'the work returned before its operations finished: await every operation';
    throw new FenceError('INVALID_OPERATION', message);
  }
}

/**
 * Returns the database that a `write` callback gets. Its operations run in the transaction of the
 * session `owned`, and fail once `isOpen` returns false.
 */
export function guardedDb(
  db: Db,
  owned: ClientSession,
  operations: Operations,
  isOpen: () => boolean,
): GuardedDb {
  const session = lend(db, owned, isOpen);
  const guard = (collection: Collection, name: string, at: number) => {
    const method = Reflect.get(collection, name) as (...args: unknown[]) => unknown;
    return (...args: unknown[]): unknown => {
      const options = args[at] as { readonly session?: unknown } | undefined;
      const refusal = isOpen() ? otherSession(options?.session, session) : handleExpired();
      if (refusal !== undefined && (name === 'find' || name === 'aggregate')) throw refusal;
      args[at] = { ...options, session };
      const result = refusal ? Promise.reject(refusal) : method.apply(collection, args);
      if (result instanceof Promise && isOpen()) operations.track(result);
      return result;
    };
  };
  return {
    session,
    collection(name, options) {
      const collection = db.collection(name, options);
      const methods = Object.entries(OPTIONS_AT).map(([key, at]) => [
        key,
        guard(collection, key, at),
      ]);
      return Object.fromEntries(methods);
    },
  };
}

function otherSession(given: unknown, session: ClientSession): FenceError | undefined {
  if (given === undefined || given === session) return undefined;
  return new FenceError('INVALID_OPERATION', 'another session would bypass the fencing check');
}

/**
 * Returns a view of the session that cannot end its transaction, and that expires with the
 * callback. The driver reads `serverSession` just before it sends a command. Without this view, an
 * operation that was waiting for a connection during the rollback would run outside the
 * transaction.
 */
function lend(db: Db, session: ClientSession, isOpen: () => boolean): ClientSession {
  return new Proxy(session, {
    get(target, key, view) {
      if (key === 'serverSession' && !isOpen()) {
        // Without a server session, the driver fails the operation with an error of its own.
        if (sendsFromCallbacks(db)) return undefined;
        throw handleExpired();
      }
      // Mongoose would drop an ended session, and save its documents without the guard.
      if (key === 'hasEnded') return false;
      if (TRANSACTION_CONTROL.has(key)) return refuseControl;
      const value: unknown = Reflect.get(target, key);
      if (typeof value !== 'function' || key === 'constructor') return value;
      return (...args: unknown[]): unknown => {
        const result: unknown = value.apply(target, args);
        // Mongoose copies its options with `valueOf`, which must not return the session itself.
        return result === target ? view : result;
      };
    },
  });
}

/**
 * Whether the driver is older than version 6.5. In those versions, an error that is thrown while
 * the driver sends a command becomes an uncaught exception.
 */
function sendsFromCallbacks({ client }: Db): boolean {
  const { metadata } = client.options as { metadata?: { driver?: { version?: string } } };
  return /^([0-5]|6\.[0-4])\./.test(metadata?.driver?.version ?? '');
}

/**
 * Runs one of the guard's own operations, and throws if the driver sent it without reading
 * `serverSession`. The driver does not document that read, and `lend` is safe only with it.
 */
export async function withDriverCheck<T>(
  db: Db,
  session: ClientSession,
  operation: (session: ClientSession) => Promise<T>,
): Promise<T> {
  let wasAsked = false;
  const result = await operation(lend(db, session, () => (wasAsked = true)));
  if (wasAsked) return result;
  const message =
    'with this version of the mongodb package, the guard cannot stop an operation that outlives ' +
    'its write: install a version that the manual lists';
  throw new FenceError('UNSAFE_STORE', message);
}

function refuseControl(): never {
  const message = 'write() begins and ends the transaction, and MongoDB cannot nest another one';
  throw new FenceError('INVALID_OPERATION', message);
}
