import type { ServerHttp2Stream } from 'node:http2';
import type { Socket } from 'node:net';
import { Metadata, type ServerInterceptingCallInterface } from '@grpc/grpc-js';
import type { Presented } from '@raftd/transport';
import type { BackendPool } from '../backend-pool.js';
import { CALL_BYTES, type CallMemory, ITEM_BYTES } from '../memory-limit.js';
import { dispatch, type Incoming } from './dispatch.js';
import { EtcdError } from './errors.js';
import type { Method } from './methods.js';
import { decode, encode } from './schema.js';

export interface GrpcConnection extends Omit<Presented, 'authorization'> {
  readonly socket: Socket;
}

/**
 * Private fields of a grpc-js call, needed to detect incomplete and compressed messages. The
 * grpc-js version is pinned, and the tests of the memory limit fail if these fields change.
 */
interface LibraryCall extends ServerInterceptingCallInterface {
  readonly stream: ServerHttp2Stream;
  readonly incomingEncoding: string;
}

/** HTTP/2 lets a client send this much to a stream that is not being read. */
const WINDOW_BYTES = 64 * 1024;

const OK = { code: 0, details: '' };

/** Tells clients not to compress their requests. By default, grpc-js advertises compression. */
const RESPONSE_METADATA = new Metadata();
RESPONSE_METADATA.set('grpc-accept-encoding', 'identity');

/**
 * One gRPC call. It reads no input until `dispatch` asks for a request, and counts its buffers
 * towards the gateway's memory limit.
 */
export class GrpcCall implements Incoming {
  readonly isDuplex = true;
  readonly memory: CallMemory;
  unsentBytes = 0;
  readonly #pool: BackendPool;
  readonly #method: Method;
  readonly #connection: GrpcConnection;
  readonly #call: LibraryCall;
  readonly #messages: Buffer[] = [];
  #queuedBytes = 0;
  #incompleteBytes = 0;
  #lastRead: ArrayBufferLike | undefined;
  #isPaused = false;
  #hasAllRequests = false;
  #isEnded = false;
  /**
   * How many of the call's two parts, the handler and the HTTP/2 stream, have not finished. At 0,
   * the call's memory is released.
   */
  #openParts = 2;
  #ended: AbortController | undefined;
  #onInput: (() => void) | undefined;
  #drained: Promise<void> | undefined;
  #onDrained: (() => void) | undefined;

  constructor(
    pool: BackendPool,
    method: Method,
    connection: GrpcConnection,
    call: ServerInterceptingCallInterface,
  ) {
    this.#pool = pool;
    this.#method = method;
    this.#connection = connection;
    this.#call = call as LibraryCall;
    this.memory = pool.memory.open(connection.socket);
  }

