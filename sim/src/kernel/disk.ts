import {
  type ClusterIdentity,
  type Entry,
  type HardState,
  type LogIndex,
  type LogStart,
  type LogWrite,
  NO_TERM,
  type Snapshot,
} from '@raftd/raft';
import type { ChainHash } from './log-mirror.js';

/**
 * Deliberate bugs in the code that drives `Raft` (its storage, sending and applying). The tests
 * must detect each one.
 */
export type DriverFault =
  /** The disk acknowledges writes before they are durable, as if fsync were off. */
  | 'lying-disk'
  /** Votes and acknowledgements are sent before the write that they depend on completes. */
  | 'messages-before-write'
  /** The driver calls `persisted` before the write has completed. */
  | 'persisted-early'
  /** A restart keeps the term and forgets the vote. */
  | 'vote-forgotten'
  /** A restart forgets the last entry. */
  | 'tail-forgotten'
  /** A restart forgets the node's promise not to vote during a leader lease. */
  | 'promise-forgotten'
  /** Committed entries are applied a second time. */
  | 'applied-twice'
  /** Reads are answered before a quorum confirmed them. */
  | 'read-unconfirmed'
  /** Lease reads are served without checking that the leader lease is still valid. */
  | 'lease-unchecked';

/** The state that survives a power failure. */
export interface Durable {
  readonly hardState: HardState;
  /** Undefined if the log was never compacted. */
  readonly start: LogStart | undefined;
  readonly entries: readonly Entry[];
  /** Undefined until the cluster identity is saved. */
  readonly identity: ClusterIdentity | undefined;
}

/** One synced batch, which is written atomically. */
export type DiskWrite =
  | { readonly type: 'log'; readonly write: LogWrite }
  | { readonly type: 'identity'; readonly identity: ClusterIdentity };

/** A snapshot's metadata, with a hash in place of the state. */
export interface SnapshotFile {
  readonly snapshot: Snapshot;
  readonly state: ChainHash;
}

interface PendingWrite {
  readonly content: DiskWrite;
  readonly dueMs: number;
  readonly done: () => void;
}

const EMPTY_HARD_STATE: HardState = { term: NO_TERM, votedFor: undefined, promiseMs: 0 };

/** With `skipsSync`, a crash loses up to this many of the most recently completed writes. */
const LYING_CACHE_WRITES = 3;

/**
 * A disk whose writes are atomic, and durable on completion. A crash loses incomplete writes,
 * although the one in flight may have reached the disk.
 */
export class SimulatedDisk {
  #hardState: HardState = EMPTY_HARD_STATE;
  #identity: ClusterIdentity | undefined;
  /** The start of the log. It refers to the snapshot that covers the compacted entries. */
  #start: LogStart | undefined;
  readonly #entries: Entry[] = [];
  #files: readonly SnapshotFile[] = [];
  readonly #pending: PendingWrite[] = [];
  /** With `skipsSync`, the writes that were acknowledged but are not durable yet. */
  readonly #cache: DiskWrite[] = [];
  readonly #skipsSync: boolean;

  /**
   * With `skipsSync`, the disk acknowledges writes before they are durable, to test the checkers.
   */
  constructor(options: { readonly skipsSync: boolean } = { skipsSync: false }) {
    this.#skipsSync = options.skipsSync;
  }

  /** The current durable state. Do not keep the result, because later writes modify it. */
  get durable(): Durable {
    return {
      hardState: this.#hardState,
      start: this.#start,
      entries: this.#entries,
      identity: this.#identity,
    };
  }

  get hardState(): HardState {
    return this.#hardState;
  }

  get start(): LogStart | undefined {
    return this.#start;
  }

  get lastIndex(): number {
    return this.#baseIndex + this.#entries.length;
  }

  entryAt(index: LogIndex): Entry | undefined {
    return this.#entries[index - this.#baseIndex - 1];
  }

