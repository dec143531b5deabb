import { sendScheduledHeartbeats } from './heartbeat.js';
import { metLimit, type MetLimit } from './limits.js';
import { clusterTimeAt, lastIndex, nextIndex } from './log.js';
import { appendToLog } from './persistence.js';
import { becomeLeader } from './roles.js';
import type { LeaderState, RaftState } from './state.js';
import type { EntryKind, LogIndex, NodeId, Term } from './types.js';

export interface Accepted {
  readonly type: 'accepted';
  /** The proposal succeeds only if this index commits with this term. */
  readonly index: LogIndex;
  readonly term: Term;
}

export type Proposed =
  | Accepted
  | {
      readonly type: 'rejected';
      readonly code: 'NOT_LEADER';
      readonly leader: NodeId | undefined;
    }
  /** A leadership transfer is in progress. It ends within one election timeout. */
  | { readonly type: 'rejected'; readonly code: 'TRANSFERRING' }
  | { readonly type: 'rejected'; readonly code: 'OVERLOADED'; readonly limit: MetLimit };

export interface Proposal {
  readonly kind: EntryKind;
  readonly payload: Uint8Array;
  readonly clusterTimeMs: number;
  readonly urgent: boolean;
}

export interface ProposeOptions {
  /**
   * Lets the entry exceed the size limits slightly, for commands such as lease renewals that must
   * work under load. Default false.
   */
  readonly urgent?: boolean;
}

const EMPTY = new Uint8Array(0);

/** Appends to the leader's log. The next `Ready` writes and sends the entry (§3.5). */
export function appendProposal(state: RaftState, role: LeaderState, proposal: Proposal): Proposed {
  const { kind, payload, clusterTimeMs, urgent } = proposal;
  if (role.transfer !== undefined) return { type: 'rejected', code: 'TRANSFERRING' };
  // No-ops are exempt from the size limits, because they carry the leader's time, by which leases
  // expire. Without the exemption, leases could not expire while the log is full.
  const limit = kind === 'no-op' ? undefined : metLimit(state, payload, urgent);
  if (limit !== undefined) return { type: 'rejected', code: 'OVERLOADED', limit };
  return appendOwn(state, kind, payload, clusterTimeMs);
}

/** Appends an entry of the current term without checking limits. */
export function appendOwn(
  state: RaftState,
  kind: EntryKind,
  payload: Uint8Array,
  atMs: number = 0,
): Accepted {
  const { term } = state.hardState;
  const index = nextIndex(lastIndex(state.log));
  // Entry timestamps must never decrease, even if the caller passes an earlier time.
  const clusterTimeMs = Math.max(atMs, lastClusterTimeMs(state));
  appendToLog(state, [{ index, term, kind, clusterTimeMs, payload }]);
  return { type: 'accepted', index, term };
}

/** The timestamp of the last log entry, or of the snapshot if the log is empty. */
export function lastClusterTimeMs({ log, start }: Readonly<RaftState>): number {
  return clusterTimeAt(log, lastIndex(log)) ?? start?.snapshot.clusterTimeMs ?? 0;
}

/**
 * Becomes leader, sends heartbeats and appends the no-op that commits earlier entries (§6.4). The
 * no-op reuses the previous entry's timestamp.
 */
export function lead(state: RaftState): void {
  const role = becomeLeader(state);
  appendOwn(state, 'no-op', EMPTY);
  sendScheduledHeartbeats(state, role);
}
