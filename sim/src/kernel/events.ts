import type { Entry, LogIndex, LogWrite, Message, NodeId, Snapshot } from '@raftd/raft';
import type { ChainHash, LogChange } from './log-mirror.js';
import type { CoreSnapshot, CoreView } from './core-view.js';
import type { PacketCopy } from './network.js';

/** The input that a Raft node has just handled. */
export type Cause =
  | { readonly type: 'boot' }
  | { readonly type: 'message'; readonly message: Message }
  | { readonly type: 'tick' }
  | { readonly type: 'propose' }
  | { readonly type: 'read' }
  | { readonly type: 'persisted' }
  /** No input: `ready()` itself changed the state, as when a leader changes its configuration. */
  | { readonly type: 'ready' }
  | { readonly type: 'change' }
  | { readonly type: 'transfer' }
  | { readonly type: 'step-down' }
  | { readonly type: 'peer-down' }
  /** A snapshot that the node took has become durable. */
  | { readonly type: 'compact'; readonly snapshot: Snapshot }
  /** A snapshot that the node fetched has become durable. */
  | { readonly type: 'install'; readonly snapshot: Snapshot }
  | { readonly type: 'restored'; readonly snapshot: Snapshot };

/**
 * A Raft node handled one input. `before` and `after` are copies of its state, and `view` is its
 * live state. `before` is undefined at boot.
 */
export interface Stepped {
  readonly type: 'stepped';
  readonly node: NodeId;
  readonly cause: Cause;
  readonly before: CoreSnapshot | undefined;
  readonly after: CoreSnapshot;
  readonly view: CoreView;
  /** The change to the in-memory log since the previous step. */
  readonly log: LogChange;
}

/** A node sent a message. Checkers see the sender's disk as it was at that moment. */
export interface Sent {
  readonly type: 'sent';
  readonly message: Message;
}

/** A message arrived at its receiver. */
export interface Delivered {
  readonly type: 'delivered';
  readonly message: Message;
  readonly copy: PacketCopy;
}

/**
 * Why a message was lost. `stale-connection` means that the receiver has restarted, `not-connected`
 * that the sender had no connection, and `not-admitted` that an identity check failed.
 */
export type LostReason =
  | 'chance'
  | 'command'
  | 'cut'
  | 'node-down'
  | 'stale-connection'
  | 'not-admitted'
  | 'not-connected';

/** A message will never reach its receiver. */
export interface Lost {
  readonly type: 'lost';
  readonly message: Message;
  readonly reason: LostReason;
}

export interface WriteStarted {
  readonly type: 'write-started';
  readonly node: NodeId;
  readonly write: LogWrite;
}

/** The disk reported a write as durable. A frozen node is notified when it resumes. */
export interface WriteDone {
  readonly type: 'write-done';
  readonly node: NodeId;
  readonly write: LogWrite;
}

/** A node applied a committed entry to its state machine. */
export interface Applied {
  readonly type: 'applied';
  readonly node: NodeId;
  readonly entry: Entry;
}

/** A Raft node accepted or rejected a proposed entry. */
export interface Proposed {
  readonly type: 'proposed';
  readonly node: NodeId;
  readonly outcome: 'accepted' | 'NOT_LEADER' | 'OVERLOADED' | 'TRANSFERRING';
}

/** An operator's request to a leader. */
export interface Requested {
  readonly type: 'requested';
  readonly node: NodeId;
  readonly request: 'change' | 'transfer';
  readonly outcome:
    | 'accepted'
    | 'NOT_LEADER'
    | 'OVERLOADED'
    | 'TRANSFERRING'
    | 'NOT_READY'
    | 'CHANGE_PENDING'
    | 'NO_SUCH_VOTER';
}

/** A local snapshot is durable. The log may not be compacted yet. */
export interface SnapshotTaken {
  readonly type: 'snapshot-taken';
  readonly node: NodeId;
  readonly snapshot: Snapshot;
  /** The hash of the state machine at the snapshot's index. */
  readonly state: ChainHash;
}

/** A node restored its state machine from a snapshot. */
export interface Restored {
  readonly type: 'restored';
  readonly node: NodeId;
  readonly snapshot: Snapshot;
  /** The hash of the state machine after the restore. */
  readonly state: ChainHash;
}

/** A node's disk was wiped. It may join again as a new incarnation. */
export interface DiskWiped {
  readonly type: 'emptied';
  readonly node: NodeId;
  /** The incarnation that the node has with its empty disk. */
  readonly incarnation: string;
}

/** Whether a read is confirmed by a round of heartbeats or relies on the leader lease. */
export type ReadKind = 'quorum' | 'lease';

/** A node answered or rejected a read. */
export interface ReadAnswered {
  readonly type: 'read-answered';
  readonly node: NodeId;
  readonly kind: ReadKind;
  /** The highest commit index on any node when the read began. */
  readonly floorIndex: LogIndex;
  /** The answer, or why there is none. */
  readonly outcome: ReadOutcome;
}

/**
 * How a read ended. A `refused` read was not accepted. An `aborted` read was accepted, but the
 * leader gave it up before a quorum confirmed it.
 */
export type ReadOutcome =
  | { readonly type: 'served'; readonly appliedIndex: LogIndex; readonly readIndex: LogIndex }
  | { readonly type: 'refused' }
  | { readonly type: 'aborted' };

export interface Crashed {
  readonly type: 'crashed';
  readonly node: NodeId;
  /** The number of writes that the crash kept from reaching the disk. */
  readonly lostWrites: number;
  /** The number of writes in flight that reached the disk although the node was never told so. */
  readonly landedWrites: number;
}

export interface Restarted {
  readonly type: 'restarted';
  readonly node: NodeId;
}

export interface Frozen {
  readonly type: 'frozen';
  readonly node: NodeId;
}

export interface Thawed {
  readonly type: 'thawed';
  readonly node: NodeId;
  readonly frozenMs: number;
}

/** Links were cut or repaired. */
export interface LinksChanged {
  readonly type: 'rewired';
  /** The links that this change cut, each in a form such as `n1>n2`. Empty for a repair. */
  readonly cuts: readonly string[];
}

/** An event of the simulated Raft nodes, their disks or the network between them. */
export type WorldEvent =
  | Stepped
  | Sent
  | Delivered
  | Lost
  | WriteStarted
  | WriteDone
  | Applied
  | Proposed
  | ReadAnswered
  | Crashed
  | Restarted
  | Frozen
  | Thawed
  | LinksChanged
  | Requested
  | SnapshotTaken
  | Restored
  | DiskWiped;

/** An observer is called synchronously after each event. */
export interface WorldObserver {
  observe(event: WorldEvent): void;
}
