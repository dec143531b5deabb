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
  /** Where the oldest append in flight ends; undefined: none is. */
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
  /** The last entry that is gone from the log; index 0: none is. */
  readonly base: LogPosition;
  /** What the log begins with; undefined: its first entry. */
  readonly snapshot: Snapshot | undefined;
  /** In force here, and the entry that brought it. */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /** Configurations that are kept beside the one in force. */
  readonly formerConfigurations: number;
  /** Of the entries that are kept though the snapshot holds them. */
  readonly tailBytes: number;
  /** How large the log may grow at present. */
  readonly logBytesMax: number;
  /** On the node's own clock; undefined where no election timer runs. */
  readonly electionDeadlineMs: number | undefined;
  /** As leader: whom it hands over to; undefined: nobody. */
  readonly transferTo: NodeId | undefined;
  readonly pendingReads: number;
  /** Of the read that was registered last in this life; 0: none was. */
  readonly lastReadId: number;
  /** Confirmed, and not yet handed over with a `Ready`. */
  readonly confirmedReads: readonly ConfirmedRead[];
  /** As leader: how long after its last input it counts on its lease; undefined: it has none. */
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
