/** A Raft term: a positive integer once an election was held, 0 before. §3.3 */
export type Term = number & { readonly brand: 'Term' };

/** Position of an entry in the log, from 1; 0 is the position before the first entry. */
export type LogIndex = number & { readonly brand: 'LogIndex' };

/** A node's name, unique within its cluster. */
export type NodeId = string & { readonly brand: 'NodeId' };

export const NO_TERM: Term = 0 as Term;
export const NO_INDEX: LogIndex = 0 as LogIndex;

/**
 * - `no-op`: an empty entry, appended after an election (§6.4) or to advance cluster time.
 * - `command`: opaque bytes for the state machine.
 * - `configuration`: a membership change (§4.1), encoded by this package.
 */
export type EntryKind = 'no-op' | 'command' | 'configuration';

/** A log entry. Never modify `payload`: storage, transport and the state machine share it. */
export interface Entry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly kind: EntryKind;
  /**
   * The time in ms on the cluster's replicated clock when the leader appended the entry. It never
   * decreases along the log.
   */
  readonly clusterTimeMs: number;
  readonly payload: Uint8Array;
}

/** Persistent Raft state, always written atomically. */
export interface HardState {
  readonly term: Term;
  readonly votedFor: NodeId | undefined;
  /**
   * The longest time for which this node has ever promised a leader not to vote for others, or 0.
   * After a restart the node refuses to vote for this long, because it does not know when its last
   * promise ends (§6.4.1).
   */
  readonly promiseMs: number;
}

/** A node id and its incarnation: a random id generated for each new data directory. */
export interface Member {
  readonly id: NodeId;
  readonly incarnation: string;
}

/**
 * A `voter` counts towards quorums; a `learner` only receives the log (§4.2.1). During joint
 * consensus, `joining` votes only in the new configuration and `leaving` only in the old one
 * (§4.3).
 */
export type MemberRole = 'voter' | 'learner' | 'joining' | 'leaving';

export interface ConfigurationMember extends Member {
  /** The member's network address. This package does not interpret it. */
  readonly address: string;
  readonly role: MemberRole;
  /**
   * For a learner, the voter that it will replace once it has caught up. Both roles change in one
   * joint consensus step.
   */
  readonly replaces: NodeId | undefined;
}

/** The authoritative list of members, with their roles, incarnations and addresses. */
export interface Configuration {
  readonly members: readonly ConfigurationMember[];
}

/** Index 0 with term 0 is the position before the first entry. */
export interface LogPosition {
  readonly index: LogIndex;
  readonly term: Term;
}

/**
 * Metadata of a snapshot that covers all entries up to `index` (§5.1). The code that uses `Raft`
 * stores the snapshot's data.
 */
export interface Snapshot extends LogPosition {
  /** Cluster time of the entry at `index`. */
  readonly clusterTimeMs: number;
  /** The committed configuration at `index`. */
  readonly configuration: Configuration;
  /** Index of the configuration entry, or 0 for the initial configuration. */
  readonly configurationIndex: LogIndex;
}

/** The start of a compacted log. `base.index ≤ snapshot.index`. */
export interface LogStart {
  /** The latest durable snapshot. */
  readonly snapshot: Snapshot;
  /**
   * The last entry removed by compaction. Later entries are kept for slow followers, even if the
   * snapshot covers them.
   */
  readonly base: LogPosition;
}

/** A summary of consecutive entries that are on disk. Each array has one item per entry. */
export interface UnloadedEntries {
  readonly terms: readonly Term[];
  readonly clusterTimesMs: readonly number[];
  readonly payloadBytes: readonly number[];
  /** Some of the entries in full, in log order. They must include all configuration entries. */
  readonly selected: readonly Entry[];
}

/** The state read from storage at startup, already checked for gaps. */
export interface LoadedState {
  readonly hardState: HardState;
  /** Undefined if there is no snapshot. */
  readonly start: LogStart | undefined;
  /** The first entries of the log, if they were left on disk. `Ready.loads` asks for them. */
  readonly unloaded?: UnloadedEntries | undefined;
  /**
   * The log entries, without gaps. They begin after `unloaded`, after `start.base`, or at index 1.
   */
  readonly entries: readonly Entry[];
  /** The initial configuration, used unless the snapshot or log contains a later one. */
  readonly configuration: Configuration;
}

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';
