import { FenceError } from './fence-error.js';

/** The limit on writes that wait for one database. */
const MAX_WAITING = 10_000;

interface Queue {
  /** The number of calls that are queued or running. */
  waiting: number;
  /** Resolves when the work that was queued last has settled. */
  tail: Promise<unknown>;
}

// One queue per database handle, so that two fence objects that share a handle cannot interleave
// their token checks and writes.
const queues = new WeakMap<object, Queue>();

/** Runs `work` after all earlier work on this database has settled. */
export function enqueue<T>(database: object, work: () => Promise<T>): Promise<T> {
  const queue = queues.get(database) ?? { waiting: 0, tail: Promise.resolve() };
  queues.set(database, queue);
  if (queue.waiting >= MAX_WAITING) {
    const message = `${MAX_WAITING} writes are already waiting for this database`;
    return Promise.reject(new FenceError('OVERLOADED', message));
  }
  queue.waiting += 1;
  const result = queue.tail.then(work);
  const done = (): void => {
    queue.waiting -= 1;
  };
  queue.tail = result.then(done, done);
  return result;
}
