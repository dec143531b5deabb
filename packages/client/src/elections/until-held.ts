import type { CallOptions } from '../calls/call.js';
import type { CallContext } from '../contexts.js';
import { RaftdError } from '../errors.js';
import type { Grant } from './grant.js';
import { afterReading } from '../ports.js';
import { whenAborted } from '../when-aborted.js';

/**
 * Resolves once work may continue (`grant.isPaused` is false). Work pauses while lease renewals are
 * not acknowledged. Rejects if the leadership or lock ends.
 */
export function untilHeld(
  core: CallContext,
  grant: Grant,
  { signal, timeoutMs }: CallOptions,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const finish = (settle: () => void): void => {
      unlisten();
      cancel?.();
      unlistenAbort();
      settle();
    };
    const refresh = (): void => {
      const { loss } = grant;
      if (loss !== undefined) finish(() => reject(loss));
      else if (!grant.isPaused) finish(resolve);
    };
    const onAbort = (): void => finish(() => reject(signal?.reason));
    const onTimeout = (): void => {
      const message =
        `lease renewals for election ${grant.facts.election} are still not reliably confirmed ` +
        `after ${timeoutMs} ms`;
      finish(() => reject(new RaftdError('TIMEOUT', message, { class: 'rejected' })));
    };
    const unlisten = grant.onChange(refresh);
    const { timers } = core.ports;
    const cancel =
      timeoutMs === undefined
        ? undefined
        : afterReading(timers, timeoutMs, onTimeout, { ref: true });
    const unlistenAbort = whenAborted(signal, onAbort);
    if (signal?.aborted) onAbort();
    else refresh();
  });
}
