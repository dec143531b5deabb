import { Scheduler } from './runtime/scheduler.js';

/** Captured at load time, because tests may install fake timers. */
const realSetImmediate = setImmediate;

interface Wait {
  readonly condition: () => boolean;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

export interface AutoClockOptions {
  readonly limitMs: number;
  readonly limitError: () => Error;
  /** Called once if the time limit is reached or an event throws. */
  readonly onFailure: (error: Error) => void;
}

/**
 * Runs virtual time on the real event loop, jumping from one scheduled event to the next. Promise
 * callbacks run between events. Time advances only after an idle turn of the event loop, so that
 * `setImmediate` callbacks run first too.
 */
export class AutoClock {
  readonly #options: AutoClockOptions;
  readonly scheduler: Scheduler = new Scheduler();
  readonly #waits = new Set<Wait>();
  #isIdle = false;
  /** Set once the clock has stopped. */
  #ended: Error | undefined;

  constructor(options: AutoClockOptions) {
    this.#options = options;
    realSetImmediate(this.#turn);
  }

  get nowMs(): number {
    return this.scheduler.nowMs;
  }

  /** Rounds the delay up to whole milliseconds. Returns a function that cancels the timer. */
  after(delayMs: number, run: () => void): () => void {
    return this.scheduler.after(Math.max(0, Math.ceil(delayMs)), run);
  }

  /** Runs after the events that are already due. */
  defer(run: () => void): void {
    this.after(0, run);
  }

  /** Resolves once the condition holds. It is checked between events. */
  until(condition: () => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#ended !== undefined) reject(this.#ended);
      else this.#waits.add({ condition, resolve, reject });
    });
  }

  advance(ms: number): Promise<void> {
    if (!(ms >= 0)) throw new RangeError(`ms must be at least 0, not ${ms}`);
    const endMs = this.nowMs + Math.ceil(ms);
    // Schedule a timer that does nothing, to make the clock stop at exactly `endMs`.
    this.after(ms, () => undefined);
    return this.until(() => this.nowMs >= endMs);
  }

  /**
   * Stops the clock. Pending waits are left unsettled, because rejecting them would cause unhandled
   * rejections in tasks that are still running.
   */
  end(error: Error): void {
    this.#ended ??= error;
    this.#waits.clear();
  }

  /** Stops the clock and rejects all pending waits. */
  fail(error: Error): void {
    if (this.#ended !== undefined) return;
    const waits = [...this.#waits];
    this.end(error);
    for (const { reject } of waits) reject(error);
    this.#options.onFailure(error);
  }

  /** Runs once per event loop turn, and schedules one `setImmediate` callback per due event. */
  readonly #turn = (): void => {
    const hasResolved = this.#resolveWaits();
    if (this.#isIdle && !hasResolved && this.scheduler.countDue() === 0) this.#advanceClock();
    if (this.#ended !== undefined) return;
    const due = this.scheduler.countDue();
    for (let count = 0; count < due; count += 1) realSetImmediate(this.#runEvent);
    this.#isIdle = !hasResolved && due === 0;
    realSetImmediate(this.#turn);
  };

  readonly #runEvent = (): void => {
    // Do not run an event if an `until()` call has just resolved, so that the test can act first.
    // Also return if the event that was due has been canceled.
    if (this.#resolveWaits() || this.scheduler.countDue() === 0) return;
    try {
      this.scheduler.runNext(this.nowMs);
    } catch (error) {
      this.fail(error instanceof Error ? error : new Error(String(error)));
    }
  };

  #resolveWaits(): boolean {
    const before = this.#waits.size;
    for (const wait of this.#waits) {
      try {
        if (!wait.condition()) continue;
        wait.resolve();
      } catch (error) {
        wait.reject(error);
      }
      this.#waits.delete(wait);
    }
    return this.#waits.size < before;
  }

  /**
   * Moves the clock to the next event. If there is none (all nodes are down), advances it by 1 ms
   * so that the test can still act.
   */
  #advanceClock(): void {
    const { limitMs, limitError } = this.#options;
    this.scheduler.nowMs = this.scheduler.events[0]?.dueMs ?? this.nowMs + 1;
    if (this.nowMs > limitMs) this.fail(limitError());
  }
}
