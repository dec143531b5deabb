import type { Entry, NodeId, Snapshot, SnapshotFetch } from '@raftd/raft';
import { FileTasks } from './file-tasks.js';
import { type ChainHash, EMPTY_CHAIN } from './committed-log.js';
import type { SimulatedDisk, SnapshotFile } from './disk.js';
import type { WorldEvent } from './events.js';
import { extendChain } from './log-mirror.js';

/** A file is there, or the machine has become what is in it. */
export interface FileInput {
  readonly type: 'compact' | 'install' | 'restored';
  readonly file: SnapshotFile;
}

/** What the snapshots of a node ask of it and of the world. */
export interface SnapshotDependencies {
  readonly node: NodeId;
  readonly disk: SimulatedDisk;
  /** True time at which a file begun now is written, fetched or read. */
  snapshotDueMs(): number;
  /** Whether what was fetched comes once more, later. */
  isFetchedTwice(): boolean;
  /** What another node answers that is asked for a snapshot; undefined: nothing. */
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
  /** What the machine is being restored from: a later one takes its place. */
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

  /** The machine as it is now goes into a file, which takes a while. */
  take(snapshot: Snapshot): void {
    const { node, disk, observe, give, snapshotDueMs } = this.#around;
    const file = { snapshot, state: this.#state };
    this.#chores.begin(snapshotDueMs(), () => {
      disk.saveFile(file);
      observe({ type: 'snapshot-taken', node, ...file });
      give({ type: 'compact', file });
    });
  }

  /** One at a time: what is offered meanwhile is offered again. */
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

  /** Whether the machine is what the file says now; false: a later one is on its way into it. */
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
