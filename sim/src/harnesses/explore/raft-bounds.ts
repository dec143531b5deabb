import type { Message } from '@raftd/raft';
import { BASE_BOUNDS, isReplicationMessage, type ClusterBounds } from './cluster/bounds.js';

/**
 * The size of the state space that the model checker explores. Tests use `small`, CI uses `ci`, and
 * `large` is run only on request.
 */
export type ScopeSize = 'small' | 'ci' | 'large';

const CRASHES: ClusterBounds = {
  ...BASE_BOUNDS,
  name: 'three nodes, of which one crashes',
  termsMax: 3,
  campaignsMax: 3,
  crashesMax: 1,
  crashesPerNodeMax: 1,
  slowWritesMax: 1,
  entriesMax: 9,
  votes: 'messages',
  network: 'everything',
  mayDeliver: carriesGrants,
};

/**
 * Bounds with four nodes, which expose a vote that is counted twice. With three nodes, one peer
 * already gives a quorum.
 */
const FOUR: ClusterBounds = {
  ...CRASHES,
  name: 'four nodes in one term',
  nodeCount: 4,
  initialMemberCount: 4,
  termsMax: 1,
  campaignsMax: 3,
  crashesMax: 0,
  slowWritesMax: 0,
  mayDeliver: (message) => carriesGrants(message) || message.type === 'vote-response',
};

/** Bounds with enough terms that the log with the later last term can be the shorter one. */
const LOGS: ClusterBounds = {
  ...CRASHES,
  name: 'three nodes with logs that differ',
  termsMax: 4,
  campaignsMax: 4,
  crashesMax: 0,
  slowWritesMax: 0,
  valuesMax: 1,
};

/**
 * Elections with crashes, and with late and duplicate votes. Logs differ only by entries that
 * leaders append and never send.
 */
export function electionBounds(size: ScopeSize): readonly ClusterBounds[] {
  switch (size) {
    case 'small':
      return [
        { ...CRASHES, termsMax: 2, campaignsMax: 2, slowWritesMax: 1 },
        { ...FOUR, campaignsMax: 2 },
      ];
    case 'ci':
      return [CRASHES, FOUR, LOGS];
    case 'large':
      return [{ ...CRASHES, crashesMax: 3, slowWritesMax: 3 }, { ...FOUR, campaignsMax: 4 }, LOGS];
  }
}

/**
 * Lets only vote requests, granted votes and heartbeats through. Refusals are dropped, because they
 * only make a candidate give up sooner.
 */
function carriesGrants(message: Message): boolean {
  if (message.type === 'vote-response') return message.granted;
  return message.type === 'vote-request' || message.type === 'heartbeat';
}

/** The link that drops all messages from `from` to `to`. The opposite direction works. */
const DEAF = { from: 'n1', to: 'n3' };

const CONTACT: ClusterBounds = {
  ...BASE_BOUNDS,
  name: 'contact is lost once',
  termsMax: 2,
  campaignsMax: 2,
  entriesMax: 9,
  heartbeatsMax: 1,
  contact: 'kept',
  contactLossesMax: 1,
  votes: 'messages',
  network: 'everything',
  mayDeliver: carriesElections,
  symmetric: false,
};

/** Bounds with enough heartbeat rounds for a leader to notice that no quorum answers it. */
const BEATS: ClusterBounds = {
  ...CONTACT,
  name: 'a leader checks its quorum',
  campaignsMax: 1,
  heartbeatsMax: 3,
};

/** Both followers may be told that a running leader is down. Heartbeats get no replies. */
const REPORTED: ClusterBounds = {
  ...CONTACT,
  name: 'the leader is reported down',
  loss: 'leader-down',
  contactLossesMax: 2,
  heartbeatsMax: 0,
  mayDeliver: (message) => message.type !== 'heartbeat-response' && carriesElections(message),
};

/** Elections with PreVote, leader stickiness, CheckQuorum and a one-way link failure. */
export function preVoteBounds(size: ScopeSize): readonly ClusterBounds[] {
  switch (size) {
    case 'small':
      return [{ ...CONTACT, heartbeatsMax: 0, contactLossesMax: 0 }];
    case 'ci':
      return [CONTACT, BEATS, REPORTED];
    case 'large':
      return [
        { ...CONTACT, campaignsMax: 3, contactLossesMax: 2 },
        { ...BEATS, heartbeatsMax: 4 },
        { ...REPORTED, campaignsMax: 3 },
      ];
  }
}

/** Lets all messages through except appends, their replies, refused votes and the `DEAF` link. */
function carriesElections(message: Message): boolean {
  if (message.from === DEAF.from && message.to === DEAF.to) return false;
  switch (message.type) {
    case 'append-request':
    case 'append-accepted':
    case 'append-rejected':
      return false;
    case 'vote-response':
      return message.granted;
    default:
      return true;
  }
}

