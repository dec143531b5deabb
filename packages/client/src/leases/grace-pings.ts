import type { Connection } from '../calls/connection.js';
import { timeoutAfterReading, type Cancel, type ClientPorts, timerDelayMs } from '../base/ports.js';
import type { HeldLease } from './held-lease.js';

/** How many pings are sent within the shortest grace period. */
const PINGS = 4;

export interface GracePingOptions {
  /** Renews the leases, because a connection that they were using has closed or is too slow. */
  renew(): void;
  /** The connection that the next renewal would use. */
  connection(): Connection | undefined;
  /** Tries another node if the current one has not answered for `silenceMs`. */
  suspect(silenceMs: number): void;
}

/**
 * Pings the connections of leases that have a grace period (`graceMs`), to confirm that they are
 * still open. Pings are not written to the Raft log.
 */
export class GracePings {
  readonly #ports: ClientPorts;
  readonly #options: GracePingOptions;
  readonly #leases = new Set<HeldLease>();
  #cancelTimer: Cancel | undefined;

  constructor(ports: ClientPorts, options: GracePingOptions) {
    this.#ports = ports;
    this.#options = options;
  }

  /** Pings the lease's connection regularly until the lease is lost. */
  add(lease: HeldLease): void {
    this.#leases.add(lease);
    lease.listen({ onLost: () => this.#remove(lease) });
    this.#ask();
  }

  close(): void {
    this.#leases.clear();
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  #remove(lease: HeldLease): void {
    this.#leases.delete(lease);
    if (this.#leases.size === 0) this.close();
  }

  /** Pings the leases' connections, renews if one is gone, and schedules the next round. */
  #ask(): void {
    this.#cancelTimer?.();
    const graces = [...this.#leases].flatMap(({ grace }) => grace ?? []);
    const shortestMs = Math.min(...graces.map(({ ms }) => ms));
    const again = (): void => this.#ask();
    const delayMs = timerDelayMs(shortestMs / PINGS);
    this.#cancelTimer = timeoutAfterReading(this.#ports.timers, delayMs, again, { ref: true });
    const connections = new Set(graces.flatMap((grace) => [...grace.connections]));
    let isGone = false;
    for (const connection of connections) {
      if (connection?.ready) connection.ping();
      else isGone = true;
    }
    this.#options.suspect(shortestMs / 2);
    if (isGone || this.#isBehindValues()) this.#options.renew();
  }

  /**
   * Whether a lease should move to the connection that is reserved for renewals, because a ping is
   * overdue on the connection that the lease uses now.
   */
  #isBehindValues(): boolean {
    const own = this.#options.connection();
    if (own?.isForRenewals !== true) return false;
    return [...this.#leases].some(
      ({ grace, untilPassedMs }) =>
        grace?.connections.has(own) === false && untilPassedMs < grace.ms * (1 - 1.5 / PINGS),
    );
  }
}
