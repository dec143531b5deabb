import type { Changes } from '../commands/events.js';
import type { ByteString, KeyRecord, LeaseId, Revision } from '../types.js';

/** The keys in [start, end). An undefined `end` means no upper bound. */
export interface KeyRange {
  readonly start: ByteString;
  readonly end: ByteString | undefined;
}

/**
 * A comparison that succeeds if it is true for every key in the range. If the range has no keys,
 * the result is the same as for a key that does not exist.
 */
export type EtcdCompare = KeyRange & { readonly operator: '=' | '!=' | '<' | '>' } & (
    | { readonly target: 'value'; readonly operand: Uint8Array }
    | { readonly target: 'lease'; readonly operand: LeaseId | undefined }
    | { readonly target: 'version' | 'createRevision' | 'modRevision'; readonly operand: number }
  );

/**
 * A range read. It filters and sorts the keys, drops the first `skip` of them, and then applies
 * `limit`. A numeric field that is 0 is ignored.
 */
export interface EtcdRange extends KeyRange {
  readonly type: 'range';
  readonly revision: number;
  readonly skip: number;
  readonly limit: number;
  readonly sortBy: 'key' | 'version' | 'createRevision' | 'modRevision' | 'value';
  readonly descending: boolean;
  readonly returns: 'records' | 'keys' | 'count';
  /**
   * This and the next three fields are inclusive bounds on the keys' `modRevision` and
   * `createRevision`.
   */
  readonly minMod: number;
  readonly maxMod: number;
  readonly minCreate: number;
  readonly maxCreate: number;
}

export interface EtcdPut {
  readonly type: 'put';
  readonly key: ByteString;
  /** If undefined, the key must exist and keeps its value. */
  readonly value: Uint8Array | undefined;
  readonly lease: LeaseId | undefined;
  /** If true, the key must exist and keeps its current lease. */
  readonly keepLease: boolean;
  /** Whether to return the replaced record. */
  readonly previous: boolean;
}

export interface EtcdDelete extends KeyRange {
  readonly type: 'delete-range';
  /** Whether to return the deleted records. */
  readonly previous: boolean;
}

/** All compares, including nested ones, see the state before the first write. */
export interface EtcdTxn {
  readonly type: 'txn';
  readonly compares: readonly EtcdCompare[];
  readonly success: readonly EtcdOperation[];
  readonly failure: readonly EtcdOperation[];
}

export type EtcdOperation = EtcdRange | EtcdPut | EtcdDelete | EtcdTxn;

/** The result of a range, put or delete. */
export interface EtcdOutput {
  /** The store's revision after the operation. */
  readonly revision: Revision;
  readonly records: readonly KeyRecord[];
  /** The number of keys in the range, regardless of filters and limits. */
  readonly count: number;
  /**
   * Why records were left out: `limit` for the request's limit, or `size` for the reply size limit.
   * If it is `size`, the caller should read the remaining records at the same revision.
   */
  readonly truncated: 'limit' | 'size' | undefined;
}

/**
 * The result of a transaction. `branches` and `outputs` are flat lists in execution order, even if
 * transactions are nested.
 */
export interface EtcdResult {
  readonly type: 'etcd-result';
  readonly revision: Revision;
  /** For each transaction that ran, whether its compares passed. */
  readonly branches: readonly boolean[];
  readonly outputs: readonly EtcdOutput[];
}

export type EtcdCommand =
  /**
   * Creates the replicated `EtcdState`. Raises revision 0 to 1, because etcd revisions start at 1.
   */
  | { readonly type: 'etcd-enable' }
  | { readonly type: 'etcd-txn'; readonly txn: EtcdTxn }
  /**
   * Makes the etcd API reject reads and watches below this revision from now on. Watches through
   * raftd's own API are unaffected.
   */
  | { readonly type: 'etcd-compact'; readonly revision: number }
  /** Raises the store's revision to at least `revision`, and compacts up to it. Used by imports. */
  | { readonly type: 'etcd-advance'; readonly revision: number };

export type EtcdQuery =
  /** A transaction without writes. It may read ranges as of earlier revisions. */
  | { readonly type: 'etcd-read'; readonly txn: EtcdTxn }
  /**
   * Returns the current revision and the revision of the last compaction. If `progress` is true,
   * the node also sends the current revision to this connection's watches, except those that still
   * have events to receive.
   */
  | { readonly type: 'etcd-status'; readonly progress: boolean }
  /** Returns one page of the lease's keys, in byte order. */
  | { readonly type: 'etcd-lease-keys'; readonly lease: LeaseId; readonly after: ByteString }
  /** Returns one page of the ids of leases granted through the etcd API, in byte order. */
  | { readonly type: 'etcd-leases'; readonly after: ByteString };

export type EtcdQueryResult =
  | EtcdResult
  | {
      readonly type: 'etcd-status';
      readonly revision: Revision;
      /**
       * The revision of the last etcd compaction, or -1 if there was none. Undefined until the
       * `etcd-enable` command is applied.
       */
      readonly compacted: number | undefined;
    }
  | {
      readonly type: 'etcd-names';
      readonly revision: Revision;
      readonly names: readonly ByteString[];
      readonly more: boolean;
    };

/**
 * Replicated state for the etcd API, created on first use. It is immutable, so that snapshots can
 * share it.
 */
export interface EtcdState {
  /** The revision of the last compaction, or -1 if there has been none. */
  readonly compacted: number;
  /**
   * The changes made at the current revision. Snapshots include them, so that a restored node can
   * serve a watch that starts at this revision. etcd clients start a watch at the revision that
   * they have just read.
   */
  readonly lastChanges: Changes | undefined;
}

/**
 * The recent changes that one node retains. Nodes retain different amounts, so only queries may
 * read them; a command that did would not be deterministic.
 */
export interface ChangeHistory {
  /** The changes after `revision`, oldest first, or undefined if some were dropped. */
  changesAfter(revision: number): Iterable<Changes> | undefined;
}
