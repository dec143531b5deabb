/** A measurement counts half after this time. */
const HALF_LIFE_MS = 3_000;

/** A longer measurement includes a pause of the process, which says nothing about the load. */
const SAMPLE_MAX_MS = 100;

/** The time of fewer renewals is mostly the fixed cost of their requests. */
const RENEWALS_MIN = 1_000;

const costs = new WeakMap<object, RenewalCost>();

/**
 * Predicts the share of an event loop's time that its leases need. An average of the time already
 * spent would show a burst of new leases only after too many of them were granted.
 */
export class RenewalCost {
  #renewalsPerMs = 0;
  #spentMs = 0;
  #renewals = 0;
  #measuredAtMs = Number.NEGATIVE_INFINITY;

  /** Returns the instance that all clients of `process` share. */
  static of(process: object): RenewalCost {
    const cost = costs.get(process) ?? new RenewalCost();
    costs.set(process, cost);
    return cost;
  }

  get share(): number {
    return (this.#renewalsPerMs * this.#spentMs) / Math.max(this.#renewals, RENEWALS_MIN);
  }

  changeLeases(ttlMs: number, by: 1 | -1): void {
    this.#renewalsPerMs += (4 * by) / ttlMs;
  }

  add(spentMs: number, renewals: number, nowMs: number): void {
    const weight = 0.5 ** ((nowMs - this.#measuredAtMs) / HALF_LIFE_MS);
    this.#spentMs = weight * this.#spentMs + Math.min(spentMs, SAMPLE_MAX_MS);
    this.#renewals = weight * this.#renewals + renewals;
    this.#measuredAtMs = nowMs;
  }
}
