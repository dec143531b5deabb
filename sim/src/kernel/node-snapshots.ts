import type { Entry, NodeId, Snapshot, SnapshotFetch } from '@raftd/raft';
import { FileTasks } from './file-tasks.js';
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
  readonly #chores = new FileTasks();
  #state: ChainHash = EMPTY_CHAIN;
  #isFetching = false;
  /** The snapshot that is being restored. A newer one replaces it. */
  #restoring: SnapshotFile | undefined;

  constructor(around: SnapshotDependencies) {
    this.#around = around;
  }

  get dueMs(): number | undefined {
    return this.#chores.nextDueMs;
  }

  finishNext(): void {
    this.#chores.finishNext();
  }

  apply(entry: Entry): void {
    this.#state = extendChain(this.#state, entry);
  }

  /** Starts writing a snapshot of the current state. */
  take(snapshot: Snapshot): void {
    const { node, disk, observe, give, snapshotDueMs } = this.#around;
    const file = { snapshot, state: this.#state };
    this.#chores.begin(snapshotDueMs(), () => {
      disk.saveFile(file);
      observe({ type: 'snapshot-taken', node, ...file });
      give({ type: 'compact', file });
    });
  }

  /** Fetches one snapshot at a time. Other offers are ignored, because the leader repeats them. */
  fetch(wanted: SnapshotFetch): void {
    if (this.#isFetching) return;
    this.#isFetching = true;
    const { disk, give, snapshotDueMs, fetch, isFetchedTwice } = this.#around;
    this.#chores.begin(snapshotDueMs(), () => {
      this.#isFetching = false;
      const file = fetch(wanted);
      if (file === undefined) return;
      disk.saveFile(file);
      const install = (): void => {
        give({ type: 'install', file });
      };
      if (isFetchedTwice()) this.#chores.begin(snapshotDueMs(), install);
      install();
    });
  }

  restore(snapshot: Snapshot): void {
    const { node, disk, give, snapshotDueMs } = this.#around;
    const file = disk.fileOf(snapshot);
    if (file === undefined) throw new Error(`${node} has no file of snapshot ${snapshot.index}`);
    this.#restoring = file;
    this.#chores.begin(snapshotDueMs(), () => {
      give({ type: 'restored', file });
    });
  }

  /** Completes a restore. Returns false if a newer one has superseded it. */
  restored(file: SnapshotFile): boolean {
    if (this.#restoring !== file) return false;
    this.#restoring = undefined;
    const { snapshot, state } = file;
    this.#state = state;
    this.#around.observe({ type: 'restored', node: this.#around.node, snapshot, state });
    return true;
  }

  clear(): void {
    this.#chores.clear();
    this.#state = EMPTY_CHAIN;
    this.#isFetching = false;
    this.#restoring = undefined;
  }
}
