/**
 * The connection counts as flapping if renewals are interrupted this many times in a short period.
 */
const FLAPS = 3;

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
  #hasCause = false;
  #isDamped = false;

  /** With a `calmMs` of 0, the grant stops being suspect as soon as a renewal is acknowledged. */
  constructor(calmMs: number) {
    this.#calmMs = calmMs;
  }

  /** Whether the grant was suspect at the last update. */
  get active(): boolean {
    return this.#hasCause || this.#isDamped;
  }

  /**
   * When a flapping grant stops being suspect if renewals stay stable. Undefined if the grant is
   * not flapping or renewals are still unacknowledged.
   */
  get calmAtMs(): number | undefined {
    return this.#isDamped && !this.#hasCause ? this.#endedAtMs + this.#calmMs : undefined;
  }

  /** Updates the state. Pass `hasCause` as true while renewals are not acknowledged. */
  refresh(hasCause: boolean, nowMs: number): void {
    if (hasCause && !this.#hasCause) this.#begin(nowMs);
    if (!hasCause && this.#hasCause) this.#endedAtMs = nowMs;
    this.#hasCause = hasCause;
    if (!hasCause && nowMs - this.#endedAtMs >= this.#calmMs) this.#isDamped = false;
  }

  #begin(nowMs: number): void {
    this.#startedAtMs = [...this.#startedAtMs.slice(1 - FLAPS), nowMs];
    const [first = nowMs] = this.#startedAtMs;
    const isOften = this.#startedAtMs.length === FLAPS && nowMs - first <= 2 * this.#calmMs;
    if (isOften) this.#isDamped = true;
  }
}
