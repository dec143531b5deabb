import type { ClusterIdentity, LogPosition, Member, Message, NodeId } from '@raftd/raft';
import type { Goodbye, StateCheck } from './frames.js';

/**
 * Between nodes one connection carries one kind of traffic, so that the large never holds up the
 * urgent. `bulk` carries appends, `control` all else that Raft says, and reports; who needs
 * a snapshot dials `snapshot` for as long as that takes.
 */
export type PeerLane = 'control' | 'bulk' | 'snapshot';

/** First frame each way on a peer connection; every later frame inherits what it established. */
export interface PeerHello {
  readonly type: 'peer-hello';
  /** The `--cluster` name, a plain guard against crossed configurations. */
  readonly clusterName: string;
  readonly from: Member;
  /** Who the dialler believes it reached; anyone else refuses. */
  readonly to: NodeId;
  /** Undefined until bootstrap has formed or adopted an identity. */
  readonly cluster: ClusterIdentity | undefined;
  readonly lane: PeerLane;
  readonly featureLevel: number;
  /**
   * Where in the log the configuration stands that its sender has: whoever knows a later one knows
   * better who is a member. The origin from a node of protocol version 1.
   */
  readonly configuredAt: LogPosition;
  /**
   * Where its sender is reached, for whoever has yet to learn of it from the log and must answer to
   * get that. Empty from a node of protocol version 1.
   */
  readonly address: string;
  /** The address that the sender advertises to clients. Since protocol version 3. */
  readonly clientAddress?: string | undefined;
  /** The largest state that the sender has memory for. Since protocol version 3. */
  readonly stateQuotaBytes?: number | undefined;
}

export interface PeerMessagesFrame {
  readonly type: 'peer-messages';
  readonly messages: readonly Message[];
}

/** What every node tells all others every now and then, on the control lane. */
export interface PeerReport {
  readonly type: 'peer-report';
  /** Left on the disk of its data directory. */
  readonly freeBytes: number;
  /** The last that it has computed. */
  readonly checked: StateCheck | undefined;
}

// ---- /peer, lane `snapshot`: one request, then parts within a window ----

export interface SnapshotRequest {
  readonly type: 'snapshot-request';
  readonly position: LogPosition;
  /** Above 0 where an earlier connection broke after so many parts. */
  readonly fromPart: number;
}

export interface SnapshotPartFrame {
  readonly type: 'snapshot-part';
  readonly part: number;
  readonly bytes: Uint8Array;
}

/** The first `parts` parts are taken in: the next may come. */
export interface SnapshotTaken {
  readonly type: 'snapshot-taken';
  readonly parts: number;
}

export interface SnapshotEnd {
  readonly type: 'snapshot-end';
  /** How many the whole snapshot has. */
  readonly parts: number;
  /** Of all of them, chained. */
  readonly checksum: number;
}

export type PeerFrame =
  | PeerHello
  | PeerMessagesFrame
  | Goodbye
  | PeerReport
  | SnapshotRequest
  | SnapshotPartFrame
  | SnapshotTaken
  | SnapshotEnd;
