import type { ClusterIdentity, Entry, HardState, LogStart, LogWrite } from '@raftd/raft';
import { NO_TERM } from '@raftd/raft';
import type { Storage } from '../src/index.js';
import { TestSnapshots } from './test-snapshots.js';
import type { VirtualTime } from './virtual-time.js';

/** Completes a disk call later: `land` applies the change, then `done` is called. */
export type Later = (done: (error: Error | undefined) => void, land: () => void) => void;

/** A disk that keeps what was written, after `delayMs`, and outlives the processes that use it. */
export class TestDisk implements Storage {
  delayMs = 2;
  /** Set by a test: writes of the log fail. */
  failing = false;
  /** The reported free space, or undefined if unknown. */
  free: number | undefined;
  identity: ClusterIdentity | undefined;
  hardState: HardState = { term: NO_TERM, votedFor: undefined, promiseMs: 0 };
  start: LogStart | undefined;
  readonly entries: Entry[] = [];
  readonly snapshots: TestSnapshots;
  readonly #time: VirtualTime;
  #generation = 0;
  #frozen = false;
  #stalled: (() => void)[] = [];

  constructor(time: VirtualTime) {
    this.#time = time;
    this.snapshots = new TestSnapshots((done, land) => this.#later(done, land));
  }

  /** A frozen disk defers all operations until it is unfrozen. */
  set frozen(frozen: boolean) {
    this.#frozen = frozen;
    const stalled = this.#stalled;
    this.#stalled = [];
    for (const go of stalled) this.#time.after(0, go);
  }

  /** Discards the operations in flight. */
  crash(): void {
    this.#generation += 1;
    this.snapshots.crash();
  }

  append(write: LogWrite, done: (error: Error | undefined) => void): void {
    this.#later(
      (error) => done(this.failing ? new Error('no space left') : error),
      () => {
        if (!this.failing) this.#write(write);
      },
    );
  }

  saveIdentity(identity: ClusterIdentity, done: (error: Error | undefined) => void): void {
    this.#later(done, () => {
      this.identity = identity;
    });
  }

  freeBytes(done: (bytes: number | undefined) => void): void {
    this.#later(
      () => done(this.free),
      () => undefined,
    );
  }

  #write({ hardState, truncateFrom, start, entries }: LogWrite): void {
    const base = (): number => this.start?.base.index ?? 0;
    this.hardState = hardState ?? this.hardState;
    if (truncateFrom !== undefined) this.entries.length = truncateFrom - base() - 1;
    if (start !== undefined) {
      this.snapshots.keepFrom(start.snapshot);
      this.entries.splice(0, start.base.index - base());
      this.start = start;
    }
    const [first] = entries;
    if (first !== undefined && first.index !== base() + this.entries.length + 1) {
      throw new Error(`a write leaves a gap before ${first.index}`);
    }
    this.entries.push(...entries);
  }

  readonly #later: Later = (done, land) => {
    const generation = this.#generation;
    const go = (): void => {
      if (generation !== this.#generation) return;
      if (this.#frozen) {
        this.#stalled.push(go);
        return;
      }
      land();
      done(undefined);
    };
    this.#time.after(this.delayMs, go);
  };
}
