import { sealPostgresJs } from './postgres-js.js';
import { ignoreErrorEvents, Seal, sealed } from './seal.js';

export async function sealDrizzle(transaction: { session: { client?: unknown } }): Promise<void> {
  const { session } = transaction;
  const { client } = session;
  if (typeof client === 'function' && 'savepoint' in client) return await sealPostgresJs(client);
  if (typeof client !== 'object' || client === null || sealed.has(session)) return;
  ignoreErrorEvents('execute' in client && 'connection' in client ? client.connection : client);
  // On a single connection, the session also serves statements outside the transaction.
  transaction.session = Object.create(session, { client: { value: new Seal().around(client) } });
  sealed.add(transaction.session);
}

/** Returns the driver's connection, also after the session was sealed. */
export function drizzleClient(session: { readonly client?: unknown }): unknown {
  return (sealed.has(session) ? (Object.getPrototypeOf(session) as typeof session) : session)
    .client;
}
