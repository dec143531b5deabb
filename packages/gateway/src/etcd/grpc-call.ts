import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import type { Socket } from 'node:net';
import type { Steps } from '@raftd/protocol';
import type { Presented } from '@raftd/transport';
import type { BackendPool } from '../backend-pool.js';
import type { Incoming } from '../call.js';
import { LOGIN_BYTES_MAX } from '../input-limits.js';
import { CALL_BYTES, type CallMemory, ITEM_BYTES } from '../memory-limit.js';
import { Outbox } from '../outbox.js';
import { dispatch } from './dispatch.js';
import { joinedIfSmall, lengthOf, protobufParts } from './encoding.js';
import { EtcdError, isLimit } from './errors.js';
import { MessageReader, messagePrefix, parseTimeout } from './grpc-framing.js';
import { type Method, METHODS } from './methods.js';
import { rowsBytes } from './rows.js';
import { decode, encode } from './schema.js';
import type { StreamLimit } from './stream-limit.js';
import type { WriteBatch } from './write-batch.js';

/** The state that all gRPC calls on one HTTP/2 connection share. */
export interface GrpcConnection extends Omit<Presented, 'authorization'> {
  readonly socket: Socket;
  /** Joins the connection's output into fewer socket writes. */
  readonly batch: WriteBatch;
  /** Wraps a callback, so that an exception closes this connection instead of stopping the node. */
  readonly guard: <A extends unknown[]>(action: (...args: A) => void) => (...args: A) => void;
}

/** The size limit of the headers of one gRPC request. */
export const HEADER_BYTES_MAX = 65_535;
const MESSAGE_BYTES_MAX = 2 * 1024 * 1024;

/** HTTP/2 lets a client send this much to a stream that is not being read. */
const WINDOW_BYTES = 64 * 1024;

const RESPONSE_HEADERS = { ':status': 200, 'content-type': 'application/grpc+proto' };
const REFUSAL_HEADERS = { ...RESPONSE_HEADERS, 'grpc-accept-encoding': 'identity' };

const RESPONSE_OPTIONS = { waitForTrailers: true, sendDate: false };

const BY_PATH = new Map(METHODS.map((method) => [method.grpcPath, method]));

/** All calls share one abort reason, because creating an error costs more than ending a call. */
const ENDED = new DOMException('the call has ended', 'AbortError');

const ignore = (): void => undefined;

/** Serves one HTTP/2 stream as a gRPC call. */
export function serveCall(
  pool: BackendPool,
  connection: GrpcConnection,
  limit: StreamLimit,
  stream: ServerHttp2Stream,
  headers: IncomingHttpHeaders,
  rawHeaders: readonly string[],
): void {
  // A reset by the client is reported as an error, and then as `close`.
  stream.on('error', ignore);
  // The client may have reset the stream in the same packet that opened it.
  if (!isOpen(stream)) return void stream.resume();
  // Node.js applies the limit on headers only once the client has acknowledged it.
  const bytes = rawHeaders.reduce((sum, text) => sum + text.length, 0);
  if (bytes > HEADER_BYTES_MAX) return stream.respond({ ':status': 431 }, { endStream: true });
  if (!headers['content-type']?.startsWith('application/grpc'))
    return stream.respond({ ':status': 415 }, { endStream: true });
  try {
    const method = methodOf(headers);
    const timeoutMs = parseTimeout(headers['grpc-timeout']?.toString());
    if (method.isLasting) limit.addLongCall(stream);
    new GrpcCall(pool, method, connection, stream).start(headers, bytes, timeoutMs);
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
    if (isLimit(error)) pool.node.limitReached(`${headers[':path']}`, undefined, error.message);
    sendStatus(stream, error, connection);
  }
}

function methodOf(headers: IncomingHttpHeaders): Method {
  const { ':path': path = '', 'grpc-encoding': encoding = 'identity' } = headers;
  const method = headers[':method'] === 'POST' ? BY_PATH.get(path) : undefined;
  if (method === undefined)
    throw new EtcdError('Unimplemented', `raftd: unknown method ${path.slice(0, 200)}`);
  if (encoding === 'identity') return method;
  // Refuse compression, because a small message could expand to megabytes before it is counted
  // towards the memory limit.
  const name = String(encoding).slice(0, 40);
  const text = `grpc: Decompressor is not installed for grpc-encoding "${name}"`;
  throw new EtcdError('Unimplemented', text);
}

/** Whether the stream can be answered. Node.js throws on a response to a closed stream. */
function isOpen(stream: ServerHttp2Stream): boolean {
  return !stream.destroyed && !stream.closed;
}

