import type { IncomingMessage, ServerResponse } from 'node:http';
import { RaftdError } from '@raftd/client';
import type { Steps } from '@raftd/protocol';
import type { BackendPool } from './backend-pool.js';
import type { Output } from './call.js';
import { CALL_BYTES, type CallMemory, ITEM_BYTES } from './memory-limit.js';
import { Outbox } from './outbox.js';

export type HttpHandler = (
  request: IncomingMessage,
  response: ServerResponse,
  path: string,
) => Promise<void>;

/** The TCP keep-alive delay. The probes detect a dead client while a streamed response is idle. */
const TCP_KEEP_ALIVE_MS = 60_000;

const HEADERS = {
  'content-type': 'application/json',
  'x-content-type-options': 'nosniff',
  'cache-control': 'no-store',
};

/** One HTTP request, answered with a JSON document or a stream of JSON lines. */
export class HttpExchange implements Output {
  readonly memory: CallMemory;
  readonly signal: AbortSignal;
  readonly #outbox: Outbox;
  readonly #request: IncomingMessage;
  readonly #response: ServerResponse;

  constructor(request: IncomingMessage, response: ServerResponse, pool: BackendPool) {
    const { socket } = request;
    this.memory = pool.memory.open(socket);
    this.memory.add(CALL_BYTES);
    this.#outbox = new Outbox(pool.node.turns, this.memory, {
      isOpen: () => !this.memory.isClosed,
      write: (part, done) => response.write(part, done),
      fail: (error) => {
        pool.node.failed(error);
        socket.destroy();
      },
    });
    const closed = new AbortController();
    const close = (): void => {
      socket.off('close', close);
      this.memory.release();
      closed.abort();
      this.#outbox.release();
    };
    response.once('close', close);
    // Also watch the socket, because a queued pipelined response emits no `close` event.
    socket.setMaxListeners(0).on('close', close);
    if (socket.destroyed) close();
    this.signal = closed.signal;
    this.#request = request;
    this.#response = response;
  }

  get unsentBytes(): number {
    return this.#outbox.unsentBytes;
  }

  drained(): Promise<void> {
    return this.#outbox.drained();
  }

  /**
   * Returns an error unless the request is a POST without an Origin header. This keeps web pages
   * from calling the API, because browsers send Origin with every POST.
   */
  refusal(): { readonly status: number; readonly message: string } | undefined {
    const { headers, method } = this.#request;
    if (headers.origin !== undefined)
      return { status: 403, message: 'requests with an Origin header are refused' };
    if (method === 'POST') return undefined;
    this.#response.setHeader('allow', 'POST');
    return { status: 405, message: 'the method must be POST' };
  }

  /**
   * Reads the request body. An oversized one is read to its end and discarded, so that the client
   * receives the error.
   */
  async body(bytesMax: number): Promise<Buffer> {
    const chunks: Buffer[] = [];
    let bytes = 0;
    try {
      for await (const chunk of this.#request as AsyncIterable<Buffer>) {
        bytes += chunk.length;
        if (bytes > bytesMax) continue;
        chunks.push(chunk);
        this.memory.add(ITEM_BYTES + chunk.length);
      }
    } catch (cause) {
      throw new RaftdError('INVALID_ARGUMENT', 'the body is incomplete', { cause });
    }
    if (bytes <= bytesMax) return Buffer.concat(chunks);
    throw new RaftdError('LIMIT_EXCEEDED', `the body must be at most ${bytesMax} bytes`);
  }

  /** Writes `message` as one JSON line. Returns false if the caller should wait for `drained()`. */
  send(message: object): boolean {
    return this.sendLine(lineOf(message));
  }

  /** Writes one line. It must be one part, because some clients parse each chunk separately. */
  sendLine(line: Steps<readonly Buffer[]>, listBytes = 0): boolean {
    return this.#outbox.send(this.#withHeaders(200, line, true), listBytes);
  }

  /** Ends the response. `status` is ignored if the headers were already sent. */
  end(status: number, message?: object): void {
    this.endWith(status, lineOf(message));
  }

  /** Like `end`, for a body that is encoded in steps. `listBytes` is as for `Outbox.send`. */
  endWith(status: number, body: Steps<readonly Buffer[]>, listBytes = 0): void {
    this.#outbox.send(this.#withHeaders(status, body, false), listBytes);
    this.#outbox.end(() => this.#response.end());
  }

  *#withHeaders(
    status: number,
    body: Steps<readonly Buffer[]>,
    isStream: boolean,
  ): Steps<readonly Buffer[]> {
    const parts = yield* body;
    if (this.#response.headersSent) return parts;
    const length = parts.reduce((sum, part) => sum + part.length, 0);
    this.#response.writeHead(status, isStream ? HEADERS : { ...HEADERS, 'content-length': length });
    if (isStream) this.#request.socket.setKeepAlive(true, TCP_KEEP_ALIVE_MS);
    return parts;
  }
}

function* lineOf(message: object | undefined): Steps<readonly Buffer[]> {
  return message === undefined ? [] : [Buffer.from(`${JSON.stringify(message)}\n`)];
}
