import {
  timeoutAfterReading,
  type Cancel,
  type Clock,
  timerDelayMs,
  type Timers,
} from '../base/ports.js';
import type { Call } from './call.js';

export interface SweepOptions {
  /** Returns the calls that have not settled. */
  readonly live: () => readonly Call[];
  /** Settles the call, or gives it a later deadline. */
  readonly expire: (call: Call) => void;
  /** Whether the timer keeps the process alive. */
  readonly ref: boolean;
}

/** Expires many calls with a single timer that is set to the earliest deadline. */
export class DeadlineSweep {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #options: SweepOptions;
  /** The number of watched calls that have not settled. */
  #count = 0;
  /** Cancels the timer, if it is set. */
  #cancel: Cancel | undefined;
  /** The monotonic time that the timer is set to, or infinity if it is not set. */
  #atMs = Number.POSITIVE_INFINITY;

  constructor(ports: { readonly clock: Clock; readonly timers: Timers }, options: SweepOptions) {
    this.#clock = ports.clock;
    this.#timers = ports.timers;
    this.#options = options;
  }

  /** Makes sure that the timer fires by the call's deadline. */
  watch(call: Call): void {
    this.#count += 1;
    if (call.deadlineMs < this.#atMs) this.#arm(call.deadlineMs);
  }

  /**
   * Records that a call settled. After the last one, the timer is cancelled, unless another call
   * follows in this event-loop turn. A series of calls therefore shares one timer.
   */
  settled(): void {
    this.#count -= 1;
    if (this.#count === 0) this.#timers.defer(this.#disarmIfEmpty);
  }

  readonly #disarmIfEmpty = (): void => {
    if (this.#count === 0) this.#disarm();
  };

  #disarm(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    this.#atMs = Number.POSITIVE_INFINITY;
  }

  #arm(atMs: number): void {
    this.#cancel?.();
    this.#atMs = atMs;
    const delayMs = timerDelayMs(atMs - this.#clock.monotonicMs());
    const { ref } = this.#options;
    this.#cancel = timeoutAfterReading(this.#timers, delayMs, () => this.#sweep(), { ref });
  }

  /** Expires the calls whose deadline has passed, and sets the timer for the next one. */
  #sweep(): void {
    this.#disarm();
    const nowMs = this.#clock.monotonicMs();
    const { live, expire } = this.#options;
    for (const call of live()) if (call.deadlineMs <= nowMs) expire(call);
    let earliestMs = Number.POSITIVE_INFINITY;
    for (const { deadlineMs } of live()) earliestMs = Math.min(earliestMs, deadlineMs);
    if (earliestMs < this.#atMs) this.#arm(earliestMs);
  }
}
