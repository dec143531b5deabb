import { campaign } from './election.js';
import { lastIndex, lastTerm } from './log.js';
import { isSelfVoter, isVoter } from './membership.js';
import type { TimeoutNow } from './messages.js';
import { sendNow } from './persistence.js';
import type { PeerProgress } from './progress.js';
import { abortReads } from './read-index.js';
import type { LeaderState, RaftState } from './state.js';
import type { NodeId } from './types.js';

/**
 * The result of requesting a leadership transfer. `accepted` means only that the transfer has
 * started; it is complete once a new term begins.
 */
export type TransferRequested =
  | { readonly type: 'accepted'; readonly to: NodeId }
  | { readonly type: 'rejected'; readonly code: 'NOT_LEADER' | 'TRANSFERRING' | 'NO_SUCH_VOTER' };

/**
 * Starts a leadership transfer to `to` or, if undefined, to the most up-to-date voter. Proposals,
 * reads and the leader lease are suspended, because the target may become leader at any moment
 * (R-051).
 */
export function startTransfer(
  state: RaftState,
  role: LeaderState,
  to: NodeId | undefined,
  timeoutMs: number,
): TransferRequested {
  if (role.transfer !== undefined) return { type: 'rejected', code: 'TRANSFERRING' };
  const target = successorOf(state, role, to);
  if (target === undefined) return { type: 'rejected', code: 'NO_SUCH_VOTER' };
  role.transfer = { to: target.id, deadlineMs: state.nowMs + timeoutMs };
  abortReads(state, role);
  continueTransfer(state, role);
  return { type: 'accepted', to: target.id };
}

/** Sends TimeoutNow once the target has caught up, and again with each heartbeat. */
export function continueTransfer(state: RaftState, role: LeaderState): void {
  const { transfer } = role;
  if (transfer === undefined) return;
  const target = successorOf(state, role, transfer.to);
  // Abandon the transfer if it timed out or the target was removed.
  if (target === undefined || state.nowMs >= transfer.deadlineMs) role.transfer = undefined;
  else sendTimeoutNow(state, role, target);
}

/** Sends TimeoutNow to `to` or the most up-to-date voter, if it has caught up. Does not wait. */
export function resign(state: RaftState, role: LeaderState, to?: NodeId): void {
  const successor = successorOf(state, role, to);
  if (successor !== undefined) sendTimeoutNow(state, role, successor);
}

function successorOf(
  state: RaftState,
  role: LeaderState,
  wanted: NodeId | undefined,
): PeerProgress | undefined {
  const voters = role.progress.filter(({ id }) => isVoter(state.membership, id));
  if (wanted !== undefined) return voters.find(({ id }) => id === wanted);
  const [first, ...others] = voters;
  return others.reduce((best, one) => (one && best && isBetter(one, best) ? one : best), first);
}

function isBetter(one: PeerProgress, than: PeerProgress): boolean {
  return one.match === than.match ? one.contactMs > than.contactMs : one.match > than.match;
}

function sendTimeoutNow(state: RaftState, role: LeaderState, target: PeerProgress): void {
  const last = lastIndex(state.log);
  if (target.match !== last) return;
  role.handedOverIndex = last;
  const { id } = state.options;
  const { term } = state.hardState;
  sendNow(state, { type: 'timeout-now', from: id, to: target.id, term, lastIndex: last });
}

/**
 * Handles TimeoutNow. Starts an election only if this node is a voter and its last entry is the
 * leader's last entry. The check filters out late and duplicate TimeoutNow messages.
 */
export function onTimeoutNow(state: RaftState, message: TimeoutNow): void {
  const { log, membership, options } = state;
  if (lastIndex(log) !== message.lastIndex || lastTerm(log) !== message.term) return;
  if (isSelfVoter(membership, options)) campaign(state, { transfer: true });
}
