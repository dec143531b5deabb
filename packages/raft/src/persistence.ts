import { assert } from './assert.js';
import {
  appendEntry,
  lastIndex,
  lastTerm,
  maxIndex,
  minIndex,
  nextIndex,
  previousIndex,
  restartLog,
  sliceEntries,
  truncateEntries,
} from './log.js';
import { adoptConfiguration, rollBackConfiguration } from './membership.js';
import type { AppendAccepted, Message } from './messages.js';
import type { Persistence } from './persistence-state.js';
import type { LogWrite } from './ready.js';
import type { RaftState } from './state.js';
import type { Entry, HardState, LogIndex, NodeId, Snapshot, Term } from './types.js';

/** Moves to a higher term. This is the only place where `votedFor` is reset. */
export function adoptTerm(state: RaftState, term: Term, votedFor: NodeId | undefined): void {
  assert(term > state.hardState.term, 'new term must be higher');
  state.hardState = { term, votedFor, promiseMs: state.hardState.promiseMs };
  // Drop the queued messages, because they belong to the old term. Raft tolerates lost messages.
  state.persistence.afterWriteInFlight = [];
  state.persistence.afterNextWrite = [];
}

export function recordVote(state: RaftState, candidate: NodeId): void {
  assert(state.hardState.votedFor === undefined, 'already voted in this term');
  state.hardState = { ...state.hardState, votedFor: candidate };
}

/**
 * Persists the longest time for which this node has ever promised not to vote for others. After a
 * restart, the node refuses to vote for that long.
 */
export function recordPromise(state: RaftState, promiseMs: number): void {
  if (promiseMs <= state.hardState.promiseMs) return;
  state.hardState = { ...state.hardState, promiseMs };
}

export function appendToLog(state: RaftState, entries: readonly Entry[]): void {
  for (const entry of entries) {
    appendEntry(state.log, entry);
    if (entry.kind === 'configuration') adoptConfiguration(state, entry);
  }
}

/** Removes entries at and above `from` and lowers the persistence indexes to match. */
export function truncateLog(state: RaftState, from: LogIndex): void {
  assert(from > state.commitIndex, 'cannot truncate a committed entry');
  truncateEntries(state.log, from);
  state.loads = [];
  rollBackConfiguration(state, from);
  clipWrites(state.persistence, previousIndex(from));
}

/**
 * Replaces the log with an empty one that starts after `snapshot`. Until the new log is on disk,
 * only previously committed entries count as durable, because the other old entries may conflict
 * with the snapshot.
 */
export function replaceLog(state: RaftState, snapshot: Snapshot): void {
  const base = { index: snapshot.index, term: snapshot.term };
  clipWrites(state.persistence, state.commitIndex);
  restartLog(state.log, base);
  state.loads = [];
  state.start = { snapshot, base };
  state.commitIndex = snapshot.index;
}

/**
 * Lowers the indexes that track how much of the log is on disk to at most `kept`, the last entry
 * that survives a truncation or replacement of the in-memory log.
 */
function clipWrites(persistence: Persistence, kept: LogIndex): void {
  persistence.durableIndex = minIndex(persistence.durableIndex, kept);
  persistence.writtenIndex = minIndex(persistence.writtenIndex, kept);
  const { inFlight } = persistence;
  if (inFlight !== undefined) inFlight.claimIndex = minIndex(inFlight.claimIndex, kept);
}

/**
 * Sends a message that does not depend on unsynced state: a pre-vote, or any message from a leader,
 * whose term is already durable.
 */
export function sendNow(state: RaftState, message: Message): void {
  state.outbox.messages.push(message);
}

/**
 * Sends a message once the current hard state is durable, so that a crash cannot invalidate it
 * (R-002).
 */
export function sendDurably(state: RaftState, message: Message): void {
  const { persistence } = state;
  if (state.hardState === persistence.durableHardState) {
    state.outbox.messages.push(message);
  } else if (state.hardState === persistence.submittedHardState) {
    replaceOrPush(persistence.afterWriteInFlight, message);
  } else {
    replaceOrPush(persistence.afterNextWrite, message);
  }
}

