import type { ClusterIdentity, Entry, HardState, LogWrite } from '@raftd/raft';
import type { DiskWrite, SimulatedDisk } from '@raftd/sim';

/** The contents of the store when it was opened. */
export interface SimulatedContent {
  /** Identifies the disk. A node with a new disk has a new incarnation. */
  readonly incarnation: string;
  readonly cluster: ClusterIdentity | undefined;
  readonly hardState: HardState;
  readonly entries: readonly Entry[];
}

type Done = (error: undefined) => void;

/** The due time of the store's writes, which complete through `later` and never by timer. */
const NEVER_MS = Number.POSITIVE_INFINITY;

/**
 * The replica's store on a simulated disk. Like the real one, it has one write in flight, and calls
 * `done` once and asynchronously.
 */
export class SimulatedStore {
  readonly #disk: SimulatedDisk;
  readonly #incarnation: string;
  /** Schedules a write's completion to run after the current call has returned. */
  readonly #later: (complete: () => void) => void;
  #isBusy = false;
  #isClosed = false;
  #onClosed: (() => void) | undefined;

  constructor(
    disk: SimulatedDisk,
    options: { readonly incarnation: string; readonly later: (complete: () => void) => void },
  ) {
    this.#disk = disk;
    this.#incarnation = options.incarnation;
    this.#later = options.later;
  }

  /** Returns the durable state that a node starts from. */
  load(): SimulatedContent {
    const { hardState, entries, identity } = this.#disk.durable;
    return {
      incarnation: this.#incarnation,
      cluster: identity,
      hardState,
      entries: entries.slice(),
    };
  }

  append(write: LogWrite, done: Done): void {
    this.#submit({ type: 'log', write }, done);
  }

  saveIdentity(identity: ClusterIdentity, done: Done): void {
    this.#submit({ type: 'identity', identity }, done);
  }

  close(done: () => void): void {
    if (this.#isClosed) throw new Error('the store is already closed');
    this.#isClosed = true;
    if (this.#isBusy) this.#onClosed = done;
    else this.#later(done);
  }

  #submit(content: DiskWrite, done: Done): void {
    if (this.#isClosed) throw new Error('cannot write to a closed store');
    if (this.#isBusy) throw new Error('only one write in flight at a time');
    this.#isBusy = true;
    this.#disk.append(content, NEVER_MS, () => {
      this.#finish(done);
    });
    this.#later(() => {
      this.#disk.completeNext();
    });
  }

  #finish(done: Done): void {
    this.#isBusy = false;
    done(undefined);
    this.#onClosed?.();
    this.#onClosed = undefined;
  }
}
