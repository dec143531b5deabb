import { assert, assertNever } from './assert.js';
import { inflightCount } from './inflight.js';
import { lastIndex, lastTerm, lastUnloaded, termAt } from './log.js';
import type { PeerProgress } from './progress.js';
import type { CandidateState, LeaderState, RaftState } from './state.js';
import { NO_INDEX } from './types.js';

/**
 * Checks the invariants of one node between inputs. The simulator checks those that span several
 * nodes or steps.
 * @throws {InvariantViolation}
 */
export function checkInvariants(state: Readonly<RaftState>): void {
  checkOrder(state);
  checkLog(state);
  checkMembership(state);
  checkPersistence(state);
  checkRole(state);
}

/**
 * Checks that appliedIndex ≤ handedIndex ≤ commitIndex ≤ last log index. `handedIndex` is the last
 * index that `ready()` has returned for applying.
 */
function checkOrder(state: Readonly<RaftState>): void {
  const { log, appliedIndex, handedIndex, commitIndex } = state;
  assert(appliedIndex >= 0, 'applied index is negative');
  assert(appliedIndex <= handedIndex, 'applied an entry that ready() has not returned');
  assert(handedIndex <= commitIndex, 'ready() returned an uncommitted entry');
  assert(
    handedIndex <= state.persistence.durableIndex,
    'ready() returned an entry not yet on disk',
  );
  assert(commitIndex <= lastIndex(log), 'commitIndex exceeds the last index');
}

/**
 * Checks that the log is contiguous and consistent with the current term and the snapshot. Reads
 * only the first and last entry, because each entry was checked when appended.
 */
function checkLog(state: Readonly<RaftState>): void {
  const { entries, bytesThrough, unloadedTerms } = state.log;
  const { base } = state.log;
  const count = unloadedTerms.length + entries.length;
  assert(count === bytesThrough.length, 'entries and bytesThrough differ in length');
  const unloaded = lastUnloaded(state.log);
  const isOnDisk = unloaded === base.index || unloaded <= state.persistence.durableIndex;
  assert(isOnDisk, 'an entry was unloaded before it was durable');
  assert(lastTerm(state.log) <= state.hardState.term, 'last log term exceeds the current term');
  const [first] = entries;
  assert(first === undefined || first.index === unloaded + 1, 'log has a gap at its start');
  const last = entries.at(-1);
  assert(last === undefined || last.index === lastIndex(state.log), 'log has a gap');
  const snapshotIndex = state.start?.snapshot.index ?? NO_INDEX;
  assert(base.index <= snapshotIndex, 'log was compacted beyond the snapshot');
  assert(snapshotIndex <= state.commitIndex, 'snapshot index exceeds commitIndex');
}

/**
 * Checks that configurations are in log order and that a leader has at most one uncommitted
 * configuration from its term.
 */
function checkMembership(state: Readonly<RaftState>): void {
  const { membership, supersededMemberships, log } = state;
  let { index } = membership;
  assert(index <= lastIndex(log), 'configuration index exceeds the last index');
  if (supersededMemberships.length === 0) return;
  for (const superseded of supersededMemberships.toReversed()) {
    assert(superseded.index < index, 'configurations are out of order');
    index = superseded.index;
  }
  // Skip configurations from earlier terms: a new leader may not know yet that they committed.
  const own = [membership, ...supersededMemberships].filter(
    (one) => one.index > state.commitIndex && termAt(log, one.index) === state.hardState.term,
  );
  assert(state.role.type !== 'leader' || own.length <= 1, 'multiple uncommitted configurations');
}

