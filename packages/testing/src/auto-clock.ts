import { Scheduler } from './runtime/scheduler.js';

/** The real `setImmediate`, saved at load time because tests may install fake timers. */
const realSetImmediate = setImmediate;

const ASYNC_CONDITION =
  'the condition of until() returned a promise, which would always count as true; for an ' +
  'asynchronous check, write: while (!(await check())) await cluster.advance(100)';

interface Wait {
  readonly condition: () => boolean;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

export interface AutoClockOptions {
  /** The virtual time after which the test fails with `limitError`. */
  readonly limitMs: number;
  readonly limitError: () => Error;
  /**
   * Called once if the test fails because the time limit is reached, a scheduled callback throws or
   * a node has a fatal error.
   */
  readonly onFailure: (error: Error) => void;
}

/**
 * A virtual clock that advances by itself. It jumps to the next scheduled event (a timer or a
 * message delivery) only after an idle turn of the real event loop, so that pending promise and
 * `setImmediate` callbacks run before time moves.
 */
export class AutoClock {
  readonly #options: AutoClockOptions;
  readonly scheduler: Scheduler = new Scheduler();
  readonly #waits = new Set<Wait>();
  /** Whether the previous event loop turn ran no event and settled no wait. */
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

  /**
   * Calls `run` after `delayMs` of virtual time, rounded up to whole milliseconds. Returns a
   * function that cancels the timer.
   */
  after(delayMs: number, run: () => void): () => void {
    return this.scheduler.after(Math.max(0, Math.ceil(delayMs)), run);
  }

  /**
   * Calls `run` at the current virtual time, after the timers and message deliveries that are
   * already due.
   */
  defer(run: () => void): void {
    this.after(0, run);
  }

  /**
   * Lets virtual time pass until `condition` returns true. The condition is checked after each
   * timer or message delivery.
   */
  until(condition: () => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#ended !== undefined) reject(this.#ended);
      else this.#waits.add({ condition, resolve, reject });
    });
  }

  /** Resolves once `ms` of virtual time have passed. Rejects if `signal` aborts first. */
  advance(ms: number, signal?: AbortSignal): Promise<void> {
    if (!(ms >= 0)) throw new RangeError(`ms must be at least 0, not ${ms}`);
    const endMs = this.nowMs + Math.ceil(ms);
    // The clock jumps from one timer to the next, so schedule an empty timer to make it reach
    // exactly `endMs`.
    const cancel = this.after(ms, () => undefined);
    return this.until(() => {
      if (signal?.aborted !== true) return this.nowMs >= endMs;
      cancel();
      const error = new Error('The operation was aborted', { cause: signal.reason });
      throw Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
    });
  }

  /**
   * Stops the clock. Pending `until()` and `advance()` calls never settle, because rejecting them
   * would cause unhandled rejections in tasks that are still running.
   */
  end(error: Error): void {
    this.#ended ??= error;
    this.#waits.clear();
  }

  /**
   * Stops the clock, rejects all pending `until()` and `advance()` calls, and calls `onFailure`.
   */
  fail(error: Error): void {
    if (this.#ended !== undefined) return;
    const waits = [...this.#waits];
    this.end(error);
    for (const { reject } of waits) reject(error);
    this.#options.onFailure(error);
  }

  /**
   * Runs once per event loop turn. It schedules a `setImmediate` callback for each timer or message
   * delivery that is due. If this turn and the previous one were idle, it first advances virtual
   * time.
   */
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
    // If an `until()` call has just resolved, let the test continue before the next timer or
    // message delivery runs. Also return if the one that was due has been canceled.
    if (this.#resolveWaits() || this.scheduler.countDue() === 0) return;
    try {
      this.scheduler.runNext(this.nowMs);
    } catch (error) {
      this.fail(error instanceof Error ? error : new Error(String(error)));
    }
  };

  /**
   * Settles the `until()` calls whose condition holds or throws. Returns true if there were any.
   */
  #resolveWaits(): boolean {
    const before = this.#waits.size;
    for (const wait of this.#waits) {
      try {
        const result: unknown = wait.condition();
        if (typeof (result as PromiseLike<unknown> | undefined)?.then === 'function') {
          Promise.resolve(result).catch(() => undefined);
          throw new TypeError(ASYNC_CONDITION);
        }
        if (!result) continue;
        wait.resolve();
      } catch (error) {
        wait.reject(error);
      }
      this.#waits.delete(wait);
    }
    return this.#waits.size < before;
  }

  /**
   * Moves the clock to the next timer or message delivery. If there is none because all nodes are
   * down, advances it by 1 ms instead, so that a test that waits for time to pass can continue.
   */
  #advanceClock(): void {
    const { limitMs, limitError } = this.#options;
    this.scheduler.nowMs = this.scheduler.events[0]?.dueMs ?? this.nowMs + 1;
    if (this.nowMs > limitMs) this.fail(limitError());
  }
}
