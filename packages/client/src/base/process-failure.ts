// Node.js reports each uncaught error, but not whether the program's listener will end the process.
// Such a listener may first close a server or flush a log. So a stop that soon follows an uncaught
// error counts as a crash, unless a signal asked for the stop.

import { performance } from 'node:perf_hooks';
import { exitOf } from './endings.js';
import type { Cancel } from './ports.js';

/** A process that runs this long after an error has survived it. Shutdown libraries end sooner. */
const SURVIVED_MS = 10_000;
/** A stop signal within this time after an error may come from the error's own listener. */
const OWN_SIGNAL_MS = 1_000;
const STOP_SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/**
 * The latest series of uncaught errors that are less than `SURVIVED_MS` apart. Time is counted from
 * the first, so a service that keeps logging errors counts as having survived them.
 */
let errors = { firstMs: -Infinity, lastMs: -Infinity, isSurvived: true };

export function watchUncaughtErrors(): Cancel {
  process.on('uncaughtExceptionMonitor', onError);
  return () => {
    process.off('uncaughtExceptionMonitor', onError);
    for (const signal of STOP_SIGNALS) process.off(signal, onSignal);
  };
}

/** Whether an uncaught error or the exit code shows that a stop at this moment is a crash. */
export function isProcessFailing(): boolean {
  const hasError = !errors.isSurvived && performance.now() - errors.firstMs < SURVIVED_MS;
  return hasError || exitOf(Number(process.exitCode ?? 0)) === 'crash';
}

function onError(): void {
  const nowMs = performance.now();
  if (nowMs - errors.lastMs < SURVIVED_MS) errors.lastMs = nowMs;
  else errors = { firstMs: nowMs, lastMs: nowMs, isSurvived: false };
  // Listen only to signals that the program handles, because a listener disables the default
  // action. Use a one-time listener that runs first, because some libraries count the listeners.
  for (const signal of STOP_SIGNALS)
    if (process.off(signal, onSignal).listenerCount(signal) > 0)
      process.prependOnceListener(signal, onSignal);
}

/** Handles a stop signal after an error. `signal` is undefined if the program emits the event. */
function onSignal(signal?: NodeJS.Signals): void {
  errors.isSurvived ||= performance.now() - errors.firstMs > OWN_SIGNAL_MS;
  // If the program has removed its listeners since the error, raise the signal again.
  if (signal && process.listenerCount(signal) === 0) process.kill(process.pid, signal);
}
