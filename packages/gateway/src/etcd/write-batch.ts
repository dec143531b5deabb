import type { Socket } from 'node:net';

/** The longest time that output is held back. */
const HOLD_MS = 1_000;
/** Larger output is written at once, because a system call is then a small part of its cost. */
const HELD_BYTES_MAX = 16 * 1024;

/**
 * The acknowledgement of the PING with which Go's gRPC client measures the bandwidth. That PING has
 * fixed data and no time limit. Other PINGs, such as keep-alives, are answered at once.
 */
const BANDWIDTH_ACK = Buffer.of(0, 0, 8, 6, 1, 0, 0, 0, 0, 2, 4, 16, 16, 9, 14, 7, 7);

/**
 * Joins a connection's HTTP/2 output into fewer socket writes, which are the largest cost of a
 * small call. Node.js writes a response and its trailers separately, and Go's client sends a PING
 * after each response. Each piece of output must consist of whole frames.
 */
export class WriteBatch {
  readonly #socket: Pick<Socket, 'write'>;
  /** A response that waits for its trailers. */
  #response: Buffer | undefined;
  /** Whether `BANDWIDTH_ACK` waits for the next output. */
  #owesAck = false;
  /** The message that was passed to `expectTrailers`. The next `write` clears it. */
  #last: Buffer | undefined;
  /** Flushes output that has been held for `HOLD_MS`. */
  #timer: NodeJS.Timeout | undefined;

  constructor(socket: Pick<Socket, 'write'>) {
    this.#socket = socket;
  }

  /** Says that this message is being sent, and that its call's trailers will follow. */
  expectTrailers(message: Buffer): void {
    this.#last = message.length <= HELD_BYTES_MAX ? message : undefined;
  }

  /** Says that a stream has closed. If it was reset, its trailers will not follow. */
  streamClosed(): void {
    if (this.#response !== undefined) this.flush();
  }

  /** Calls `done` when the bytes are held or written. `bytes` must not change afterwards. */
  write(bytes: Buffer, done: () => void): void {
    const last = this.#last;
    this.#last = undefined;
    // Hold only a whole message. The rest of one may be waiting for the client's flow control.
    const isResponse =
      last !== undefined &&
      bytes.length <= HELD_BYTES_MAX &&
      last.equals(bytes.subarray(-last.length));
    if (this.#response !== undefined) return this.flush(bytes, done);
    if (isResponse) this.#response = bytes;
    else if (!this.#owesAck && bytes.length === BANDWIDTH_ACK.length && bytes.equals(BANDWIDTH_ACK))
      this.#owesAck = true;
    else return this.flush(bytes, done);
    this.#timer = this.#timer?.refresh() ?? setTimeout(() => this.flush(), HOLD_MS).unref();
    done();
  }

  /** Writes what is held, and `bytes`. A failed write closes the socket. */
  flush(bytes?: Buffer, done?: () => void): void {
    // The acknowledgement goes last, because data that arrives before it causes no new PING.
    const ack = this.#owesAck ? BANDWIDTH_ACK : undefined;
    const parts = [this.#response, bytes, ack].filter((part) => part !== undefined);
    this.#response = undefined;
    this.#owesAck = false;
    const all = parts.length > 1 ? Buffer.concat(parts) : parts[0];
    if (all !== undefined) this.#socket.write(all, done && (() => done()));
  }
}
