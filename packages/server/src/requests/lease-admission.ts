import {
  type ClientCommand,
  type CommandResult,
  errorBody,
  type ErrorBody,
  lateMs,
} from '@raftd/protocol';
import type { Logger, Ports, StateMachine } from '../ports.js';
import { RenewalTime } from './renewal-time.js';

/** With fewer leases, they are not the cause of a delay, and refusing more would not help. */
const LEASES_MIN = 1_000;

/**
 * The most time that applying renewals may take. Receiving, replicating and answering them takes
 * several times as much, and after a failover all of them are repeated at once.
 */
const RENEWAL_SHARE_MAX = 0.07;

const JUDGED_TTL_MAX_MS = 10_000;

/** `loadRatio` covers one to two of these periods, so that every scrape interval is included. */
const PEAK_PERIOD_MS = 30_000;

const LATE: ErrorBody = errorBody(
  'OVERLOADED',
  'the cluster is too busy to renew more leases in time: try again later, or use longer TTLs',
);

type Renewed = Extract<CommandResult, { type: 'lease-renew' }>;

/** A proposed command that creates or renews leases. */
interface Pending {
  readonly index: number;
  readonly arrivedAtMs: number;
  /** Undefined if the command is not a renewal. */
  readonly renewedTtlMs: number | undefined;
}

/**
 * Refuses new leases while those that exist take too much of the leader's time or are renewed late,
 * so that overload fails the newcomers and not the holders. The delay alone would warn too late,
 * because it stays low until the CPU is saturated. Only the time within this node is measured,
 * because one client that renews late must not lock out the others.
 */
export class LeaseAdmission {
  readonly #machine: Pick<StateMachine, 'leaseCount' | 'leaseTtlMs' | 'clusterTimeMs'>;
  readonly #renewalTime = new RenewalTime();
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

  /** The highest recent delay or share of time of renewals, each divided by its limit. */
  loadRatio(nowMs: number): number {
    this.#rotatePeaks(nowMs);
    return Math.max(this.#peaks.current, this.#peaks.previous);
  }

  /** Returns OVERLOADED for a new lease if renewals passed a limit, or if it would be late. */
  refusal(command: ClientCommand, waitedMs: number, nowMs: number): ErrorBody | undefined {
    if (command.type !== 'lease-grant' && command.type !== 'acquire') return undefined;
    const leases = this.#machine.leaseCount;
    if (leases + this.#pending.length < LEASES_MIN) return undefined;
    const delayMs = Math.max(waitedMs, nowMs - (this.#pending[0]?.arrivedAtMs ?? nowMs));
    const isBusy =
      nowMs < this.#refusesUntilMs ||
      this.#renewalTime.share(this.#machine.clusterTimeMs) > RENEWAL_SHARE_MAX;
    if (!isBusy && delayMs <= lateMs(command.ttlMs)) return undefined;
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

  /** Counts the time that a renewal took to apply. Followers do too, because they may lead next. */
  renewed({ renewals }: Renewed, startedAtMs: number, nowMs: number): void {
    const renewal = renewals.find((one) => one.outcome === 'renewed');
    if (renewal === undefined) return;
    const { clusterTimeMs } = this.#machine;
    this.#renewalTime.add(nowMs - startedAtMs, renewal.ttlMs, clusterTimeMs);
    const share = this.#renewalTime.share(clusterTimeMs);
    // The share may come from other leases, so a long TTL must not prolong the refusals.
    this.#judge(share / RENEWAL_SHARE_MAX, Math.min(renewal.ttlMs, JUDGED_TTL_MAX_MS), nowMs);
  }

  /** Measures the delay of the renewals up to `appliedIndex`. */
  settle(appliedIndex: number, nowMs: number): void {
    let count = 0;
    for (const { index, arrivedAtMs, renewedTtlMs } of this.#pending) {
      if (index > appliedIndex) break;
      count += 1;
      if (renewedTtlMs === undefined) continue;
      this.#judge((nowMs - arrivedAtMs) / lateMs(renewedTtlMs), renewedTtlMs, nowMs);
    }
    if (count > 0) this.#pending.splice(0, count);
  }

  /** Forgets the pending commands. Called on losing leadership. */
  clear(): void {
    this.#pending = [];
  }

  #judge(ratio: number, ttlMs: number, nowMs: number): void {
    this.#rotatePeaks(nowMs);
    this.#peaks.current = Math.max(this.#peaks.current, ratio);
    // A third of the TTL includes the lease's next renewal, which shows whether the load lasts.
    if (ratio > 1) this.#refusesUntilMs = Math.max(this.#refusesUntilMs, nowMs + ttlMs / 3);
  }

  #rotatePeaks(nowMs: number): void {
    const period = Math.floor(nowMs / PEAK_PERIOD_MS);
    const old = this.#peaks;
    if (period === old.period) return;
    this.#peaks = { period, current: 0, previous: period === old.period + 1 ? old.current : 0 };
  }
}
