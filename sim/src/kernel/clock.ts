/**
 * ρ: the maximum clock drift rate. It is not imported from the client library, so that a wrong
 * value in that library cannot weaken the checkers.
 */
export const CLOCK_RATE_BOUND = 0.01;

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

/**
 * Timer deadlines are rounded up to a multiple of this, so that floating-point error cannot make a
 * timer fire early.
 */
const TIMER_GRAIN_MS = 1 / 1024;

/** The wall time at the start of the simulation, in milliseconds since 1970. */
const EPOCH_MS = 1_767_225_600_000;

interface ProcessClockOptions {
  /** The speed of both of the host's clocks relative to true time. 1.01 runs 1% fast. */
  readonly rate: number;
  /** The value of the monotonic clock at the start of the simulation. */
  readonly bootOffsetMs: number;
  /** How far the wall clock is ahead of the correct time at the start of the simulation. */
  readonly wallOffsetMs: number;
}

/** The monotonic clock and wall clock of one host. */
export class ProcessClock {
  readonly #time: TrueClock;
  readonly #rate: number;
  #monotonicOffsetMs: number;
  #wallOffsetMs: number;

  constructor(time: TrueClock, options: ProcessClockOptions) {
    this.#time = time;
    this.#rate = options.rate;
    this.#monotonicOffsetMs = options.bootOffsetMs;
    this.#wallOffsetMs = options.wallOffsetMs;
  }

  monotonicMs(): number {
    return this.elapsedMs + this.#monotonicOffsetMs;
  }

  /** Returns this host's wall time, in milliseconds since 1970. */
  wallMs(): number {
    return EPOCH_MS + this.elapsedMs + this.#wallOffsetMs;
  }

  /** The time since the simulation started, at this host's rate. It ignores jumps and reboots. */
  get elapsedMs(): number {
    return this.#time.nowMs * this.#rate;
  }

  /**
   * Returns the true time at which `delayMs` has passed on this host, rounded up to a multiple of
   * `TIMER_GRAIN_MS`.
   */
  trueMsAfter(delayMs: number): number {
    return nextTickMs(this.#time.nowMs + Math.max(0, delayMs) / this.#rate);
  }

  /**
   * Returns the true time at which the monotonic clock shows `localMs`, rounded up to a multiple of
   * `TIMER_GRAIN_MS`.
   */
  trueMsAt(localMs: number): number {
    return nextTickMs((localMs - this.#monotonicOffsetMs) / this.#rate);
  }

  /** Steps the wall clock forward or back, as an administrator or NTP would. */
  jumpWall(byMs: number): void {
    this.#wallOffsetMs += byMs;
  }

  /** Restarts the monotonic clock at `bootOffsetMs`. */
  reboot(bootOffsetMs: number): void {
    this.#monotonicOffsetMs = bootOffsetMs - this.elapsedMs;
  }
}

function nextTickMs(exactMs: number): number {
  return (Math.floor(exactMs / TIMER_GRAIN_MS) + 1) * TIMER_GRAIN_MS;
}
