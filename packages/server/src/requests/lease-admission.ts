import {
  type ClientCommand,
  createsLease,
  errorBody,
  type ErrorBody,
  RenewalCost,
  type RenewalLimit,
} from '@raftd/protocol';
import type { Ports } from '../ports.js';

/**
 * The share of time that applying renewals may take. It is low, because receiving, replicating and
 * answering them takes several times as long as applying them, and after a failover all renewals
 * are repeated at once.
 */
const LIMIT: RenewalLimit = { shareMax: 0.07 };

const WARN_EVERY_MS = 30_000;

const TOO_COSTLY: ErrorBody = errorBody(
  'OVERLOADED',
  'the cluster is too busy to renew more leases in time: try again later, or use longer TTLs',
  { field: 'renewalShare' },
);

/**
 * Refuses new leases while those that exist take too much of the node's time, so that overload
 * fails requests for new leases and does not expire existing ones.
 */
export class LeaseAdmission {
  readonly #ports: Pick<Ports, 'machine' | 'log'>;
  readonly #cost: RenewalCost;
  #warnedAtMs = Number.NEGATIVE_INFINITY;

  constructor(ports: Pick<Ports, 'machine' | 'log'>, limit: RenewalLimit = LIMIT) {
    this.#ports = ports;
    this.#cost = new RenewalCost(limit);
  }

  /** The share of time that renewals need, divided by its limit. */
  loadRatio(nowMs: number): number {
    return this.#cost.ratio(this.#ports.machine.ttlsPerMs, nowMs);
  }

  /** Returns an error if the command creates a lease while `loadRatio` is above 1. */
  refusal(command: ClientCommand, nowMs: number): ErrorBody | undefined {
    if (!createsLease(command) || this.loadRatio(nowMs) <= 1) return undefined;
    if (nowMs - this.#warnedAtMs >= WARN_EVERY_MS) {
      this.#warnedAtMs = nowMs;
      const { log, machine } = this.#ports;
      const fields = { event: 'leases_refused', leases: machine.leaseCount };
      log.warn(fields, 'too busy; refusing new leases');
    }
    return TOO_COSTLY;
  }

  /**
   * Counts the time that renewals took to apply. Followers count it too, because one of them may
   * become the leader.
   */
  renewed(renewals: number, spentMs: number, nowMs: number): void {
    this.#cost.add(spentMs, renewals, nowMs);
  }
}
