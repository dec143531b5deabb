import type {
  ByteString,
  Changes,
  CommandResult,
  LoggedCommand,
  Query,
  QueryResult,
  Revision,
} from '@raftd/coordinator';
import type {
  ClusterIdentity,
  Configuration,
  LogIndex,
  NodeId,
  Role,
  Snapshot,
  Term,
} from '@raftd/raft';
import type { ErrorBody } from './errors.js';

export interface MemberAddress {
  readonly id: NodeId;
  /** HOST:PORT */
  readonly address: string;
}

/** A peer, and where else it may be: the log names addresses that its nodes had once. */
export interface PeerAddress extends MemberAddress {
  readonly also?: readonly string[];
}

/** Where to go instead; a hint with an older term than one already known is ignored (K-077). */
export interface LeaderHint {
  readonly term: Term;
  readonly id: NodeId;
  readonly address: string;
}

// ---- the first frame each way ----

export interface ClientHello {
  readonly type: 'client-hello';
  /** The cluster this client has spoken to before; another one answers WRONG_CLUSTER. */
  readonly clusterId: string | undefined;
  /**
   * The member that the client wants to reach. Any other node relays the connection to it. Nodes
   * before protocol version 3 answer themselves, so the client checks `nodeId` in the welcome.
   */
  readonly target?: NodeId | undefined;
}

export interface Welcome {
  readonly type: 'welcome';
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly leader: LeaderHint | undefined;
  readonly members: readonly MemberAddress[];
  /**
   * Cluster time as applied here: `openedAtMs` of a session opened on this connection. Undefined
   * while this node has not caught up: a session opened in the past would be an expired one, so
   * a client that needs one comes back a little later or goes to another node.
   */
  readonly clusterTimeMs: number | undefined;
  readonly featureLevel: number;
}

/** Last frame before a connection is closed for a reason. */
export interface Goodbye {
  readonly type: 'goodbye';
  readonly error: ErrorBody;
}

// ---- requests, batched in frames and pipelined ----

export type WatchTarget =
  | { readonly type: 'range'; readonly start: ByteString; readonly end: ByteString | undefined }
  | { readonly type: 'election'; readonly election: string }
  /** All whose names begin so, also those that do not exist yet. */
  | { readonly type: 'elections'; readonly prefix: string }
  /** Only what concerns one campaign: its grant and its end. Wakes one waiter, not the herd. */
  | { readonly type: 'campaign'; readonly election: string; readonly campaignId: string };

/** What a watch of keys shows beyond the plain events, and what it leaves out. */
export interface WatchView {
  /** Undefined: both. */
  readonly only: 'put' | 'delete' | undefined;
  /** With what each key held before. */
  readonly previous: boolean;
}

export type Consistency = 'linearizable' | 'stale';

export type ClientRequest =
  | {
      readonly type: 'command';
      readonly requestId: number;
      /** The very bytes that go into the log; already validated as `logged`. */
      readonly payload: Uint8Array;
      readonly logged: LoggedCommand;
    }
  | {
      readonly type: 'query';
      readonly requestId: number;
      readonly consistency: Consistency;
      readonly query: Query;
    }
  | {
      readonly type: 'watch';
      readonly requestId: number;
      readonly watchId: number;
      readonly target: WatchTarget;
      /** First revision wanted; undefined: from the next one on. Below the window: COMPACTED. */
      readonly fromRevision: Revision | undefined;
      /** Undefined: every event, and nothing beside. */
      readonly view?: WatchView | undefined;
    }
  | { readonly type: 'unwatch'; readonly requestId: number; readonly watchId: number }
  | { readonly type: 'status'; readonly requestId: number }
  | { readonly type: 'member-list'; readonly requestId: number }
  /** Answered by `members` once the change is committed. */
  | { readonly type: 'member-change'; readonly requestId: number; readonly change: MemberChange }
  /** Hands the leadership over; undefined: to whoever is best placed. */
  | { readonly type: 'transfer'; readonly requestId: number; readonly to: NodeId | undefined }
  /**
   * One part of a snapshot that the node keeps open for this connection. `id` is undefined with
   * the first part, and from then on what the answer to it said.
   */
  | {
      readonly type: 'backup';
      readonly requestId: number;
      readonly id: number | undefined;
      readonly part: number;
    }
  /** The checksums that this node has of its state; `begin` has all members compute a new one. */
  | { readonly type: 'state-check'; readonly requestId: number; readonly begin: boolean };

