import { patchPostgresJs } from './postgres-js.js';
import { ignoreErrorEvents, NOT_PATCHED, type Patch, patches, EndCheck } from './patch.js';

/** Makes a Drizzle transaction refuse statements after its end. */
export async function patchDrizzle(transaction: {
  session: { client?: unknown };
}): Promise<Patch | undefined> {
  const { session } = transaction;
  const { client } = session;
  if (typeof client === 'function' && 'savepoint' in client) return await patchPostgresJs(client);
  if (typeof client !== 'object' || client === null) return NOT_PATCHED;
  if (patches.has(session)) return patches.get(session);
  const endCheck = new EndCheck();
  ignoreErrorEvents('execute' in client && 'connection' in client ? client.connection : client);
  // On a single connection, the session also serves statements outside the transaction.
  transaction.session = Object.create(session, { client: { value: endCheck.wrap(client) } });
  patches.set(transaction.session, endCheck);
  return endCheck;
}

/** Returns the driver's connection, also after the session was patched. */
export function drizzleClient(session: { readonly client?: unknown }): unknown {
  return (patches.has(session) ? (Object.getPrototypeOf(session) as typeof session) : session)
    .client;
}
