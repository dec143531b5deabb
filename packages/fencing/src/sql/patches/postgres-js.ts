import { hasMethods, NOT_PATCHED, type Patch, patches, EndCheck } from './patch.js';

interface PostgresJsQuery extends PromiseLike<unknown> {
  /** The SQL text, split at the query's parameters. */
  readonly strings: readonly string[];
  /** Sends the query. Each transaction and savepoint has its own function. */
  handler: (query: PostgresJsQuery) => void;
  /** The library's method that starts the query, by passing it to `handler`. */
  handle(): unknown;
  /** Fails the query with this error. */
  reject(error: unknown): void;
}

interface PostgresJs {
  /** Creates a query from SQL text. It is sent only once it is awaited. */
  unsafe(sql: string, values?: [], options?: object): PostgresJsQuery;
  savepoint(...args: unknown[]): unknown;
}

const patchedPrototypes = new WeakSet<object>();
const patchedHandlers = new WeakMap<object, PostgresJsQuery['handler']>();

/**
 * Patches a transaction of postgres.js 3, which also throws an uncaught error if it is used after
 * its connection has closed. Version 4, which has `rollback`, needs no help.
 */
export async function patchPostgresJs(transaction: object): Promise<Patch | undefined> {
  if ('rollback' in transaction) return undefined;
  if (patches.has(transaction)) return patches.get(transaction);
  const unsent = (transaction as PostgresJs).unsafe('');
  if (!hasMethods(unsent, 'handler', 'handle', 'reject') || !('strings' in unsent))
    return NOT_PATCHED;
  const endCheck = new EndCheck();
  const sql = patchScope(transaction as PostgresJs, endCheck);
  const onexecute = (connection: { onclose?: (error: unknown) => void }): boolean => {
    const { onclose } = connection;
    connection.onclose = (error) => (endCheck.close(), onclose?.(error));
    return true;
  };
  await sql.unsafe('', [], { onexecute });
  return endCheck;
}

function patchScope(sql: PostgresJs, endCheck: EndCheck): PostgresJs {
  patches.set(sql, endCheck);
  const unsent = sql.unsafe('');
  const { handler } = unsent;
  patchedHandlers.set(handler, (query) => {
    try {
      endCheck.check(query.strings[0]);
    } catch (error) {
      return query.reject(error);
    }
    return handler(query);
  });
  // A tagged template cannot be wrapped, so the query class must look up the patched handler.
  const prototype = Object.getPrototypeOf(unsent) as PostgresJsQuery;
  const { handle } = prototype;
  if (!patchedPrototypes.has(prototype)) {
    patchedPrototypes.add(prototype);
    prototype.handle = function (this: PostgresJsQuery) {
      this.handler = patchedHandlers.get(this.handler) ?? this.handler;
      return handle.call(this);
    };
  }
  const { savepoint } = sql;
  sql.savepoint = async (...args) => {
    endCheck.check('');
    const patching = (it: unknown): unknown =>
      typeof it === 'function' ? (inner: PostgresJs) => it(patchScope(inner, endCheck)) : it;
    return await savepoint(...args.map(patching));
  };
  return sql;
}
