import type { Entry, NodeId, Snapshot, SnapshotFetch } from '@raftd/raft';
import { type ChainHash, EMPTY_CHAIN } from './committed-log.js';
import type { SimulatedDisk, SnapshotFile } from './disk.js';
import type { WorldEvent } from './events.js';
import { extendChain } from './log-mirror.js';

/**
 * An input that tells a node that a snapshot was written (`compact`), downloaded (`install`) or
 * loaded into the state machine (`restored`).
 */
export interface FileInput {
  readonly type: 'compact' | 'install' | 'restored';
  readonly file: SnapshotFile;
}

export interface SnapshotDependencies {
  readonly node: NodeId;
  readonly disk: SimulatedDisk;
  /** Returns the true time at which a snapshot write, fetch or restore started now completes. */
  snapshotDueMs(): number;
  /** Decides whether a fetched snapshot is delivered a second time later. */
  isFetchedTwice(): boolean;
  /** Requests a snapshot from another node. Returns undefined on failure. */
  fetch(wanted: SnapshotFetch): SnapshotFile | undefined;
  observe(event: WorldEvent): void;
  give(input: FileInput): void;
}

/** A node's state machine and its snapshots. The state is a hash of all applied entries. */
export class NodeSnapshots {
  readonly #around: SnapshotDependencies;
  /** Pending file operations, ordered by completion time. A crash cancels them. */
  #tasks: { readonly dueMs: number; readonly finish: () => void }[] = [];
  #state: ChainHash = EMPTY_CHAIN;
  #isFetching = false;
  /** The snapshot that is being restored. A newer one replaces it. */
  #restoring: SnapshotFile | undefined;

  constructor(around: SnapshotDependencies) {
    this.#around = around;
  }

  get state(): ChainHash {
    return this.#state;
  }

  /** The true time at which the next file operation completes, if one is pending. */
  get dueMs(): number | undefined {
    return this.#tasks[0]?.dueMs;
  }

  finishNext(): void {
    this.#tasks.shift()?.finish();
  }

  apply(entry: Entry): void {
    this.#state = extendChain(this.#state, entry);
  }

  /** Starts writing a snapshot of the current state. */
  take(snapshot: Snapshot): void {
    const { node, disk, observe, give } = this.#around;
    const file = { snapshot, state: this.#state };
    this.#begin(() => {
      disk.saveFile(file);
      observe({ type: 'snapshot-taken', node, ...file });
      give({ type: 'compact', file });
    });
  }

  /** Fetches one snapshot at a time. Other offers are ignored, because the leader repeats them. */
  fetch(wanted: SnapshotFetch): void {
    if (this.#isFetching) return;
    this.#isFetching = true;
    const { disk, give, fetch, isFetchedTwice } = this.#around;
    this.#begin(() => {
      this.#isFetching = false;
      const file = fetch(wanted);
      if (file === undefined) return;
      disk.saveFile(file);
      const install = (): void => {
        give({ type: 'install', file });
      };
      if (isFetchedTwice()) this.#begin(install);
      install();
    });
  }

  restore(snapshot: Snapshot): void {
    const { node, disk, give } = this.#around;
    const file = disk.fileOf(snapshot);
    if (file === undefined) throw new Error(`${node} has no file of snapshot ${snapshot.index}`);
    this.#restoring = file;
    this.#begin(() => {
      give({ type: 'restored', file });
    });
  }

  /** Completes a restore. Returns false if a newer one has superseded it. */
  restored(file: SnapshotFile): boolean {
    if (this.#restoring !== file) return false;
    this.#restoring = undefined;
    this.#state = file.state;
    return true;
  }

  clear(): void {
    this.#tasks = [];
    this.#state = EMPTY_CHAIN;
    this.#isFetching = false;
    this.#restoring = undefined;
  }

  #begin(finish: () => void): void {
    this.#tasks.push({ dueMs: this.#around.snapshotDueMs(), finish });
    this.#tasks.sort((one, other) => one.dueMs - other.dueMs);
  }
}
