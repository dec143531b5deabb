import type { MemberAddress, RenewalLimit } from '@raftd/protocol';
import { type ClusterIdentity, DEFAULT_LIMITS, type LoadedState, type NodeId } from '@raftd/raft';

/** A node's startup options. Durations are in milliseconds. */
export interface ServerOptions {
  /** This node's name; one of `members`. */
  readonly id: NodeId;
  /** The `--cluster` name, which guards against connecting to the wrong cluster. */
  readonly clusterName: string;
  /** The address for clients. Peers use the one in `members`. */
  readonly address: string;
  /**
   * The nodes in `--peers`, including this one. If this node joined a cluster, that cluster's
   * members. A configuration in the log takes precedence.
   */
  readonly members: readonly MemberAddress[];
  /** Random id of this data directory, stored durably before the node answers anyone. */
  readonly incarnation: string;
  /** The stored cluster identity, or undefined before bootstrap. */
  readonly identity: ClusterIdentity | undefined;
  /** The state loaded from storage. The initial configuration comes from `identity`. */
  readonly loaded: Omit<LoadedState, 'configuration'>;
  /**
   * How a leader confirms linearizable reads: with a heartbeat round (`quorum`, the default) or
   * with its leader lease (`lease`).
   */
  readonly reads: 'quorum' | 'lease';
  /** The heartbeat interval. Default 50. Use at most a fifth of `electionTimeoutMs`. */
  readonly heartbeatMs: number;
  /** Base election timeout. Each timer is drawn from [base, 2·base). Default 300. */
  readonly electionTimeoutMs: number;
  /**
   * The highest feature level that this build supports. A feature level is a version number for the
   * state machine's commands and data formats. The node announces this value to its peers.
   */
  readonly featureLevel: number;
  /** Version of the software, shown in `status`. */
  readonly version: string;
  /** Derives the cluster id. Must be collision-resistant and the same on every node. */
  readonly hash: (text: string) => string;
  readonly limits: ServerLimits;
  /** True if the transport accepts only TLS. A node that joins then needs a node certificate. */
  readonly requiresTls?: boolean;
}

