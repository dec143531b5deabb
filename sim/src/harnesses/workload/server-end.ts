import type { DecodedClientFrame, ErrorBody, ServerToClientFrame } from '@raftd/protocol';
import type { ClientConnection, ClientHandlers } from '@raftd/server';
import type { NodeListener } from '../storm/listeners.js';
import { END, type Streams, type Up } from './client-end.js';
import { bytesDown, carryDown, readUp } from './frames.js';
import type { Parcel } from './one-way.js';

/**
 * The size of the simulated kernel's send buffer. `bufferedBytes` counts only the unread data
 * beyond this size.
 */
const KERNEL_BYTES = 64 * 1024;

/** How long the client may take to confirm a close. The real transport uses the same value. */
const CLOSE_TIMEOUT_MS = 1_000;

export interface ServerEndOptions extends Streams {
  readonly listener: NodeListener;
  /** Called when the node's process exits. */
  readonly onDown: () => void;
}

/** The server's end of a client connection. */
export class ServerEnd implements ClientConnection {
  readonly #options: ServerEndOptions;
  readonly #cancelDown: () => void;
  #handlers: ClientHandlers | undefined;
  #state: 'open' | 'closing' | 'closed' = 'open';

  constructor(options: ServerEndOptions) {
    this.#options = options;
    this.#cancelDown = options.listener.onDown(() => {
      this.#state = 'closed';
      this.#options.up.discardReceived();
      options.onDown();
    });
  }

  get isClosed(): boolean {
    return this.#state === 'closed';
  }

  send(frame: ServerToClientFrame): void {
    if (this.#state === 'open') this.#send(frame);
  }

  bufferedBytes(): number {
    return Math.max(0, this.#options.down.unreadBytes - KERNEL_BYTES);
  }

  /** Sends the error. `onClose` runs once the client confirms or the close times out. */
  close(error: ErrorBody): void {
    if (this.#state !== 'open') return;
    this.#send({ type: 'goodbye', error });
    this.#options.down.send(END, 0);
    this.#state = 'closing';
    this.#options.listener.process.after(CLOSE_TIMEOUT_MS, () => this.#finish());
  }

  arrive(parcel: Parcel<Up>): void {
    const { up, listener } = this.#options;
    if (this.#state !== 'closed') up.receive(parcel, listener.process, (item) => this.#read(item));
  }

  /** Called when the connection breaks or the client has been silent for too long. */
  fail(): void {
    if (this.#state === 'closed') return;
    this.#options.up.discardReceived();
    this.#options.listener.process.deliver(() => this.#finish());
  }

  #send(frame: ServerToClientFrame): void {
    const { encoded, down } = this.#options;
    const carried = carryDown(encoded, frame);
    down.send(carried, bytesDown(carried));
  }

  #read(item: Up): void {
    if (this.#state === 'closed') return;
    if (item === END) {
      this.#finish();
      return;
    }
    if (this.#state === 'closing') return;
    if (item instanceof Uint8Array) this.#onDecoded(readUp(item));
    else if (item.type === 'requests') this.#handlers?.onRequests(item.requests);
    else this.#accept().onHello(item);
  }

  #onDecoded(frame: DecodedClientFrame): void {
    if (frame.type === 'client-hello') {
      this.#accept().onHello(frame);
      return;
    }
    if (frame.refused.length > 0) {
      const { requestId, error } = frame.refused[0] ?? {};
      throw new Error(`assertion failed: request ${requestId} is invalid: ${error?.message}`);
    }
    this.#handlers?.onRequests(frame.requests);
  }

  #accept(): ClientHandlers {
    this.#handlers ??= this.#options.listener.accept(this);
    return this.#handlers;
  }

  /** Calls `onClose` once, inside the process. */
  #finish(): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    this.#cancelDown();
    this.#handlers?.onClose();
    this.#options.onClosed();
  }
}
