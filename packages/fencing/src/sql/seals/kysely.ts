import { hasMethods, type Method, NOT_PATCHED, type Patch, patches, Seal } from './seal.js';

interface KyselyConnection {
  executeQuery: (query: object, ...rest: unknown[]) => Promise<unknown>;
}

interface KyselyExecutor {
  provideConnection(use: (it: KyselyConnection) => unknown, ...rest: unknown[]): Promise<unknown>;
}

/** The methods that return another executor for the same transaction. */
const DERIVING = ['withPlugin', 'withPluginAtFront', 'withoutPlugins'];

export async function sealKysely(transaction: object): Promise<Patch | undefined> {
  const executor = (transaction as { getExecutor(): KyselyExecutor }).getExecutor();
  if (patches.has(executor)) return patches.get(executor);
  if (!hasMethods(executor, 'provideConnection', ...DERIVING)) return NOT_PATCHED;
  const seal = new Seal();
  await executor.provideConnection(async (connection) => {
    // The connection outlives the transaction, and Kysely sends COMMIT directly to it.
    const { executeQuery } = connection;
    connection.executeQuery = (query, ...rest) => {
      if (!seal.hasEnded) seal.pass(query);
      if (seal.hasEnded) connection.executeQuery = executeQuery;
      return executeQuery.call(connection, query, ...rest);
    };
  });
  const patch = { wasUsed: false };
  const sealExecutor = (it: KyselyExecutor): KyselyExecutor => {
    const methods = it as unknown as Record<string, Method>;
    const provide = it.provideConnection.bind(it);
    it.provideConnection = (use, ...rest) =>
      provide(
        async (connection) => {
          seal.pass('');
          const result = await use(connection);
          patch.wasUsed = seal.wasUsed;
          return result;
        },
        ...rest,
      );
    for (const name of DERIVING) {
      const derive = methods[name];
      methods[name] = (...args) => sealExecutor(derive?.apply(it, args) as never);
    }
    patches.set(it, patch);
    return it;
  };
  sealExecutor(executor);
  return patch;
}
