import { type ClientCommand, errorBody, type ErrorBody } from '@raftd/protocol';
import type { Logger, Ports, StateMachine } from '../ports.js';

/** With fewer leases, they are not the cause of a delay, and refusing more would not help. */
const LEASES_MIN = 1_000;

/** A command is late after a tenth of its lease's TTL, but not before this time. */
const LATE_MIN_MS = 250;

/** `delayRatio` covers one to two of these periods, so that every scrape interval is included. */
const PEAK_PERIOD_MS = 30_000;

const LATE: ErrorBody = errorBody(
  'OVERLOADED',
  'the cluster is too busy to renew more leases in time; try again later',
);

/** A proposed command that creates or renews leases. */
interface Pending {
  readonly index: number;
  readonly arrivedAtMs: number;
  /** Undefined if the command is not a renewal. */
  readonly renewedTtlMs: number | undefined;
}

/**
 * Refuses new leases while the leader is too slow for those that exist, so that overload fails the
 * newcomers and not the holders. It measures only the time within this node, because one client
 * that renews late must not lock out the others.
 */
export class LeaseAdmission {
  readonly #machine: Pick<StateMachine, 'leaseCount' | 'leaseTtlMs'>;
  readonly #log: Logger;
  /** In log order. */
  #pending: Pending[] = [];
  #refusesUntilMs = Number.NEGATIVE_INFINITY;
  #warnedAtMs = Number.NEGATIVE_INFINITY;
  #peaks = { period: 0, current: 0, previous: 0 };

  constructor({ machine, log }: Pick<Ports, 'machine' | 'log'>) {
    this.#machine = machine;
    this.#log = log;
  }

  /** The longest recent delay of a renewal, divided by the delay at which it is late. */
  delayRatio(nowMs: number): number {
    this.#rotatePeaks(nowMs);
    return Math.max(this.#peaks.current, this.#peaks.previous);
  }

  /** Returns OVERLOADED for a new lease if a renewal was late, or if this command would be. */
  refusal(command: ClientCommand, waitedMs: number, nowMs: number): ErrorBody | undefined {
    if (command.type !== 'lease-grant' && command.type !== 'acquire') return undefined;
    const leases = this.#machine.leaseCount;
    if (leases + this.#pending.length < LEASES_MIN) return undefined;
    const delayMs = Math.max(waitedMs, nowMs - (this.#pending[0]?.arrivedAtMs ?? nowMs));
    if (nowMs >= this.#refusesUntilMs && delayMs <= lateMs(command.ttlMs)) return undefined;
    if (nowMs - this.#warnedAtMs >= PEAK_PERIOD_MS) {
      this.#warnedAtMs = nowMs;
      this.#log.warn({ event: 'leases_refused', leases }, 'too busy; refusing new leases');
    }
    return LATE;
  }

  proposed(command: ClientCommand, index: number, arrivedAtMs: number): void {
    if (command.type === 'lease-grant' || command.type === 'acquire') {
      this.#pending.push({ index, arrivedAtMs, renewedTtlMs: undefined });
    } else if (command.type === 'lease-renew') {
      // One lease stands for the batch, because this runs for every renewal.
      const lease = command.renewals[0]?.lease;
      const renewedTtlMs = lease && this.#machine.leaseTtlMs(lease);
      this.#pending.push({ index, arrivedAtMs, renewedTtlMs });
    }
  }

  /** Measures the delay of the renewals up to `appliedIndex`. */
  settle(appliedIndex: number, nowMs: number): void {
    let count = 0;
    for (const { index, arrivedAtMs, renewedTtlMs } of this.#pending) {
      if (index > appliedIndex) break;
      count += 1;
      if (renewedTtlMs !== undefined) this.#measure(nowMs - arrivedAtMs, renewedTtlMs, nowMs);
    }
    if (count > 0) this.#pending.splice(0, count);
  }

  /** Forgets the pending commands. Called on losing leadership. */
  clear(): void {
    this.#pending = [];
  }

  #measure(delayMs: number, ttlMs: number, nowMs: number): void {
    const ratio = delayMs / lateMs(ttlMs);
    this.#rotatePeaks(nowMs);
    this.#peaks.current = Math.max(this.#peaks.current, ratio);
    // A third of the TTL includes the lease's next renewal, which shows whether the delay lasts.
    if (ratio > 1) this.#refusesUntilMs = Math.max(this.#refusesUntilMs, nowMs + ttlMs / 3);
  }

  #rotatePeaks(nowMs: number): void {
    const period = Math.floor(nowMs / PEAK_PERIOD_MS);
    const old = this.#peaks;
    if (period === old.period) return;
    this.#peaks = { period, current: 0, previous: period === old.period + 1 ? old.current : 0 };
  }
}

function lateMs(ttlMs: number): number {
  return Math.max(LATE_MIN_MS, ttlMs / 10);
}
