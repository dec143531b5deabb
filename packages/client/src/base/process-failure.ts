// Node.js reports each uncaught error, but not whether the program's listener will end the process.
// One that does may first close a server or flush a log. So a stop that soon follows such an error
// is put down to it, unless a signal asked for the stop.

import { performance } from 'node:perf_hooks';
import { exitOf } from './endings.js';
import type { Cancel } from './ports.js';

/** A process that still runs after this long has survived. Shutdown libraries give up by then. */
const SURVIVED_MS = 10_000;
/** An earlier signal may be one that the error's listener has sent to its own process. */
const OWN_SIGNAL_MS = 1_000;
const STOP_SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** Errors less than `SURVIVED_MS` apart, so that a service that logs many has survived them all. */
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
  // A listener replaces the default action of its signal, so add none where the program has none.
  // Some libraries count the listeners. This one is gone before they run.
  for (const signal of STOP_SIGNALS)
    if (process.off(signal, onSignal).listenerCount(signal) > 0)
      process.prependOnceListener(signal, onSignal);
}

/** There is no `signal` if the program emits the event itself. */
function onSignal(signal?: NodeJS.Signals): void {
  errors.isSurvived ||= performance.now() - errors.firstMs > OWN_SIGNAL_MS;
  // The program has removed its listeners since the error.
  if (signal && process.listenerCount(signal) === 0) process.kill(process.pid, signal);
}
