/**
 * The most that the cluster clock advances between two readings. If the process stalls, lease
 * renewals wait unread, so counting the whole stall would expire leases that are still in use.
 */
const ELAPSED_MAX_MS = 200;

/**
 * The leader's cluster time. It starts at the time of the last log entry and follows the local
 * monotonic clock, skipping stalls. Read it at least every `ELAPSED_MAX_MS`, or it runs slow.
 */
export class ClusterClock {
  #timeMs = 0;
  #readAtMs = 0;

  /** Starts this clock at `startMs`. Call it on becoming leader, before proposing anything. */
  start(startMs: number, nowMs: number): void {
    this.#timeMs = startMs;
    this.#readAtMs = nowMs;
  }

  /**
   * Returns the current time in whole milliseconds. The fraction carries over to the next reading.
   */
  read(nowMs: number): number {
    const elapsedMs = nowMs - this.#readAtMs;
    if (elapsedMs > 0) {
      this.#timeMs += Math.min(elapsedMs, ELAPSED_MAX_MS);
      this.#readAtMs = nowMs;
    }
    return Math.floor(this.#timeMs);
  }
}
