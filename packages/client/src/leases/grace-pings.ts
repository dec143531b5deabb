import { afterReading, type Cancel, type ClientPorts, timerDelayMs } from '../ports.js';
import type { HeldLease } from './held-lease.js';

/** How many pings are sent within the shortest grace period. */
const PINGS = 4;

export interface GracePingOptions {
  /**
   * Renews the leases on another connection. Called when a connection they were using has closed.
   */
  renew(): void;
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

  #ask(): void {
    this.#cancelTimer?.();
    const graces = [...this.#leases].flatMap(({ grace }) => grace ?? []);
    const shortestMs = Math.min(...graces.map(({ ms }) => ms));
    const again = (): void => this.#ask();
    const delayMs = timerDelayMs(shortestMs / PINGS);
    this.#cancelTimer = afterReading(this.#ports.timers, delayMs, again, { ref: true });
    const connections = new Set(graces.flatMap((grace) => [...grace.connections]));
    let isGone = false;
    for (const connection of connections) {
      if (connection?.ready) connection.ping();
      else isGone = true;
    }
    this.#options.suspect(shortestMs / 2);
    if (isGone) this.#options.renew();
  }
}
