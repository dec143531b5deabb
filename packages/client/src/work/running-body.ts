import type { Cancel, Timers } from '../base/ports.js';

/** How long a body may run on after it was told to stop. */
export const STUCK_AFTER_MS = 30_000;

export type Settled<T> =
  | { readonly type: 'returned'; readonly value: T }
  | { readonly type: 'threw'; readonly error: unknown };

/** Waits for one call of a body, and gives up on a body that does not stop in time. */
export class RunningBody<T> {
  readonly #timers: Timers;
  readonly #end = Promise.withResolvers<Settled<T> | 'stuck'>();
  readonly #cleanUps: Cancel[] = [];
  #isStuck = false;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Resolves with the body's result or `stuck`. An error after `stuck` goes to `onLateError`. */
  follow(
    working: Promise<T>,
    onLateError?: (error: unknown) => void,
  ): Promise<Settled<T> | 'stuck'> {
    const finish = (end: Settled<T>): void => {
      for (const cleanUp of this.#cleanUps) cleanUp();
      this.#end.resolve(end);
      if (this.#isStuck && end.type === 'threw') onLateError?.(end.error);
    };
    working.then(
      (value) => finish({ type: 'returned', value }),
      (error: unknown) => finish({ type: 'threw', error }),
    );
    return this.#end.promise;
  }

  /** Calls `cleanUp` when the body has ended, even if it counted as stuck before. */
  defer(cleanUp: Cancel): void {
    this.#cleanUps.push(cleanUp);
  }

  /** Counts the body as stuck if it still runs after the delay, and is not excused then. */
  limit(delayMs: number, isExcused?: () => boolean): void {
    if (this.#isStuck) return;
    const onOverdue = (): void => {
      if (isExcused?.()) return;
      this.#isStuck = true;
      this.#end.resolve('stuck');
    };
    this.defer(this.#timers.after(delayMs, onOverdue, { ref: true }));
  }
}
