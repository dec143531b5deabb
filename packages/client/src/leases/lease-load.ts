import { type ClientCommand, RenewalCost } from '@raftd/protocol';
import type { CoreOptions } from '../core/core-options.js';
import type { ClientPorts } from '../base/ports.js';

/** The leases of all clients on one thread. */
interface Shared {
  readonly cost: RenewalCost;
  /** The sum of 1 / TTL over the leases that are held or have been requested. */
  ttlsPerMs: number;
  /** The part of `ttlsPerMs` that has been requested and not answered yet. */
  requestedPerMs: number;
}

type LeaseLimits = Pick<CoreOptions, 'renewals' | 'requestedLeases'>;

const QUEUED = 'new leases wait until earlier requests for leases are answered';

const shared = new WeakMap<object, Shared>();

/**
 * Decides whether this thread has the time to renew another lease. A lease counts from the moment
 * that it is requested. Otherwise all requests of a burst would be sent before any of them counted.
 */
export class LeaseLoad {
  /** The keep-alive thread's `unitRatio` from its last report, if there is such a thread. */
  remoteRatio = 0;
  readonly #ports: ClientPorts;
  readonly #shared: Shared;
  /** The limits on leases that have been requested but not granted yet. */
  readonly #burst: LeaseLimits['requestedLeases'];
  /** The TTL of each requested lease, by the id of its request. */
  readonly #requested = new Map<number, number>();
  /** The sum of 1 / TTL over this client's leases, including those on the keep-alive thread. */
  #own = 0;
  /** Whether it has been logged that requests wait, since `#requested` was last empty. */
  #hasWaited = false;

  constructor(ports: ClientPorts, { renewals, requestedLeases }: LeaseLimits) {
    const thread = ports.process ?? this;
    this.#ports = ports;
    this.#burst = requestedLeases;
    const cost = new RenewalCost(renewals);
    this.#shared = shared.get(thread) ?? { cost, ttlsPerMs: 0, requestedPerMs: 0 };
    shared.set(thread, this.#shared);
  }

  /** The measured cost of renewals per unit of `ttlsPerMs`, divided by the limit on that cost. */
  get unitRatio(): number {
    return this.#shared.cost.ratio(1, this.#ports.clock.monotonicMs());
  }

  /**
   * Whether this request for a lease must wait until one of the client's earlier ones is answered.
   */
  mustWait(requestId: number): boolean {
    if (this.#requested.size === 0) this.#hasWaited = false;
    if (this.#requested.size < this.#burst.min || this.#requested.has(requestId)) return false;
    if (this.#shared.requestedPerMs < this.#burst.perMsMax) return false;
    if (!this.#hasWaited) this.#ports.log.debug({ event: 'lease_requests_queued' }, QUEUED);
    this.#hasWaited = true;
    return true;
  }

  /**
   * Counts the lease of this request. Returns false instead if renewals already take too much
   * time.
   */
  reserve(requestId: number, command: ClientCommand): boolean {
    if (this.#requested.has(requestId) || !('ttlMs' in command)) return true;
    const ratio = Math.max(this.unitRatio * this.#shared.ttlsPerMs, this.remoteRatio * this.#own);
    if (ratio > 1) return false;
    this.#requested.set(requestId, command.ttlMs);
    this.#shared.requestedPerMs += 1 / command.ttlMs;
    this.change(command.ttlMs, 1);
    return true;
  }

  /** Undoes `reserve` for this request. */
  unreserve(requestId: number): void {
    const ttlMs = this.#requested.get(requestId);
    if (ttlMs === undefined) return;
    this.#requested.delete(requestId);
    this.#shared.requestedPerMs -= 1 / ttlMs;
    this.change(ttlMs, -1);
  }

  /** Adds a lease with this TTL to the renewal load, or removes one. */
  change(ttlMs: number, by: 1 | -1): void {
    this.#shared.ttlsPerMs += by / ttlMs;
    this.#own += by / ttlMs;
  }

  /** Like `change`, for a lease that the keep-alive thread renews. */
  changeRemote(ttlMs: number, by: 1 | -1): void {
    this.#own += by / ttlMs;
  }

  /** Runs and times one half of the renewal of `count` leases: the request or the reply. */
  timed(count: number, work: () => void): void {
    const { clock, stopwatch = clock } = this.#ports;
    const startedAtMs = stopwatch.monotonicMs();
    work();
    this.#shared.cost.add(stopwatch.monotonicMs() - startedAtMs, count / 2, clock.monotonicMs());
  }
}
