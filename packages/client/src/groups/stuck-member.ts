import { isInvoluntary } from '../base/endings.js';
import { afterBody, LeaseLostError } from '../base/errors.js';
import type { MemberLease } from '../base/holdings.js';
import type { Cancel, ClientPorts } from '../base/ports.js';
import { STUCK_AFTER_MS } from '../elections/run-body.js';
import { whenAborted } from '../time/waiting.js';
import { reportLateError } from '../warnings/unhandled-errors.js';

/**
 * Settles as the body of a group does, but rejects if that still runs long after the membership's
 * `signal` has reported a loss. A worker that is stopping waits for its body.
 */
export function unlessStuck(
  ports: ClientPorts,
  signal: AbortSignal,
  member: MemberLease,
  working: Promise<void>,
): Promise<void> {
  return new Promise((resolve, reject) => {
    let cancel: Cancel | undefined;
    const wait = (): void => {
      if (isInvoluntary((signal.reason as LeaseLostError).reason))
        cancel = ports.timers.after(STUCK_AFTER_MS, giveUp, { ref: true });
    };
    const giveUp = (): void => {
      if (member.stop.aborted) return;
      if (member.bodies > 0) return wait();
      const loss = signal.reason as LeaseLostError;
      const lease = String(loss.details['lease']);
      reject(afterBody(new LeaseLostError(lease, 'stuck', loss), 'running'));
      working.catch((error: unknown) =>
        reportLateError(ports, 'a stuck body of a group', error, signal),
      );
    };
    const unlisten = whenAborted(signal, wait);
    void working.then(resolve, reject).then(() => {
      unlisten();
      cancel?.();
    });
  });
}
