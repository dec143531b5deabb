import type { DialOptions, Wire } from '@raftd/client';
import {
  type ClientHello,
  type ClientRequest,
  type ClientToServerFrame,
  decodeClientFrame,
  type Decoded,
  type DecodedClientFrame,
  decodeServerFrame,
  DEFAULT_WIRE_LIMITS,
  encodeClientFrame,
  encodeServerFrame,
  errorBody,
  type ErrorBody,
  type Remote,
  type Reply,
  type ServerToClientFrame,
} from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';
import type { ClientConnection, ClientHandlers } from '@raftd/server';
import type { SimProcess } from '../../../kernel/process.js';
import type { OneWayStream, Segment, Reader } from './stream.js';

/** A simulated node that accepts client connections. */
export interface NodeListener {
  readonly node: NodeId;
  /** All input goes through `process.deliver`, so a frozen node answers only after it resumes. */
  readonly process: SimProcess;
  /** Accepts a new connection. This method and the returned handlers run inside the process. */
  accept(connection: ClientConnection): ClientHandlers;
  /** Calls back when the process exits. Returns a function that cancels this. */
  onDown(callback: () => void): () => void;
}

/** Looks up the listener for a connection attempt, if there is one. */
export interface Listeners {
  listenerAt(address: string): NodeListener | undefined;
}

/** Marks the end of the stream, like a TCP FIN. */
export const END = 'end';

export type UpstreamItem = Carried<ClientToServerFrame> | typeof END;
type DownstreamItem = Carried<ServerToClientFrame> | typeof END;

/** What the two ends of a connection share. */
export interface Streams {
  /** The stream from the client to the server. `down` is the opposite direction. */
  readonly up: OneWayStream<UpstreamItem>;
  readonly down: OneWayStream<DownstreamItem>;
  /** Whether frames are encoded as in production, and not passed as objects. */
  readonly encoded: boolean;
  /** Called when either end has closed. */
  readonly onClosed: () => void;
}

interface ClientEndOptions extends Streams, DialOptions {
  readonly reader: Reader;
  /** Called on a local close, which completes once the other side confirms it. */
  readonly onClosing: () => void;
}

/** The client's end of a connection. Models the transport's `dialClient`. */
export class ClientEnd implements Wire {
  readonly #options: ClientEndOptions;
  #state: 'open' | 'closing' | 'closed' = 'open';
  /** The error from the server's `goodbye` frame, which is reported when the stream ends. */
  #closeError: ErrorBody | undefined;

  constructor(options: ClientEndOptions) {
    this.#options = options;
  }

  get isClosed(): boolean {
    return this.#state === 'closed';
  }

  /** Sends the hello, after the few round trips that the TCP handshake and HTTP upgrade take. */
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

  /** Buffers a segment from the server until the client's process reads it. */
  arrive(segment: Segment<DownstreamItem>): void {
    const { down, reader } = this.#options;
    if (this.#state !== 'closed') down.receive(segment, reader, (item) => this.#read(item));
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
  kill(): void {
    this.#state = 'closed';
    this.#options.down.discardReceived();
  }

  #send(frame: ClientToServerFrame, extraMs: number): void {
    const { encoded, up } = this.#options;
    const carried = carryUp(encoded, frame);
    up.send(carried, bytesUp(carried), extraMs);
  }

  #read(item: DownstreamItem): void {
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
    else this.#closeError = frame.error;
  }

  #onEnd(): void {
    const { address } = this.#options;
    const end = errorBody('UNAVAILABLE', `${address} closed the connection`, { address });
    if (this.#state === 'closing') {
      this.closed();
      return;
    }
    this.#options.up.send(END, 0);
    this.#finish(this.#closeError ?? end);
  }

  #finish(error: ErrorBody): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    this.#options.handlers.onClose(error);
    this.#options.onClosed();
  }
}

/**
 * The size of the simulated kernel's send buffer. `bufferedBytes` counts only the unread data
 * beyond this size.
 */
