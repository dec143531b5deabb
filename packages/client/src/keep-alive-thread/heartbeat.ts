import type { Instant } from '../time/instant.js';

/**
 * The time at which the main thread last ran, in shared memory. The keep-alive thread stops
 * renewing leases when this time is too old, so that a hung process loses them.
 */
export class Heartbeat {
  readonly buffer: SharedArrayBuffer;
  readonly #cells: BigInt64Array;

  constructor(buffer: SharedArrayBuffer = new SharedArrayBuffer(16)) {
    this.buffer = buffer;
    this.#cells = new BigInt64Array(buffer);
  }

  /** Stores the current time. It is rounded down, which can only shorten a lease. */
  beat({ monotonicMs, asleepMs }: Instant): void {
    Atomics.store(this.#cells, 1, BigInt(Math.floor(asleepMs * 1_000)));
    Atomics.store(this.#cells, 0, BigInt(Math.floor(monotonicMs * 1_000)));
  }

  /** The time of the last heartbeat on the main thread's monotonic clock, in milliseconds. */
  get atMs(): number {
    return Number(Atomics.load(this.#cells, 0)) / 1_000;
  }

  /** The total time that the machine had been suspended at the last heartbeat. */
  get asleepMs(): number {
    return Number(Atomics.load(this.#cells, 1)) / 1_000;
  }
}
