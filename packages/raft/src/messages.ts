import type { Entry, LogIndex, NodeId, Snapshot, Term } from './types.js';

/** Fields of every message. `term` is the sender's current term, except in pre-vote messages. */
interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
}

/** Pre-vote request (§9.6). `term` is the term in which the sender would campaign. */
export interface PreVoteRequest extends Envelope {
  readonly type: 'pre-vote-request';
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
}

/**
 * If granted, `term` is the requested term. Otherwise it is the responder's term, so that higher
 * terms still propagate.
 */
export interface PreVoteResponse extends Envelope {
  readonly type: 'pre-vote-response';
  readonly granted: boolean;
}

/** RequestVote (§3.4). Sent only after the candidate's own vote is durable. */
export interface VoteRequest extends Envelope {
  readonly type: 'vote-request';
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /**
   * True for a leadership transfer. Voters then answer even if they have a live leader or have
   * promised not to vote for others.
   */
  readonly transfer: boolean;
}

export interface VoteResponse extends Envelope {
  readonly type: 'vote-response';
  readonly granted: boolean;
}

/** AppendEntries (§3.5). It is sent on a separate connection from heartbeats and votes. */
export interface AppendRequest extends Envelope {
  readonly type: 'append-request';
  readonly prevIndex: LogIndex;
  readonly prevTerm: Term;
  readonly entries: readonly Entry[];
  /** The leader's commit index. The follower caps it at its match index. */
  readonly commitIndex: LogIndex;
}

/** The follower's log matches the leader's, and is durable, up to `matchIndex`. */
export interface AppendAccepted extends Envelope {
  readonly type: 'append-accepted';
  readonly matchIndex: LogIndex;
}

/**
 * The consistency check failed at `prevIndex`. The hint is the highest position at which the logs
 * may match, which lets the leader skip whole terms.
 */
export interface AppendRejected extends Envelope {
  readonly type: 'append-rejected';
  readonly prevIndex: LogIndex;
  readonly hintIndex: LogIndex;
  readonly hintTerm: Term;
}

/**
 * Resets election timers, carries the commit index, confirms reads and renews the leader lease. It
 * is sent on a separate connection from appends.
 */
export interface Heartbeat extends Envelope {
  readonly type: 'heartbeat';
  /** The leader's commit index. The follower caps it at its match index. */
  readonly commitIndex: LogIndex;
  /** The index up to which the leader knows that the receiver's log matches. */
  readonly matchIndex: LogIndex;
  /**
   * The heartbeat's sequence number, which the leader increases within a term. 0 marks a
   * heartbeat that only updates the commit index and gets no reply.
   */
  readonly round: number;
  /**
   * How long the receiver should refuse to vote for other nodes, for the leader's lease; 0 if lease
   * reads are off.
   */
  readonly promiseMs: number;
}

export interface HeartbeatResponse extends Envelope {
  readonly type: 'heartbeat-response';
  readonly round: number;
  /**
   * How long the sender promises not to vote for other nodes, or 0. The duration is persisted
   * before the response is sent.
   */
  readonly promiseMs: number;
}

/**
 * InstallSnapshot without the data, which the receiver downloads separately (§5.3). The receiver
 * replies with `append-accepted` once it has reached the snapshot index.
 */
export interface SnapshotOffer extends Envelope {
  readonly type: 'snapshot-offer';
  readonly snapshot: Snapshot;
}

/**
 * Tells a leadership transfer target to campaign now (§3.10). `lastIndex` is the index of the
 * leader's last entry, which is from the current term.
 */
export interface TimeoutNow extends Envelope {
  readonly type: 'timeout-now';
  readonly lastIndex: LogIndex;
}

export type Message =
  | PreVoteRequest
  | PreVoteResponse
  | VoteRequest
  | VoteResponse
  | AppendRequest
  | AppendAccepted
  | AppendRejected
  | Heartbeat
  | HeartbeatResponse
  | SnapshotOffer
  | TimeoutNow;
