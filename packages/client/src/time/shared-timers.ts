import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout } from 'node:timers';
import type { Cancel } from '../base/ports.js';

/** The callbacks that are due in one millisecond, and the timer that runs them. */
interface Group {
  readonly timer: NodeJS.Timeout;
  /** A callback is replaced by undefined when it runs or is cancelled. */
  readonly callbacks: ((() => void) | undefined)[];
  /** The number of callbacks that have not been cancelled. */
  waiting: number;
}

/** Uses one Node.js timer for all callbacks that are due in the same millisecond. */
export class SharedTimers {
  /** The groups, by the millisecond in which they are due. */
  readonly #groups = new Map<number, Group>();

  /** Calls `callback` after the delay, and returns a function that cancels the call. */
  after(delayMs: number, callback: () => void): Cancel {
    const atMs = Math.ceil(performance.now() + delayMs);
    const group = this.#groups.get(atMs) ?? this.#open(atMs, delayMs);
    const slot = group.callbacks.push(callback) - 1;
    group.waiting += 1;
    return () => {
      if (group.callbacks[slot] === undefined) return;
      group.callbacks[slot] = undefined;
      group.waiting -= 1;
      if (group.waiting > 0) return;
      clearTimeout(group.timer);
      this.#groups.delete(atMs);
    };
  }

  #open(atMs: number, delayMs: number): Group {
    const callbacks: Group['callbacks'] = [];
    const timer = setTimeout(() => {
      this.#groups.delete(atMs);
      callbacks.forEach(run);
    }, delayMs);
    const group = { timer, callbacks, waiting: 0 };
    this.#groups.set(atMs, group);
    return group;
  }
}

function run(callback: (() => void) | undefined, slot: number, all: Group['callbacks']): void {
  all[slot] = undefined;
  try {
    callback?.();
  } catch (error) {
    // Rethrow in a microtask, so that the error is uncaught, as from a normal timer, and the
    // remaining callbacks still run.
    queueMicrotask(() => {
      throw error;
    });
  }
}
