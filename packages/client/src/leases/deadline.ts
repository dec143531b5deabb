import { invalidArgument } from '../errors.js';
import { elapsedMs } from '../timekeeper.js';
import type { Instant } from '../instant.js';

/** The assumed maximum drift rate of client and node clocks. */
export const CLOCK_RATE_BOUND = 0.01;

/** How long a lease is safely held after an acknowledged renewal was sent. */
export function holdMs(ttlMs: number): number {
  const marginMs = Math.max(20, 0.02 * ttlMs);
  return (ttlMs * (1 - CLOCK_RATE_BOUND)) / (1 + CLOCK_RATE_BOUND) - marginMs;
}

/** The final part of `holdMs` that is reserved for stopping the work. */
export function stopBudgetMs(ttlMs: number): number {
  return Math.max(20, 0.1 * ttlMs);
}

/** The longest time for which one renewal allows work. */
export function workMs(ttlMs: number): number {
  return holdMs(ttlMs) - stopBudgetMs(ttlMs);
}

/** Refuses a duration that leaves no time for work. The cluster checks its configured range. */
export function checkSpan(field: 'ttlMs' | 'graceMs', spanMs: number): void {
  if (Number.isSafeInteger(spanMs) && workMs(spanMs) > 0) return;
  if (typeof spanMs !== 'number')
    throw invalidArgument(field, `must be a number, not a ${typeof spanMs}`);
  const minimum = `the cluster's minimum (${field === 'ttlMs' ? 500 : 200} by default)`;
  throw invalidArgument(field, `must be a whole number of ms, at least ${minimum}: got ${spanMs}`);
}

/** The local deadline of a lease. Only an acknowledged later attempt moves it. */
export class Deadline {
  readonly #ttlMs: number;
  #sent: Instant;

  /** `sent` is the grant's first attempt, because retries return that attempt's result. */
  constructor(ttlMs: number, sent: Instant) {
    this.#ttlMs = ttlMs;
    this.#sent = sent;
  }

  get sentAt(): Instant {
    return this.#sent;
  }

  get sentAtMs(): number {
    return this.#sent.monotonicMs;
  }

  acknowledge(sent: Instant): boolean {
    if (sent.monotonicMs <= this.#sent.monotonicMs) return false;
    this.#sent = sent;
    return true;
  }

  /** Time until the cluster may expire the lease. Negative once that has passed. */
  remainingMs(now: Instant): number {
    return holdMs(this.#ttlMs) - this.sinceAcknowledgedMs(now);
  }

  /** Time until work must stop. */
  untilStopMs(now: Instant): number {
    return this.remainingMs(now) - stopBudgetMs(this.#ttlMs);
  }

  /** Time since the last acknowledged attempt was sent. */
  sinceAcknowledgedMs(now: Instant): number {
    return elapsedMs(this.#sent, now);
  }
}