/** Resource limits. */
export interface ServerLimits {
  /**
   * The state size limit. A command that would grow the state beyond it fails with QUOTA_EXCEEDED.
   * Default: no limit.
   */
  readonly stateQuotaBytes?: number;
  /**
   * The maximum number of client connections that this node relays to another node. Each uses a
   * second socket.
   */
  readonly relaysMax: number;
  /** The maximum number of unanswered requests per connection. More fail with TOO_MANY_REQUESTS. */
  readonly pipelinedRequestsMax: number;
  /** The maximum number of commands queued during a leader change. More fail with OVERLOADED. */
  readonly heldCommandsMax: number;
  /** Total size of commands that a leader has not proposed yet. More fail with OVERLOADED. */
  readonly heldBytesMax: number;
  /** The size of one user's unapplied commands. More fail with OVERLOADED. Default: 8 MiB. */
  readonly userBytesMax?: number | undefined;
  /** The cost of renewals above which new leases fail with OVERLOADED. */
  readonly renewals?: RenewalLimit | undefined;
  /** The maximum number of watches per connection. More fail with TOO_MANY_WATCHES. */
  readonly watchesPerConnectionMax: number;
  /** The maximum number of watches on this node. More fail with TOO_MANY_WATCHES. */
  readonly watchesMax: number;
  /**
   * The maximum number of distinct watched key ranges. More fail with TOO_MANY_WATCHES. The limit
   * exists because every change is checked against each range. All prefixes of the same length
   * count as one range, because one lookup covers them all.
   */
  readonly watchedRangesMax: number;
  /**
   * The limit on past events in memory. Older events are available only if storage keeps a history
   * on disk.
   */
  readonly windowEventsMax: number;
  /**
   * The limit on the size of the past events in memory. It also applies to history that waits to be
   * written, and to the old records that one read of a past revision collects.
   */
  readonly windowBytesMax: number;
  /** Events kept on disk for watches and past revisions. Older revisions fail with COMPACTED. */
  readonly historyEventsMax?: number | undefined;
  /** The limit on the size of the events on disk, including previous values. */
  readonly historyBytesMax?: number | undefined;
  /** The limit on backups in progress on this node. Further requests fail with OVERLOADED. */
  readonly backupsMax: number;
  /** If a connection has more unsent bytes than this, its watches end with SLOW_CONSUMER. */
  readonly watchBufferedBytesMax: number;
  /**
   * While a connection has more unsent bytes than this, its queries and large results are deferred
   * without an error. Keep it well below `watchBufferedBytesMax`, so that unsent replies alone
   * cannot reach that limit.
   */
  readonly answersBufferedBytesMax: number;
  /** Unsent bytes of a connection above which it is closed with SLOW_CONSUMER. */
  readonly connectionBufferedBytesMax: number;
  /**
   * The limit on unsent bytes across all connections. Above it, the connections with the most
   * unsent bytes are closed with SLOW_CONSUMER.
   */
  readonly bufferedBytesMax: number;
  /**
   * How many bytes of replies may be built per event loop iteration. Replies to new queries and
   * deferred replies each get this amount. The rest wait for later iterations.
   */
  readonly answerBytesPerTurn: number;
  /** The limit on the total size of pending queries. Further queries fail with OVERLOADED. */
  readonly queryBytesMax: number;
  /**
   * Output is split into frames of about this size. Keep it at or below half of the receiver's
   * frame limit.
   */
  readonly frameBytesTarget: number;
  /**
   * The maximum size of one reply. A larger reply is replaced by LIMIT_EXCEEDED for a query, or by
   * REPLY_DROPPED for an applied command.
   */
  readonly replyBytesMax: number;
  /**
   * Bounds for the snapshot threshold, the log size that triggers a snapshot. The threshold is the
   * size of the state, clamped to these bounds. When the log reaches twice the threshold, the
   * leader returns OVERLOADED.
   */
  readonly snapshotLogBytesMin: number;
  readonly snapshotLogBytesMax: number;
  /**
   * The least log size for a snapshot below the threshold, which a node takes if its state is small
   * or it is not busy.
   */
  readonly earlySnapshotLogBytes?: number | undefined;
  /** While the leader cannot commit, proposals of this age fail with OUTCOME_UNKNOWN. */
  readonly proposalTimeoutMs: number;
  /** The interval at which members automatically compare checksums of their state. */
  readonly stateCheckEveryMs: number;
  /**
   * How long confirming a read may take, as a number of election timeouts. After that, the read
   * fails with UNAVAILABLE.
   */
  readonly readTimeoutElections: number;
}

/** The default of `ServerLimits.historyEventsMax`. */
export const HISTORY_EVENTS: number = 100_000;
/** The default of `ServerLimits.historyBytesMax`. */
export const HISTORY_BYTES: number = 128 * 1024 * 1024;

export const DEFAULT_SERVER_LIMITS: ServerLimits = {
  relaysMax: 10_000,
  pipelinedRequestsMax: 10_000,
  heldCommandsMax: 10_000,
  heldBytesMax: DEFAULT_LIMITS.uncommittedBytesMax,
  watchesPerConnectionMax: 40_000,
  watchesMax: 100_000,
  watchedRangesMax: 1_000,
  windowEventsMax: 100_000,
  windowBytesMax: 64 * 1024 * 1024,
  historyEventsMax: HISTORY_EVENTS,
  historyBytesMax: HISTORY_BYTES,
  backupsMax: 4,
  watchBufferedBytesMax: 16 * 1024 * 1024,
  answersBufferedBytesMax: 8 * 1024 * 1024,
  connectionBufferedBytesMax: 64 * 1024 * 1024,
  bufferedBytesMax: 512 * 1024 * 1024,
  answerBytesPerTurn: 256 * 1024,
  queryBytesMax: 64 * 1024 * 1024,
  frameBytesTarget: 1024 * 1024,
  replyBytesMax: 3.5 * 1024 * 1024,
  snapshotLogBytesMin: 64 * 1024 * 1024,
  snapshotLogBytesMax: 256 * 1024 * 1024,
  proposalTimeoutMs: 10_000,
  stateCheckEveryMs: 60 * 60 * 1000,
  readTimeoutElections: 4,
};
