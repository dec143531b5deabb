import { isFastElection } from './leader-loss.js';
import { lastIndex, lastTerm } from './log.js';
import { isQuorum, isSingleVoter, mayCampaign, otherVoters } from './membership.js';
import type { PreVoteRequest, PreVoteResponse, VoteRequest, VoteResponse } from './messages.js';
import { recordVote, sendDurably, sendNow } from './persistence.js';
import { lead } from './proposal.js';
import {
  becomeCandidate,
  becomeFollower,
  becomePreCandidate,
  drawCandidacyDeadline,
  drawElectionDeadline,
  enterTerm,
} from './roles.js';
import type { CandidateState, RaftState } from './state.js';
import type { LogIndex, NodeId, Term } from './types.js';
import { isRequestWithheld, isVoteWithheld } from './withholding.js';

/**
 * Handles an election timeout by starting a pre-vote, if this node may campaign. Leaders, and
 * candidates whose vote is not yet durable, have no election timer.
 */
export function electionTimeout(state: RaftState): void {
  const { role, promise, nowMs } = state;
  if (role.type === 'leader') return;
  if (!mayCampaign(state)) {
    // A learner or removed node may not start an election, so it only forgets its leader and
    // restarts the timer.
    state.role = {
      type: 'follower',
      electionDeadlineMs: drawElectionDeadline(state),
      leader: undefined,
    };
    return;
  }
  if (role.type === 'candidate') {
    if (role.electionDeadlineMs === undefined) return;
    if (!isAnsweredByQuorum(state, role)) state.failedCandidacies += 1;
  }
  if (promise !== undefined && nowMs < promise.untilMs) {
    // This node has promised, for the leader's lease, to vote for no other node until
    // `promise.untilMs`. That includes itself, so postpone the election.
    role.electionDeadlineMs =
      promise.untilMs + state.options.random() * state.options.electionTimeoutMs;
    return;
  }
  if (isSingleVoter(state)) campaign(state, { transfer: false });
  else preCampaign(state);
}

function preCampaign(state: RaftState): void {
  becomePreCandidate(state);
  const term = (state.hardState.term + 1) as Term;
  for (const to of otherVoters(state)) {
    sendNow(state, {
      type: 'pre-vote-request',
      from: state.options.id,
      to,
      term,
      ...logEnd(state),
    });
  }
}

/**
 * Starts an election; `transfer` means that the leader requested it (§3.10). Vote requests are sent
 * only after this node's vote and the log that they describe are durable.
 */
export function campaign(state: RaftState, { transfer }: { readonly transfer: boolean }): void {
  becomeCandidate(state);
  const { term } = state.hardState;
  for (const to of otherVoters(state)) {
    sendDurably(state, {
      type: 'vote-request',
      from: state.options.id,
      to,
      term,
      ...logEnd(state),
      transfer,
    });
  }
}

/** Answers a pre-vote request without changing the term, vote, timer, leader or lease (§9.6). */
export function onPreVoteRequest(state: RaftState, message: PreVoteRequest): void {
  const { term, votedFor } = state.hardState;
  const isVoteFree = message.term > term || votedFor === undefined || votedFor === message.from;
  const granted =
    message.term >= term &&
    isVoteFree &&
    !winsTie(state, message) &&
    isLogUpToDate(message, logEnd(state)) &&
    !isVoteWithheld(state, message.from);
  const envelope = { from: state.options.id, to: message.from };
  if (granted) {
    sendNow(state, { type: 'pre-vote-response', ...envelope, term: message.term, granted });
  } else {
    // Reply with the local term, so that a requester with a lower term adopts it.
    sendDurably(state, { type: 'pre-vote-response', ...envelope, term, granted });
  }
}

/**
 * Breaks a tie between two pre-candidates. When the leader is reported down, several nodes may
 * start pre-votes at once. If their logs are equal, only the node with the lower id gets the
 * other's pre-vote, so that they do not split the vote.
 */
