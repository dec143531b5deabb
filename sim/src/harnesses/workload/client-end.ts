import type { DialOptions, Wire } from '@raftd/client';
import {
  type ClientHello,
  type ClientRequest,
  type ClientToServerFrame,
  type ErrorBody,
  errorBody,
  type ServerToClientFrame,
} from '@raftd/protocol';
import { bytesUp, type Carried, carryUp, readDown } from './frames.js';
import type { OneWay, Parcel, Reader } from './one-way.js';

/** Marks the end of the stream, like a TCP FIN. */
export const END = 'end';

export type Up = Carried<ClientToServerFrame> | typeof END;
export type Down = Carried<ServerToClientFrame> | typeof END;

/** What the two ends of a connection share. */
export interface Streams {
  readonly up: OneWay<Up>;
  readonly down: OneWay<Down>;
  readonly encoded: boolean;
  /** Called when either end has closed. */
  readonly onClosed: () => void;
}

export interface ClientEndOptions extends Streams, DialOptions {
  readonly reader: Reader;
  /** Called on a local close, which completes once the other side confirms it. */
  readonly onClosing: () => void;
}

/** The client's end of a connection. Models the transport's `dialClient`. */
export class ClientEnd implements Wire {
  readonly #options: ClientEndOptions;
  #state: 'open' | 'closing' | 'closed' = 'open';
  #goodbye: ErrorBody | undefined;

  constructor(options: ClientEndOptions) {
    this.#options = options;
  }

  get isClosed(): boolean {
    return this.#state === 'closed';
  }

  /** The TCP handshake and HTTP upgrade delay the hello by a few round trips. */
  open(hello: ClientHello, extraMs: number): void {
    this.#send(hello, extraMs);
  }

  send(requests: readonly ClientRequest[]): void {
    if (this.#state === 'open') this.#send({ type: 'requests', requests }, 0);
  }

  close(): void {
    if (this.#state !== 'open') return;
    this.#state = 'closing';
    this.#options.up.send(END, 0);
    this.#options.onClosing();
  }

  /** Called when the server confirms a close, or when the wait for it times out. */
  closed(): void {
    this.#finish(errorBody('CLIENT_CLOSED', 'the connection was closed by this side'));
  }

  arrive(parcel: Parcel<Down>): void {
    const { down, reader } = this.#options;
    if (this.#state !== 'closed') down.receive(parcel, reader, (item) => this.#read(item));
  }

  /** Simulates a connection reset, which discards unread replies. */
  fail(reason: string): void {
    if (this.#state === 'closed') return;
    this.#options.down.discardReceived();
    const { address, reader } = this.#options;
    const message = `${address} cannot be reached: ${reason}`;
    const error = errorBody('UNAVAILABLE', message, { address, reason });
    reader.deliver(() => this.#finish(error));
  }

  /** Called when the process is killed. No handler runs afterwards. */
  vanish(): void {
    this.#state = 'closed';
    this.#options.down.discardReceived();
  }

  #send(frame: ClientToServerFrame, extraMs: number): void {
    const { encoded, up } = this.#options;
    const carried = carryUp(encoded, frame);
    up.send(carried, bytesUp(carried), extraMs);
  }

  #read(item: Down): void {
    if (this.#state === 'closed') return;
    if (item === END) this.#onEnd();
    else if (this.#state === 'open')
      this.#onFrame(item instanceof Uint8Array ? readDown(item) : item);
  }

  #onFrame(frame: ServerToClientFrame): void {
    const { handlers } = this.#options;
    if (frame.type === 'welcome') handlers.onWelcome(frame);
    else if (frame.type === 'replies') handlers.onReplies(frame.replies);
    else if (frame.type === 'events') handlers.onEvents(frame);
    else if (frame.type === 'watch-ended') handlers.onWatchEnded(frame);
    else this.#goodbye = frame.error;
  }

  #onEnd(): void {
    const { address } = this.#options;
    const end = errorBody('UNAVAILABLE', `${address} closed the connection`, { address });
    if (this.#state === 'closing') {
      this.closed();
      return;
    }
    this.#options.up.send(END, 0);
    this.#finish(this.#goodbye ?? end);
  }

  #finish(error: ErrorBody): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    this.#options.handlers.onClose(error);
    this.#options.onClosed();
  }
}
