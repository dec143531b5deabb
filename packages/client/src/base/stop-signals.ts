// A listener disables the default action of its signal, which is to end the process. So raftd
// listens to a signal only while the program does.

import type { Cancel } from './ports.js';

const STOP_SIGNALS = ['SIGINT', 'SIGTERM'] as const;

const callbacks = new Set<() => void>();
/** The signals that the program handled when the last callback was added. */
let handled: readonly NodeJS.Signals[] = [];
/** Set while `listen` runs, so that two copies of raftd do not keep reacting to each other. */
let isAdding = false;

/** Calls back at the next SIGINT or SIGTERM that the program handles, before its own listeners. */
export function onStopSignal(callback: () => void): Cancel {
  callbacks.add(callback);
  stopListening();
  handled = STOP_SIGNALS.filter((signal) => process.listenerCount(signal) > 0);
  for (const signal of handled) listen(signal);
  process.on('removeListener', onRemoved).on('newListener', onAdded);
  return () => {
    callbacks.delete(callback);
    if (callbacks.size === 0) stopListening();
  };
}

/** Uses a one-time listener that runs first, because some libraries count the listeners. */
function listen(signal: NodeJS.Signals): void {
  isAdding = true;
  process.prependOnceListener(signal, onSignal);
  isAdding = false;
}

function stopListening(): void {
  process.off('removeListener', onRemoved).off('newListener', onAdded);
  for (const signal of handled) process.off(signal, onSignal);
}

/** Stops listening if the program has removed its last listener. */
function onRemoved(event: string | symbol): void {
  const signal = handled.find((it) => it === event);
  if (signal && process.listenerCount(signal) === 1) process.off(signal, onSignal);
}

/** Listens again if the program is about to add its first listener. */
function onAdded(event: string | symbol): void {
  const signal = handled.find((it) => it === event);
  if (signal && !isAdding && process.listenerCount(signal) === 0) listen(signal);
}

/** `signal` is undefined if the program emits the event. */
function onSignal(signal?: NodeJS.Signals): void {
  for (const callback of callbacks) callback();
  // If the other listeners belonged to another copy of raftd, raise the signal again.
  if (signal && process.listenerCount(signal) === 0) process.kill(process.pid, signal);
}
