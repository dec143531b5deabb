import type { RaftLimits } from './config.js';
import {
  addInflight,
  forkInflight,
  type Inflight,
  inflightCount,
  makeInflight,
} from './inflight.js';
import { nextIndex } from './log.js';
import { type LogIndex, NO_INDEX, type NodeId } from './types.js';

/**
 * The replication mode of a peer.
 * - `probe`: the match index is unknown, so one append is sent at a time.
 * - `replicate`: appends are pipelined within the in-flight window.
 * - `snapshot`: appends pause until the peer installs a snapshot. `index` is the first snapshot
 *   offered, which the peer may still be fetching when a newer one exists.
 */
export type Flow =
  | { readonly type: 'probe'; sent: boolean }
  | { readonly type: 'replicate'; readonly inflight: Inflight }
  | { readonly type: 'snapshot'; readonly index: LogIndex };

/** The leader's replication state for a peer. `0 ≤ match < next`, and `match` never decreases. */
export interface PeerProgress {
  readonly id: NodeId;
  /** The highest index known to match and be durable on the peer. */
  match: LogIndex;
  /** The index of the next entry to send. */
  next: LogIndex;
  flow: Flow;
  /**
   * Whether a periodic heartbeat was sent after the last append. If the peer answers that heartbeat
   * but not the append, the append was probably lost and is retried.
   */
  beatSinceSent: boolean;
  /**
   * Whether an unanswered append or snapshot offer must be retried. In `replicate` mode, the retry
   * is an empty append.
   */
  nudge: boolean;
  /** Time of the peer's last non-duplicate response in this term, for CheckQuorum. */
  contactMs: number;
  /** The highest commit index sent to the peer. */
  toldCommit: LogIndex;
  /** The highest heartbeat round that the peer has acknowledged. */
  ackedRound: number;
  /**
   * Send time of the latest heartbeat that the peer answered with a promise not to vote for others.
   */
  promisedFromMs: number | undefined;
}

export function makeProgress(id: NodeId, next: LogIndex, nowMs: number): PeerProgress {
  return {
    id,
    match: NO_INDEX,
    next,
    flow: { type: 'probe', sent: false },
    beatSinceSent: false,
    nudge: false,
    contactMs: nowMs,
    toldCommit: NO_INDEX,
    ackedRound: 0,
    promisedFromMs: undefined,
  };
}

export function forkProgress(progress: PeerProgress): PeerProgress {
  const { flow } = progress;
  if (flow.type !== 'replicate') return { ...progress, flow: { ...flow } };
  return { ...progress, flow: { ...flow, inflight: forkInflight(flow.inflight) } };
}

export function becomeProbe(progress: PeerProgress, next: LogIndex): void {
  progress.next = next;
  progress.flow = { type: 'probe', sent: false };
}

export function becomeReplicate(progress: PeerProgress): void {
  progress.next = nextIndex(progress.match);
  progress.flow = { type: 'replicate', inflight: makeInflight() };
}

export function becomeSnapshot(progress: PeerProgress, index: LogIndex): void {
  progress.flow = { type: 'snapshot', index };
}

/** Whether the peer has acknowledged every append sent to it. */
export function isIdle({ flow, match, next }: PeerProgress): boolean {
  return flow.type === 'replicate' && inflightCount(flow.inflight) === 0 && match === next - 1;
}

export function hasRoom(flow: Flow, limits: RaftLimits): boolean {
  if (flow.type === 'snapshot') return false;
  if (flow.type === 'probe') return !flow.sent;
  const { inflight } = flow;
  return (
    inflightCount(inflight) < limits.inflightMessagesMax && inflight.bytes < limits.inflightBytesMax
  );
}

/** Schedules a retry if the peer responds to heartbeats but has not answered an earlier append. */
export function resume(progress: PeerProgress): void {
  if (progress.beatSinceSent && isUnanswered(progress)) progress.nudge = true;
}

function isUnanswered({ flow, match, next }: PeerProgress): boolean {
  if (flow.type === 'snapshot') return true;
  return flow.type === 'probe' ? flow.sent : match < next - 1;
}

/** Resets the retry state after sending an append or a snapshot offer. */
export function resetRetry(progress: PeerProgress): void {
  progress.nudge = false;
  progress.beatSinceSent = false;
}

export function noteSent(progress: PeerProgress, lastSent: LogIndex, bytes: number): void {
  const { flow } = progress;
  resetRetry(progress);
  if (flow.type === 'probe') {
    flow.sent = true;
  } else if (flow.type === 'replicate' && lastSent >= progress.next) {
    addInflight(flow.inflight, lastSent, bytes);
    progress.next = nextIndex(lastSent);
  }
}
