import { assertNever } from './assert.js';
import { electionTimeout } from './election.js';
import { sendScheduledHeartbeats } from './heartbeat.js';
import { becomeFollower, drawElectionDeadline } from './roles.js';
import type { LeaderState, RaftState } from './state.js';
import { continueTransfer } from './transfer.js';
import { isQuorumSilent } from './withholding.js';

/**
 * Advances `state.nowMs`. A leader that stalled for an election timeout may have been replaced, so
 * it runs CheckQuorum before it handles more input.
 */
export function advanceTime(state: RaftState, nowMs: number): void {
  if (nowMs > state.nowMs) state.nowMs = nowMs;
  const { role } = state;
  if (role.type !== 'leader') return;
  if (isStalled(state, role.heartbeatDeadlineMs)) checkQuorum(state, 0);
}

/** Fires at most one timer. Missed ticks are not replayed. */
export function fireTimers(state: RaftState): void {
  const { role, nowMs } = state;
  switch (role.type) {
    case 'leader':
      if (nowMs >= role.heartbeatDeadlineMs) beat(state, role);
      return;
    case 'follower':
    case 'pre-candidate':
    case 'candidate':
      if (role.electionDeadlineMs === undefined) return;
      if (nowMs < role.electionDeadlineMs) return;
      if (isStalled(state, role.electionDeadlineMs) || isWritingVote(state)) {
        role.electionDeadlineMs = drawElectionDeadline(state);
      } else {
        electionTimeout(state);
      }
      return;
    /* v8 ignore next */
    default:
      assertNever(role);
  }
}

/**
 * Runs CheckQuorum, then sends heartbeats. If the timer fired slightly late, CheckQuorum does not
 * count that delay as silence of the peers, because their responses may be waiting unread.
 */
function beat(state: RaftState, role: LeaderState): void {
  const { heartbeatDeadlineMs } = role;
  const isExcused = !isStalled(state, heartbeatDeadlineMs);
  checkQuorum(state, isExcused ? lateMs(state, heartbeatDeadlineMs) : 0);
  if (state.role !== role) return;
  sendScheduledHeartbeats(state, role);
  continueTransfer(state, role);
}

/**
 * Allows for an entry that took `spentMs` to apply. Every node stalls on it, the followers after
 * the leader, so the silence can last an election timeout although each stall is shorter.
 */
export function excuseApply(state: RaftState, spentMs: number, nowMs: number): void {
  const { role, options } = state;
  // After a longer stall, the other nodes have certainly stopped waiting for this one.
  if (spentMs < options.electionTimeoutMs / 6 || spentMs >= 2 * options.electionTimeoutMs) return;
  if (role.type === 'leader') {
    const untilMs = nowMs + spentMs + options.electionTimeoutMs;
    role.excusedUntilMs = Math.max(role.excusedUntilMs ?? untilMs, untilMs);
  } else if (role.electionDeadlineMs !== undefined) role.electionDeadlineMs += spentMs;
}

/** Steps down if no quorum has responded for an election timeout (CheckQuorum, §6.2). */
export function checkQuorum(state: RaftState, excusedMs: number): void {
  const { role } = state;
  if (role.type === 'leader' && isQuorumSilent(state, role, excusedMs)) becomeFollower(state);
}

export function nextDeadlineMs(state: RaftState): number | undefined {
  const { role } = state;
  return role.type === 'leader' ? role.heartbeatDeadlineMs : role.electionDeadlineMs;
}

/**
 * Whether the timer fired a whole election timeout late. That means that this process stalled, so
 * messages from peers may be waiting unread.
 */
function isStalled(state: RaftState, deadlineMs: number): boolean {
  return lateMs(state, deadlineMs) >= state.options.electionTimeoutMs;
}

/**
 * Gives the candidate a whole election timeout after this node's vote has been sent. A timer that
 * fired before the winner's first heartbeat arrived could start a second election.
 */
export function onVoteSent(state: RaftState): void {
  const { role, nowMs, options } = state;
  if (role.type === 'follower' && role.electionDeadlineMs < nowMs + options.electionTimeoutMs)
    role.electionDeadlineMs = drawElectionDeadline(state);
}

/** A new term would discard the vote before it is sent, and the candidate may be waiting for it. */
export function isWritingVote({ hardState, persistence }: RaftState): boolean {
  const { term, votedFor } = persistence.durableHardState;
  if (hardState.votedFor === undefined) return false;
  return hardState.term !== term || hardState.votedFor !== votedFor;
}

function lateMs(state: RaftState, deadlineMs: number): number {
  return Math.max(0, state.nowMs - deadlineMs);
}
