import { hasMethods, type Method, NOT_PATCHED, type Patch, patches, EndCheck } from './patch.js';

interface KyselyConnection {
  executeQuery: (query: object, ...rest: unknown[]) => Promise<unknown>;
}

interface KyselyExecutor {
  provideConnection(use: (it: KyselyConnection) => unknown, ...rest: unknown[]): Promise<unknown>;
  withConnectionProvider(provider: KyselyExecutor): Record<string, Method>;
}

/** The methods that return another executor for the same transaction. */
const DERIVING = ['withPlugin', 'withPluginAtFront', 'withoutPlugins'];
const SENDING = ['executeQuery', 'stream'];

/**
 * Returns an object whose `executeQuery` passes through the patch, but through no plugin. The
 * `withoutPlugins` of a transaction from `startTransaction()` would drop the patched executor.
 */
export function withoutPlugins<T extends { getExecutor(): T; withoutPlugins(): T }>(
  transaction: T,
): T {
  const executor = transaction.getExecutor();
  return (patches.has(executor) ? executor : transaction).withoutPlugins();
}

/** Makes a Kysely transaction refuse statements after its end. */
export async function patchKysely(transaction: object): Promise<Patch | undefined> {
  const executor = (transaction as { getExecutor(): KyselyExecutor }).getExecutor();
  if (patches.has(executor)) return patches.get(executor);
  const needed = ['provideConnection', 'withConnectionProvider', ...DERIVING, ...SENDING];
  if (!hasMethods(executor, ...needed)) return NOT_PATCHED;
  const endCheck = new EndCheck();
  await executor.provideConnection(async (connection) => {
    // The connection outlives the transaction, and Kysely sends COMMIT directly to it.
    const { executeQuery } = connection;
    connection.executeQuery = (query, ...rest) => {
      if (!endCheck.hasEnded) endCheck.check(query);
      if (endCheck.hasEnded) connection.executeQuery = executeQuery;
      return executeQuery.call(connection, query, ...rest);
    };
  });
  const patch = { wasUsed: false };
  const patchExecutor = (it: KyselyExecutor): KyselyExecutor => {
    const methods = it as unknown as Record<string, Method>;
    const provide = it.provideConnection.bind(it);
    it.provideConnection = (use, ...rest) =>
      provide(
        async (connection) => {
          endCheck.check('');
          const result = await use(connection);
          patch.wasUsed = endCheck.wasUsed;
          return result;
        },
        ...rest,
      );
    // In some versions of 0.28, these methods do not call the executor's own `provideConnection`.
    const sender = it.withConnectionProvider(it);
    for (const name of SENDING) methods[name] = (...args) => sender[name]?.(...args);
    for (const name of DERIVING) {
      const derive = methods[name];
      methods[name] = (...args) => patchExecutor(derive?.apply(it, args) as never);
    }
    patches.set(it, patch);
    return it;
  };
  patchExecutor(executor);
  return patch;
}