  onReceiveMetadata(metadata: Metadata): void {
    const { stream, incomingEncoding } = this.#call;
    stream.on('data', (chunk: Buffer) => this.#onData(chunk)).on('close', () => this.#closePart());
    this.memory.add(CALL_BYTES + String(this.#call.getHost()).length + metadataBytes(metadata));
    this.#pause();
    if (incomingEncoding !== 'identity') {
      // Refuse compression, because a small message could expand to megabytes before it is counted
      // towards the memory limit.
      const text = `grpc: Decompressor is not installed for grpc-encoding "${incomingEncoding}"`;
      return this.#end(undefined, new EtcdError('Unimplemented', text));
    }
    const { address, certificate } = this.#connection;
    const token = metadata.get('token')[0] ?? metadata.get('authorization')[0];
    const presented = { address, certificate, authorization: token?.toString() };
    const requiresLeader = metadata.get('hasleader')[0] === 'true';
    dispatch(this.#pool, this.#method, this, presented, requiresLeader).then(
      (response) => this.#end(response),
      (error: EtcdError) => this.#end(undefined, error),
    );
  }

  onReceiveMessage(message: Buffer): void {
    const bytes = ITEM_BYTES + message.length;
    this.memory.add(bytes - this.#incompleteBytes);
    this.#incompleteBytes = 0;
    this.#lastRead = undefined;
    this.#queuedBytes += bytes;
    this.#messages.push(message);
    const isStream = this.#method.kind === 'stream';
    const isFull = isStream ? this.#queuedBytes > WINDOW_BYTES : this.#messages.length > 1;
    if (isStream || isFull) this.#onInput?.();
    if (isFull) this.#pause();
    else this.#call.startRead();
  }

  onReceiveHalfClose(): void {
    this.#hasAllRequests = true;
    this.#onInput?.();
  }

  /**
   * Aborts the call's signal and wakes any code that waits for a request or for `drained()`.
   * grpc-js also calls this method when a call ends normally.
   */
  onCancel(): void {
    this.#isEnded = true;
    this.#ended?.abort();
    this.#onInput?.();
    this.#onDrained?.();
  }

  readonly signal = (): AbortSignal => {
    this.#ended ??= new AbortController();
    if (this.#isEnded) this.#ended.abort();
    return this.#ended.signal;
  };

  async request(): Promise<object> {
    await this.#input();
    if (this.#isEnded) this.signal().throwIfAborted();
    if (this.#messages.length === 1) return this.#decode(this.#messages.pop() as Buffer);
    throw new EtcdError('Unimplemented', 'raftd: this call takes exactly one request');
  }

  /**
   * Returns the stream of requests. Reading starts now instead of at the first iteration, because a
   * paused stream counts as a full HTTP/2 flow control window against the memory limit.
   */
  requests(): AsyncIterable<object> {
    this.#resume();
    return this.#decodeAll();
  }

  send(message: object): boolean {
    if (this.#isEnded || this.memory.isClosed) return true;
    const encoded = this.#encode(message);
    if (encoded === undefined) return true;
    const bytes = ITEM_BYTES + encoded.length;
    this.unsentBytes += bytes;
    this.#call.sendMetadata(RESPONSE_METADATA);
    this.#call.sendMessage(encoded, () => {
      this.unsentBytes -= bytes;
      this.memory.add(-bytes);
      if (this.unsentBytes > 0) return;
      this.#drained = undefined;
      this.#onDrained?.();
    });
    this.memory.add(bytes);
    return this.unsentBytes <= WINDOW_BYTES;
  }

  drained(): Promise<void> {
    if (this.#isEnded || this.unsentBytes <= WINDOW_BYTES) return Promise.resolve();
    this.#drained ??= new Promise((resolve) => {
      this.#onDrained = resolve;
    });
    return this.#drained;
  }

  async *#decodeAll(): AsyncIterable<object> {
    for (;;) {
      this.signal().throwIfAborted();
      const message = this.#messages.shift();
      if (message !== undefined) {
        yield this.#decode(message);
        this.#queuedBytes -= ITEM_BYTES + message.length;
        this.memory.add(-ITEM_BYTES - message.length);
      } else if (this.#hasAllRequests) return;
      else await this.#input();
    }
  }

  /**
   * Encodes a response, or closes the connection if that fails. It must not throw, because timers
   * also send responses, and an uncaught exception would stop the node.
   */
  #encode(message: object): Buffer | undefined {
    try {
      return encode(this.#method.response, message);
    } catch (err) {
      this.#pool.node.options.log.error(
        { event: 'gateway_failed', err },
        'could not encode a response',
      );
      this.#connection.socket.destroy();
      return undefined;
    }
  }

  #decode(message: Buffer): object {
    const { request } = this.#method;
    try {
      return decode(request, message);
    } catch {
      const text = `grpc: error unmarshalling request: not a valid ${request.name}`;
      throw new EtcdError('Internal', text);
    }
  }

  #input(): Promise<void> {
    return new Promise((resolve) => {
      this.#onInput = resolve;
      if (this.#isEnded) resolve();
      else this.#resume();
    });
  }

  #pause(): void {
    this.#isPaused = true;
    this.memory.add(WINDOW_BYTES);
  }

  #resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    this.memory.add(-WINDOW_BYTES);
    this.#call.startRead();
  }

  /**
   * Counts a received chunk against the memory limit. The whole underlying socket buffer is
   * counted, because the chunk keeps it in memory.
   */
  #onData({ buffer }: Buffer): void {
    if (this.#isEnded) return;
    const bytes = ITEM_BYTES + (buffer === this.#lastRead ? 0 : buffer.byteLength);
    this.#lastRead = buffer;
    this.#incompleteBytes += bytes;
    this.memory.add(bytes);
  }

  #end(response: object | undefined, error?: EtcdError): void {
    if (response !== undefined) this.send(response);
    this.#call.sendStatus(error ? { code: error.code, details: error.message } : OK);
    this.onCancel();
    this.#closePart();
  }

  #closePart(): void {
    this.#openParts -= 1;
    if (this.#openParts === 0) this.memory.release();
  }
}

function metadataBytes(metadata: Metadata): number {
  const all = metadata.toJSON();
  let bytes = 0;
  for (const name in all)
    for (const value of all[name] ?? []) bytes += ITEM_BYTES + name.length + value.length;
  return bytes;
}
