import type { Message } from './messages.js';
import type { Entry, HardState, LogIndex, LogStart, NodeId, Snapshot, Term } from './types.js';

/**
 * Changes to write to disk as one atomic, synced batch. At most one is in flight; changes made
 * meanwhile form the next batch (group commit).
 */
export interface LogWrite {
  /**
   * Present if the term, the vote or `promiseMs` (the longest promise to a leader not to vote for
   * others) changed since the last write.
   */
  readonly hardState: HardState | undefined;
  /** Entries at and above this index are removed before `entries` are added. */
  readonly truncateFrom: LogIndex | undefined;
  /**
   * Present if the log was compacted or replaced by a snapshot. Apply it after `truncateFrom`.
   * Entries up to `start.base` (the last compacted entry) may be deleted now or later.
   */
  readonly start: LogStart | undefined;
  /** Entries to append to the log that remains after `truncateFrom` and `start` are applied. */
  readonly entries: readonly Entry[];
  /** The last log position after this write. Pass it to `persisted`. */
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
}

/** A linearizable read that may be served once `index` is applied. §6.4 */
export interface ConfirmedRead {
  readonly readId: number;
  readonly index: LogIndex;
}

/** A snapshot that this node needs, and the node to fetch it from. */
export interface SnapshotFetch {
  readonly from: NodeId;
  readonly snapshot: Snapshot;
}

/** A request to read the durable entries in (after, through] from disk. */
export interface LogLoad {
  readonly after: LogIndex;
  readonly through: LogIndex;
}

/** The writes, messages and entries that the caller of `Raft.ready()` must process. */
export interface Ready {
  /**
   * Write this as one synced batch, then call `persisted(lastTerm, lastIndex)`. Undefined if a
   * write is in flight or nothing changed.
   */
  readonly write: LogWrite | undefined;
  /** Send these immediately, in parallel with the write (§10.2.1). */
  readonly messages: readonly Message[];
  /** Send these only after `write` is durable: votes, vote requests and acknowledgements. */
  readonly messagesAfterWrite: readonly Message[];
  /**
   * Discard unapplied entries, restore the state machine from this snapshot, then call
   * `applied(index)`. `committed` stays empty until then.
   */
  readonly restore: Snapshot | undefined;
  /** Apply these in order, exactly once, then call `applied(index)`. */
  readonly committed: readonly Entry[];
  /** Reads that a quorum has confirmed. Serve each once its index is applied. */
  readonly confirmedReads: readonly ConfirmedRead[];
  /** Reads that can no longer be confirmed, because the leader stepped down or began a transfer. */
  readonly abortedReads: readonly number[];
  /**
   * Fetch this snapshot unless a fetch is in progress, then call `installSnapshot`. The request is
   * repeated until the node no longer needs the snapshot.
   */
  readonly fetch: SnapshotFetch | undefined;
  /**
   * Read each range as it is on disk now, then call `loaded`. Present only if entries were
   * unloaded, at startup or by `unload`.
   */
  readonly loads?: readonly LogLoad[] | undefined;
}
