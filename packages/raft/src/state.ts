import { assertNever } from './assert.js';
import type { RaftOptions } from './config.js';
import { forkLog, lastIndex, LOG_ORIGIN, makeLog, type RaftLog } from './log.js';
import { makeMembership, type Membership } from './membership-state.js';
import type { Message } from './messages.js';
import { forkPersistence, makePersistence, type Persistence } from './persistence-state.js';
import { forkProgress, type PeerProgress } from './progress.js';
import { forkReads, type Reads } from './reads-state.js';
import type { ConfirmedRead, LogLoad, SnapshotFetch } from './ready.js';
import type { Snapshot } from './types.js';
import {
  type Entry,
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
  /**
   * Replace this object instead of modifying it, because the persistence code detects a change by
   * comparing object identity.
   */
  hardState: HardState;
  readonly log: RaftLog;
  /** The reads of unloaded entries that are in progress. Replace the array to change it. */
  loads: readonly PendingLoad[];
  /**
   * The latest snapshot and the last compacted entry, or undefined if there is no snapshot. Never
   * modify this object, because the persistence code detects a change by comparing object identity.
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
  /** The last index that the caller has applied to the state machine. */
  appliedIndex: LogIndex;
  role: RoleState;
  /**
   * This node's promise to vote for no node but the leader until a deadline. Leader leases rely on
   * it (§6.4.1).
   */
  promise: VoterPromise | undefined;
  /**
   * The number of consecutive elections in which no quorum answered this candidate. Each doubles
   * its timeout, up to a limit.
   */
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

/**
 * The state that belongs to the current role. A role change replaces it, so that state from an
 * earlier role cannot be read by mistake.
 */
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
   * A recent commit index of the leader, which this node must apply to count as up to date
   * (`isUpToDate`). `goalMs` sets how long that may take.
   */
  goalIndex: LogIndex | undefined;
  /**
   * When `goalIndex` was set. For two election timeouts after this time, the node counts as up to
   * date even if it has not applied `goalIndex`. If undefined, the node is up to date only once it
   * has applied `goalIndex`.
   */
  goalMs: number | undefined;
  /** The log is known to match this leader's up to this index. */
  matchedIndex: LogIndex;
  /**
   * The highest commit index received from this leader. It may exceed `matchedIndex`, so this node
   * commits only up to the lower of the two.
   */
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
   * Undefined until the node's own vote is durable. The timeout starts only then, so that a slow
   * disk cannot cause endless elections.
   */
  electionDeadlineMs: number | undefined;
  /** Includes this node once its own vote is durable. */
  readonly granted: NodeId[];
  readonly refused: NodeId[];
  /** When the node voted for itself. */
  readonly votedMs: number;
}

export interface LeaderState {
  readonly type: 'leader';
  heartbeatDeadlineMs: number;
  /** The replication state of each other member. */
  readonly progress: PeerProgress[];
  readonly reads: Reads;
  /**
   * When the leader lease for reads expires, on the local clock, or undefined if there is no such
   * lease.
   */
  leaseEndMs: number | undefined;
  /** The leadership transfer in progress (§3.10). */
  transfer: Transfer | undefined;
  /**
   * The last log index when TimeoutNow was sent. Until a later entry commits, the transfer target
   * can still win an election, so lease reads are unsafe.
   */
  handedOverIndex: LogIndex | undefined;
  /** CheckQuorum passes until this time, because the peers are applying a slow entry. */
  excusedUntilMs?: number;
}

export interface VoterPromise {
  untilMs: number;
  /**
   * The leader that received the promise. This node votes for no other node before `untilMs`.
   * Undefined after a restart.
   */
  to: NodeId | undefined;
}

export interface PendingLoad {
  readonly load: LogLoad;
  /** Undefined until the driver has read them. */
  readonly entries: readonly Entry[] | undefined;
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
  loads: readonly LogLoad[] | undefined;
}

export function makeOutbox(): Outbox {
  return { messages: [], confirmedReads: [], abortedReads: [], fetch: undefined, loads: undefined };
}

export function isEmpty({ messages, confirmedReads, abortedReads, fetch, loads }: Outbox): boolean {
  const count = messages.length + confirmedReads.length + abortedReads.length;
  return count === 0 && fetch === undefined && loads === undefined;
}

/** Builds a follower's initial state from storage. */
export function makeState(
  options: RaftOptions,
  loaded: LoadedState,
  times: { readonly nowMs: number; readonly electionDeadlineMs: number },
): RaftState {
  const { start, hardState } = loaded;
  const log = makeLog(start?.base ?? LOG_ORIGIN, loaded.entries, loaded.unloaded);
  const { electionDeadlineMs, nowMs } = times;
  return {
    options,
    membership: membershipAtStart(loaded),
    supersededMemberships: [],
    nowMs,
    hardState,
    log,
    loads: [],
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
