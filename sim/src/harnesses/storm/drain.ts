/**
 * Every so many turns the real event loop gets one: rejections that nobody handled are told there,
 * and so is an interrupt. A turn of it costs as much as several events of a storm.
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
    return turns % LOOP_EVERY === 0 ? loopTurn() : new Promise(inTick);
  };
}

/** A turn of the event loop: what was rejected and never handled is told before it is over. */
export function loopTurn(): Promise<void> {
  return new Promise(inLoop);
}

function inTick(resolve: () => void): void {
  process.nextTick(resolve);
}

function inLoop(resolve: () => void): void {
  setImmediate(resolve);
}
