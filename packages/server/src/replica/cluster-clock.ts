/**
 * The most that the clock advances between two readings. A stalled process has not read its pending
 * renewals, so counting the stall would expire live leases.
 */
const ELAPSED_MAX_MS = 200;

/**
 * The leader's cluster time. It starts at the time of the last log entry and follows the local
 * monotonic clock, skipping stalls. Read it at least every `ELAPSED_MAX_MS`, or it runs slow.
 */
export class ClusterClock {
  #timeMs = 0;
  #readAtMs = 0;

  /**
   * Sets the cluster time to `stampMs`. Call this on becoming leader, before proposing anything.
   */
  start(stampMs: number, nowMs: number): void {
    this.#timeMs = stampMs;
    this.#readAtMs = nowMs;
  }

  /** Returns whole milliseconds. The fraction carries over to the next reading. */
  read(nowMs: number): number {
    const elapsedMs = nowMs - this.#readAtMs;
    if (elapsedMs > 0) {
      this.#timeMs += Math.min(elapsedMs, ELAPSED_MAX_MS);
      this.#readAtMs = nowMs;
    }
    return Math.floor(this.#timeMs);
  }
}
