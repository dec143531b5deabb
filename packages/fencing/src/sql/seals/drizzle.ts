import { sealPostgresJs } from './postgres-js.js';
import { ignoreErrorEvents, NOT_PATCHED, type Patch, patches, Seal } from './seal.js';

export async function sealDrizzle(transaction: {
  session: { client?: unknown };
}): Promise<Patch | undefined> {
  const { session } = transaction;
  const { client } = session;
  if (typeof client === 'function' && 'savepoint' in client) return await sealPostgresJs(client);
  if (typeof client !== 'object' || client === null) return NOT_PATCHED;
  if (patches.has(session)) return patches.get(session);
  const seal = new Seal();
  ignoreErrorEvents('execute' in client && 'connection' in client ? client.connection : client);
  // On a single connection, the session also serves statements outside the transaction.
  transaction.session = Object.create(session, { client: { value: seal.around(client) } });
  patches.set(transaction.session, seal);
  return seal;
}

/** Returns the driver's connection, also after the session was sealed. */
export function drizzleClient(session: { readonly client?: unknown }): unknown {
  return (patches.has(session) ? (Object.getPrototypeOf(session) as typeof session) : session)
    .client;
}
