import type { ClusterIdentity, Entry, HardState, LogLoad, LogStart, LogWrite } from '@raftd/raft';
import { NO_TERM } from '@raftd/raft';
import type { Scheduler } from '@raftd/testing/internal';
import type { Storage } from '../src/index.js';
import { type Later, TestSnapshots } from './test-snapshots.js';

const DISK_FULL = Object.assign(new Error('no space left'), { code: 'DISK_FULL' });

/** An in-memory disk that completes operations after `delayMs` and survives restarts. */
export class TestDisk implements Omit<Storage, 'history'> {
  delayMs = 2;
  /** Makes log writes fail. */
  failing = false;
  /** The reported free space, or undefined if unknown. */
  free: number | undefined;
  identity: ClusterIdentity | undefined;
  hardState: HardState = { term: NO_TERM, votedFor: undefined, promiseMs: 0 };
  start: LogStart | undefined;
  readonly entries: Entry[] = [];
  readonly snapshots: TestSnapshots;
  readonly #time: Scheduler;
  #generation = 0;
  #frozen = false;
  #stalled: (() => void)[] = [];

  constructor(time: Scheduler) {
    this.#time = time;
    this.snapshots = new TestSnapshots((done, apply) => this.#later(done, apply));
  }

  /** A frozen disk defers all operations until it is unfrozen. */
  set frozen(frozen: boolean) {
    this.#frozen = frozen;
    const stalled = this.#stalled;
    this.#stalled = [];
    for (const complete of stalled) this.#time.after(0, complete);
  }

  /** Discards the operations in flight. */
  crash(): void {
    this.#generation += 1;
    this.snapshots.crash();
  }

  append(write: LogWrite, done: (error: Error | undefined) => void): void {
    this.#later(
      (error) => done(this.failing ? DISK_FULL : error),
      () => {
        if (!this.failing) this.#write(write);
      },
    );
  }

  read({ after, through }: LogLoad, done: (error: Error | undefined, entries: Entry[]) => void) {
    const entries = this.entries.filter(({ index }) => index > after && index <= through);
    this.#later(
      (error) => done(error, entries),
      () => undefined,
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

  readonly #later: Later = (done, apply) => {
    const generation = this.#generation;
    const complete = (): void => {
      if (generation !== this.#generation) return;
      if (this.#frozen) {
        this.#stalled.push(complete);
        return;
      }
      apply();
      done(undefined);
    };
    this.#time.after(this.delayMs, complete);
  };
}
