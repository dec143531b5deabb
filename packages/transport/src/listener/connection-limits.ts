import type { Socket } from 'node:net';
import { errorBody, type ErrorBody } from '@raftd/protocol';
import { QueueSet } from '@raftd/queues';
import type { InboundLog } from './inbound-log.js';
import type { TransportSettings } from '../settings.js';

/** One TCP connection. */
interface Slot {
  readonly id: string;
  readonly socket: Socket;
  /** Set once the connection counts as a client. */
  client: { readonly user: string | undefined } | undefined;
}

/**
 * Counts the sockets of every protocol on a node's port. A socket counts as a client only after a
 * login. When the port is full, a new socket replaces the oldest one that is neither a client nor a
 * peer, so peers, health probes and administrators can always connect.
 */
export class ConnectionLimits {
  readonly #settings: TransportSettings;
  readonly #log: InboundLog;
  /** The open connections, by their socket addresses. */
  readonly #slots = new Map<string, Slot>();
  readonly #bySocket = new WeakMap<Socket, Slot>();
  /** The sockets that are neither clients nor peers, oldest first. */
  readonly #unidentified = new QueueSet<Slot>();
  /** Clients' connections for lease renewals. They use only the room that other clients leave. */
  readonly #forRenewals = new QueueSet<Slot>();
  readonly #countByUser = new Map<string, number>();
  #clients = 0;

  constructor(settings: TransportSettings, log: InboundLog) {
    this.#settings = settings;
    this.#log = log;
  }

  /** The number of sockets that count as clients, excluding connections for renewals. */
  get clients(): number {
    return this.#clients;
  }

  /** Counts a new TCP socket. Returns false if it had to be closed. */
  open(socket: Socket): boolean {
    const slot: Slot = { id: idOf(socket), socket, client: undefined };
    // An older socket with the same addresses was reset, but has not reported that yet.
    const stale = this.#slots.get(slot.id);
    if (stale !== undefined) this.#close(stale);
    this.#slots.set(slot.id, slot);
    this.#bySocket.set(socket, slot);
    this.#unidentified.add(slot);
    socket.once('close', () => this.#forget(slot));
    const limit = this.#settings.clientConnectionsMax + this.#settings.spareSockets;
    if (this.#slots.size > limit) {
      const [oldest = slot] = this.#unidentified;
      const reason = `closed the oldest socket without a login, at the limit of ${limit}`;
      this.#log.limited(undefined, oldest.socket.remoteAddress, reason);
      this.#close(oldest);
    }
    return !socket.destroyed;
  }

  /** Links a TLS socket to the TCP socket below it. Returns false if the TCP socket has closed. */
  secured(socket: Socket): boolean {
    const slot = this.#slots.get(idOf(socket));
    if (slot !== undefined) this.#bySocket.set(socket, slot);
    return slot !== undefined;
  }

  /** Returns an error if there is no room for any client, not even for an administrator. */
  refusal(socket: Socket): ErrorBody | undefined {
    return this.#refusal(socket, undefined, this.#settings.adminConnections, this.#clients);
  }

  /** Marks the socket as a peer's, so that it is not closed to make room for a new socket. */
  admitPeer(socket: Socket): void {
    const slot = this.#bySocket.get(socket);
    if (slot !== undefined) this.#unidentified.delete(slot);
  }

  /**
   * Counts the socket as a client of `user`, or returns an error if a limit is reached. A socket
   * that carries the requests of several users counts for the latest one. Without a user, only the
   * node's total applies.
   */
  admitClient(socket: Socket, user: string | undefined, isAdmin: boolean): ErrorBody | undefined {
    const slot = this.#bySocket.get(socket);
    if (slot === undefined || this.#slots.get(slot.id) !== slot) return undefined;
    if (slot.client !== undefined && slot.client.user === user) return undefined;
    const extra = isAdmin ? this.#settings.adminConnections : 0;
    const refusal = this.#refusal(socket, user, extra, this.#clients - (slot.client ? 1 : 0));
    if (refusal !== undefined) return refusal;
    this.#count(slot, -1);
    slot.client = { user };
    this.#count(slot, 1);
    this.#unidentified.delete(slot);
    const [oldest] = this.#forRenewals;
    if (oldest !== undefined && this.#room < 0) this.#close(oldest);
    return undefined;
  }

  /** Counts a client's connection for renewals, or returns an error if there is no room left. */
  admitRenewals(socket: Socket): ErrorBody | undefined {
    const slot = this.#bySocket.get(socket);
    if (slot === undefined || this.#slots.get(slot.id) !== slot) return undefined;
    if (this.#room <= 0)
      return errorBody('TOO_MANY_CONNECTIONS', 'no room for a second connection');
    this.#unidentified.delete(slot);
    this.#forRenewals.add(slot);
    return undefined;
  }

  /** How many more client connections fit under the limit. It may be negative. */
  get #room(): number {
    return this.#settings.clientConnectionsMax - this.#clients - this.#forRenewals.size;
  }

  #refusal(
    socket: Socket,
    user: string | undefined,
    extra: number,
    clients: number,
  ): ErrorBody | undefined {
    const { clientConnectionsMax, connectionsPerUserMax } = this.#settings;
    const own = user === undefined ? 0 : (this.#countByUser.get(user) ?? 0);
    const isFull = clients >= clientConnectionsMax + extra;
    if (!isFull && own < connectionsPerUserMax + extra) return undefined;
    const field = isFull ? 'connections' : 'connectionsPerUser';
    const limit = isFull ? clientConnectionsMax : connectionsPerUserMax;
    const message = `${field} is limited to ${limit}`;
    this.#log.limited(user || undefined, socket.remoteAddress, message);
    return errorBody('TOO_MANY_CONNECTIONS', message, { field, limit });
  }

  /** Adds `change` to the client totals of the node and of the slot's user, if it is a client. */
  #count({ client }: Slot, change: number): void {
    if (client === undefined) return;
    this.#clients += change;
    if (client.user === undefined) return;
    const count = (this.#countByUser.get(client.user) ?? 0) + change;
    if (count === 0) this.#countByUser.delete(client.user);
    else this.#countByUser.set(client.user, count);
  }

  #close(slot: Slot): void {
    this.#forget(slot);
    slot.socket.destroy();
  }

  #forget(slot: Slot): void {
    if (this.#slots.get(slot.id) !== slot) return;
    this.#slots.delete(slot.id);
    this.#unidentified.delete(slot);
    this.#forRenewals.delete(slot);
    this.#count(slot, -1);
  }
}

/** Identifies a connection. A TCP socket and the TLS socket on top of it have the same id. */
export function idOf({ localAddress, remoteAddress, remotePort }: Socket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}
