import { once } from 'node:events';
import type { Writable } from 'node:stream';

/** Implements `StreamCall.drained`. All waiters share one listener. */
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
