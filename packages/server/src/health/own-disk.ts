import type { RaftState } from '@raftd/raft';
import { WriteTime } from './write-time.js';

/** Measures this node's log writes. One that starts and ends between two ticks takes 0 ms. */
export class OwnDisk {
  /** The estimate of how long this node's log writes usually take. */
  readonly time: WriteTime;
  /** The write that was pending at the last `observe`. */
  #write: object | undefined;
  #durableIndex = 0;
  #startedAtMs = 0;
  /** How long `#write` had taken at the last `observe`. */
  #writingMs = 0;

  constructor(riseMaxMs: number) {
    this.time = new WriteTime(riseMaxMs);
  }

  /** The age that `write` had on the last tick, or 0. */
  ageOf(write: object | undefined): number {
    return write === this.#write ? this.#writingMs : 0;
  }

  /** Updates the measurements on a tick. `write` is the pending log write, if there is one. */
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
