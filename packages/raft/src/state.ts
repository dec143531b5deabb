import { assertNever } from './assert.js';
import type { RaftOptions } from './config.js';
import { forkLog, lastIndex, LOG_ORIGIN, makeLog, type RaftLog } from './log.js';
import { makeMembership, type Membership } from './membership-state.js';
import type { Message } from './messages.js';
import { forkPersistence, makePersistence, type Persistence } from './persistence-state.js';
import { forkProgress, type Progress } from './progress.js';
import { forkReads, type Reads } from './reads-state.js';
import type { ConfirmedRead, SnapshotFetch } from './ready.js';
import type { Snapshot } from './types.js';
import {
  type HardState,
  type LoadedState,
  type LogIndex,
  type LogStart,
  NO_INDEX,
  type NodeId,
} from './types.js';

/**
 * The complete state of a Raft node. It is plain data so that a model checker can copy, compare and
 * restore it.
 */
export interface RaftState {
  readonly options: RaftOptions;
  /** The last configuration in the log, whether or not it is committed (§4.1). */
  membership: Membership;
  /** Earlier configurations, oldest first, kept for truncations and snapshots. */
  readonly supersededMemberships: Membership[];
  /** The highest monotonic time that the caller has supplied. Never decreases. */
  nowMs: number;
  /** Replaced as a whole, never changed in place: persistence compares it by identity. */
  hardState: HardState;
  readonly log: RaftLog;
  /**
   * The latest snapshot and the log base, or undefined if there is no snapshot. Persistence
   * compares it by identity, so never modify it in place.
   */
  start: LogStart | undefined;
  /** A pending snapshot restore. No entries are applied while it is set. */
  installation: Installation | undefined;
  /** How large the log may grow beyond the last snapshot. */
  logBytesMax: number;
  /** Never decreases. May exceed the local durable index. */
  commitIndex: LogIndex;
  /** The last index returned in `Ready.committed`. At most `commitIndex` and `durableIndex`. */
  handedIndex: LogIndex;
  /** The last index that the driver has applied. */
  appliedIndex: LogIndex;
  role: RoleState;
  /**
   * This node's promise to vote for no node but the leader until a deadline. Leader leases rely on
   * it (§6.4.1).
   */
  promise: VoterPromise | undefined;
  /** Consecutive elections that no quorum answered. Each doubles the next timeout. */
  failedCandidacies: number;
  /**
   * Until this time, pre-votes are retried early. Set when the leader is reported down, and cleared
   * once there is a new leader.
   */
  fastElectionUntilMs: number | undefined;
  readonly persistence: Persistence;
  outbox: Outbox;
  lastReadId: number;
}

/** Role-specific state is discarded on a role change, so it cannot be read when stale. */
export type RoleState = FollowerState | PreCandidateState | CandidateState | LeaderState;

export interface FollowerState {
  readonly type: 'follower';
  electionDeadlineMs: number;
  /** The leader of this term, if known. */
  leader: FollowedLeader | undefined;
}

export interface FollowedLeader {
  readonly id: NodeId;
  /** When the last heartbeat or append arrived. */
  contactMs: number;
  /**
   * A recent commit index of the leader. This node counts as up to date (`isUpToDate`) only if it
   * applies that index soon enough.
   */
  goalIndex: LogIndex | undefined;
  /**
   * When `goalIndex` was set. Undefined if the node counts as stale until it has applied
   * `goalIndex`.
   */
  goalMs: number | undefined;
  /** The log is known to match this leader's up to this index. */
  matchedIndex: LogIndex;
  /** The highest commit index received. May exceed `matchedIndex`. */
  commitBound: LogIndex;
  /** Whether to acknowledge `matchedIndex` to the leader once that entry is durable. */
  ackDue: boolean;
}

/** A node in the pre-vote phase. Its term and vote are unchanged (§9.6). */
export interface PreCandidateState {
  readonly type: 'pre-candidate';
  electionDeadlineMs: number;
  readonly granted: NodeId[];
}

export interface CandidateState {
  readonly type: 'candidate';
  /**
   * Undefined until the node's own vote is durable, so a slow disk cannot cause endless elections.
   */
  electionDeadlineMs: number | undefined;
  /** Includes this node once its own vote is durable. */
  readonly granted: NodeId[];
  readonly refused: NodeId[];
}