/** Checks durableIndex ≤ writtenIndex ≤ last index. */
function checkPersistence(state: Readonly<RaftState>): void {
  const { persistence, log, hardState } = state;
  const { durableIndex, writtenIndex, inFlight } = persistence;
  assert(durableIndex <= writtenIndex, 'durableIndex exceeds writtenIndex');
  assert(writtenIndex <= lastIndex(log), 'writtenIndex exceeds the last index');
  assert(writtenIndex <= persistence.diskLastIndex, 'writtenIndex exceeds diskLastIndex');
  assert(
    persistence.durableHardState.term <= hardState.term,
    'term on disk exceeds the current term',
  );
  if (inFlight === undefined) {
    assert(durableIndex === writtenIndex, 'entries are still unsynced, but no write is in flight');
    assert(
      persistence.afterWriteInFlight.length === 0,
      'messages are still queued after their write finished',
    );
  } else {
    assert(
      inFlight.claimIndex <= inFlight.lastIndex,
      'the write in flight would mark entries as durable that it does not contain',
    );
    assert(inFlight.claimIndex === writtenIndex, 'claimIndex differs from writtenIndex');
  }
}

function checkRole(state: Readonly<RaftState>): void {
  const { role, hardState, log } = state;
  switch (role.type) {
    case 'follower':
      if (role.leader === undefined) return;
      assert(role.leader.id !== state.options.id, 'node follows itself');
      assert(role.leader.matchedIndex <= lastIndex(log), 'matchedIndex exceeds the last index');
      return;
    case 'pre-candidate':
      return;
    case 'candidate':
      return checkCandidate(state, role);
    case 'leader':
      assert(hardState.votedFor === state.options.id, 'leader did not vote for itself');
      assert(hardState === state.persistence.durableHardState, "leader's vote is not durable");
      assert(lastTerm(log) === hardState.term, 'leader has no entry of its term');
      return checkLeader(state, role);
    /* v8 ignore next */
    default:
      assertNever(role);
  }
}

function checkCandidate(state: Readonly<RaftState>, role: CandidateState): void {
  const { id } = state.options;
  assert(state.hardState.votedFor === id, 'candidate did not vote for itself');
  const isDurable = state.hardState === state.persistence.durableHardState;
  assert(
    role.granted.includes(id) === isDurable,
    'a candidate must count its own vote if and only if it is durable',
  );
  assert(
    (role.electionDeadlineMs !== undefined) === isDurable,
    'a candidate must have an election timer if and only if its own vote is durable',
  );
}

function checkLeader(state: Readonly<RaftState>, role: LeaderState): void {
  const { members } = state.membership.configuration;
  const others = members.filter(({ id }) => id !== state.options.id);
  assert(role.progress.length === others.length, 'leader must track progress of every peer');
  for (const progress of role.progress) checkProgress(state, role, progress);
  const { limits } = state.options;
  assert(role.reads.pending.length <= limits.pendingReadsMax, 'too many pending reads');
  let round = 0;
  for (const read of role.reads.pending) {
    assert(read.round >= round, 'pending reads are out of order');
    assert(read.index <= state.commitIndex, 'read index exceeds commitIndex');
    const term = termAt(state.log, read.index);
    const isGone = read.index < state.log.base.index;
    assert(isGone || term === state.hardState.term, 'read index is from another term');
    round = read.round;
  }
}

function checkProgress(
  state: Readonly<RaftState>,
  role: LeaderState,
  progress: PeerProgress,
): void {
  const { match, next, flow } = progress;
  assert(match >= 0, 'match index is negative');
  assert(match < next, 'nextIndex must exceed matchIndex');
  assert(match <= lastIndex(state.log), 'matchIndex exceeds the last index');
  assert(next <= lastIndex(state.log) + 1, 'nextIndex is beyond the end of the log');
  assert(
    progress.ackedRound <= role.reads.startedRound,
    'a peer acknowledged a heartbeat round that the leader never started',
  );
  if (flow.type === 'snapshot') return;
  if (flow.type === 'probe') {
    assert(next <= lastIndex(state.log), 'next index of a probed follower exceeds the last index');
    return;
  }
  const { inflight } = flow;
  assert(inflightCount(inflight) >= 0 && inflight.bytes >= 0, 'in-flight count is negative');
  assert(
    (inflightCount(inflight) === 0) === (inflight.bytes === 0),
    'in-flight bytes must be 0 if and only if no append is in flight',
  );
  assert(
    inflightCount(inflight) <= state.options.limits.inflightMessagesMax,
    'more appends are in flight than inflightMessagesMax allows',
  );
}
