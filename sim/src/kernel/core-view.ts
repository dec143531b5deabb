import {
  type Configuration,
  type ConfirmedRead,
  type Entry,
  type LoadedState,
  type LogIndex,
  type LogPosition,
  type NodeId,
  Raft,
  type RaftOptions,
  type RaftState,
  type Role,
  type Snapshot,
  type Term,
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
  /**
   * The election deadline on the node's own clock, or undefined if no election timer is running.
   */
  readonly electionDeadlineMs: number | undefined;
  /** The target of the leadership transfer in progress, if any. */
  readonly transferTo: NodeId | undefined;
  /** The number of reads that wait for a quorum to confirm the leadership. */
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

/** Copies the compared fields of a live view. The copy is unrelated to Raft's log snapshots. */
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

/** The disk, which holds the entries that a core has unloaded. */
export type StoredEntries = Pick<CoreView, 'entryAt'>;

/** A live view of the real core's state for checkers. */
class RaftView implements CoreView {
  readonly #raft: Raft;

  readonly #stored: StoredEntries | undefined;

  constructor(raft: Raft, stored: StoredEntries | undefined) {
    this.#raft = raft;
    this.#stored = stored;
  }

  get #state(): Readonly<RaftState> {
    return this.#raft.state;
  }

  get term(): Term {
    return this.#state.hardState.term;
  }

  get votedFor(): NodeId | undefined {
    return this.#state.hardState.votedFor;
  }

  get role(): Role {
    return this.#state.role.type;
  }

  get leaderId(): NodeId | undefined {
    return this.#raft.leader();
  }

  get commitIndex(): LogIndex {
    return this.#state.commitIndex;
  }

  get appliedIndex(): LogIndex {
    return this.#state.appliedIndex;
  }

  get lastIndex(): LogIndex {
    const { base, unloadedTerms, entries } = this.#state.log;
    return (base.index + unloadedTerms.length + entries.length) as LogIndex;
  }

  get base(): LogPosition {
    return this.#state.log.base;
  }

  get snapshot(): Snapshot | undefined {
    return this.#state.start?.snapshot;
  }

  get configuration(): Configuration {
    return this.#state.membership.configuration;
  }

  get configurationIndex(): LogIndex {
    return this.#state.membership.index;
  }

  get formerConfigurations(): number {
    return this.#state.supersededMemberships.length;
  }

  get tailBytes(): number {
    const { log, start } = this.#state;
    const kept = (start?.snapshot.index ?? log.base.index) - log.base.index;
    return kept <= 0 ? 0 : (log.bytesThrough[kept - 1] ?? Number.NaN) - log.bytesBefore;
  }

  get logBytesMax(): number {
    return this.#state.logBytesMax;
  }

  get electionDeadlineMs(): number | undefined {
    const { role } = this.#state;
    return role.type === 'leader' ? undefined : role.electionDeadlineMs;
  }

  get transferTo(): NodeId | undefined {
    const { role } = this.#state;
    return role.type === 'leader' ? role.transfer?.to : undefined;
  }

  get pendingReads(): number {
    const { role } = this.#state;
    return role.type === 'leader' ? role.reads.pending.length : 0;
  }

  get lastReadId(): number {
    return this.#state.lastReadId;
  }

  get confirmedReads(): readonly ConfirmedRead[] {
    return this.#state.outbox.confirmedReads;
  }

  get leaseLeftMs(): number | undefined {
    const { role, nowMs } = this.#state;
    if (role.type !== 'leader' || role.leaseEndMs === undefined) return undefined;
    return role.leaseEndMs - nowMs;
  }

  get heldMessages(): number {
    const { afterNextWrite, afterWriteInFlight } = this.#state.persistence;
    return afterNextWrite.length + afterWriteInFlight.length;
  }

  entryAt(index: LogIndex): Entry | undefined {
    const { base, unloadedTerms, unloadedTimesMs, entries } = this.#state.log;
    const at = index - base.index - 1;
    if (at >= unloadedTerms.length) return entries[at - unloadedTerms.length];
    const entry = at < 0 ? undefined : this.#stored?.entryAt(index);
    if (entry === undefined) return undefined;
    // Use the term and time that the Raft node holds in memory, and not those on disk, so that the
    // checkers detect wrong ones.
    const [term = entry.term, clusterTimeMs = 0] = [unloadedTerms[at], unloadedTimesMs[at]];
    const isSame = term === entry.term && clusterTimeMs === entry.clusterTimeMs;
    return isSame ? entry : { ...entry, term, clusterTimeMs };
  }

  progressOf(peer: NodeId): ProgressView | undefined {
    const { role } = this.#state;
    if (role.type !== 'leader') return undefined;
    const progress = role.progress.find(({ id }) => id === peer);
    if (progress === undefined) return undefined;
    const { match, next, flow } = progress;
    const inflight = flow.type === 'replicate' ? flow.inflight : undefined;
    return {
      match,
      next,
      inflightMessages: inflight === undefined ? 0 : inflight.lastIndexes.length - inflight.head,
      inflightBytes: inflight?.bytes ?? 0,
      oldestInflight: inflight?.lastIndexes[inflight.head],
      isFetching: flow.type === 'snapshot',
    };
  }
}

/** Returns a live view of `raft`. `stored` supplies the entries that are no longer in memory. */
export function viewOf(raft: Raft, stored?: StoredEntries): CoreView {
  return new RaftView(raft, stored);
}

export function createRaft(options: RaftOptions, loaded: LoadedState, nowMs: number): Raft {
  return new Raft(options, loaded, nowMs);
}