export interface LeaderState {
  readonly type: 'leader';
  heartbeatDeadlineMs: number;
  /** The replication state of each other member. */
  readonly progress: Progress[];
  readonly reads: Reads;
  /** Lease expiry on the local clock, or undefined if there is no lease. */
  leaseEndMs: number | undefined;
  /** The leadership transfer in progress (§3.10). */
  transfer: Transfer | undefined;
  /**
   * The last log index when TimeoutNow was sent. The transfer target can win an election until a
   * later entry commits.
   */
  handedOverIndex: LogIndex | undefined;
}

export interface VoterPromise {
  untilMs: number;
  /** The only node that this node may vote for meanwhile: the leader. Undefined after a restart. */
  to: NodeId | undefined;
}

/** A snapshot from which the state machine has yet to be restored. */
export interface Installation {
  readonly snapshot: Snapshot;
  /** Whether it has been returned in `Ready.restore`. */
  isHandedOver: boolean;
}

/** A leadership transfer in progress (§3.10). */
export interface Transfer {
  readonly to: NodeId;
  /** Proposals and reads are rejected until this time, when the transfer is abandoned. */
  readonly deadlineMs: number;
}

/** Output buffered until the next `ready()`. */
export interface Outbox {
  messages: Message[];
  confirmedReads: ConfirmedRead[];
  abortedReads: number[];
  fetch: SnapshotFetch | undefined;
}

export function makeOutbox(): Outbox {
  return { messages: [], confirmedReads: [], abortedReads: [], fetch: undefined };
}

export function isEmpty({ messages, confirmedReads, abortedReads, fetch }: Outbox): boolean {
  const count = messages.length + confirmedReads.length + abortedReads.length;
  return count === 0 && fetch === undefined;
}

/** Builds a follower's initial state from storage. */
export function makeState(
  options: RaftOptions,
  loaded: LoadedState,
  times: { readonly nowMs: number; readonly electionDeadlineMs: number },
): RaftState {
  const { start, hardState } = loaded;
  const log = makeLog(start?.base ?? LOG_ORIGIN, loaded.entries);
  const { electionDeadlineMs, nowMs } = times;
  return {
    options,
    membership: membershipAtStart(loaded),
    supersededMemberships: [],
    nowMs,
    hardState,
    log,
    start,
    installation: start && { snapshot: start.snapshot, isHandedOver: false },
    logBytesMax: options.limits.logBytesMax,
    commitIndex: start?.snapshot.index ?? NO_INDEX,
    handedIndex: NO_INDEX,
    appliedIndex: NO_INDEX,
    role: { type: 'follower', electionDeadlineMs, leader: undefined },
    promise: undefined,
    failedCandidacies: 0,
    fastElectionUntilMs: undefined,
    persistence: makePersistence(hardState, start, lastIndex(log)),
    outbox: makeOutbox(),
    lastReadId: 0,
  };
}

/** The membership before the first log entry. `adoptConfigurations` applies later changes. */
function membershipAtStart({ start, configuration }: LoadedState): Membership {
  if (start === undefined) return makeMembership(configuration, NO_INDEX);
  return makeMembership(start.snapshot.configuration, start.snapshot.configurationIndex);
}

/** An independent copy; entries, messages and options are immutable and shared. */
export function forkState(state: RaftState): RaftState {
  return {
    ...state,
    supersededMemberships: state.supersededMemberships.slice(),
    log: forkLog(state.log),
    installation: state.installation && { ...state.installation },
    role: forkRole(state.role),
    promise: state.promise && { ...state.promise },
    persistence: forkPersistence(state.persistence),
    outbox: {
      ...state.outbox,
      messages: state.outbox.messages.slice(),
      confirmedReads: state.outbox.confirmedReads.slice(),
      abortedReads: state.outbox.abortedReads.slice(),
    },
  };
}

function forkRole(role: RoleState): RoleState {
  switch (role.type) {
    case 'follower':
      return { ...role, leader: role.leader && { ...role.leader } };
    case 'pre-candidate':
      return { ...role, granted: role.granted.slice() };
    case 'candidate':
      return { ...role, granted: role.granted.slice(), refused: role.refused.slice() };
    case 'leader':
      return {
        ...role,
        progress: role.progress.map(forkProgress),
        reads: forkReads(role.reads),
      };
    /* v8 ignore next */
    default:
      return assertNever(role);
  }
}
