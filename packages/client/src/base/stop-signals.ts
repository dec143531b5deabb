import type { Cancel } from './ports.js';

const STOP_SIGNALS = ['SIGINT', 'SIGTERM'] as const;

const callbacks = new Set<() => void>();

/**
 * Calls back at the next SIGINT or SIGTERM, before the program's own listeners. It listens only to
 * signals that the program handles, because a listener disables the default action.
 */
export function onStopSignal(callback: () => void): Cancel {
  callbacks.add(callback);
  // Use a one-time listener that runs first, because some libraries count the listeners.
  for (const signal of STOP_SIGNALS)
    if (process.off(signal, onSignal).listenerCount(signal) > 0)
      process.prependOnceListener(signal, onSignal);
  return () => {
    callbacks.delete(callback);
    if (callbacks.size === 0) for (const signal of STOP_SIGNALS) process.off(signal, onSignal);
  };
}

/** `signal` is undefined if the program emits the event. */
function onSignal(signal?: NodeJS.Signals): void {
  for (const callback of callbacks) callback();
  // If the program has removed its listeners in the meantime, raise the signal again.
  if (signal && process.listenerCount(signal) === 0) process.kill(process.pid, signal);
}
