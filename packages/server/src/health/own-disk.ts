import type { RaftState } from '@raftd/raft';
import { WriteTime } from './write-time.js';

/** Measures this node's log writes. One that starts and ends between two ticks takes 0 ms. */
export class OwnDisk {
  readonly time: WriteTime;
  /** The write that was pending at the last `observe`. */
  #write: object | undefined;
  #durableIndex = 0;
  #startedAtMs = 0;
  /** How long that write had taken by then. */
  #writingMs = 0;

  constructor(riseMaxMs: number) {
    this.time = new WriteTime(riseMaxMs);
  }

  /** The age that `write` had on the last tick, or 0. */
  ageOf(write: object | undefined): number {
    return write === this.#write ? this.#writingMs : 0;
  }

  observe(write: object | undefined, { persistence }: Readonly<RaftState>, nowMs: number): void {
    const hasEnded =
      this.#write === undefined
        ? persistence.durableIndex > this.#durableIndex
        : write !== this.#write;
    if (hasEnded) this.time.add(this.#writingMs);
    if (write === undefined || write !== this.#write) this.#startedAtMs = nowMs;
    this.#write = write;
    this.#durableIndex = persistence.durableIndex;
    this.#writingMs = nowMs - this.#startedAtMs;
  }
}
