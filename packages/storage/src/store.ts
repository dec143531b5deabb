import type {
  ClusterIdentity,
  Entry,
  HardState,
  LogLoad,
  LogStart,
  LogWrite,
  Term,
  UnloadedEntries,
} from '@raftd/raft';
import type { HistoryDirectory } from './history/history-directory.js';
import type { SnapshotStore } from './snapshots/snapshot-store.js';
import type { StorageError } from './storage-error.js';

/**
 * A replica's persistent storage. Only one `append` or `saveIdentity` may be in flight. Each calls
 * `done` exactly once, asynchronously. The first error is permanent, because the state on disk is
 * then unknown; the process must restart.
 */
export interface LogStore {
  readonly snapshots: SnapshotStore;
  /** The event history. Its failures do not affect the log. Only a durable store has one. */
  readonly history?: HistoryDirectory | undefined;
  /**
   * Persists `write` atomically. A snapshot that it refers to must already be finished. Compacted
   * entries are deleted later in the background.
   */
  append(write: LogWrite, done: (error: StorageError | undefined) => void): void;
  /** Reads durable entries as they are at the time of the call, even if a write is in flight. */
  read(load: LogLoad, done: (error: Error | undefined, entries: readonly Entry[]) => void): void;
  /** Persists the cluster identity. Allowed once per data directory. */
  saveIdentity(identity: ClusterIdentity, done: (error: StorageError | undefined) => void): void;
  /**
   * Reports free disk space, or undefined if unknown. Call it every few seconds: it also reclaims
   * space when the disk is nearly full.
   */
  freeBytes(done: (bytes: number | undefined) => void): void;
  /** Waits for pending writes and releases the directory. The store is then unusable. */
  close(done: () => void): void;
}

/** What a store held when it was opened: the state after the last durable batch. */
export interface LoadedStore {
  /** A random id generated when the directory was created. */
  readonly incarnation: string;
  /** The cluster that this node belongs to. Undefined until `saveIdentity` has stored it. */
  readonly cluster: ClusterIdentity | undefined;
  readonly hardState: HardState;
  /** The latest snapshot and the last compacted entry. Undefined if there is no snapshot. */
  readonly start: LogStart | undefined;
  /**
   * The entries after the last compacted one (`start.base`), or from index 1, without gaps. Terms
   * never decrease. A payload may be a view of a larger buffer.
   */
  readonly entries: readonly Entry[];
  /** If the store was opened with `select`, this describes the log, and `entries` is empty. */
  readonly unloaded?: UnloadedEntries | undefined;
}

export const EMPTY_HARD_STATE: HardState = { term: 0 as Term, votedFor: undefined, promiseMs: 0 };
