import type { Stamp } from '../commands/commands.js';
import type { Refusal } from '../commands/results.js';
import type { Entry } from '../state/entry.js';
import type { State } from '../state/state.js';
import type { Principal } from './records.js';

/**
 * Records the sender's user and permissions on `entry`. Returns an error if the sender is not a
 * known user or uses another user's session. This check runs before deduplication, so its error is
 * not stored in the session's reply cache.
 */
export function identifySender(
  state: State,
  entry: Entry,
  stamp: Stamp,
  principal: Principal | undefined,
): Refusal | undefined {
  entry.user = principal?.user;
  if (!state.auth.record.enabled) return undefined;
  entry.rights = state.auth.rightsOf(principal);
  if (entry.rights === undefined) return { code: 'UNAUTHENTICATED' };
  const owner = state.sessions.get(stamp.session)?.user ?? entry.user;
  return owner === entry.user ? undefined : entry.rights.denied('session', '');
}
