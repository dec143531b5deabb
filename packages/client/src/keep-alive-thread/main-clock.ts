/**
 * The main thread's monotonic clock, as the keep-alive thread estimates it from readings that the
 * main thread sends. Bun and Deno have no clock with the same origin in all threads.
 *
 * A reading is already old when it arrives, so the estimate is never ahead of the real clock. Send
 * times can therefore only appear earlier, which shortens leases. The estimate lags by the shortest
 * delay of any reading, and never goes back.
 */
export class MainClock {
  /** Reads the keep-alive thread's own monotonic clock. */
  readonly #ownMs: () => number;
  /** The main thread's clock minus this thread's clock. */
  #offsetMs: number;

  constructor(ownMs: () => number, firstReadingMs: number) {
    this.#ownMs = ownMs;
    this.#offsetMs = firstReadingMs - ownMs();
  }

  nowMs(): number {
    return this.#ownMs() + this.#offsetMs;
  }

  /** Improves the estimate with a time that the main thread has sent. */
  onReading(readingMs: number): void {
    this.#offsetMs = Math.max(this.#offsetMs, readingMs - this.#ownMs());
  }
}
