import type { Clock } from '../base/ports.js';
import type { Connection } from './connection.js';
import type { NodeId } from './endpoints.js';

/** The minimum time between two attempts to connect to a node. */
const REDIAL_MS = 2_000;

/**
 * Gives lease renewals a connection of their own, because a renewal cannot overtake data that is
 * already written to a socket. A renewal connection is opened only if the main connection carries
 * large requests, and renewals use the main one while the renewal connection is not ready. A
 * renewal connection to a former leader stays open only while the grace period of a lease depends
 * on it.
 */
export class RenewalConnections {
  readonly #clock: Clock;
  readonly #open: (address: string, node: NodeId) => Connection;
  readonly #hasGrace: (connection: Connection) => boolean;
  readonly #byNode = new Map<NodeId, Connection>();
  /** The connection that renewals use at present. */
  #current: Connection | undefined;

  constructor(
    clock: Clock,
    open: (address: string, node: NodeId) => Connection,
    hasGrace: (connection: Connection) => boolean,
  ) {
    this.#clock = clock;
    this.#open = open;
    this.#hasGrace = hasGrace;
  }

  /**
   * The renewal connection to `leader`, if it is ready. It stays in use while the client has no
   * `main` connection, because large values can make the main connection look silent.
   */
  to(leader: NodeId | undefined, main: Connection | undefined): Connection | undefined {
    if (leader === undefined) return undefined;
    const known = this.#byNode.get(leader);
    const isMainToLeader = main?.welcome?.nodeId === leader;
    if (isMainToLeader) this.#retireAllBut(known);
    if (known !== undefined && !known.closed && !known.retired) {
      if (isMainToLeader && known.ready) this.#current = known;
      return known === this.#current ? known : undefined;
    }
    const ageMs = this.#clock.monotonicMs() - (known?.startedAtMs ?? Number.NEGATIVE_INFINITY);
    if (isMainToLeader && main.carriesValues && ageMs >= REDIAL_MS) {
      this.#byNode.set(leader, this.#open(main.address, leader));
    }
    return undefined;
  }

  #retireAllBut(kept: Connection | undefined): void {
    for (const one of this.#byNode.values())
      if (one !== kept && !one.retired && !this.#hasGrace(one)) one.retire();
  }

  /** Stops using a renewal connection until the main connection has reached its node again. */
  refusedBy(connection: Connection): void {
    if (connection === this.#current) this.#current = undefined;
  }

  /** Returns to an abandoned connection that was only slow, unless a newer one is ready. */
  committedLate(connection: Connection): void {
    const { relayTo, ready } = connection;
    const newer = relayTo && this.#byNode.get(relayTo);
    if (relayTo === undefined || !ready || (newer?.ready === true && !newer.retired)) return;
    if (newer !== connection) newer?.retire();
    connection.reinstate();
    this.#byNode.set(relayTo, connection);
    this.#current = connection;
  }
}
