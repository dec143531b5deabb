// Some libraries still send statements through a transaction object after the transaction has
// ended. These would commit by themselves, without a check of the token. Some also leave the
// driver's `error` event unhandled, which ends the process when the server closes the connection.
// The functions here correct both, for the transaction objects that were passed to `check`.

import { usageError } from './errors.js';
import { textOf } from './handle.js';

type Method = (this: unknown, ...args: unknown[]) => unknown;

/** Marks the guard's own statements, which may replace the transaction with a read-only one. */
export const OWN = '/* raftd */ ';

const END = /^\s*(commit|rollback)\s*;?\s*$/i;
const sealed = new WeakSet<object>();
const ignore = (): void => undefined;

/** Follows the statements of one transaction, and refuses those that come after its end. */
class Seal {
  #end: string | undefined;

  get hasEnded(): boolean {
    return this.#end !== undefined;
  }

  pass(query: unknown): void {
    const end = END.exec(textOf(query))?.[1]?.toLowerCase();
    // Libraries roll back after a commit that failed.
    if (this.hasEnded && !(this.#end === 'commit' && end === 'rollback')) throw usageError('ended');
    this.#end = end;
  }

  /** Returns a proxy for a connection, whose statements must pass this seal. */
  around(connection: object): object {
    return new Proxy(connection, {
      get: (_, key): unknown => {
        const member: unknown = Reflect.get(connection, key);
        if (typeof member !== 'function' || key === 'constructor') return member;
        return (...args: unknown[]): unknown => {
          if (key === 'query' || key === 'execute') this.pass(args[0]);
          const result: unknown = Reflect.apply(member, connection, args);
          return key === 'promise' ? this.around(result as object) : result;
        };
      },
    });
  }
}

function isFirstTime(object: object): boolean {
  return !sealed.has(object) && Boolean(sealed.add(object));
}

/** The library still learns of a lost connection, because its next statement fails. */
export function ignoreErrorEvents(connection: unknown): void {
  const emitter = Object(connection) as Partial<NodeJS.EventEmitter>;
  if (emitter.listeners?.('error').includes(ignore) === false) emitter.on?.('error', ignore);
}

export function sealDrizzle(transaction: { session: { readonly client?: unknown } }): void {
  const { session } = transaction;
  const { client } = session;
  // postgres.js, whose client is a function, sends COMMIT by itself and has its own adapter.
  if (typeof client !== 'object' || client === null || sealed.has(session)) return;
  ignoreErrorEvents('execute' in client && 'connection' in client ? client.connection : client);
  // On a single connection, the session also serves statements outside the transaction.
  transaction.session = Object.create(session, { client: { value: new Seal().around(client) } });
  sealed.add(transaction.session);
}

export function sealTypeOrm(queryRunner: object): void {
  const runner = queryRunner as { query: Method; connect(): Promise<object> };
  if (!isFirstTime(runner)) return;
  const { connect, startTransaction } = runner as typeof runner & { startTransaction: Method };
  const seal = new Seal();
  Object.assign(runner, {
    connect: async () => seal.around(await connect.call(runner)),
    // A QueryRunner can be used for another transaction.
    startTransaction(...args: unknown[]): unknown {
      if (seal.hasEnded) {
        Object.assign(runner, { connect, startTransaction });
        sealed.delete(runner);
      }
      return startTransaction.apply(runner, args);
    },
  });
}

interface KyselyConnection {
  executeQuery(query: object): Promise<unknown>;
}

/**
 * Kysely keeps its `pg` client in a private field. To find it, this function replaces `query` in
 * the client's class for the duration of one synchronous call.
 */
export async function sealKysely(transaction: object, pgClientClass?: object): Promise<void> {
  if (pgClientClass === undefined) return;
  const { prototype } = pgClientClass as { prototype: { query: Method } };
  const kysely = transaction as {
    getExecutor(): { provideConnection(use: (it: KyselyConnection) => unknown): Promise<unknown> };
  };
  await kysely.getExecutor().provideConnection((connection) => {
    if (!isFirstTime(connection)) return undefined;
    const { query } = prototype;
    prototype.query = function (...args) {
      ignoreErrorEvents(this);
      return query.apply(this, args);
    };
    try {
      return connection.executeQuery({ sql: '', parameters: [], queryId: { queryId: 'raftd' } });
    } finally {
      prototype.query = query;
    }
  });
}
