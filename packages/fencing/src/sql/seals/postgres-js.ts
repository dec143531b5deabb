import { hasMethods, NOT_PATCHED, type Patch, patches, Seal } from './seal.js';

interface PostgresJsQuery extends PromiseLike<unknown> {
  readonly strings: readonly string[];
  /** Sends the query. Each transaction and savepoint has its own function. */
  handler: (query: PostgresJsQuery) => void;
  handle(): unknown;
  reject(error: unknown): void;
}

interface PostgresJs {
  unsafe(sql: string, values?: [], options?: object): PostgresJsQuery;
  savepoint(...args: unknown[]): unknown;
}

const patchedPrototypes = new WeakSet<object>();
const sealedHandlers = new WeakMap<object, PostgresJsQuery['handler']>();

/**
 * Seals a transaction of postgres.js 3, which also throws an uncaught error if it is used after its
 * connection has closed. Version 4, which has `rollback`, needs no help.
 */
export async function sealPostgresJs(transaction: object): Promise<Patch | undefined> {
  if ('rollback' in transaction) return undefined;
  if (patches.has(transaction)) return patches.get(transaction);
  const unsent = (transaction as PostgresJs).unsafe('');
  if (!hasMethods(unsent, 'handler', 'handle', 'reject') || !('strings' in unsent))
    return NOT_PATCHED;
  const seal = new Seal();
  const sql = sealScope(transaction as PostgresJs, seal);
  const onexecute = (connection: { onclose?: (error: unknown) => void }): boolean => {
    const { onclose } = connection;
    connection.onclose = (error) => (seal.close(), onclose?.(error));
    return true;
  };
  await sql.unsafe('', [], { onexecute });
  return seal;
}

function sealScope(sql: PostgresJs, seal: Seal): PostgresJs {
  patches.set(sql, seal);
  const unsent = sql.unsafe('');
  const { handler } = unsent;
  sealedHandlers.set(handler, (query) => {
    try {
      seal.pass(query.strings[0]);
    } catch (error) {
      return query.reject(error);
    }
    return handler(query);
  });
  // A tagged template cannot be wrapped, so the query class must look up the sealed handler.
  const prototype = Object.getPrototypeOf(unsent) as PostgresJsQuery;
  const { handle } = prototype;
  if (!patchedPrototypes.has(prototype)) {
    patchedPrototypes.add(prototype);
    prototype.handle = function (this: PostgresJsQuery) {
      this.handler = sealedHandlers.get(this.handler) ?? this.handler;
      return handle.call(this);
    };
  }
  const { savepoint } = sql;
  sql.savepoint = async (...args) => {
    seal.pass('');
    const sealing = (it: unknown): unknown =>
      typeof it === 'function' ? (inner: PostgresJs) => it(sealScope(inner, seal)) : it;
    return await savepoint(...args.map(sealing));
  };
  return sql;
}
