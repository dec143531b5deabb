/**
 * The connection counts as flapping if renewals are interrupted this many times in a short period.
 */
const FLAPS = 3;
/** A pause of work is reported after this many times `calmMs` or the TTL. */
const PERIODS_REPORTED = 3;

/**
 * A grant is suspect while its renewals are not acknowledged. This class keeps a flapping
 * connection from repeatedly starting and stopping work: after three suspect periods within twice
 * `calmMs`, the grant stays suspect until renewals have been stable for `calmMs`. The lease
 * deadline is not affected.
 */
export class SuspectState {
  readonly #calmMs: number;
  /** When each of the latest periods without acknowledged renewals began, oldest first. */
  #startedAtMs: readonly number[] = [];
  #endedAtMs = Number.NEGATIVE_INFINITY;
  /** Whether there is a reason to be suspect at present, as passed to `refresh`. */
  #hasCause = false;
  /** Whether the grant stays suspect without a cause, because it was suspect too often. */
  #isDamped = false;
  /** Since when only the damping has kept work from resuming. Infinity if it does not. */
  #heldBackAtMs = Number.POSITIVE_INFINITY;
  /** Whether `takeReport` has reported the present pause. */
  #isReported = false;

  /**
   * `calmMs` is how long renewals must be stable before a flapping connection is trusted again.
   * With 0, the first acknowledged renewal is enough.
   */
  constructor(calmMs: number) {
    this.#calmMs = calmMs;
  }

  /**
   * Whether the leadership or lock was suspect at the last `refresh`. It is suspect while renewals
   * are unacknowledged. After repeated interruptions, it stays suspect until renewals have been
   * stable for `calmMs`.
   */
  get active(): boolean {
    return this.#hasCause || this.#isDamped;
  }

  /**
   * If renewals were interrupted repeatedly, the leadership or lock stays `suspect` until they have
   * succeeded for `calmMs`. Returns when that period ends, or undefined if no such period is
   * running or renewals are still unacknowledged.
   */
  get calmAtMs(): number | undefined {
    return this.#isDamped && !this.#hasCause ? this.#endedAtMs + this.#calmMs : undefined;
  }

  /**
   * Updates whether the leadership or lock is at risk (suspect). `hasCause` must be true while
   * renewals are not acknowledged.
   */
  refresh(hasCause: boolean, nowMs: number): void {
    if (hasCause && !this.#hasCause) this.#begin(nowMs);
    if (!hasCause && this.#hasCause) this.#endedAtMs = nowMs;
    this.#hasCause = hasCause;
    if (hasCause) return;
    if (nowMs - this.#endedAtMs >= this.#calmMs) this.#isDamped = false;
    this.#heldBackAtMs = this.#isDamped ? Math.min(this.#heldBackAtMs, nowMs) : Infinity;
    this.#isReported &&= this.#isDamped;
  }

  /** Says what is wrong with the renewals, once for each pause that lasts unusually long. */
  takeReport(ttlMs: number, nowMs: number): string | undefined {
    const sinceMs = this.#hasCause ? (this.#startedAtMs.at(-1) ?? nowMs) : this.#heldBackAtMs;
    const periodMs = this.#hasCause ? ttlMs : this.#calmMs;
    if (this.#isReported || nowMs - sinceMs < PERIODS_REPORTED * periodMs) return undefined;
    this.#isReported = true;
    return this.#hasCause
      ? `take half of its ttlMs of ${ttlMs} or more; raise ttlMs`
      : `are never stable for its calmMs of ${this.#calmMs}; lower or remove calmMs`;
  }

  #begin(nowMs: number): void {
    this.#startedAtMs = [...this.#startedAtMs.slice(1 - FLAPS), nowMs];
    const [first = nowMs] = this.#startedAtMs;
    const isOften = this.#startedAtMs.length === FLAPS && nowMs - first <= 2 * this.#calmMs;
    if (isOften) this.#isDamped = true;
  }
}
