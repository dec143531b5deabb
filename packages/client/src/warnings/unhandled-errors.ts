// Errors of the user's code that reach no caller become process warnings.

import { isPromise } from 'node:util/types';
import { errorFields, framesOf } from '../base/error-text.js';
import { isCausedByAbort } from '../base/abort-errors.js';
import { warnProcess, warnProcessNow } from '../process/own-process.js';
import type { ClientPorts, Clock, Logger } from '../base/ports.js';

type Ports = Pick<ClientPorts, 'clock' | 'log'>;

const CODE = 'RAFTD_UNHANDLED_ERROR';
const PERIOD_MS = 60_000;
const WARNINGS_PER_PERIOD = 20;

/** The warnings of the current period for each client, which is identified by its clock. */
const periods = new WeakMap<Clock, { readonly endMs: number; readonly messages: Set<string> }>();

/** Logs an error and warns of it. `what` is a clause, such as "the health check failed". */
export function reportError({ clock, log }: Ports, what: string, error: unknown): void {
  log.error({ event: 'unhandled_error', err: error }, what);
  warnOfError(clock, what, error);
}

/** Like `reportError`, for a process that may exit before the next tick. */
export function reportErrorNow({ log }: Ports, what: string, error: unknown): void {
  log.error({ event: 'unhandled_error', err: error }, what);
  warnProcessNow(CODE, `${what}: ${errorFields(error).error}`, framesOf(error));
}

/** Like `reportError`, but does not log. Use it for an error that the caller logs itself. */
export function warnOfError(clock: Clock, what: string, error: unknown): void {
  warnLimited(clock, CODE, `${what}: ${errorFields(error).error}`, framesOf(error));
}

/** Emits a process warning, unless the client has just emitted the same one or too many others. */
export function warnLimited(clock: Clock, code: string, message: string, detail?: string): void {
  const nowMs = clock.monotonicMs();
  let period = periods.get(clock);
  if (period === undefined || nowMs >= period.endMs) {
    period = { endMs: nowMs + PERIOD_MS, messages: new Set() };
    periods.set(clock, period);
  }
  const { messages } = period;
  if (messages.has(message) || messages.size > WARNINGS_PER_PERIOD) return;
  messages.add(message);
  if (messages.size <= WARNINGS_PER_PERIOD) warnProcess(code, message, detail);
  else warnProcess(CODE, "too many errors; for up to a minute, only the client's logger gets them");
}

/**
 * Reports the error of work that failed after `signal` had aborted, unless the abort caused the
 * error. `who` names the work in the message.
 */
export function reportLateError(
  ports: Ports,
  who: string,
  error: unknown,
  signal: AbortSignal,
): void {
  if (!isCausedByAbort(error, signal.reason))
    reportError(ports, `${who} failed after its signal had aborted`, error);
}

/**
 * Calls a user's listener and reports its errors, so that the listener cannot disrupt the client.
 * `who` names the listener in the warning. `onFailure` is then called with the listener's error.
 */
export function callListener(
  { clock, log }: Ports,
  who: string,
  listener: () => unknown,
  onFailure?: (error: unknown) => void,
): void {
  catchErrors(listener, (error) => {
    log.error({ event: 'listener_failed', err: error }, 'a listener failed');
    warnOfError(clock, `${who} failed`, error);
    onFailure?.(error);
  });
}

/**
 * Passes the error of a body to the user's `onError`. If `onError` throws a different error, both
 * errors are reported.
 */
export function callOnError(
  ports: Ports,
  name: string,
  error: unknown,
  onError: (error: unknown) => unknown,
): void {
  callListener(
    ports,
    `onError of "${name}"`,
    () => onError(error),
    (own) => {
      if (own !== error) reportError(ports, `the body of "${name}" failed`, error);
    },
  );
}

const guardedLoggers = new WeakMap<Logger, Logger>();

/** Wraps a user's logger, whose errors would otherwise interrupt the code that logs. */
export function guardedLogger(clock: Clock, logger: Logger): Logger {
  const warn = (error: unknown): void => warnOfError(clock, 'the logger failed', error);
  const at =
    (level: keyof Logger): Logger[keyof Logger] =>
    (details, message) =>
      catchErrors(() => logger[level](details, message), warn);
  // Some warnings are logged once for each logger, so clients share the wrapper too.
  const guarded = guardedLoggers.get(logger) ?? {
    debug: at('debug'),
    info: at('info'),
    warn: at('warn'),
    error: at('error'),
  };
  if (Object(logger) === logger) guardedLoggers.set(logger, guarded);
  return guarded;
}

function catchErrors(call: () => unknown, onError: (error: unknown) => void): void {
  try {
    const returned = call();
    if (isPromise(returned)) returned.catch(onError);
  } catch (error) {
    onError(error);
  }
}
