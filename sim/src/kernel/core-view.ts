import type {
  Configuration,
  ConfirmedRead,
  Entry,
  LogIndex,
  LogPosition,
  NodeId,
  Role,
  Snapshot,
  Term,
} from '@raftd/raft';

/** A leader's knowledge of one follower. */
export interface ProgressView {
  readonly match: LogIndex;
  readonly next: LogIndex;
  readonly inflightMessages: number;
  readonly inflightBytes: number;
  /** The last index of the oldest append in flight, if any. */
  readonly oldestInflight: LogIndex | undefined;
  /** Whether the follower needs a snapshot, which pauses appends to it. */
  readonly isFetching: boolean;
}

/** The core state that checkers read. Unit tests implement it to construct violations. */
export interface CoreView {
  readonly term: Term;
  readonly votedFor: NodeId | undefined;
  readonly role: Role;
  readonly leaderId: NodeId | undefined;
  readonly commitIndex: LogIndex;
  readonly appliedIndex: LogIndex;
  readonly lastIndex: LogIndex;
  /** The last compacted entry, or index 0. */
  readonly base: LogPosition;
  /** The latest snapshot, if any. */
  readonly snapshot: Snapshot | undefined;
  /** The active configuration. */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /** The number of superseded configurations that the core still keeps. */
  readonly formerConfigurations: number;
  /** The size of the entries kept before the snapshot index. */
  readonly tailBytes: number;
  /** The current limit on the log size. */
  readonly logBytesMax: number;
  /** The deadline on the node's own clock, or undefined if no election timer is running. */
  readonly electionDeadlineMs: number | undefined;
  /** The target of the leadership transfer in progress, if any. */
  readonly transferTo: NodeId | undefined;
  readonly pendingReads: number;
  /** The id of this process's last registered read, or 0. */
  readonly lastReadId: number;
  /** Reads that are confirmed but not yet returned in a `Ready`. */
  readonly confirmedReads: readonly ConfirmedRead[];
  /** The leader lease time left after the last input, or undefined without a lease. */
  readonly leaseLeftMs: number | undefined;
  /** The number of messages that wait for a write to complete. */
  readonly heldMessages: number;
  entryAt(index: LogIndex): Entry | undefined;
  /** Returns undefined unless this node is the leader and `peer` is another member. */
  progressOf(peer: NodeId): ProgressView | undefined;
}

/** The fields of a view that are compared before and after each input. */
export interface CoreSnapshot {
  readonly term: Term;
  readonly votedFor: NodeId | undefined;
  readonly role: Role;
  readonly leaderId: NodeId | undefined;
  readonly commitIndex: LogIndex;
  readonly appliedIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly electionDeadlineMs: number | undefined;
}

export function snapshotOf(view: CoreView): CoreSnapshot {
  return {
    term: view.term,
    votedFor: view.votedFor,
    role: view.role,
    leaderId: view.leaderId,
    commitIndex: view.commitIndex,
    appliedIndex: view.appliedIndex,
    lastIndex: view.lastIndex,
    electionDeadlineMs: view.electionDeadlineMs,
  };
}
