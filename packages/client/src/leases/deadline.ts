import { invalidArgument } from '../base/errors.js';
import type { Instant } from '../time/instant.js';
import { elapsedMs } from '../time/timekeeper.js';

/** The assumed maximum drift rate of client and node clocks. */
export const CLOCK_RATE_BOUND = 0.01;

/** How long a lease is safely held after an acknowledged renewal was sent. */
export function holdMs(ttlMs: number): number {
  const marginMs = Math.max(20, 0.02 * ttlMs);
  return (ttlMs * (1 - CLOCK_RATE_BOUND)) / (1 + CLOCK_RATE_BOUND) - marginMs;
}

/**
 * The time allowed for stopping work. A holder's abort signal fires this long before its lease may
 * expire.
 */
export function stopBudgetMs(ttlMs: number): number {
  return Math.max(20, 0.1 * ttlMs);
}

/** How long work may continue after a renewal was sent, if no further renewal succeeds. */
export function workMs(ttlMs: number): number {
  return holdMs(ttlMs) - stopBudgetMs(ttlMs);
}

/**
 * Throws if a TTL or grace period is too short to allow any work. The cluster checks its own
 * configured limits.
 */
export function checkSpan(field: 'ttlMs' | 'graceMs', spanMs: number): void {
  if (Number.isSafeInteger(spanMs) && workMs(spanMs) > 0) return;
  if (typeof spanMs !== 'number')
    throw invalidArgument(field, `must be a number, but its type is ${typeof spanMs}`);
  const minimum = `the cluster's minimum (${field === 'ttlMs' ? 500 : 200} by default)`;
  throw invalidArgument(field, `must be a whole number of ms, at least ${minimum}; got ${spanMs}`);
}

/**
 * The client's deadline for a lease, counted from when the latest acknowledged renewal was sent.
 */
export class Deadline {
  readonly #ttlMs: number;
  /** When the latest acknowledged grant or renewal was sent. */
  #sent: Instant;

  /**
   * `sent` is when the first request for the lease was sent. The time of a retry would be too late,
   * because the cluster may have created the lease on the first attempt.
   */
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

  /** Extends the deadline for a renewal sent at `sent`. False if that is not newer. */
  acknowledge(sent: Instant): boolean {
    if (sent.monotonicMs <= this.#sent.monotonicMs) return false;
    this.#sent = sent;
    return true;
  }

  /** Time until the cluster may expire the lease. Negative once that has passed. */
  remainingMs(now: Instant): number {
    return holdMs(this.#ttlMs) - this.sinceAcknowledgedMs(now);
  }

  /**
   * Time until work under the lease must be told to stop. This is earlier than the lease can
   * expire, so that the work has time to end.
   */
  untilStopMs(now: Instant): number {
    return this.remainingMs(now) - stopBudgetMs(this.#ttlMs);
  }

  /** Time since the last acknowledged request to create or renew the lease was sent. */
  sinceAcknowledgedMs(now: Instant): number {
    return elapsedMs(this.#sent, now);
  }
}
