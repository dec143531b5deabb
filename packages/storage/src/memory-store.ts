import type { ClusterIdentity, Entry, HardState, LogLoad, LogStart, LogWrite } from '@raftd/raft';
import { assert } from './assert.js';
import { assertContinues, assertTermContinues } from './log/write-check.js';
import { MemorySnapshots } from './snapshots/memory-snapshots.js';
import type { StorageError } from './storage-error.js';
import type { LoadedStore, LogStore } from './store.js';
import { EMPTY_HARD_STATE } from './store.js';

/**
 * A non-durable store for tests, including those that run a node in their own process. As with the
 * durable store, a write is not visible before it completes.
 */
export class MemoryStore implements LogStore {
  readonly snapshots: MemorySnapshots;
  readonly #incarnation: string;
  #cluster: ClusterIdentity | undefined;
  #hardState: HardState;
  #start: LogStart | undefined;
  readonly #entries: Entry[];
  #isWriting = false;
  #isClosed = false;
  #whenIdle: (() => void) | undefined = undefined;

  /** Pass a closed store as `earlier` to simulate a restart. */
  constructor(incarnation: string, earlier?: MemoryStore) {
    const loaded = earlier?.loaded();
    this.snapshots = new MemorySnapshots(earlier?.snapshots, loaded?.start?.snapshot);
    this.#incarnation = loaded?.incarnation ?? incarnation;
    this.#cluster = loaded?.cluster;
    this.#hardState = loaded?.hardState ?? EMPTY_HARD_STATE;
    this.#start = loaded?.start;
    this.#entries = [...(loaded?.entries ?? [])];
  }

  /** The state that reopening this store would load. */
  loaded(): LoadedStore {
    return {
      incarnation: this.#incarnation,
      cluster: this.#cluster,
      hardState: this.#hardState,
      start: this.#start,
      entries: [...this.#entries],
    };
  }

  append(write: LogWrite, done: (error: StorageError | undefined) => void): void {
    this.#assertReady();
    const beginsAfter = this.#start?.base.index ?? 0;
    const lastIndex = beginsAfter + this.#entries.length;
    assertContinues({ hardState: this.#hardState, start: this.#start, lastIndex }, write);
    if (write.start !== undefined) this.snapshots.assertFinished(write.start.snapshot);
    const kept = (write.truncateFrom ?? lastIndex + 1) - 1;
    const start = write.start ?? this.#start;
    const isEmpty = start !== undefined && kept <= start.base.index;
    const before = isEmpty ? start.base : this.#entries[kept - beginsAfter - 1];
    assertTermContinues(before?.term ?? 0, write);
    this.#later(done, () => {
      this.#hardState = write.hardState ?? this.#hardState;
      this.#entries.length = kept - beginsAfter;
      if (write.start !== undefined) this.#begin(write.start, beginsAfter);
      for (const entry of write.entries) this.#entries.push(entry);
    });
  }

  read(load: LogLoad, done: (error: undefined, entries: readonly Entry[]) => void): void {
    const base = this.#start?.base.index ?? 0;
    const entries = this.#entries.slice(Math.max(0, load.after - base), load.through - base);
    queueMicrotask(() => done(undefined, entries));
  }

  saveIdentity(identity: ClusterIdentity, done: (error: StorageError | undefined) => void): void {
    this.#assertReady();
    assert(this.#cluster === undefined, 'cluster identity is already stored');
    this.#later(done, () => {
      this.#cluster = identity;
    });
  }

  freeBytes(done: (bytes: number | undefined) => void): void {
    setImmediate(() => done(undefined));
  }

  close(done: () => void): void {
    assert(!this.#isClosed, 'closed twice');
    this.#isClosed = true;
    if (this.#isWriting) this.#whenIdle = done;
    else queueMicrotask(done);
  }

  /** Compacts the log up to `start.base`. `before` is the previous last compacted index. */
  #begin(start: LogStart, before: number): void {
    this.#start = start;
    this.#entries.splice(0, start.base.index - before);
    this.snapshots.keepFrom(start.snapshot.index);
  }

  #assertReady(): void {
    assert(!this.#isClosed, 'cannot write after close');
    assert(!this.#isWriting, 'only one write in flight is allowed');
  }

  /** Applies a change atomically and calls `done` asynchronously. */
  #later(done: (error: StorageError | undefined) => void, apply: () => void): void {
    this.#isWriting = true;
    queueMicrotask(() => {
      apply();
      this.#isWriting = false;
      done(undefined);
      const whenIdle = this.#whenIdle;
      this.#whenIdle = undefined;
      whenIdle?.();
    });
  }
}
