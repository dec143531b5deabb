import { maxIndex, termAt } from './log.js';
import type { FollowedLeader, RaftState } from './state.js';
import type { LogIndex } from './types.js';

/**
 * Whether the applied state lags by no more than normal replication delay. The node must have
 * applied an entry of the current term. A follower must also have applied the first commit index
 * that the leader sent it, and must apply later ones within two election timeouts. This detects a
 * follower that still receives heartbeats but no more entries.
 */
export function isUpToDate(state: RaftState, nowMs: number): boolean {
  const { role, log, appliedIndex, hardState } = state;
  if (termAt(log, appliedIndex) !== hardState.term) return false;
  if (role.type === 'leader') return true;
  if (role.type !== 'follower' || role.leader === undefined) return false;
  const { contactMs, goalIndex, goalMs } = role.leader;
  const lagMaxMs = 2 * state.options.electionTimeoutMs;
  // Check the time of the last contact with the leader, because after a stall the election timer
  // may be overdue and not have fired yet.
  if (nowMs - contactMs >= lagMaxMs || goalIndex === undefined) return false;
  return appliedIndex >= goalIndex || (goalMs !== undefined && nowMs - goalMs < lagMaxMs);
}

/**
 * Records the leader's commit index as the next index (`goalIndex`) that this follower must apply
 * to count as up to date. Does nothing until the previous one has been applied.
 */
export function noteGoal(state: RaftState, leader: FollowedLeader, commitIndex: LogIndex): void {
  if (leader.goalIndex === undefined) {
    leader.goalIndex = commitIndex;
  } else if (state.appliedIndex >= leader.goalIndex) {
    const sinceMs = state.nowMs - (leader.goalMs ?? state.nowMs);
    leader.goalIndex = maxIndex(leader.goalIndex, commitIndex);
    leader.goalMs = state.nowMs;
    // The follower took too long to apply the previous `goalIndex`, so it counts as stale until it
    // has applied the new one.
    if (sinceMs >= 2 * state.options.electionTimeoutMs) leader.goalMs = undefined;
  }
}
