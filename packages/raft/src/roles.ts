import { assert } from './assert.js';
import { fastRetryMs, isFastElection } from './leader-loss.js';
import { lastIndex, nextIndex } from './log.js';
import { adoptTerm } from './persistence.js';
import { makeProgress } from './progress.js';
import { abortReads } from './read-index.js';
import { makeReads } from './reads-state.js';
import type { FollowedLeader, LeaderState, RaftState } from './state.js';
import { NO_INDEX, type NodeId, type Term } from './types.js';

/**
 * After elections that get no response, the election timeout grows to at most this multiple of its
 * normal length.
 */
const BACKOFF_MAX = 8;

/** Draws a random election deadline, between one and two election timeouts from now (§3.4). */
export function drawElectionDeadline(state: RaftState): number {
  return state.nowMs + drawTimeoutMs(state);
}

/**
 * Gives voters with slow disks time to respond. The timeout doubles with each consecutive
 * unanswered election. It is also at least twice `writeMs`, the time that the candidate's own vote
 * took, because a voter may first have to finish another write.
 */
export function drawCandidacyDeadline(state: RaftState, writeMs: number): number {
  const forDisks = (2 * writeMs) / state.options.electionTimeoutMs;
  const factor = Math.min(Math.max(2 ** state.failedCandidacies, forDisks), BACKOFF_MAX);
  return state.nowMs + factor * drawTimeoutMs(state);
}

function drawTimeoutMs(state: RaftState): number {
  const { electionTimeoutMs, random } = state.options;
  return electionTimeoutMs * (1 + random());
}

/** Adopts a higher term and becomes a follower with no known leader (§3.3). */
export function enterTerm(state: RaftState, term: Term): void {
  adoptTerm(state, term, undefined);
  becomeFollower(state);
}

/**
 * Becomes a follower with no known leader, keeping the term and vote. An existing follower
 * keeps its timer, because a new term does not imply a live leader.
 */
export function becomeFollower(state: RaftState, waitMs: number = 0): void {
  const { role } = state;
  if (role.type === 'leader') abortReads(state, role);
  const electionDeadlineMs =
    role.type === 'follower' ? role.electionDeadlineMs : drawElectionDeadline(state) + waitMs;
  state.role = { type: 'follower', electionDeadlineMs, leader: undefined };
}

/** Starts a pre-vote without incrementing the term (§9.6). */
export function becomePreCandidate(state: RaftState): void {
  const electionDeadlineMs = isFastElection(state)
    ? fastRetryMs(state)
    : drawElectionDeadline(state);
  const { id } = state.options;
  state.role = { type: 'pre-candidate', electionDeadlineMs, granted: [id] };
}

/** Enters the next term with a vote for itself, which counts once it is durable. */
export function becomeCandidate(state: RaftState): void {
  const term = (state.hardState.term + 1) as Term;
  adoptTerm(state, term, state.options.id);
  state.role = {
    type: 'candidate',
    electionDeadlineMs: undefined,
    granted: [],
    refused: [],
    votedMs: state.nowMs,
  };
}

/** Becomes leader and resets the progress of all peers (Figure 3.1). */
export function becomeLeader(state: RaftState): LeaderState {
  const next = nextIndex(lastIndex(state.log));
  const others = state.membership.configuration.members.filter(({ id }) => id !== state.options.id);
  const role: LeaderState = {
    type: 'leader',
    heartbeatDeadlineMs: state.nowMs,
    progress: others.map(({ id }) => makeProgress(id, next, state.nowMs)),
    reads: makeReads(),
    leaseEndMs: undefined,
    transfer: undefined,
    handedOverIndex: undefined,
  };
  state.role = role;
  state.failedCandidacies = 0;
  state.fastElectionUntilMs = undefined;
  return role;
}

/** Records contact with the current leader and resets the election timer. */
export function followLeader(state: RaftState, id: NodeId): FollowedLeader {
  assert(state.role.type !== 'leader', 'two leaders in one term');
  if (state.role.type !== 'follower') becomeFollower(state);
  const { role } = state;
  assert(role.type === 'follower', 'expected the follower role');
  assert(role.leader === undefined || role.leader.id === id, 'two leaders in one term');
  role.leader ??= {
    id,
    contactMs: state.nowMs,
    goalIndex: undefined,
    goalMs: undefined,
    matchedIndex: NO_INDEX,
    commitBound: NO_INDEX,
    ackDue: false,
  };
  role.leader.contactMs = state.nowMs;
  role.electionDeadlineMs = drawElectionDeadline(state);
  state.failedCandidacies = 0;
  state.fastElectionUntilMs = undefined;
  return role.leader;
}
