import type { Timers } from './ports.js';
import { whenAborted } from './when-aborted.js';

/** Resolves after the delay or when any signal aborts. It never rejects. */
export function pause(
  timers: Timers,
  delayMs: number,
  signals: readonly (AbortSignal | undefined)[],
): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      cancel();
      for (const unlisten of listening) unlisten();
      resolve();
    };
    const cancel = timers.after(delayMs, finish, { ref: true });
    const listening = signals.map((signal) => whenAborted(signal, finish));
    if (signals.some((signal) => signal?.aborted)) finish();
  });
}