function winsTie(state: RaftState, rival: PreVoteRequest): boolean {
  if (state.role.type !== 'pre-candidate' || !isFastElection(state)) return false;
  return state.options.id < rival.from && isLogUpToDate(logEnd(state), rival);
}

export function onPreVoteResponse(state: RaftState, message: PreVoteResponse): void {
  const { role, hardState } = state;
  if (!message.granted) {
    if (message.term > hardState.term) enterTerm(state, message.term);
    return;
  }
  // Ignore pre-votes from an earlier round, or that arrive after the real election started.
  if (role.type !== 'pre-candidate' || message.term !== hardState.term + 1) return;
  addVoter(role.granted, message.from);
  if (isQuorum(state.membership, role.granted)) campaign(state, { transfer: false });
}

/** RequestVote receiver rule 2 (Figure 3.1). The term has already been checked. */
export function onVoteRequest(state: RaftState, message: VoteRequest): void {
  const { term, votedFor } = state.hardState;
  const granted =
    (votedFor === undefined || votedFor === message.from) &&
    isLogUpToDate(message, logEnd(state)) &&
    !isRequestWithheld(state, message);
  if (granted) grantVote(state, message.from);
  const envelope = { from: state.options.id, to: message.from, term };
  sendDurably(state, { type: 'vote-response', ...envelope, granted });
}

function grantVote(state: RaftState, candidate: NodeId): void {
  if (state.hardState.votedFor === undefined) recordVote(state, candidate);
  if (state.role.type !== 'follower') becomeFollower(state);
  else state.role.electionDeadlineMs = drawElectionDeadline(state);
}

export function onVoteResponse(state: RaftState, message: VoteResponse): void {
  const { role } = state;
  if (role.type !== 'candidate') return;
  addVoter(message.granted ? role.granted : role.refused, message.from);
  settleElection(state, role);
}

/** Counts the candidate's own vote and starts its election timer. */
export function onOwnVoteDurable(state: RaftState, role: CandidateState): void {
  addVoter(role.granted, state.options.id);
  role.electionDeadlineMs = drawCandidacyDeadline(state, state.nowMs - role.votedMs);
  settleElection(state, role);
}

/**
 * Makes the candidate leader once it has a quorum and its own vote is durable. That vote must be
 * durable even if the candidate is not a voter. Makes the candidate a follower once too many voters
 * have refused for it to reach a quorum.
 */
function settleElection(state: RaftState, role: CandidateState): void {
  const { membership, options } = state;
  if (role.granted.includes(options.id) && isQuorum(membership, role.granted)) {
    lead(state);
    return;
  }
  const open = [options.id, ...otherVoters(state)].filter((id) => !role.refused.includes(id));
  if (!isQuorum(membership, open)) becomeFollower(state);
}

/**
 * Whether a quorum replied, either granting or refusing the vote. If the election timeout also grew
 * after split votes, two surviving nodes out of three could take a long time to elect a leader.
 */
function isAnsweredByQuorum(state: RaftState, role: CandidateState): boolean {
  return isQuorum(state.membership, [...role.granted, ...role.refused]);
}

function addVoter(voters: NodeId[], voter: NodeId): void {
  if (!voters.includes(voter)) voters.push(voter);
}

interface LogEnd {
  readonly lastTerm: Term;
  readonly lastIndex: LogIndex;
}

function logEnd(state: RaftState): LogEnd {
  return { lastIndex: lastIndex(state.log), lastTerm: lastTerm(state.log) };
}

/** The log with the later last term is more up-to-date; if equal, the longer one (§3.6.1). */
function isLogUpToDate(candidate: LogEnd, own: LogEnd): boolean {
  if (candidate.lastTerm !== own.lastTerm) return candidate.lastTerm > own.lastTerm;
  return candidate.lastIndex >= own.lastIndex;
}
