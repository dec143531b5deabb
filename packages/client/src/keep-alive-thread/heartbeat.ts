import type { Instant } from '../instant.js';

/** The main thread's heartbeat in shared memory. It keeps a hung process from holding leases. */
export class Heartbeat {
  readonly buffer: SharedArrayBuffer;
  readonly #cells: BigInt64Array;

  constructor(buffer: SharedArrayBuffer = new SharedArrayBuffer(16)) {
    this.buffer = buffer;
    this.#cells = new BigInt64Array(buffer);
  }

  /** Rounds down, which can only shorten a lease. */
  beat({ monotonicMs, asleepMs }: Instant): void {
    Atomics.store(this.#cells, 1, BigInt(Math.floor(asleepMs * 1_000)));
    Atomics.store(this.#cells, 0, BigInt(Math.floor(monotonicMs * 1_000)));
  }

  /** On the main thread's monotonic clock, ms. */
  get atMs(): number {
    return Number(Atomics.load(this.#cells, 0)) / 1_000;
  }

  get asleepMs(): number {
    return Number(Atomics.load(this.#cells, 1)) / 1_000;
  }
}