  get #baseIndex(): number {
    return this.#start?.base.index ?? 0;
  }

  /** Stores a durable snapshot that the log does not refer to yet. */
  saveFile(file: SnapshotFile): void {
    this.#files = [...this.#files.filter((one) => !isSamePlace(one.snapshot, file.snapshot)), file];
  }

  /** Returns undefined if the snapshot was never written or a newer one has replaced it. */
  fileOf(snapshot: Snapshot): SnapshotFile | undefined {
    return this.#files.find((file) => isSamePlace(file.snapshot, snapshot));
  }

  /** The number of writes that have started and not completed. */
  get pendingCount(): number {
    return this.#pending.length;
  }

  /** The true time at which the oldest pending write completes, if there is one. */
  get nextDueMs(): number | undefined {
    return this.#pending[0]?.dueMs;
  }

  /** Queues a write that is due at the true time `dueMs`. `completeNext` later calls `done`. */
  append(content: DiskWrite, dueMs: number, done: () => void): void {
    this.#pending.push({ content, dueMs, done });
  }

  /** Completes the oldest pending write and calls its callback. */
  completeNext(): void {
    const pending = this.#pending.shift();
    if (pending === undefined) return;
    this.#persist(pending.content);
    pending.done();
  }

  /**
   * Simulates a power failure in which the oldest `landed` pending writes reached the disk. Returns
   * the number of lost writes.
   */
  crash(landed: number): number {
    for (const pending of this.#pending.splice(0, landed)) this.#persist(pending.content);
    const lost = this.#cache.length + this.#pending.length;
    this.#cache.length = 0;
    this.#pending.length = 0;
    return lost;
  }

  /** Copies the durable contents, without unsynced cached writes. */
  copy(): SimulatedDisk {
    const copy = new SimulatedDisk({ skipsSync: this.#skipsSync });
    copy.#hardState = this.#hardState;
    copy.#identity = this.#identity;
    copy.#start = this.#start;
    copy.#files = this.#files;
    copy.#entries.push(...this.#entries);
    return copy;
  }

  /** Erases all durable state, snapshots and pending writes. */
  wipe(): void {
    this.#hardState = EMPTY_HARD_STATE;
    this.#identity = undefined;
    this.#start = undefined;
    this.#files = [];
    this.#entries.length = 0;
    this.#pending.length = 0;
    this.#cache.length = 0;
  }

  /** Corrupts an entry: flips one payload bit, or changes the timestamp if the payload is empty. */
  flipBit(index: LogIndex): void {
    const entry = this.entryAt(index);
    if (entry === undefined) throw new Error(`no entry ${index} to damage`);
    const payload = Uint8Array.from(entry.payload);
    const at = payload.length >> 1;
    payload[at] = (payload[at] ?? 0) ^ 1;
    const clusterTimeMs = entry.clusterTimeMs + (payload.length === 0 ? 1 : 0);
    this.#entries[index - this.#baseIndex - 1] = { ...entry, payload, clusterTimeMs };
  }

  /** Simulates a lost write by removing the entries from `index` on. */
  loseFrom(index: LogIndex): void {
    this.#truncateFrom(index);
  }

  /** Injects the driver faults that lose durable state at a restart. */
  forget(faults: ReadonlySet<DriverFault>): void {
    if (faults.has('tail-forgotten')) this.#entries.pop();
    if (faults.has('vote-forgotten')) this.#hardState = { ...this.#hardState, votedFor: undefined };
    if (faults.has('promise-forgotten')) this.#hardState = { ...this.#hardState, promiseMs: 0 };
  }

  #persist(content: DiskWrite): void {
    if (!this.#skipsSync) {
      this.#apply(content);
      return;
    }
    this.#cache.push(content);
    if (this.#cache.length <= LYING_CACHE_WRITES) return;
    const oldest = this.#cache.shift();
    if (oldest !== undefined) this.#apply(oldest);
  }

  #apply(content: DiskWrite): void {
    if (content.type === 'identity') {
      this.#identity = content.identity;
      return;
    }
    const { hardState, truncateFrom, start, entries } = content.write;
    if (hardState !== undefined) this.#hardState = hardState;
    if (truncateFrom !== undefined) this.#truncateFrom(truncateFrom);
    if (start !== undefined) this.#compactTo(start);
    for (const entry of entries) {
      if (entry.index !== this.lastIndex + 1) {
        throw new Error(`write leaves a gap: ${entry.index} after ${this.lastIndex}`);
      }
      this.#entries.push(entry);
    }
  }

  #truncateFrom(index: LogIndex): void {
    const kept = Math.max(0, index - this.#baseIndex - 1);
    this.#entries.length = Math.min(this.#entries.length, kept);
  }

  /** Compacts the log to a new snapshot and deletes older ones. */
  #compactTo(start: LogStart): void {
    this.#entries.splice(0, start.base.index - this.#baseIndex);
    this.#start = start;
    this.#files = this.#files.filter(({ snapshot }) => snapshot.index >= start.snapshot.index);
  }
}

function isSamePlace(one: Snapshot, other: Snapshot): boolean {
  return one.index === other.index && one.term === other.term;
}
