/** The simulator's global time in milliseconds, called "true time". It never decreases. */
export class TrueClock {
  #nowMs = 0;

  get nowMs(): number {
    return this.#nowMs;
  }

  moveTo(ms: number): void {
    if (ms < this.#nowMs) throw new Error(`true time went back: ${this.#nowMs} to ${ms}`);
    this.#nowMs = ms;
  }
}

/** The timer resolution, which keeps rounding from firing a timer early. */
const TIMER_GRAIN_MS = 1 / 1024;

/**
 * A node's monotonic clock, with its own rate and offset. A rate of 1.01 runs 1% fast. A reboot
 * changes the offset but not the rate.
 */
export class NodeClock {
  readonly #time: TrueClock;
  readonly #rate: number;
  #offsetMs: number;

  constructor(time: TrueClock, rate: number, offsetMs: number) {
    this.#time = time;
    this.#rate = rate;
    this.#offsetMs = offsetMs;
  }

  /** The time that the node reads. */
  get nowMs(): number {
    return this.elapsedMs + this.#offsetMs;
  }

  /** The time since the simulation started, at this clock's rate. Reboots do not reset it. */
  get elapsedMs(): number {
    return this.#time.nowMs * this.#rate;
  }

  /** Returns the true time at which this clock shows `localMs`, rounded up to a timer tick. */
  trueMsAt(localMs: number): number {
    const exactMs = (localMs - this.#offsetMs) / this.#rate;
    return (Math.floor(exactMs / TIMER_GRAIN_MS) + 1) * TIMER_GRAIN_MS;
  }

  reboot(offsetMs: number): void {
    this.#offsetMs = offsetMs - this.elapsedMs;
  }
}
