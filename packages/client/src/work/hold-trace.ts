import { isTraced, type TracedOperation, tracedOutcome } from '../telemetry/tracing.js';
import { whenAborted } from '../time/waiting.js';
import type { Grant } from '../elections/grant.js';
import { isInvoluntary } from '../base/endings.js';

/**
 * Traces the time for which a leadership or lock is used. The trace ends with an error if `check`
 * throws, or if the grant was lost rather than given up.
 */
export function traceHold<T>(
  grant: Grant,
  isLock: boolean,
  use: () => Promise<T>,
  check?: (result: T) => void,
): Promise<T> {
  const { election, token } = grant.facts;
  const describe = (): TracedOperation => ({ operation: 'hold', election, isLock, token });
  return tracedOutcome('hold', describe, use, (result) => {
    check?.(result);
    const { loss } = grant;
    if (loss !== undefined && isInvoluntary(loss.reason)) throw loss;
  });
}

/** Traces a leadership or lock that has no `run()` body. */
export function traceUntilEnded(grant: Grant, isLock: boolean): void {
  if (!isTraced('hold')) return;
  const { signal } = grant;
  const ended = new Promise<void>((resolve) => {
    if (signal.aborted) resolve();
    else whenAborted(signal, resolve);
  });
  void traceHold(grant, isLock, () => ended);
}
