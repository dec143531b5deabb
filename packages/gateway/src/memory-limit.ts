import type { Socket } from 'node:net';
import type { Logger } from '@raftd/protocol';

/** The estimated memory use of one open call. */
export const CALL_BYTES: number = 8 * 1024;

/** The estimated memory overhead of one buffer or record. */
export const ITEM_BYTES = 256;

/**
 * Once the limit is exceeded, connections are closed until usage falls to this fraction of it. The
 * margin avoids closing a connection for every new call.
 */
const TARGET_FRACTION = 0.75;

/** The memory that the calls of one connection use. */
export interface ConnectionMemory {
  readonly socket: Socket;
  /** The user of the most recently authenticated call on this connection. */
  user: string | undefined;
  bytes: number;
}

/**
 * Limits the total memory of open calls, including their requests and unsent responses. When the
 * limit is exceeded, it closes the largest connections of the user who uses the most memory. Ending
 * a call is not enough, because unsent data is freed only when its socket closes.
 */
export class MemoryLimit {
  readonly #bytesMax: number;
  readonly #log: Logger;
  readonly #connections = new Map<Socket, ConnectionMemory>();
  #bytes = 0;

  constructor(bytesMax: number, log: Logger) {
    this.#bytesMax = bytesMax;
    this.#log = log;
  }

  /** Whether more than a quarter of the limit is in use. */
  get isLow(): boolean {
    return this.#bytes > this.#bytesMax / 4;
  }

  /** Starts tracking the memory of a new call on this socket. */
  open(socket: Socket): CallMemory {
    return new CallMemory(this, this.#connections.get(socket) ?? this.#track(socket));
  }

  /** Adds `bytes`, which may be negative, and closes connections if the limit is then exceeded. */
  add(connection: ConnectionMemory, bytes: number): void {
    if (connection.socket.destroyed) return;
    connection.bytes += bytes;
    this.#bytes += bytes;
    if (this.#bytes > this.#bytesMax) this.#closeLargest();
  }

  #track(socket: Socket): ConnectionMemory {
    const connection = { socket, user: undefined, bytes: 0 };
    if (socket.destroyed) return connection;
    this.#connections.set(socket, connection);
    socket.once('close', () => this.#forget(connection));
    return connection;
  }

  #forget({ socket, bytes }: ConnectionMemory): void {
    if (this.#connections.delete(socket)) this.#bytes -= bytes;
  }

  #closeLargest(): void {
    // Rank each connection by its memory plus that of the same user's smaller connections. The
    // highest rank then goes to the largest connection of the user that uses the most memory.
    const totals = new Map<string | undefined, number>();
    const ranked = [...this.#connections.values()]
      .sort((a, b) => a.bytes - b.bytes)
      .map((connection) => {
        const rank = (totals.get(connection.user) ?? 0) + connection.bytes;
        totals.set(connection.user, rank);
        return { connection, rank };
      })
      .sort((a, b) => b.rank - a.rank);
    const first = ranked[0]?.connection;
    const largest = { user: first?.user, address: first?.socket.remoteAddress };
    let count = 0;
    for (const { connection } of ranked) {
      if (this.#bytes <= this.#bytesMax * TARGET_FRACTION) break;
      this.#forget(connection);
      connection.socket.destroy();
      count += 1;
    }
    this.#log.warn(
      { event: 'gateway_memory_exceeded', ...largest, count, limit: this.#bytesMax },
      'closed the HTTP and gRPC connections that held the most memory',
    );
  }
}

/** Counts the memory that one HTTP or gRPC call uses against the gateway's memory limit. */
export class CallMemory {
  readonly connection: ConnectionMemory;
  readonly #limit: MemoryLimit;
  #bytes = 0;
  #isReleased = false;

  constructor(limit: MemoryLimit, connection: ConnectionMemory) {
    this.#limit = limit;
    this.connection = connection;
  }

  /** Whether the connection is closed. If so, no response needs to be built. */
  get isClosed(): boolean {
    return this.connection.socket.destroyed;
  }

  /** Whether the gateway is low on memory. If so, this call should buffer less. */
  get isLow(): boolean {
    return this.#limit.isLow;
  }

  /**
   * Adds `bytes`, which may be negative, to this call's memory use. If the total then exceeds the
   * gateway's limit, connections are closed, possibly including this call's.
   */
  add(bytes: number): void {
    if (this.#isReleased) return;
    this.#bytes += bytes;
    this.#limit.add(this.connection, bytes);
  }

  /** Stops counting this call's memory. Later calls of `add` are ignored. */
  release(): void {
    this.add(-this.#bytes);
    this.#isReleased = true;
  }
}
