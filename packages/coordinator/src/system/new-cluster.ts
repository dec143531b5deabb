import { invalidArgument } from '../commands/refusals.js';
import type { Refusal } from '../commands/results.js';
import { createElection } from '../elections/elections.js';
import { settleElections, touchElection } from '../elections/grants.js';
import { markPaused } from '../elections/interventions.js';
import { TOKEN_BASE_LIMIT } from '../elections/tokens.js';
import { raiseRevisions } from '../etcd/commands.js';
import { deleteKey, putKey } from '../keys/kv.js';
import { endLease } from '../leases/leases.js';
import { beginEntry } from '../state/entry.js';
import type { State } from '../state/state.js';
import type { ByteString, FencingToken, Revision } from '../types.js';

/** What a recovered cluster changes before it first serves. No limit or binding applies. */
export interface RecoveryEdits {
  /** The new values of keys. Undefined deletes the key. */
  readonly keys: ReadonlyMap<ByteString, Uint8Array | undefined>;
  /** The elections to pause. */
  readonly pauses: readonly string[];
  /** The reason and the wall clock's time of those pauses. */
  readonly reason: string;
  readonly atWallMs: number;
}

/**
 * Prepares the state for a new cluster, after a restore or a forced recovery. Ends all leases,
 * leaderships, locks and sessions, and starts tokens and revisions above all earlier ones. Keeps
 * the elections, the tokens stored for external resources, and keys without a lease.
 */
export function beginNewCluster(state: State, tokenBase: FencingToken): Refusal | undefined {
  if (state.settings === undefined) {
    return invalidArgument('cluster', 'was never initialized, so it has no state to recover');
  }
  if (tokenBase <= state.token || tokenBase >= TOKEN_BASE_LIMIT) {
    const reason =
      `must be above ${state.token}, the last token known, and below ${TOKEN_BASE_LIMIT}, ` +
      'to leave room for new tokens';
    return invalidArgument('tokenBase', reason);
  }
  const entry = beginEntry(state);
  for (const lease of Array.from(state.leases.values())) {
    endLease(state, entry, lease, { reason: 'lease-revoked', released: false });
  }
  // Update the elections that lost their holders when the leases ended above. No candidate is
  // promoted, because the candidates' leases ended too.
  settleElections(state, entry);
  for (const session of Array.from(state.sessions.values())) {
    state.sessions.delete(session.id);
    state.deadlines.sessions.clear(session);
  }
  if (entry.events.length > 0) state.revision = entry.revision;
  // Jump past any revision that the old cluster may have used for writes that are now lost. A watch
  // from such a revision then fails with COMPACTED, and etcd clients can use revisions as tokens.
  const revision = Math.max(state.revision + 1, Number(tokenBase)) as Revision;
  if (state.etcd === undefined) state.revision = revision;
  else raiseRevisions(state, revision, revision);
  state.token = tokenBase;
  return undefined;
}

/** Edits a state that `beginNewCluster` has prepared, and that has no leases or holders yet. */
export function editNewCluster(state: State, edits: RecoveryEdits): void {
  const { keys, pauses, reason, atWallMs } = edits;
  const entry = beginEntry(state);
  for (const [key, value] of keys) {
    if (value === undefined) deleteKey(state, entry, key, 'user');
    else putKey(state, entry, { type: 'put', key, value, lease: undefined });
  }
  for (const name of pauses) {
    const election = state.elections.get(name) ?? createElection(state, name);
    markPaused(state, entry, election, reason, atWallMs);
    touchElection(entry, election);
  }
  settleElections(state, entry);
  // The paused elections must leave room for new locks.
  const { settings, elections } = state;
  if (settings !== undefined && pauses.length > 0 && settings.electionsMax < 2 * elections.size)
    state.settings = { ...settings, electionsMax: settings.electionsMax + pauses.length };
  if (state.etcd === undefined) state.revision = entry.revision;
  else raiseRevisions(state, entry.revision, entry.revision);
}
