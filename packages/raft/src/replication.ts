import { assert, violated } from './assert.js';
import { advanceCommit, followCommit } from './commit.js';
import { freeInflight } from './inflight.js';
import { isLogFull } from './limits.js';
import { loadEntries } from './loads.js';
import {
  batchEnd,
  bytesBetween,
  highestIndexWithin,
  lastIndex,
  lastUnloaded,
  maxIndex,
  minIndex,
  nextIndex,
  previousIndex,
  sliceEntries,
  termAt,
} from './log.js';
import type { AppendAccepted, AppendRejected, AppendRequest } from './messages.js';
import { appendToLog, sendDurably, sendNow, truncateLog } from './persistence.js';
import { becomeProbe, becomeReplicate, hasRoom, noteSent, type PeerProgress } from './progress.js';
import { offerSnapshot } from './snapshot.js';
import type { FollowedLeader, LeaderState, RaftState } from './state.js';
import { continueTransfer } from './transfer.js';
import { type Entry, type LogIndex, NO_INDEX, type Term } from './types.js';
import { noteGoal } from './up-to-date.js';

/**
 * The last batch of entries that was built for a peer. It is cached so that peers at the same index
 * share one array.
 */
interface Batch {
  after: LogIndex;
  through: LogIndex;
  entries: readonly Entry[];
}

/** Sends each peer its missing entries, as far as its in-flight window allows. */
export function sendAppends(state: RaftState, role: LeaderState): void {
  const batch: Batch = { after: -1 as LogIndex, through: -1 as LogIndex, entries: [] };
  for (const progress of role.progress) sendAppendsTo(state, progress, batch);
}

function sendAppendsTo(state: RaftState, progress: PeerProgress, batch: Batch): void {
  const { log, options } = state;
  if (progress.next <= log.base.index) {
    offerSnapshot(state, progress);
    return;
  }
  if (progress.next <= lastUnloaded(log)) sendUnloaded(state, progress);
  const last = progress.next > lastUnloaded(log) ? lastIndex(log) : NO_INDEX;
  while (progress.next <= last && hasRoom(progress.flow, options.limits)) {
    const after = previousIndex(progress.next);
    const through = batchEnd(log, after, options.limits.appendBytesMax);
    if (batch.after !== after || batch.through !== through) {
      batch.after = after;
      batch.through = through;
      batch.entries = sliceEntries(log, after, through);
    }
    sendAppend(state, progress, batch);
  }
  if (progress.nudge) {
    const after = previousIndex(progress.next);
    sendAppend(state, progress, { after, through: after, entries: [] });
  }
}

/** Sends entries that are only on disk, once the driver has read them. */
function sendUnloaded(state: RaftState, progress: PeerProgress): void {
  const { log } = state;
  const { limits } = state.options;
  const { flow } = progress;
  while (progress.next <= lastUnloaded(log) && hasRoom(flow, limits)) {
    const first = previousIndex(progress.next);
    // Read half of the free window, so that the next read overlaps with sending this one.
    const room =
      flow.type === 'replicate' ? (limits.inflightBytesMax - flow.inflight.bytes) / 2 : 0;
    const loaded = loadEntries(state, first, Math.max(room, limits.appendBytesMax));
    if (loaded === undefined) return;
    const end = (first + loaded.length) as LogIndex;
    while (progress.next <= end && hasRoom(flow, limits)) {
      const after = previousIndex(progress.next);
      const through = minIndex(batchEnd(log, after, limits.appendBytesMax), end);
      const entries = loaded.slice(after - first, through - first);
      sendAppend(state, progress, { after, through, entries });
    }
  }
}

function sendAppend(state: RaftState, progress: PeerProgress, batch: Readonly<Batch>): void {
  const prevTerm = termAt(state.log, batch.after);
  assert(prevTerm !== undefined, 'entry before the append is missing');
  sendNow(state, {
    type: 'append-request',
    from: state.options.id,
    to: progress.id,
    term: state.hardState.term,
    prevIndex: batch.after,
    prevTerm,
    entries: batch.entries,
    commitIndex: state.commitIndex,
  });
  progress.toldCommit = state.commitIndex;
  noteSent(progress, batch.through, bytesBetween(state.log, batch.after, batch.through));
}

