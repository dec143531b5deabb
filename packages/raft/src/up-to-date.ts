import { maxIndex, termAt } from './log.js';
import type { FollowedLeader, RaftState } from './state.js';
import type { LogIndex } from './types.js';

/**
 * Whether the applied state lags by no more than normal replication delay. An entry of the current
 * term must be applied. A follower must also reach the first commit index that it received, and
 * each later one within two election timeouts. This detects a one-way partition, in which a
 * follower receives heartbeats but no more entries.
 */
export function isUpToDate(state: RaftState, nowMs: number): boolean {
  const { role, log, appliedIndex, hardState } = state;
  if (termAt(log, appliedIndex) !== hardState.term) return false;
  if (role.type === 'leader') return true;
  if (role.type !== 'follower' || role.leader === undefined) return false;
  const { contactMs, goalIndex, goalMs } = role.leader;
  const lagMaxMs = 2 * state.options.electionTimeoutMs;
  // Check when the leader was last heard: after a stall, the election timer may not have fired yet.
  if (nowMs - contactMs >= lagMaxMs || goalIndex === undefined) return false;
  return appliedIndex >= goalIndex || (goalMs !== undefined && nowMs - goalMs < lagMaxMs);
}

/**
 * Sets `goalIndex` to the leader's commit index, unless the previous `goalIndex` is not applied
 * yet. A follower must apply `goalIndex` to count as up to date.
 */
export function noteGoal(state: RaftState, leader: FollowedLeader, commitIndex: LogIndex): void {
  if (leader.goalIndex === undefined) {
    leader.goalIndex = commitIndex;
  } else if (state.appliedIndex >= leader.goalIndex) {
    const sinceMs = state.nowMs - (leader.goalMs ?? state.nowMs);
    leader.goalIndex = maxIndex(leader.goalIndex, commitIndex);
    leader.goalMs = state.nowMs;
    // The previous `goalIndex` was set too long ago, so the node counts as stale until it has
    // applied the new one.
    if (sinceMs >= 2 * state.options.electionTimeoutMs) leader.goalMs = undefined;
  }
}
