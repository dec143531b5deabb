/**
 * Estimates how long a write usually takes. The estimate rises only after two slow writes in a row,
 * and by at most `riseMaxMs`, so that an outage does not make a disk count as slow. It at most
 * halves with each write, so that it covers a disk whose speed varies.
 */
export class WriteTime {
  /** The usual duration of a write. A single write changes it only by a limited amount. */
  usualMs = 0;
  /** The duration of the most recent write. */
  lastMs: number;
  readonly #riseMaxMs: number;

  /** `expectedMs` is the initial value of `lastMs`, the duration of the previous write. */
  constructor(riseMaxMs: number, expectedMs: number = 0) {
    this.#riseMaxMs = riseMaxMs;
    this.lastMs = expectedMs;
  }

  /** Updates the estimate with the duration of a finished write. */
  add(tookMs: number): void {
    const { usualMs } = this;
    const mostMs = Math.min(Math.max(usualMs, this.lastMs), usualMs + this.#riseMaxMs);
    this.usualMs = Math.min(Math.max(tookMs, usualMs / 2), mostMs);
    this.lastMs = tookMs;
  }
}
