import { followCommit, isWithinLog } from './commit.js';
import { askedPromiseMs, extendLease, makePromise } from './lease.js';
import { isLogFull } from './limits.js';
import { maxIndex } from './log.js';
import { isSingleVoter } from './membership.js';
import type { Heartbeat, HeartbeatResponse } from './messages.js';
import { sendDurably, sendNow } from './persistence.js';
import { isIdle, type PeerProgress, resume } from './progress.js';
import { confirmReads, openRound } from './read-index.js';
import type { FollowedLeader, LeaderState, RaftState } from './state.js';
import { noteGoal } from './up-to-date.js';

/** Heartbeat rounds are numbered from 1. A heartbeat with this round number needs no reply. */
const NO_ROUND = 0;

/** Sends every peer a heartbeat with the next round number. */
export function startRound(state: RaftState, role: LeaderState): void {
  const round = openRound(role.reads, state.nowMs);
  const promiseMs = askedPromiseMs(state.options);
  for (const progress of role.progress) sendHeartbeat(state, progress, round, promiseMs);
  // A single voter is its own quorum: there is no answer to wait for.
  if (isSingleVoter(state)) confirmReads(state, role);
}

/**
 * Sends the new commit index to idle peers, so that their watches and stale reads need not wait for
 * the next heartbeat. These messages get no reply; the next heartbeat covers a lost one.
 */
export function sendCommitNotices(state: RaftState, role: LeaderState): void {
  for (const progress of role.progress) {
    if (progress.toldCommit >= state.commitIndex) continue;
    if (isIdle(progress)) sendHeartbeat(state, progress, NO_ROUND, 0);
  }
}

function sendHeartbeat(
  state: RaftState,
  progress: PeerProgress,
  round: number,
  promiseMs: number,
): void {
  progress.toldCommit = state.commitIndex;
  sendNow(state, {
    type: 'heartbeat',
    from: state.options.id,
    to: progress.id,
    term: state.hardState.term,
    commitIndex: state.commitIndex,
    matchIndex: progress.match,
    round,
    promiseMs,
  });
}

/** Sends heartbeats and schedules the next ones from now, skipping any that were missed. */
export function sendScheduledHeartbeats(state: RaftState, role: LeaderState): void {
  role.heartbeatDeadlineMs = state.nowMs + state.options.heartbeatMs;
  for (const progress of role.progress) progress.beatSinceSent = true;
  startRound(state, role);
}

/**
 * Updates a follower's match and commit indexes. The reply says for how long the follower will not
 * vote for other nodes. The leader bases its lease on that time.
 */
export function onHeartbeat(state: RaftState, leader: FollowedLeader, message: Heartbeat): void {
  noteGoal(state, leader, message.commitIndex);
  // Ignore a match index beyond the end of the log: it cannot refer to this log.
  if (isWithinLog(state, message.matchIndex)) {
    leader.matchedIndex = maxIndex(leader.matchedIndex, message.matchIndex);
  }
  followCommit(state, leader, message.commitIndex);
  if (message.round === NO_ROUND) return;
  // If the leader's match index is behind, an acknowledgement may have been lost. Resend it if this
  // node's log is at its size limit, because the node then does not acknowledge repeated appends,
  // and the leader would never learn of its progress.
  if (message.matchIndex < leader.matchedIndex && isLogFull(state)) leader.ackDue = true;
  sendDurably(state, {
    type: 'heartbeat-response',
    from: state.options.id,
    to: message.from,
    term: state.hardState.term,
    round: message.round,
    promiseMs: makePromise(state, message.from, message.promiseMs),
  });
}

/** Handles a heartbeat response. A duplicate response does not count as contact with the peer. */
export function onHeartbeatResponse(
  state: RaftState,
  role: LeaderState,
  progress: PeerProgress,
  message: HeartbeatResponse,
): void {
  if (message.round > role.reads.startedRound) return;
  extendLease(state, role, progress, message);
  resume(progress);
  if (message.round <= progress.ackedRound) return;
  progress.ackedRound = message.round;
  progress.contactMs = state.nowMs;
  confirmReads(state, role);
}
