import type { Call } from '../calls/call.js';
import type { Connection } from '../calls/connection.js';
import { invalidArgument } from '../base/errors.js';
import type { Instant } from '../time/instant.js';
import { elapsedMs } from '../time/timekeeper.js';
import { checkSpan, holdMs, stopBudgetMs } from './deadline.js';

/** When and on which connection a request to create or renew a lease was sent. */
export type SendRecord = Pick<Call, 'firstSentAt' | 'sentOver'>;

/**
 * Throws INVALID_ARGUMENT if `graceMs` is out of range, or if the client uses `keepAlive:
 * 'worker'`.
 */
export function checkGrace(
  core: { readonly worker: object | undefined },
  graceMs: number,
  ttlMs: number,
): void {
  if (core.worker !== undefined) {
    // The keep-alive thread renews from its own client session, and the cluster turns off a lease's
    // grace period if a session other than its creator renews it.
    throw invalidArgument('graceMs', "cannot be combined with keepAlive: 'worker'");
  }
  checkSpan('graceMs', graceMs);
  if (graceMs < ttlMs) return;
  throw invalidArgument('graceMs', `must be below the TTL of ${ttlMs} ms, not ${graceMs}`);
}

/**
 * Computes the local deadline that `graceMs` adds to a lease. The cluster ends such a lease
 * `graceMs` after the connection that last renewed it closes. That connection may have carried the
 * last acknowledged renewal or any later one, because the client cannot tell which renewals were
 * applied. So the deadline counts from the last time when all of these connections were known to be
 * open.
 */
export class Grace {
  /** The length of the grace period (`graceMs`). */
  readonly ms: number;
  /** The last acknowledged renewal attempt and all later attempts. */
  #sendRecords: readonly { readonly attempt: number; readonly sending: SendRecord }[];

  /** `granted`: the call that granted the lease, which counts as attempt 0. */
  constructor(ms: number, granted: SendRecord) {
    this.ms = ms;
    this.#sendRecords = [{ attempt: 0, sending: granted }];
  }

  /**
   * Registers a renewal attempt, which may still be queued. It affects the lease deadline only once
   * it has been written to a connection.
   */
  sent(attempt: number, sending: SendRecord): void {
    this.#sendRecords = [...this.#sendRecords, { attempt, sending }];
  }

  /** Discards the renewal attempts that are older than this acknowledged one. */
  acknowledged(attempt: number): void {
    this.#sendRecords = this.#sendRecords.filter((one) => one.attempt >= attempt);
  }

  /**
   * The connections that must stay open to keep the lease. The set includes undefined if it is
   * unknown which connection carried one of the renewal attempts.
   */
  get connections(): ReadonlySet<Connection | undefined> {
    const sent = this.#sendRecords.filter(({ sending }) => sending.firstSentAt !== undefined);
    return new Set(sent.map(({ sending }) => sending.sentOver));
  }

  /** Time until the cluster may expire the lease. Negative once that has passed. */
  remainingMs(now: Instant): number {
    let sinceMs = 0;
    for (const { sending } of this.#sendRecords) {
      const openAt = lastKnownOpen(sending);
      if (openAt !== undefined) sinceMs = Math.max(sinceMs, elapsedMs(openAt, now));
    }
    return holdMs(this.ms) - sinceMs;
  }

  /** Time until work must stop. */
  untilStopMs(now: Instant): number {
    return this.remainingMs(now) - stopBudgetMs(this.ms);
  }
}

/**
 * The last time at which the connection that carried a renewal was known to be open. Undefined if
 * the renewal has not been sent.
 */
function lastKnownOpen({ firstSentAt, sentOver }: SendRecord): Instant | undefined {
  const answeredAt = sentOver?.answeredAt;
  if (firstSentAt === undefined || answeredAt === undefined) return firstSentAt;
  return answeredAt.monotonicMs > firstSentAt.monotonicMs ? answeredAt : firstSentAt;
}