const KERNEL_BYTES = 64 * 1024;

/** How long the client may take to confirm a close. The real transport uses the same value. */
const CLOSE_TIMEOUT_MS = 1_000;

interface ServerEndOptions extends Streams {
  readonly listener: NodeListener;
  readonly remote: Remote;
  /** Called when the node's process exits. */
  readonly onDown: () => void;
}

/** The server's end of a client connection. */
export class ServerEnd implements ClientConnection {
  readonly remote: Remote;
  readonly #options: ServerEndOptions;
  readonly #cancelOnDown: () => void;
  #handlers: ClientHandlers | undefined;
  #state: 'open' | 'closing' | 'closed' = 'open';

  constructor(options: ServerEndOptions) {
    this.remote = options.remote;
    this.#options = options;
    this.#cancelOnDown = options.listener.onDown(() => {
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

  /** Buffers a segment from the client until the node's process reads it. */
  arrive(segment: Segment<UpstreamItem>): void {
    const { up, listener } = this.#options;
    if (this.#state !== 'closed') up.receive(segment, listener.process, (item) => this.#read(item));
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

  #read(item: UpstreamItem): void {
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
    this.#cancelOnDown();
    this.#handlers?.onClose();
    this.#options.onClosed();
  }
}

/** A frame in flight: encoded bytes as in production, or the object itself. */
type Carried<Frame> = Frame | Uint8Array;

/**
 * Prepares a client's frame for sending. Unless frames are `encoded`, they are passed by reference,
 * which is faster.
 */
function carryUp(encoded: boolean, frame: ClientToServerFrame): Carried<ClientToServerFrame> {
  return encoded ? fitting(encodeClientFrame(frame)) : frame;
}

function carryDown(encoded: boolean, frame: ServerToClientFrame): Carried<ServerToClientFrame> {
  return encoded ? fitting(encodeServerFrame(frame)) : frame;
}

/** Decodes a client's frame. The network never corrupts frames, so a failure is a bug. */
function readUp(bytes: Uint8Array): DecodedClientFrame {
  return expectDecoded(decodeClientFrame(bytes, DEFAULT_WIRE_LIMITS));
}

function readDown(bytes: Uint8Array): ServerToClientFrame {
  return expectDecoded(decodeServerFrame(bytes, DEFAULT_WIRE_LIMITS));
}

/** The approximate size of a request or a small frame. */
const FRAME_BYTES = 64;
const ROW_BYTES = 96;

function bytesUp(carried: Carried<ClientToServerFrame>): number {
  if (carried instanceof Uint8Array) return carried.length;
  return carried.type === 'requests' ? carried.requests.length * ROW_BYTES : FRAME_BYTES;
}

function bytesDown(carried: Carried<ServerToClientFrame>): number {
  if (carried instanceof Uint8Array) return carried.length;
  let bytes = FRAME_BYTES;
  if (carried.type === 'replies') {
    for (const reply of carried.replies) bytes += replyBytes(reply);
  } else if (carried.type === 'events') {
    for (const { events } of carried.changes) bytes += events.length * ROW_BYTES;
  }
  return bytes;
}

function replyBytes({ body }: Reply): number {
  const isRange = body.type === 'query' && body.result.type === 'range';
  return isRange ? (1 + body.result.records.length) * ROW_BYTES : ROW_BYTES;
}

function fitting(bytes: Uint8Array): Uint8Array {
  const limit = DEFAULT_WIRE_LIMITS.frameBytesMax;
  if (bytes.length <= limit) return bytes;
  throw new Error(`assertion failed: a frame of ${bytes.length} bytes, the limit is ${limit}`);
}

function expectDecoded<Frame>(decoded: Decoded<Frame>): Frame {
  if (decoded.ok) return decoded.value;
  const { code, message } = decoded.error;
  throw new Error(`assertion failed: a frame cannot be read: ${code}: ${message}`);
}