/**
 * Limits the search to three elections and three proposed values. That is enough to reach states in
 * which logs hold entries of earlier leaders, including Figure 3.7 of the Raft dissertation.
 */
const LEADERS: ClusterBounds = {
  ...BASE_BOUNDS,
  name: 'three elections, three values, a crash',
  termsMax: 3,
  campaignsMax: 3,
  crashesMax: 1,
  crashesPerNodeMax: 1,
  valuesMax: 3,
  entriesMax: 4,
};

/** A node may crash before, during or after a slow write. */
const SLOW_WRITE: ClusterBounds = {
  ...LEADERS,
  name: 'a crash and a slow write',
  termsMax: 2,
  campaignsMax: 2,
  slowWritesMax: 1,
  valuesMax: 1,
};

/** Any message that was ever sent may arrive again, at any time and in any order. */
const ORDER: ClusterBounds = {
  ...LEADERS,
  name: 'any order of messages',
  termsMax: 2,
  campaignsMax: 2,
  crashesMax: 0,
  valuesMax: 1,
  pipelineMax: 2,
  network: 'everything',
  mayDeliver: (message) =>
    isReplicationMessage(message) || (message.type === 'heartbeat' && message.round === 0),
};

/**
 * Log replication with several leaders, client values and a crash. Each append has one entry, so
 * that an entry of an old term can reach a majority on its own (Figure 3.7).
 */
export function replicationBounds(size: ScopeSize): readonly ClusterBounds[] {
  switch (size) {
    case 'small':
      return [{ ...SLOW_WRITE, slowWritesMax: 0 }];
    case 'ci':
      return [LEADERS, SLOW_WRITE, ORDER];
    case 'large':
      return [
        { ...LEADERS, crashesMax: 2 },
        { ...SLOW_WRITE, valuesMax: 2 },
        { ...ORDER, valuesMax: 2 },
      ];
  }
}

/**
 * Bounds in which any voter may be removed and added again, one at a time (§4.1), over at most
 * three terms.
 */
const SINGLE: ClusterBounds = {
  ...BASE_BOUNDS,
  name: 'voters are removed and added again, one at a time',
  termsMax: 3,
  campaignsMax: 3,
  changesMax: 2,
  changes: ['add', 'remove'],
  entriesMax: 5,
};

/** A node that was never a member may also be added. */
const NEWCOMER: ClusterBounds = {
  ...SINGLE,
  name: 'a new node joins three voters',
  nodeCount: 4,
  termsMax: 2,
  campaignsMax: 2,
};

/** A new node replaces a voter. Under any leader, both voter sets must agree (§4.3). */
const JOINT: ClusterBounds = {
  ...NEWCOMER,
  name: 'a new node replaces a voter',
  crashesMax: 1,
  crashesPerNodeMax: 1,
  changesMax: 1,
  changes: ['replace'],
};

/**
 * Single and joint membership changes across leader changes, including uncommitted configurations
 * and leaders that remove themselves.
 */
export function membershipBounds(size: ScopeSize): readonly ClusterBounds[] {
  switch (size) {
    case 'small':
      return [
        { ...SINGLE, termsMax: 2, campaignsMax: 2, changesMax: 1 },
        { ...JOINT, nodeCount: 3, initialMemberCount: 2 },
      ];
    case 'ci':
      return [SINGLE, NEWCOMER, JOINT];
    case 'large':
      return [
        { ...SINGLE, changesMax: 3, entriesMax: 6 },
        { ...NEWCOMER, termsMax: 3, campaignsMax: 3 },
        { ...JOINT, termsMax: 3, campaignsMax: 3 },
      ];
  }
}

/** Any node may compact its log at any time, which forces lagging nodes to install a snapshot. */
const COMPACTION: ClusterBounds = {
  ...BASE_BOUNDS,
  name: 'logs are compacted and snapshots installed',
  termsMax: 2,
  campaignsMax: 2,
  crashesMax: 1,
  crashesPerNodeMax: 1,
  valuesMax: 1,
  snapshotsMax: 2,
  entriesMax: 4,
  mayDeliver: (message) => isReplicationMessage(message) || message.type === 'snapshot-offer',
};

/**
 * Replication with snapshots: any node compacts, and snapshots are installed over matching or
 * conflicting entries, with crashes.
 */
export function snapshotBounds(size: ScopeSize): readonly ClusterBounds[] {
  switch (size) {
    case 'small':
      return [{ ...COMPACTION, crashesMax: 0, snapshotsMax: 1 }];
    case 'ci':
      return [COMPACTION];
    case 'large':
      return [{ ...COMPACTION, termsMax: 3, campaignsMax: 3, slowWritesMax: 1 }];
  }
}
