import { hasOwnTermCommit } from './commit.js';
import { agreedValue } from './membership.js';
import type { Reads } from './reads-state.js';
import type { LeaderState, RaftState } from './state.js';

export type ReadRequested =
  | { readonly type: 'accepted'; readonly readId: number }
  | {
      readonly type: 'rejected';
      /**
       * `NOT_READY`: the leader has no commit in its term yet or is transferring leadership; retry
       * soon. `OVERLOADED`: `pendingReadsMax` is reached.
       */
      readonly code: 'NOT_LEADER' | 'NOT_READY' | 'OVERLOADED';
    };

/**
 * The leader keeps the send times of this many recent heartbeat rounds. Responses to older rounds
 * do not renew the leader lease.
 */
const SENT_ROUNDS_MAX = 1024;

/** Registers a read. Only a heartbeat round that starts later can confirm it (§6.4). */
export function registerRead(state: RaftState, role: LeaderState): ReadRequested {
  const { reads } = role;
  if (!hasOwnTermCommit(state) || role.transfer !== undefined) {
    return { type: 'rejected', code: 'NOT_READY' };
  }
  if (reads.pending.length >= state.options.limits.pendingReadsMax) {
    return { type: 'rejected', code: 'OVERLOADED' };
  }
  state.lastReadId += 1;
  const readId = state.lastReadId;
  // Only the first pending read requests a heartbeat round. For later reads, a round is already due
  // or in flight, and `confirmReads` starts another one if needed.
  if (reads.pending.length === 0) reads.roundDue = true;
  reads.pending.push({ readId, index: state.commitIndex, round: reads.startedRound + 1 });
  return { type: 'accepted', readId };
}

/**
 * Starts a heartbeat round and returns its number. Records the send time, from which the leader
 * lease is measured.
 */
export function openRound(reads: Reads, nowMs: number): number {
  reads.startedRound += 1;
  reads.roundDue = false;
  reads.sentMs.push(nowMs);
  if (reads.sentMs.length >= 2 * SENT_ROUNDS_MAX) reads.sentMs.splice(0, SENT_ROUNDS_MAX);
  return reads.startedRound;
}

/** Send time of `round`, or undefined if it is too old or was never sent. */
export function sentMsOf(reads: Reads, round: number): number | undefined {
  return reads.sentMs[reads.sentMs.length - 1 - (reads.startedRound - round)];
}

/**
 * Confirms the reads whose heartbeat round a quorum has acknowledged. Schedules another round if
 * the next pending read needs one that has not started yet.
 */
export function confirmReads(state: RaftState, role: LeaderState): void {
  const { reads } = role;
  if (reads.pending.length === 0) return;
  const own = reads.startedRound;
  const confirmedRound = agreedValue(state, role, own, (progress) => progress.ackedRound);
  let count = 0;
  for (const read of reads.pending) {
    if (read.round > confirmedRound) break;
    state.outbox.confirmedReads.push({ readId: read.readId, index: read.index });
    count += 1;
  }
  if (count === 0) return;
  reads.pending.splice(0, count);
  const [next] = reads.pending;
  if (next !== undefined && next.round > reads.startedRound) reads.roundDue = true;
}

/** Aborts pending reads when the leader steps down or starts a transfer. */
export function abortReads(state: RaftState, role: LeaderState): void {
  for (const read of role.reads.pending) state.outbox.abortedReads.push(read.readId);
  role.reads.pending.length = 0;
}
