import { type Method, Seal, sealed } from './seal.js';

interface KyselyConnection {
  executeQuery: (query: object, ...rest: unknown[]) => Promise<unknown>;
}

interface KyselyExecutor {
  provideConnection(use: (it: KyselyConnection) => unknown, ...rest: unknown[]): Promise<unknown>;
}

export async function sealKysely(transaction: object): Promise<void> {
  const executor = (transaction as { getExecutor(): KyselyExecutor }).getExecutor();
  if (sealed.has(executor)) return;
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
  sealExecutor(executor, seal);
}

function sealExecutor(executor: KyselyExecutor, seal: Seal): KyselyExecutor {
  const methods = executor as unknown as Record<string, Method>;
  const provide = executor.provideConnection.bind(executor);
  executor.provideConnection = (use, ...rest) =>
    provide((connection) => (seal.pass(''), use(connection)), ...rest);
  for (const name of ['withPlugin', 'withPluginAtFront', 'withoutPlugins']) {
    const derive = methods[name];
    methods[name] = (...args) => sealExecutor(derive?.apply(executor, args) as never, seal);
  }
  sealed.add(executor);
  return executor;
}
