import type { MemberAddress } from '@raftd/protocol';
import { type ClusterIdentity, DEFAULT_LIMITS, type LoadedState, type NodeId } from '@raftd/raft';

/** What one node is told at its start. Times are milliseconds of the monotonic clock. */
export interface ServerOptions {
  /** This node's name; one of `members`. */
  readonly id: NodeId;
  /** The `--cluster` name: a plain guard against crossed configurations. */
  readonly clusterName: string;
  /** Where clients reach this node; the others reach it where `members` says. */
  readonly address: string;
  /**
   * The nodes of `--peers`, this one included; of a node that joined a cluster, its members. Once a
   * configuration is in the log, that one counts.
   */
  readonly members: readonly MemberAddress[];
  /** Random id of this data directory, stored durably before the node answers anyone. */
  readonly incarnation: string;
  /**
   * Clusters that an operator gave up for the one that this node began, and when, ms since 1970:
   * whoever still comes from one of them is told so, and ends if it was started later.
   */
  readonly superseded?: readonly { readonly clusterId: string; readonly atMs: number }[];
  /** As stored; undefined on a node that has not formed or adopted a cluster yet. */
  readonly identity: ClusterIdentity | undefined;
  /** What the storage holds, already checked for contiguity; who is a member, `identity` says. */
  readonly loaded: Omit<LoadedState, 'configuration'>;
  /** `lease`: this node, when leader, serves reads by its leader lease. Default `quorum`. */
  readonly reads: 'quorum' | 'lease';
  /** Default 50; must be well below `electionTimeoutMs` (a fifth or less). */
  readonly heartbeatMs: number;
  /** Base of the campaign timer, drawn from [base, 2·base). Default 300. */
  readonly electionTimeoutMs: number;
  /** The state machine's feature level that this build supports; peers are told. */
  readonly featureLevel: number;
  /** Version of the software, shown in `status`. */
  readonly version: string;
  /** Collision-free and equal on every node: makes the cluster id at bootstrap. */
  readonly hash: (text: string) => string;
  readonly limits: ServerLimits;
}

/** Everything has a bound; crossing it is the typed error named here. */
export interface ServerLimits {
  /** The largest state that this node has memory for. Default: no limit. QUOTA_EXCEEDED. */
  readonly stateQuotaBytes?: number;
  /** Client connections at once. TOO_MANY_CONNECTIONS. */
  readonly connectionsMax: number;
  /** How many of them may be relayed, which takes a second socket. Default: all. */
  readonly relaysMax?: number;
  /** Requests of one connection that wait for their reply. TOO_MANY_REQUESTS. */
  readonly pipelinedRequestsMax: number;
  /** Commands held between election and the start of leadership, all connections. OVERLOADED. */
  readonly heldCommandsMax: number;
  /** Bytes of the same; as much as may wait to be committed. OVERLOADED. */
  readonly heldBytesMax: number;
  /** Watches of one connection. TOO_MANY_WATCHES. */
  readonly watchesPerConnectionMax: number;
  /** Watches of the node. TOO_MANY_WATCHES. */
  readonly watchesMax: number;
  /**
   * Watched ranges that every change is compared with. Those who watch the same one share it, and
   * all prefixes of one length count as one. TOO_MANY_WATCHES.
   */
  readonly watchedRangesMax: number;
  /** Revisions kept for resuming watches; older ones answer COMPACTED. */
  readonly windowEventsMax: number;
  /** Bytes of the same. */
  readonly windowBytesMax: number;
  /** States kept as they were for clients that save them, all connections. OVERLOADED. */
  readonly backupsMax: number;
  /** Unsent bytes of a connection above which its watches end. SLOW_CONSUMER. */
  readonly watchBufferedBytesMax: number;
  /**
   * Unsent bytes of a connection above which its queries, and large results of its commands, wait
   * until it has read. No error. Well below `watchBufferedBytesMax`: they end no watch.
   */
  readonly answersBufferedBytesMax: number;
  /** Unsent bytes of a connection above which it is closed. SLOW_CONSUMER. */
  readonly connectionBufferedBytesMax: number;
  /**
   * The same of all connections together: whoever leaves most unread is closed, until what is left
   * is well below. SLOW_CONSUMER.
   */
  readonly bufferedBytesMax: number;
  /**
   * Bytes of answers that one turn builds for queries that are new, and as many for those that had
   * to wait, all connections together. The others follow in the next turns.
   */
  readonly answerBytesPerTurn: number;
  /** Queries that wait for their answer, all connections together, in bytes. OVERLOADED. */
  readonly queryBytesMax: number;
  /** Frames are cut at about this size; at most half of what the other side accepts. */
  readonly frameBytesTarget: number;
  /** A single reply above this would not fit a frame. LIMIT_EXCEEDED; REPLY_DROPPED: applied. */
  readonly replyBytesMax: number;
  /**
   * A snapshot is made once the log has grown by as much as the state takes, within these bounds,
   * bytes. At twice that the leader answers OVERLOADED.
   */
  readonly snapshotLogBytesMin: number;
  readonly snapshotLogBytesMax: number;
  /** A proposal without an outcome for this long answers OUTCOME_UNKNOWN, ms. */
  readonly proposalTimeoutMs: number;
  /** The leader has all members compare their states this often, ms. */
  readonly stateCheckEveryMs: number;
  /** A read not confirmed within this many election time-outs answers UNAVAILABLE. */
  readonly readTimeoutElections: number;
}

export const DEFAULT_SERVER_LIMITS: ServerLimits = {
  connectionsMax: 10_000,
  pipelinedRequestsMax: 10_000,
  heldCommandsMax: 10_000,
  heldBytesMax: DEFAULT_LIMITS.uncommittedBytesMax,
  watchesPerConnectionMax: 10_000,
  watchesMax: 100_000,
  watchedRangesMax: 1_000,
  windowEventsMax: 100_000,
  windowBytesMax: 64 * 1024 * 1024,
  backupsMax: 4,
  watchBufferedBytesMax: 16 * 1024 * 1024,
  answersBufferedBytesMax: 8 * 1024 * 1024,
  connectionBufferedBytesMax: 64 * 1024 * 1024,
  bufferedBytesMax: 512 * 1024 * 1024,
  answerBytesPerTurn: 8 * 1024 * 1024,
  queryBytesMax: 64 * 1024 * 1024,
  frameBytesTarget: 1024 * 1024,
  replyBytesMax: 3.5 * 1024 * 1024,
  snapshotLogBytesMin: 64 * 1024 * 1024,
  snapshotLogBytesMax: 256 * 1024 * 1024,
  proposalTimeoutMs: 10_000,
  stateCheckEveryMs: 60 * 60 * 1000,
  readTimeoutElections: 4,
};
