import { assert } from './assert.js';
import { followCommit } from './commit.js';
import { clusterTimeAt, dropEntries, maxIndex, tailStart, termAt } from './log.js';
import { makeMembership } from './membership-state.js';
import { forgetConfigurations, membershipAt } from './membership.js';
import type { SnapshotOffer } from './messages.js';
import { replaceLog, sendNow } from './persistence.js';
import { becomeSnapshot, resetRetry, type PeerProgress } from './progress.js';
import type { FollowedLeader, RaftState } from './state.js';
import type { LogIndex, Snapshot } from './types.js';

/**
 * The maximum size of the log entries that a leader keeps for peers that are fetching a snapshot,
 * as a fraction of `logBytesMax`.
 */
const FETCHED_TAIL = 0.5;

/** Metadata for a snapshot of the applied state (§5.1), or undefined if nothing is applied. */
export function snapshotPoint(state: RaftState): Snapshot | undefined {
  const { log, appliedIndex: index, start } = state;
  const clusterTimeMs = clusterTimeAt(log, index);
  const term = termAt(log, index);
  if (clusterTimeMs === undefined || term === undefined) {
    return start?.snapshot.index === index ? start.snapshot : undefined;
  }
  const membership = membershipAt(state, index);
  return {
    index,
    term,
    clusterTimeMs,
    configuration: membership.configuration,
    configurationIndex: membership.index,
  };
}

/** Compacts the log after a local snapshot has become durable. */
export function compactLog(state: RaftState, snapshot: Snapshot): void {
  const { log, start } = state;
  assert(snapshot.index <= state.appliedIndex, 'snapshot index exceeds appliedIndex');
  // A newer snapshot was installed in the meantime.
  if (start !== undefined && snapshot.index <= start.snapshot.index) return;
  assert(termAt(log, snapshot.index) === snapshot.term, 'snapshot term differs from the log');
  dropEntries(log, newBase(state, snapshot.index));
  forgetConfigurations(state, snapshot.index);
  state.start = { snapshot, base: log.base };
}

/**
 * Chooses how far to compact the log after a snapshot at `end`, keeping a tail for lagging
 * followers. A leader also keeps the entries after a snapshot that a peer is fetching. Otherwise,
 * under load, that peer would need one snapshot after another.
 */
function newBase(state: RaftState, end: LogIndex): LogIndex {
  const { log, options, role, logBytesMax } = state;
  const tail = tailStart(log, end, options.limits.logTailBytesMax);
  if (role.type !== 'leader') return tail;
  const fetched = role.progress.flatMap((progress) => snapshotFetchedBy(state, progress) ?? []);
  const wanted = Math.min(tail, ...fetched) as LogIndex;
  return maxIndex(wanted, tailStart(log, end, logBytesMax * FETCHED_TAIL));
}

/** Index of the snapshot that the peer is fetching, if the peer is still responding. */
function snapshotFetchedBy(
  state: RaftState,
  { flow, contactMs }: PeerProgress,
): LogIndex | undefined {
  const isHeard = state.nowMs - contactMs < state.options.electionTimeoutMs;
  return flow.type === 'snapshot' && isHeard ? flow.index : undefined;
}

/** Offers the snapshot to a peer whose next entries are compacted (§5.3). */
export function offerSnapshot(state: RaftState, progress: PeerProgress): void {
  const { start } = state;
  assert(start !== undefined, 'compacted log has no snapshot');
  if (progress.flow.type !== 'snapshot') becomeSnapshot(progress, start.snapshot.index);
  else if (!progress.nudge) return;
  resetRetry(progress);
  sendNow(state, {
    type: 'snapshot-offer',
    from: state.options.id,
    to: progress.id,
    term: state.hardState.term,
    snapshot: start.snapshot,
  });
}

/**
 * Handles the leader's snapshot offer. If the log already covers the snapshot, acknowledges it
 * . Otherwise asks the caller to download it, through `Ready.fetch`.
 */
export function onSnapshotOffer(
  state: RaftState,
  leader: FollowedLeader,
  { snapshot }: SnapshotOffer,
): void {
  if (holds(state, snapshot)) {
    leader.matchedIndex = maxIndex(leader.matchedIndex, snapshot.index);
    leader.ackDue = true;
    followCommit(state, leader, snapshot.index);
  } else {
    state.outbox.fetch = { from: leader.id, snapshot };
  }
}

/** Whether the log or the local snapshot already includes this position. */
function holds(state: RaftState, { index, term }: Snapshot): boolean {
  const own = termAt(state.log, index);
  if (index > state.commitIndex) return own === term;
  assert(own === undefined || own === term, 'snapshot conflicts with a committed entry');
  return true;
}

/**
 * Replaces the whole log, including conflicting entries, with a fetched snapshot. The truncation
 * and the snapshot reference go into one write (§5.3, R-034).
 */
export function installSnapshot(state: RaftState, snapshot: Snapshot): void {
  // Skip the snapshot if the node caught up or won an election during the download.
  if (state.role.type === 'leader' || holds(state, snapshot)) return;
  replaceLog(state, snapshot);
  state.membership = makeMembership(snapshot.configuration, snapshot.configurationIndex);
  state.supersededMemberships.length = 0;
  state.installation = { snapshot, isHandedOver: false };
  const { role } = state;
  if (role.type !== 'follower' || role.leader === undefined) return;
  role.leader.matchedIndex = maxIndex(role.leader.matchedIndex, snapshot.index);
  role.leader.ackDue = true;
}

/**
 * Returns the pending snapshot to restore, at most once. Returns undefined until the write that
 * replaces the log with that snapshot is durable.
 */
export function takeInstallation(state: RaftState): Snapshot | undefined {
  const { installation, persistence } = state;
  if (installation === undefined || installation.isHandedOver) return undefined;
  const { snapshot } = installation;
  if (persistence.durableIndex < snapshot.index) return undefined;
  installation.isHandedOver = true;
  state.handedIndex = snapshot.index;
  return snapshot;
}
