// Node.js reports each uncaught error, but not whether the program's listener will end the process.
// Such a listener may first close a server or flush a log. So a stop that soon follows an uncaught
// error counts as a crash, unless a signal asked for the stop.

import { performance } from 'node:perf_hooks';
import { exitOf } from '../base/endings.js';
import { errorFields } from '../base/error-text.js';
import type { Cancel } from '../base/ports.js';
import { onStopSignal } from './stop-signals.js';

/** A process that runs this long after an error has survived it. Shutdown libraries end sooner. */
const SURVIVED_MS = 10_000;
/** A stop signal within this time after an error may come from the error's own listener. */
const OWN_SIGNAL_MS = 1_000;

/**
 * The latest series of uncaught errors that are less than `SURVIVED_MS` apart. Time is counted from
 * the first, so a service that keeps logging errors counts as having survived them.
 */
let errors = { firstMs: -Infinity, lastMs: -Infinity, isSurvived: true, text: '' };
let unlistenSignal: Cancel | undefined;

export function watchUncaughtErrors(): Cancel {
  process.on('uncaughtExceptionMonitor', onError);
  return () => {
    process.off('uncaughtExceptionMonitor', onError);
    unlistenSignal?.();
  };
}

/** Why a stop at this moment is a crash, if an uncaught error or the exit code makes it one. */
export function whyProcessFails(): string | undefined {
  if (!errors.isSurvived && performance.now() - errors.firstMs < SURVIVED_MS)
    return `it follows an uncaught error (${errors.text})`;
  const code = Number(process.exitCode ?? 0);
  return exitOf(code) === 'crash' ? `process.exitCode is ${code}` : undefined;
}

function onError(error: unknown): void {
  const nowMs = performance.now();
  if (nowMs - errors.lastMs < SURVIVED_MS) errors.lastMs = nowMs;
  else
    errors = { firstMs: nowMs, lastMs: nowMs, isSurvived: false, text: errorFields(error).error };
  unlistenSignal = onStopSignal(onSignal);
}

/** Handles a stop signal after an error. */
function onSignal(): void {
  errors.isSurvived ||= performance.now() - errors.firstMs > OWN_SIGNAL_MS;
}
