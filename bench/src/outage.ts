export interface OutageOptions {
  /** Attempts one write. It may hang, reject or resolve. */
  readonly write: (attempt: number) => Promise<unknown>;
  readonly fault: () => void;
}

const WRITE_EVERY_MS = 10;
/** Successful writes that are needed before the fault, and again among those started after it. */
const STEADY_WRITES = 20;
const TIME_MAX_MS = 60_000;

/**
 * Returns the longest time without an acknowledged write, from a fault until recovery. Writes start
 * on a fixed schedule, so one that hangs or backs off does not delay the next.
 */
export function measureOutage({ write, fault }: OutageOptions): Promise<number> {
  return new Promise((resolve, reject) => {
    let attempts = 0;
    let before = 0;
    let after = 0;
    let lastMs = 0;
    let longestMs = 0;
    const onAcknowledged = (startedAfterFault: boolean): void => {
      const nowMs = performance.now();
      if (before < STEADY_WRITES) {
        before += 1;
        if (before === STEADY_WRITES) fault();
      } else longestMs = Math.max(longestMs, nowMs - lastMs);
      lastMs = nowMs;
      if (startedAfterFault) after += 1;
      if (after < STEADY_WRITES) return;
      clearInterval(timer);
      resolve(longestMs);
    };
    const timer = setInterval(() => {
      attempts += 1;
      if (attempts * WRITE_EVERY_MS > TIME_MAX_MS) {
        clearInterval(timer);
        reject(new Error(`writes did not recover within ${TIME_MAX_MS} ms`));
        return;
      }
      const isAfterFault = before === STEADY_WRITES;
      write(attempts).then(
        () => onAcknowledged(isAfterFault),
        () => undefined,
      );
    }, WRITE_EVERY_MS);
  });
}