/** Keeps only the latest message per peer and type, which bounds the queue if the disk stalls. */
function replaceOrPush(waiting: Message[], message: Message): void {
  const at = waiting.findIndex((one) => one.to === message.to && one.type === message.type);
  if (at === -1) waiting.push(message);
  else waiting[at] = message;
}

/** Returns all unwritten changes as one batch, or undefined while a write is in flight. */
export function takeWrite(state: RaftState): LogWrite | undefined {
  const { persistence, log } = state;
  if (persistence.inFlight !== undefined) return undefined;
  const hardState = changedHardState(state);
  const written = persistence.writtenIndex;
  const last = lastIndex(log);
  const mustTruncate = persistence.diskLastIndex > written;
  const start = state.start === persistence.submittedStart ? undefined : state.start;
  const isClean = hardState === undefined && start === undefined && !mustTruncate;
  if (isClean && written === last) return undefined;

  const write: LogWrite = {
    hardState,
    truncateFrom: mustTruncate ? nextIndex(written) : undefined,
    start,
    entries: sliceEntries(log, maxIndex(written, log.base.index), last),
    lastIndex: last,
    lastTerm: lastTerm(log),
  };
  persistence.inFlight = {
    lastIndex: last,
    lastTerm: write.lastTerm,
    claimIndex: last,
    hardState: state.hardState,
  };
  persistence.writtenIndex = last;
  persistence.diskLastIndex = last;
  persistence.submittedHardState = state.hardState;
  persistence.submittedStart = state.start;
  return write;
}

function changedHardState(state: RaftState): HardState | undefined {
  return state.hardState === state.persistence.submittedHardState ? undefined : state.hardState;
}

/** Returns the messages that may be sent only after the newly started write is durable. */
export function takeMessagesAfterWrite(state: RaftState): readonly Message[] {
  const messages = state.persistence.afterNextWrite;
  state.persistence.afterNextWrite = [];
  const ack = ackDue(state);
  if (ack !== undefined) messages.push(ack);
  return messages;
}

/**
 * Sends a follower's pending append response if its hard state and the acknowledged entries are
 * already durable.
 */
export function releaseDurableAck(state: RaftState): void {
  const { persistence, role } = state;
  if (state.hardState !== persistence.durableHardState || role.type !== 'follower') return;
  if (role.leader === undefined || role.leader.matchedIndex > persistence.durableIndex) return;
  const ack = ackDue(state);
  if (ack !== undefined) state.outbox.messages.push(ack);
}

/**
 * Returns and clears a follower's pending acknowledgement, if any. The caller must send it only
 * after the acknowledged entries are durable.
 */
function ackDue(state: RaftState): AppendAccepted | undefined {
  const { role } = state;
  if (role.type !== 'follower' || role.leader === undefined || !role.leader.ackDue) {
    return undefined;
  }
  role.leader.ackDue = false;
  return {
    type: 'append-accepted',
    from: state.options.id,
    to: role.leader.id,
    term: state.hardState.term,
    matchIndex: role.leader.matchedIndex,
  };
}

/** Marks the write in flight as durable. Returns false for a stale completion. */
export function completeWrite(state: RaftState, term: Term, index: LogIndex): boolean {
  const { persistence, outbox } = state;
  const { inFlight } = persistence;
  if (inFlight === undefined) return false;
  if (inFlight.lastIndex !== index || inFlight.lastTerm !== term) return false;
  persistence.inFlight = undefined;
  // `claimIndex` is the last index that the write makes durable. It is never below `durableIndex`,
  // and equals it if the write has no entries.
  persistence.durableIndex = inFlight.claimIndex;
  persistence.durableHardState = inFlight.hardState;
  for (const message of persistence.afterWriteInFlight) outbox.messages.push(message);
  persistence.afterWriteInFlight = [];
  return true;
}