/** AppendEntries receiver rules 2–5 (Figure 3.1). */
export function onAppendRequest(
  state: RaftState,
  leader: FollowedLeader,
  message: AppendRequest,
): void {
  noteGoal(state, leader, message.commitIndex);
  const { base } = state.log;
  if (message.prevIndex < base.index) {
    // Entries that were already compacted are committed, so they match the leader's. Acknowledge
    // them.
    leader.matchedIndex = maxIndex(leader.matchedIndex, base.index);
    leader.ackDue = true;
    return;
  }
  if (termAt(state.log, message.prevIndex) !== message.prevTerm) {
    rejectAppend(state, message);
    return;
  }
  const isFull = isLogFull(state);
  const taken = isFull ? countKnown(state, message.entries) : message.entries.length;
  if (!isFull) adoptEntries(state, leader, message.prevIndex, message.entries);
  const matched = (message.prevIndex + taken) as LogIndex;
  // If the log is at its size limit, reply only when the match index advanced. Each acknowledgement
  // makes the leader send more entries, which would only be dropped.
  if (!isFull || matched > leader.matchedIndex) leader.ackDue = true;
  leader.matchedIndex = maxIndex(leader.matchedIndex, matched);
  followCommit(state, leader, message.commitIndex);
}

function rejectAppend(state: RaftState, message: AppendRequest): void {
  const { prevIndex } = message;
  if (prevIndex <= state.commitIndex) {
    violated(`leader ${message.from} contradicts the committed entry ${prevIndex}`);
  }
  const hintIndex = highestIndexWithin(state.log, prevIndex, message.prevTerm);
  sendDurably(state, {
    type: 'append-rejected',
    from: state.options.id,
    to: message.from,
    term: state.hardState.term,
    prevIndex,
    hintIndex,
    hintTerm: termAt(state.log, hintIndex) as Term,
  });
}

/**
 * Appends missing entries. Truncates only on a term conflict, so delayed or duplicate requests
 * remove nothing.
 */
function adoptEntries(
  state: RaftState,
  leader: FollowedLeader,
  prevIndex: LogIndex,
  entries: readonly Entry[],
): void {
  const known = countKnown(state, entries);
  if (known === entries.length) return;
  const from = (prevIndex + known + 1) as LogIndex;
  if (from <= lastIndex(state.log)) {
    assert(from > leader.matchedIndex, 'leader changed an entry that it already sent');
    truncateLog(state, from);
  }
  appendToLog(state, known === 0 ? entries : entries.slice(known));
}

/** Counts the leading entries that are already in the log. */
function countKnown(state: RaftState, entries: readonly Entry[]): number {
  let known = 0;
  for (const entry of entries) {
    if (termAt(state.log, entry.index) !== entry.term) break;
    known += 1;
  }
  return known;
}

export function onAppendAccepted(
  state: RaftState,
  role: LeaderState,
  progress: PeerProgress,
  message: AppendAccepted,
): void {
  const { matchIndex } = message;
  assert(matchIndex <= lastIndex(state.log), 'peer acknowledged beyond the last index');
  if (matchIndex < progress.match) return;
  const hasAdvanced = matchIndex > progress.match;
  if (hasAdvanced) progress.contactMs = state.nowMs;
  progress.match = matchIndex;
  if (progress.flow.type !== 'replicate') {
    becomeReplicate(progress);
  } else {
    freeInflight(progress.flow.inflight, matchIndex);
    progress.next = maxIndex(progress.next, nextIndex(matchIndex));
  }
  if (hasAdvanced) advanceCommit(state, role);
  if (role.transfer?.to === progress.id) continueTransfer(state, role);
}

/**
 * Moves `next` back after a failed consistency check. Ignores stale rejections and never changes
 * `match`.
 */
export function onAppendRejected(
  state: RaftState,
  progress: PeerProgress,
  message: AppendRejected,
): void {
  const { prevIndex } = message;
  if (isStaleRejection(progress, prevIndex)) return;
  progress.contactMs = state.nowMs;
  const agreed = highestIndexWithin(state.log, message.hintIndex, message.hintTerm);
  const next = minIndex(prevIndex, nextIndex(agreed));
  becomeProbe(progress, maxIndex(next, nextIndex(progress.match)));
}

function isStaleRejection({ flow, match, next }: PeerProgress, prevIndex: LogIndex): boolean {
  if (prevIndex <= match || flow.type === 'snapshot') return true;
  return flow.type === 'probe' ? prevIndex !== next - 1 : prevIndex >= next;
}
