import { once } from 'node:events';
import type { Writable } from 'node:stream';

/**
 * Returns a function that waits until the stream's send buffer drains or `signal` aborts.
 * Concurrent waits share one `drain` listener.
 */
export function drainWaiter(stream: Writable, signal: AbortSignal): () => Promise<void> {
  let waiting: Promise<void> | undefined;
  const done = (): void => {
    waiting = undefined;
  };
  return async () => {
    if (!stream.writableNeedDrain) return;
    waiting ??= once(stream, 'drain', { signal }).then(done, done);
    await waiting;
  };
}
