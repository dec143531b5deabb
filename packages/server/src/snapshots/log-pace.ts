/** The log's growth is measured over at least this long. */
const PERIOD_MS = 1_000;

/** The log of an idle cluster grows by less, with the time and the renewals of its leases. */
const IDLE_BYTES_PER_MS = 8;

/** How fast the applied log grows, and how much of it is not from idle periods. */
export class LogPace {
  /** The growth in the last period. */
  bytesPerMs = 0;
  /** The growth since the last compaction, in the periods that were not idle. */
  workBytes = 0;
  #sinceMs: number | undefined;
  #logBytes = 0;

  observe(nowMs: number, logBytes: number): void {
    if (logBytes < this.#logBytes) [this.workBytes, this.#logBytes] = [0, 0];
    const periodMs = nowMs - (this.#sinceMs ??= nowMs);
    if (periodMs < PERIOD_MS) return;
    const grown = logBytes - this.#logBytes;
    this.bytesPerMs = grown / periodMs;
    if (this.bytesPerMs > IDLE_BYTES_PER_MS) this.workBytes += grown;
    [this.#sinceMs, this.#logBytes] = [nowMs, logBytes];
  }
}
