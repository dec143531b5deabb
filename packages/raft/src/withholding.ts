import { isLeaseValid, isBoundByPromise } from './lease.js';
import { agreedValue } from './membership.js';
import type { VoteRequest } from './messages.js';
import type { LeaderState, RaftState } from './state.js';
import type { NodeId } from './types.js';

/**
 * Whether to ignore a vote request from `candidate`, including its term, because this node recently
 * heard from the leader or promised the leader not to vote for others (§4.2.3, §6.4.1). A request
 * from that leader itself is not ignored, because a leader that campaigns has stepped down.
 */
export function isVoteWithheld(state: RaftState, candidate: NodeId): boolean {
  const { role } = state;
  if (role.type === 'leader') return isActiveLeader(state, role);
  if (role.type === 'follower' && isHeard(state, role.leader, candidate)) return true;
  return isBoundByPromise(state, candidate);
}

/**
 * Whether to ignore a vote request. A request that is part of a leadership transfer is never
 * ignored (§4.2.3).
 */
export function isRequestWithheld(state: RaftState, { from, transfer }: VoteRequest): boolean {
  return !transfer && isVoteWithheld(state, from);
}

function isHeard(
  state: RaftState,
  leader: { readonly id: NodeId; readonly contactMs: number } | undefined,
  candidate: NodeId,
): boolean {
  if (leader === undefined || leader.id === candidate) return false;
  return state.nowMs - leader.contactMs < state.options.electionTimeoutMs;
}

/** Whether the leader has a valid lease or recent contact with a quorum. */
function isActiveLeader(state: RaftState, role: LeaderState): boolean {
  return isLeaseValid(state, role, state.nowMs) || !isQuorumSilent(state, role, 0);
}

/**
 * Whether no quorum has responded for an election timeout (CheckQuorum, §6.2). `excusedMs` is a
 * delay caused by this node, such as a late timer, and is subtracted from the time without
 * responses.
 */
export function isQuorumSilent(state: RaftState, role: LeaderState, excusedMs: number): boolean {
  if (state.nowMs < (role.excusedUntilMs ?? 0)) return false;
  const contactMs = agreedValue(state, role, state.nowMs, (progress) => progress.contactMs);
  const silentMs = state.nowMs - contactMs;
  return silentMs - excusedMs >= state.options.electionTimeoutMs;
}
