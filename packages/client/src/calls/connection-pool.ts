import type { ErrorBody } from '@raftd/protocol';
import type { Connection } from './connection.js';

/** A client's connections. At most one direct connection per address takes new requests. */
export class ConnectionPool {
  readonly #byAddress = new Map<string, Connection>();
  readonly #all = new Set<Connection>();

  /** Every connection that has not closed, including the relayed and the retired ones. */
  get all(): readonly Connection[] {
    return [...this.#all];
  }

  /** The connection that takes new requests for this address. */
  at(address: string): Connection | undefined {
    return this.#byAddress.get(address);
  }

  /** Any direct connection that is ready for new requests. */
  anyReady(): Connection | undefined {
    return [...this.#byAddress.values()].find((connection) => connection.ready);
  }

  /** Adds a connection. Unless it is relayed, it takes the new requests for its address. */
  add(connection: Connection): void {
    if (connection.relayTo === undefined) this.#byAddress.set(connection.address, connection);
    this.#all.add(connection);
  }

  /** Stops giving new requests to the connection. Returns false if it took none. */
  unlist(connection: Connection): boolean {
    const { address } = connection;
    return this.at(address) === connection && this.#byAddress.delete(address);
  }

  /** Forgets a connection that has closed. */
  delete(connection: Connection): void {
    this.#all.delete(connection);
    this.unlist(connection);
  }

  close(error: ErrorBody): void {
    for (const connection of this.all) connection.close(error);
  }
}
