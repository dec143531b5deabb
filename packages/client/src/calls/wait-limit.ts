import type { CallContext } from '../core/contexts.js';
import { RaftdError } from '../base/errors.js';
import { whenAborted } from '../time/waiting.js';
import { timeoutOfAnswer } from './deadline-sweep.js';

/** Limits how long a campaign waits for the leadership or lock. */
export interface WaitLimit {
  /** Aborts on the caller's signals, on client shutdown or at the timeout. */
  readonly signal: AbortSignal;
  /** The reason with which `signal` aborts at the timeout. */
  readonly late: RaftdError;
  /**
   * Call this when the campaign has to wait in the queue. It aborts `signal` if the timeout is 0,
   * which means "do not wait".
   */
  onQueued(): void;
  /** Cancels the timer and removes the abort listeners. Call it when the wait is over. */
  unlink(): void;
}

export interface WaitLimitOptions {
  readonly signal?: AbortSignal | undefined;
  readonly waitSignal?: AbortSignal | undefined;
  readonly timeoutMs?: number | undefined;
}

/**
 * A placeholder timeout error for waits that have no timeout, so it is never thrown. One instance
 * is shared, because creating an error captures a stack trace, which is slow.
 */
const NO_TIMEOUT = new RaftdError('TIMEOUT', 'the wait has no timeout');

export function waitLimit(
  core: CallContext,
  election: string,
  { signal, waitSignal, timeoutMs }: WaitLimitOptions,
  failure = 'was not acquired',
): WaitLimit {
  const within = timeoutMs === 0 ? 'at once' : `within ${timeoutMs} ms`;
  const late =
    timeoutMs === undefined
      ? NO_TIMEOUT
      : new RaftdError('TIMEOUT', `${election} ${failure} ${within}`);
  const controller = new AbortController();
  const onLate = (): void => controller.abort(late);
  const unlisten = [signal, waitSignal, core.closing].map((source) => {
    if (source?.aborted) controller.abort(source.reason);
    return whenAborted(source, () => controller.abort(source?.reason));
  });
  // A timeout of 0 needs no timer, because `onQueued` ends the wait as soon as the cluster replies
  // that the campaign is queued.
  const cancel = timeoutMs ? timeoutOfAnswer(core.ports, timeoutMs, onLate) : undefined;
  return {
    signal: controller.signal,
    late,
    onQueued: () => {
      if (timeoutMs === 0) onLate();
    },
    unlink: () => {
      for (const one of unlisten) one();
      cancel?.();
    },
  };
}

const ignore = (): void => undefined;

/**
 * Like `waitLimit`, but reuses the client's shutdown signal if there is no other signal and no
 * timeout. That signal outlives the call, so the caller must remove its listeners from it.
 */
export function sharedWaitLimit(
  core: CallContext,
  election: string,
  options: WaitLimitOptions,
): WaitLimit {
  const { signal = core.closing, waitSignal, timeoutMs } = options;
  const hasOwnLimit = signal !== core.closing || (waitSignal ?? timeoutMs) !== undefined;
  if (hasOwnLimit) return waitLimit(core, election, options);
  return { signal, late: NO_TIMEOUT, onQueued: ignore, unlink: ignore };
}
