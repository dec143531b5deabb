// In MySQL a failed statement leaves the transaction open, and a callback may catch its error and
// go on. Only the `unhandledRejection` event shows that nothing caught the error.

import { unwrap } from './errors.js';

/** Marks the listener of each copy of this module, to tell it from the application's listeners. */
const OWN = Symbol.for('raftd.unhandled');
Object.assign(onRejection, { [OWN]: true });

const watchers = new Set<(reason: unknown) => void>();

/**
 * Calls `onUnhandled` if this error of the server, a copy of it or an error that wraps it becomes
 * an unhandled rejection. Returns a function that stops watching.
 */
export function watchUnhandled(error: unknown, onUnhandled: (error: unknown) => void): () => void {
  const { errno, message } = Object(error) as Record<string, unknown>;
  const watcher = (reason: unknown): void => {
    const isSame = unwrap(reason).some((it) => it['errno'] === errno && it['message'] === message);
    if (isSame) onUnhandled(error);
  };
  // Run first, because a listener from `once` is gone after it has run.
  process.off('unhandledRejection', onRejection).prependListener('unhandledRejection', onRejection);
  watchers.add(watcher);
  return () => {
    watchers.delete(watcher);
    if (watchers.size === 0) process.off('unhandledRejection', onRejection);
  };
}

function onRejection(reason: unknown): void {
  for (const watcher of watchers) watcher(reason);
  // Another copy of this module may be listening too.
  if (!process.listeners('unhandledRejection').every((it) => OWN in it)) return;
  // The application has no listener, so Node.js must still handle the rejection as it would have.
  process.off('unhandledRejection', onRejection);
  void Promise.reject(reason);
}
