import type { Instant } from './instant.js';
import type { ClientPorts, Clock } from '../base/ports.js';

/** The client's external dependencies, plus a clock that combines monotonic and wall time. */
export interface CorePorts extends ClientPorts {
  readonly time: Timekeeper;
}

/**
 * If the wall clock advances this much further than the monotonic clock, the difference is treated
 * as a system suspend or a clock change.
 */
const CLOCK_JUMP_MS = 5;

/**
 * Measures elapsed time for lease deadlines with both the monotonic and the wall clock. Forward
 * jumps of the wall clock count as elapsed time and backward ones are ignored, so a clock change
 * can only shorten a lease. A suspend that neither clock shows cannot be detected; only the fencing
 * token protects against it.
 */
export class Timekeeper {
  readonly #clock: Clock;
  /**
   * The wall clock minus the monotonic clock, measured at creation or when the wall clock last
   * jumped.
   */
  #offsetMs: number;
  /** The total time that the machine is taken to have been suspended. */
  #asleepMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    const monotonicMs = clock.monotonicMs();
    this.#offsetMs = clock.wallMs() - monotonicMs;
  }

  /**
   * Reads both clocks. If the process pauses between the two readings, the pause looks like a wall
   * clock jump and is counted twice. That can shorten a lease but never extend it (K-063).
   */
  now(): Instant {
    const monotonicMs = this.#clock.monotonicMs();
    const offsetMs = this.#clock.wallMs() - monotonicMs;
    const grownMs = offsetMs - this.#offsetMs;
    if (grownMs >= 0 && grownMs <= CLOCK_JUMP_MS) {
      return { monotonicMs, asleepMs: this.#asleepMs, aheadMs: grownMs };
    }
    this.#offsetMs = offsetMs;
    this.#asleepMs += Math.max(0, grownMs);
    return { monotonicMs, asleepMs: this.#asleepMs, aheadMs: 0 };
  }
}

/**
 * The time between two instants on the monotonic clock, plus any time by which the wall clock
 * jumped or ran ahead, for example during a system suspend.
 */
export function elapsedMs(from: Instant, to: Instant): number {
  return to.monotonicMs - from.monotonicMs + to.asleepMs - from.asleepMs + to.aheadMs;
}