export type MemberChange =
  /** Announces a node that is to join, as a learner; nobody knows its incarnation yet. */
  | {
      readonly type: 'add';
      readonly id: NodeId;
      readonly address: string;
      /** The voter whose place it takes once it has caught up. */
      readonly replaces: NodeId | undefined;
    }
  /** A started node asks in. */
  | {
      readonly type: 'join';
      readonly id: NodeId;
      readonly address: string;
      readonly incarnation: string;
      /** It was a member before, and comes back with an empty data directory. */
      readonly rejoin: boolean;
    }
  /** `force`: also where fewer than a quorum would be left alive. */
  | { readonly type: 'remove'; readonly id: NodeId; readonly force: boolean }
  /** Makes a learner a voter. */
  | { readonly type: 'promote'; readonly id: NodeId };

export interface RequestsFrame {
  readonly type: 'requests';
  readonly requests: readonly ClientRequest[];
}

export interface NodeStatus {
  readonly clusterId: string;
  readonly id: NodeId;
  readonly address: string;
  readonly role: Role;
  readonly term: Term;
  readonly leader: LeaderHint | undefined;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly revision: Revision;
  readonly version: string;
  readonly members: readonly MemberAddress[];
  // Undefined: not known, or not told by a node of protocol version 1.
  /** Of the latest snapshot; 0: there is none. */
  readonly snapshotIndex: number | undefined;
  /** What the log since that snapshot takes in memory. */
  readonly logBytes: number | undefined;
  /** What the state takes in a snapshot. */
  readonly stateBytes: number | undefined;
  /** Left on the disk of the data directory. */
  readonly freeBytes: number | undefined;
  /** The estimated memory use of the state. Since protocol version 3. */
  readonly quotaUsedBytes?: number | undefined;
  /** The state quota of the smallest voter. Since protocol version 3. */
  readonly quotaBytes?: number | undefined;
  /** The node's wall clock, in milliseconds since 1970. Since protocol version 3. */
  readonly wallMs?: number | undefined;
}

/** The checksum of a state as of one entry: equal on every member, else one has diverged. */
export interface StateCheck {
  readonly index: LogIndex;
  readonly checksum: number;
}

export type ReplyBody =
  | { readonly type: 'command'; readonly result: CommandResult }
  | { readonly type: 'query'; readonly result: QueryResult }
  /** The watch stands; events follow from `revision` on. */
  | { readonly type: 'watching'; readonly revision: Revision }
  | { readonly type: 'unwatched' }
  | { readonly type: 'status'; readonly status: NodeStatus }
  | {
      readonly type: 'members';
      /** What a node that joins stores, and belongs to from then on. */
      readonly cluster: ClusterIdentity;
      readonly configuration: Configuration;
      readonly configurationIndex: LogIndex;
      readonly committed: boolean;
    }
  /** `leader` leads since `term`. */
  | { readonly type: 'transferred'; readonly term: Term; readonly leader: NodeId }
  | {
      readonly type: 'backup-part';
      readonly id: number;
      /** With the first part only. */
      readonly snapshot: Snapshot | undefined;
      readonly bytes: Uint8Array;
      readonly last: boolean;
      /** Of all parts up to this one, chained. */
      readonly checksum: number;
    }
  | { readonly type: 'state-checks'; readonly checks: readonly StateCheck[] }
  | { readonly type: 'error'; readonly error: ErrorBody };

export interface Reply {
  readonly requestId: number;
  readonly body: ReplyBody;
}

export interface RepliesFrame {
  readonly type: 'replies';
  readonly replies: readonly Reply[];
}

/**
 * Revisions of one watch, ordered and gapless. A revision too big for one frame spans several:
 * all but its last part say `more`; the client delivers it when complete.
 */
export interface EventsFrame {
  readonly type: 'events';
  readonly watchId: number;
  readonly changes: readonly (Changes & { readonly more: boolean })[];
}

/** The watch ended; resumable from the revision after the last one delivered unless COMPACTED. */
export interface WatchEndedFrame {
  readonly type: 'watch-ended';
  readonly watchId: number;
  readonly error: ErrorBody;
}

export type ClientToServerFrame = ClientHello | RequestsFrame;
export type ServerToClientFrame = Welcome | Goodbye | RepliesFrame | EventsFrame | WatchEndedFrame;
