// Finds the intervals that a function starts, until they are cleared. No runtime tells who has
// started a timer, so this wraps the global functions, and only for as long as it has to.

type Interval = ReturnType<typeof setInterval>;

/** The intervals that were found and are not cleared. */
const live = new Set<Interval>();
/** Undoes the wrapping of `clearInterval`. Set during a call, and while `live` has any. */
let unwrap: (() => void) | undefined;

function wrapClearInterval(): void {
  if (unwrap !== undefined) return;
  const original = globalThis.clearInterval;
  const wrapper: typeof clearInterval = (cleared) => {
    original(cleared);
    forget([cleared as Interval]);
  };
  Reflect.set(globalThis, 'clearInterval', wrapper);
  unwrap = () => {
    if (globalThis.clearInterval === wrapper) globalThis.clearInterval = original;
  };
}

function forget(intervals: readonly Interval[]): void {
  for (const interval of intervals) live.delete(interval);
  if (live.size > 0) return;
  unwrap?.();
  unwrap = undefined;
}

/** The intervals that one call has started before it returned. */
export class StartedIntervals {
  readonly #started: Interval[] = [];

  call<T>(action: () => T): T {
    const original = globalThis.setInterval;
    let hasEnded = false;
    const wrapper = (...args: Parameters<typeof setInterval>): Interval => {
      const interval = original(...args);
      // A module that is loaded during the call can keep this wrapper.
      if (hasEnded) return interval;
      this.#started.push(interval);
      live.add(interval);
      wrapClearInterval();
      return interval;
    };
    Reflect.set(globalThis, 'setInterval', wrapper);
    wrapClearInterval();
    try {
      return action();
    } finally {
      hasEnded = true;
      forget([]);
      if (globalThis.setInterval === wrapper) globalThis.setInterval = original;
    }
  }

  /** Whether one still runs. Libraries call `unref()` on theirs, so those do not count. */
  get isRunning(): boolean {
    return this.#started.some((it) => live.has(it) && it.hasRef?.() !== false);
  }

  [Symbol.dispose](): void {
    forget(this.#started);
  }
}
