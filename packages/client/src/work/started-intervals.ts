// Finds the intervals that a function starts. No runtime tells who has started a timer, so this
// wraps the global function during the call.

import { countTimers } from '../process/own-process.js';

type Interval = ReturnType<typeof setInterval>;

/** Calls `action`, and adds the intervals that it starts before it returns to `started`. */
export function noteIntervals<T>(started: Interval[], action: () => T): T {
  const original = globalThis.setInterval;
  let hasReturned = false;
  const wrapper = (...args: Parameters<typeof setInterval>): Interval => {
    const interval = original(...args);
    // A module that is loaded during the call can keep this wrapper.
    if (!hasReturned) started.push(interval);
    return interval;
  };
  Reflect.set(globalThis, 'setInterval', wrapper);
  try {
    return action();
  } finally {
    hasReturned = true;
    if (globalThis.setInterval === wrapper) globalThis.setInterval = original;
  }
}

/** Whether the interval keeps the process alive. Libraries call `unref()` on theirs. */
export function isRunning(interval: Interval): boolean {
  if (!interval.hasRef?.()) return false;
  // On Node.js and Deno, a cleared timer still has `hasRef()`, but is not counted.
  const count = countTimers();
  if (count === undefined) return true;
  interval.unref();
  const isCounted = countTimers() !== count;
  interval.ref();
  return isCounted;
}
