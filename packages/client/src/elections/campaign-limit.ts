import { sharedWaitLimit, type WaitLimit, type WaitLimitOptions } from '../calls/wait-limit.js';
import type { CallContext } from '../core/contexts.js';
import { timeoutAfterReading } from '../base/ports.js';

/** The least time that the cluster gets for its first answer. */
const FIRST_ANSWER_MS = 1_000;

/**
 * Limits the wait for a leadership, lock or permit. A timeout below `FIRST_ANSWER_MS` applies only
 * once the campaign is known to be queued. Otherwise a timeout that is shorter than a round trip
 * would refuse a free lock, and report a healthy cluster as unavailable.
 */
export function campaignLimit(
  core: CallContext,
  election: string,
  options: WaitLimitOptions,
): WaitLimit {
  const { timeoutMs } = options;
  if (!timeoutMs || timeoutMs >= FIRST_ANSWER_MS) return sharedWaitLimit(core, election, options);
  // A limit of 0 has no timer, and ends when its `onQueued` is called.
  const limit = sharedWaitLimit(core, election, { ...options, timeoutMs: 0 });
  limit.late.message = `${election} was not acquired within ${timeoutMs} ms`;
  const end = (): void => limit.onQueued();
  let [isQueued, isDue] = [false, false];
  const onDue = (): void => {
    isDue = true;
    if (isQueued) end();
  };
  const cancels = [
    timeoutAfterReading(core.ports.timers, timeoutMs, onDue, { ref: true }),
    timeoutAfterReading(core.ports.timers, FIRST_ANSWER_MS, end, { ref: true }),
  ];
  return {
    signal: limit.signal,
    late: limit.late,
    onQueued: () => {
      isQueued = true;
      if (isDue) end();
    },
    unlink: () => {
      limit.unlink();
      for (const cancel of cancels) cancel();
    },
  };
}