/** Ends the response with a status. Node.js then closes a stream that was never read. */
function sendStatus(
  stream: ServerHttp2Stream,
  error: EtcdError | undefined,
  { guard }: GrpcConnection,
): void {
  if (!isOpen(stream)) return;
  // The round trip through UTF-8 replaces lone surrogates, on which `encodeURI` throws.
  const message = error && { 'grpc-message': encodeURI(Buffer.from(error.message).toString()) };
  const status = { 'grpc-status': error?.code ?? 0, ...message };
  if (!stream.headersSent)
    return stream.respond({ ...REFUSAL_HEADERS, ...status }, { endStream: true });
  const sendTrailers = guard(() => isOpen(stream) && stream.sendTrailers(status));
  stream.once('wantTrailers', sendTrailers).end();
}

/**
 * One gRPC call. It reads no input until `dispatch` asks for a request, and counts its buffers
 * towards the gateway's memory limit.
 */
class GrpcCall implements Incoming {
  readonly memory: CallMemory;
  readonly #outbox: Outbox;
  readonly #pool: BackendPool;
  readonly #method: Method;
  readonly #connection: GrpcConnection;
  readonly #stream: ServerHttp2Stream;
  readonly #reader: MessageReader;
  /** The memory that the chunks in `#reader` keep in use. */
  #readerBytes = 0;
  /** The buffer behind the last chunk, so that chunks that share it count it only once. */
  #lastRead: ArrayBufferLike | undefined;
  #isPaused = false;
  #hasAllRequests = false;
  #isEnded = false;
  /**
   * How many of the call's two parts, the handler and the HTTP/2 stream, have not finished. At 0,
   * the call's memory is released.
   */
  #openParts = 2;
  #deadline: NodeJS.Timeout | undefined;
  /** The controller behind `signal()`. It is created at the first call of `signal()`. */
  #ended: AbortController | undefined;
  /** Wakes the reader that waits for more request data. */
  #onInput: (() => void) | undefined;

