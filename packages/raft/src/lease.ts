import { hasOwnTermCommit } from './commit.js';
import type { RaftOptions } from './config.js';
import { agreedValue, isSingleVoter } from './membership.js';
import { recordPromise } from './persistence.js';
import type { PeerProgress } from './progress.js';
import { sentMsOf } from './read-index.js';
import type { LeaderState, RaftState } from './state.js';
import type { NodeId } from './types.js';

/** Margin for timer granularity and for delays between checking the lease and replying. */
export const LEASE_SLACK_MS = 10;

/**
 * Lease duration, measured from when the heartbeat round was sent. With clock drift bound ρ, the
 * lease must end before any voter's election timeout, even if the leader's clock runs at rate 1 − ρ
 * and the voter's at 1 + ρ (§6.4.1).
 */
export function leaseMs(options: RaftOptions): number {
  const { electionTimeoutMs, clockRateBound } = options;
  return (electionTimeoutMs * (1 - clockRateBound)) / (1 + clockRateBound) - LEASE_SLACK_MS;
}

/**
 * The duration for which a leader asks voters to promise not to vote for another node. The leader
 * lease relies on these promises. The duration is the base election timeout, not a randomized one
 * or 0 if lease reads are off.
 */
export function askedPromiseMs(options: RaftOptions): number {
  return options.leaseReads ? options.electionTimeoutMs : 0;
}

/**
 * Promises to vote for no node except `leader` for `promiseMs`, so that the leader can hold a
 * lease. This applies even if lease reads are off on this node. Returns `promiseMs`, or 0 if it is
 * out of range and no promise was made. Never shortens an earlier promise.
 */
export function makePromise(state: RaftState, leader: NodeId, promiseMs: number): number {
  if (promiseMs <= 0 || promiseMs > state.options.limits.promiseMsMax) return 0;
  const untilMs = Math.max(state.promise?.untilMs ?? 0, state.nowMs + promiseMs);
  state.promise = { untilMs, to: leader };
  recordPromise(state, promiseMs);
  return promiseMs;
}

/**
 * After a restart, assumes that just before the crash this node promised a leader not to vote for
 * others. This applies even if the node is the only voter, because a leader that was just
 * removed from the cluster may still hold a lease based on that promise.
 */
export function restorePromise(state: RaftState): void {
  const { promiseMs } = state.hardState;
  if (promiseMs === 0) return;
  state.promise = { untilMs: state.nowMs + promiseMs, to: undefined };
}

/**
 * Whether this node must still refuse to vote for `candidate`, because it promised a leader not to
 * vote for others during that leader's lease.
 */
export function isBoundByPromise(state: RaftState, candidate: NodeId): boolean {
  const { promise } = state;
  return promise !== undefined && state.nowMs < promise.untilMs && promise.to !== candidate;
}

/**
 * Records a peer's promise not to vote for others, and extends the leader lease. The lease counts
 * from when the heartbeats that a quorum acknowledged were sent, not from when the responses
 * arrived.
 */
export function extendLease(
  state: RaftState,
  role: LeaderState,
  progress: PeerProgress,
  answer: { readonly round: number; readonly promiseMs: number },
): void {
  const { options } = state;
  if (!options.leaseReads || answer.promiseMs < askedPromiseMs(options)) return;
  if (isSingleVoter(state)) return;
  const sentMs = sentMsOf(role.reads, answer.round);
  if (sentMs === undefined) return;
  progress.promisedFromMs = Math.max(progress.promisedFromMs ?? sentMs, sentMs);

  // The leader always counts towards the quorum, because it votes for no other node while its lease
  // is valid.
  const ownMs = Number.POSITIVE_INFINITY;
  const startMs = agreedValue(state, role, ownMs, (one) => one.promisedFromMs ?? -ownMs);
  const endMs = startMs + leaseMs(options);
  if (endMs > (role.leaseEndMs ?? Number.NEGATIVE_INFINITY)) role.leaseEndMs = endMs;
}

/** Whether the leader lease guarantees that no other node has become leader by `nowMs`. */
export function isLeaseValid(state: RaftState, role: LeaderState, nowMs: number): boolean {
  if (!state.options.leaseReads || mayTransferTargetWin(state, role)) return false;
  if (isSingleVoter(state)) return true;
  return role.leaseEndMs !== undefined && nowMs < role.leaseEndMs;
}

/**
 * Whether the target of a leadership transfer could still become leader, which makes the leader
 * lease unsafe. Voters accept the target's vote request despite the lease, even if TimeoutNow
 * reached the target very late. So the target can win until an entry that it lacks is committed
 * (R-051).
 */
function mayTransferTargetWin(
  state: RaftState,
  { transfer, handedOverIndex }: LeaderState,
): boolean {
  if (transfer !== undefined) return true;
  return handedOverIndex !== undefined && state.commitIndex <= handedOverIndex;
}

/** Lease reads also require a committed entry of the current term (§6.4). */
export function mayServeLeaseReads(state: RaftState, role: LeaderState, nowMs: number): boolean {
  return isLeaseValid(state, role, nowMs) && hasOwnTermCommit(state);
}
