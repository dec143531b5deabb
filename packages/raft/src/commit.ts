import { loadEntries } from './loads.js';
import {
  bytesBetween,
  lastIndex,
  lastUnloaded,
  maxIndex,
  minIndex,
  sliceEntries,
  termAt,
} from './log.js';
import { agreedValue } from './membership.js';
import type { FollowedLeader, LeaderState, RaftState } from './state.js';
import type { Entry, LogIndex } from './types.js';

/**
 * Commits the highest current-term entry that is durable on a quorum. Older entries commit
 * indirectly (§3.6.2, Figure 3.7; ). The leader counts only its own durable entries and
 * need not be in the quorum. This also runs after each local write, because removing
 * a voter can make an entry committed without any new acknowledgement.
 */
export function advanceCommit(state: RaftState, role: LeaderState): void {
  const own = state.persistence.durableIndex;
  const index = agreedValue(state, role, own, (progress) => progress.match) as LogIndex;
  if (index <= state.commitIndex) return;
  if (termAt(state.log, index) === state.hardState.term) state.commitIndex = index;
}

/**
 * Advances a follower's commit index as far as its log is known to match the leader's. Stores the
 * leader's commit index, to advance further once more entries match. The commit index never
 * decreases.
 */
export function followCommit(state: RaftState, leader: FollowedLeader, bound: LogIndex): void {
  leader.commitBound = maxIndex(leader.commitBound, bound);
  const index = minIndex(leader.commitBound, leader.matchedIndex);
  state.commitIndex = maxIndex(state.commitIndex, index);
}

/**
 * Whether an entry of the current term is committed. Until then, a new leader's commit index may be
 * stale (§6.4).
 */
export function hasOwnTermCommit(state: RaftState): boolean {
  return termAt(state.log, state.commitIndex) === state.hardState.term;
}

/** The highest index that is both committed and durable on this node. */
function committedEnd(state: RaftState): LogIndex {
  return minIndex(state.commitIndex, state.persistence.durableIndex);
}

/**
 * Returns the next entries to apply: those that are committed and locally durable. Safety needs
 * only a quorum, but waiting for the local disk keeps the applied state from getting ahead of the
 * log found after a restart. With similar disks this adds no latency.
 */
export function takeCommitted(state: RaftState): readonly Entry[] {
  if (state.installation !== undefined) return [];
  const from = state.handedIndex;
  const through = committedEnd(state);
  if (through <= from) return [];
  if (from < lastUnloaded(state.log)) return takeUnloaded(state, through);
  state.handedIndex = through;
  return sliceEntries(state.log, from, through);
}

/** How much of the log one read from disk replays, as a multiple of `appendBytesMax`. */
const REPLAY_BATCHES = 4;

/**
 * Returns committed entries from disk, up to `through`. The next read starts while these are
 * applied, but no sooner, so that a replay holds only a small part of the log in memory.
 */
function takeUnloaded(state: RaftState, through: LogIndex): readonly Entry[] {
  const { log, appliedIndex, handedIndex } = state;
  const bytesMax = REPLAY_BATCHES * state.options.limits.appendBytesMax;
  if (bytesBetween(log, appliedIndex, handedIndex) > 2 * bytesMax) return [];
  const entries = loadEntries(state, handedIndex, bytesMax)?.slice(0, through - handedIndex) ?? [];
  state.handedIndex = (handedIndex + entries.length) as LogIndex;
  return entries;
}

export function isWithinLog(state: RaftState, index: LogIndex): boolean {
  return index <= lastIndex(state.log);
}
