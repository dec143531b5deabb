// The error for a holder that uses a protected name although its token was not stored in time.

import { FenceError } from '../fence-error.js';
import type { GrantView } from '../grant-view.js';
import type { Grant } from '../grant.js';
import { inProcess, isClosed, noteProtection } from './raise-first.js';
import type { Raiser } from './raiser.js';

const RAISE = 'start the body with await fence.raise(leadership)';

const refusals = new WeakMap<GrantView, FenceError>();

/** The error with which the holder was refused, unless it has been raised since. */
export function refusalOf(view: GrantView | undefined): FenceError | undefined {
  return view && !inProcess.raised.has(view) ? refusals.get(view) : undefined;
}

/** `wasAccepted` says that the guard has found this token stored before. */
export async function refuseUnraised(
  grant: Grant,
  view: GrantView,
  raiser: Raiser,
  wasAccepted: boolean,
): Promise<never> {
  // As a `cause`, its code would be taken for that of this transaction.
  const failure = raiser.failure instanceof Error ? ` Last error: ${raiser.failure.message}` : '';
  const problem =
    `${grant.lock} protects a table, but its token was not stored before the holder could read, ` +
    "so the previous holder's work could be repeated or lost.";
  const lasting = wasAccepted ? undefined : lastingCause(grant.lock, view, raiser);
  if (lasting) {
    refusals.set(
      view,
      new FenceError('INVALID_OPERATION', `${problem} ${lasting}.${failure}`, grant),
    );
    throw refusals.get(view);
  }
  // This pool has received the lock, so it may store the next holder's token.
  const names = inProcess.names.covering([grant.lock]);
  if (names.length > 0) await noteProtection(raiser, names).catch(() => undefined);
  // A leader that only logs its errors would otherwise be refused for as long as it leads.
  view.lose();
  const cause = wasAccepted
    ? 'The database has lost the token, or the pool has chosen another database'
    : 'When the grant began, this guard could not store it, or did not know the name';
  const remedy = `The grant has ended: take it again. If this recurs, ${RAISE}`;
  throw new FenceError('FENCE_BUSY', `${problem} ${cause}. ${remedy}.${failure}`, grant);
}

/** Returns the cause and the remedy, if the next holder would be refused too. */
function lastingCause(lock: string, view: GrantView, raiser: Raiser): string | undefined {
  if (view.usesOtherCluster())
    return `This process has clients of several clusters or namespaces: ${RAISE}`;
  if (inProcess.names.placesOf([lock]).length === 0) {
    return `This process has not called protect() for the name: do so at its start, or ${RAISE}`;
  }
  if (isClosed(raiser)) return "The guard's pool or connection is closed: give it an open pool";
  if (raiser.db.kind === 'pool') return undefined;
  const remedy = `give the guard a pool, or take the lock outside any transaction and ${RAISE}`;
  return `The guard's single connection could not store it: ${remedy}`;
}