  constructor(
    pool: BackendPool,
    method: Method,
    connection: GrpcConnection,
    stream: ServerHttp2Stream,
  ) {
    this.#pool = pool;
    this.#method = method;
    this.#connection = connection;
    this.#stream = stream;
    this.#reader = new MessageReader(method.kind === 'open' ? LOGIN_BYTES_MAX : MESSAGE_BYTES_MAX);
    this.memory = pool.memory.open(connection.socket);
    this.#outbox = new Outbox(pool.node.turns, this.memory, {
      isOpen: () => !this.memory.isClosed && isOpen(stream),
      write: (part, done) => {
        if (!stream.headersSent) stream.respond(RESPONSE_HEADERS, RESPONSE_OPTIONS);
        stream.write(part, done);
      },
      fail: (error) => {
        pool.node.failed(error);
        connection.socket.destroy();
      },
    });
  }

  get unsentBytes(): number {
    return this.#outbox.unsentBytes;
  }

  /** Runs the call's handler. `bytes` is the size of the request headers. */
  start(headers: IncomingHttpHeaders, bytes: number, timeoutMs: number | undefined): void {
    const { address, certificate, guard } = this.#connection;
    this.memory.add(CALL_BYTES + bytes);
    this.#pause();
    const onData = guard((chunk: Buffer) => this.#onData(chunk));
    const onEnd = (): void => {
      // Node.js also ends the input of a stream that the client has reset.
      this.#hasAllRequests = isOpen(this.#stream);
      if (this.#hasAllRequests) this.#onInput?.();
      else this.#abort();
    };
    const onClose = guard(() => {
      this.#connection.batch.streamClosed();
      this.#abort();
      this.#closePart();
    });
    const onAborted = guard(() => this.#end(undefined));
    this.#stream.on('data', onData).on('end', guard(onEnd));
    this.#stream.on('aborted', onAborted).on('close', onClose);
    if (timeoutMs !== undefined) {
      const expire = (): void => this.#end(new EtcdError('DeadlineExceeded', 'Deadline exceeded'));
      this.#deadline = setTimeout(guard(expire), timeoutMs);
    }
    const authorization = (headers['token'] ?? headers.authorization)?.toString();
    const presented = { address, certificate, authorization };
    const finish = guard((response: object | undefined, error?: EtcdError) => {
      if (response !== undefined) this.send(response, true);
      this.#end(error);
      this.#closePart();
    });
    dispatch(this.#pool, this.#method, this, presented, headers['hasleader'] === 'true').then(
      finish,
      (error: EtcdError) => finish(undefined, error),
    );
  }

  readonly signal = (): AbortSignal => {
    this.#ended ??= new AbortController();
    if (this.#isEnded) this.#ended.abort(ENDED);
    return this.#ended.signal;
  };

  async request(): Promise<object> {
    const message = await this.#next();
    if (message !== undefined && (await this.#next()) === undefined) return this.#decode(message);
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

  send(message: object, isLast = false): boolean {
    if (this.#isEnded) return true;
    const listBytes = rowsBytes(message);
    return this.#outbox.send(this.#encode(message, listBytes > 0, isLast), listBytes);
  }

  drained(): Promise<void> {
    return this.#outbox.drained();
  }

  *#encode(message: object, hasRows: boolean, isLast: boolean): Steps<readonly Buffer[]> {
    const type = this.#method.response;
    const body = hasRows ? yield* protobufParts(type, message) : [encode(type, message)];
    const parts = joinedIfSmall([messagePrefix(lengthOf(body)), ...body]);
    if (isLast && parts.length === 1) this.#connection.batch.expectTrailers(parts[0] as Buffer);
    return parts;
  }

  #decode(message: Buffer): object | Promise<object> {
    const { turns } = this.#pool.node;
    return turns.decode(message.length, () => decode(this.#method.request, message));
  }

  async *#decodeAll(): AsyncIterable<object> {
    for (let message = await this.#next(); message; message = await this.#next()) {
      // A packet can hold thousands of small requests, so each one waits for its turn like a call.
      await this.#pool.node.turns.take();
      yield this.#decode(message);
      this.memory.add(-ITEM_BYTES - message.length);
    }
  }

  /** Waits for the next message. Returns undefined once the client has sent all of them. */
  async #next(): Promise<Buffer | undefined> {
    for (;;) {
      if (this.#isEnded) this.signal().throwIfAborted();
      const message = this.#reader.read();
      if (message !== undefined) {
        // What is left in the reader is a part of its last chunk.
        const left = this.#reader.bytes === 0 ? 0 : this.#reader.bytes + WINDOW_BYTES;
        const kept = Math.min(this.#readerBytes, left);
        this.memory.add(ITEM_BYTES + message.length + kept - this.#readerBytes);
        this.#readerBytes = kept;
        this.#lastRead = undefined;
        return message;
      }
      if (this.#hasAllRequests) {
        if (this.#reader.bytes === 0) return undefined;
        throw new EtcdError('Internal', 'raftd: the last message is incomplete');
      }
      await new Promise<void>((resolve) => {
        this.#onInput = resolve;
        this.#resume();
      });
      this.#onInput = undefined;
    }
  }

  #pause(): void {
    if (this.#isPaused) return;
    this.#isPaused = true;
    this.#stream.pause();
    this.memory.add(WINDOW_BYTES);
  }

  #resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    this.memory.add(-WINDOW_BYTES);
    this.#stream.resume();
  }

  /**
   * Counts a received chunk against the memory limit. The whole underlying socket buffer is
   * counted, because the chunk keeps it in memory.
   */
  #onData(chunk: Buffer): void {
    if (this.#isEnded) return;
    const { buffer } = chunk;
    const bytes = ITEM_BYTES + (buffer === this.#lastRead ? 0 : buffer.byteLength);
    this.#lastRead = buffer;
    this.#readerBytes += bytes;
    this.memory.add(bytes);
    this.#reader.add(chunk);
    if (this.#onInput !== undefined) this.#onInput();
    else if (this.#reader.bytes > WINDOW_BYTES) this.#pause();
  }

  #end(error: EtcdError | undefined): void {
    if (this.#isEnded) return;
    this.#abort();
    // Discard further input, so that the stream can close.
    this.#stream.resume();
    this.#outbox.end(() => sendStatus(this.#stream, error, this.#connection));
  }

  /** Aborts the call's signal and wakes any code that waits for a request or for `drained()`. */
  #abort(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    clearTimeout(this.#deadline);
    // A closing connection can end thousands of long-lived calls, so each waits for its turn.
    const turn = this.#method.isLasting ? this.#pool.node.turns.take() : undefined;
    if (turn === undefined) this.#wake();
    else void turn.then(this.#connection.guard(() => this.#wake()));
  }

  /** Aborts the call's signal, wakes a waiting reader, and releases the outbox. */
  #wake(): void {
    this.#ended?.abort(ENDED);
    this.#onInput?.();
    this.#outbox.release();
  }

  /** Counts down `#openParts`, and releases the call's memory at 0. */
  #closePart(): void {
    this.#openParts -= 1;
    if (this.#openParts === 0) this.memory.release();
  }
}
