/**
 * The function that `createDrain` returns yields to the real event loop once per this many calls,
 * so that Node.js can report unhandled rejections and signals. It yields rarely because a yield
 * costs as much as several simulated events.
 */
const LOOP_EVERY = 512;

/**
 * Returns a function that waits until all ready promises have settled. It relies on Node.js running
 * the tick queue only after the microtask queue is empty. Only the client library uses promises.
 */
export function createDrain(): () => Promise<void> {
  let turns = 0;
  return () => {
    turns += 1;
    return turns % LOOP_EVERY === 0 ? nextEventLoopIteration() : new Promise(inTick);
  };
}

/** Waits for one event loop iteration, in which unhandled rejections are reported. */
export function nextEventLoopIteration(): Promise<void> {
  return new Promise(inLoop);
}

function inTick(resolve: () => void): void {
  process.nextTick(resolve);
}

function inLoop(resolve: () => void): void {
  setImmediate(resolve);
}
