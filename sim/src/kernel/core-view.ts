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
  /** It needs a snapshot: appends pause. */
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
  /** Configurations that are kept beside the one in force. */
  readonly formerConfigurations: number;
  /** The size of the entries kept before the snapshot index. */
  readonly tailBytes: number;
  /** How large the log may grow at present. */
  readonly logBytesMax: number;
  /** On the node's own clock; undefined where no election timer runs. */
  readonly electionDeadlineMs: number | undefined;
  /** The target of the leadership transfer in progress, if any. */
  readonly transferTo: NodeId | undefined;
  readonly pendingReads: number;
  /** The id of this process's last registered read, or 0. */
  readonly lastReadId: number;
  /** Confirmed, and not yet handed over with a `Ready`. */
  readonly confirmedReads: readonly ConfirmedRead[];
  /** The leader lease time left after the last input, or undefined without a lease. */
  readonly leaseLeftMs: number | undefined;
  /** Messages that wait for a write. */
  readonly heldMessages: number;
  entryAt(index: LogIndex): Entry | undefined;
  /** Only a leader has progress; it has none about itself. */
  progressOf(peer: NodeId): ProgressView | undefined;
}

/** The part of a view that is worth comparing before and after one input. */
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
