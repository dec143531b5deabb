import type { IncomingMessage, ServerResponse } from 'node:http';
import { RaftdError } from '@raftd/client';
import type { Output } from './call.js';
import { drainWaiter } from './drain.js';
import { CALL_BYTES, type CallMemory, ITEM_BYTES, type MemoryLimit } from './memory-limit.js';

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
  readonly drained: () => Promise<void>;
  readonly #request: IncomingMessage;
  readonly #response: ServerResponse;

  constructor(request: IncomingMessage, response: ServerResponse, limit: MemoryLimit) {
    const { socket } = request;
    this.memory = limit.open(socket);
    this.memory.add(CALL_BYTES);
    const closed = new AbortController();
    const close = (): void => {
      socket.off('close', close);
      this.memory.release();
      closed.abort();
    };
    response.once('close', close);
    // Also watch the socket, because a queued pipelined response emits no `close` event.
    socket.setMaxListeners(0).on('close', close);
    if (socket.destroyed) close();
    this.signal = closed.signal;
    this.drained = drainWaiter(response, this.signal);
    this.#request = request;
    this.#response = response;
  }

  get unsentBytes(): number {
    return this.#response.writableLength;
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

  /** Writes one line as one chunk, because some clients parse each chunk separately. */
  send(message: object): boolean {
    const response = this.#response;
    if (response.writableEnded || this.memory.isClosed) return true;
    if (!response.headersSent) {
      response.writeHead(200, HEADERS);
      this.#request.socket.setKeepAlive(true, TCP_KEEP_ALIVE_MS);
    }
    const line = this.#lineOf(message);
    return response.write(line, () => this.memory.add(-line.length));
  }

  /** Ends the response. `status` is ignored if the headers were already sent. */
  end(status: number, message?: object): void {
    const body = message === undefined ? '' : this.#lineOf(message);
    if (!this.#response.headersSent) {
      this.#response.writeHead(status, { ...HEADERS, 'content-length': body.length });
    }
    this.#response.end(body);
  }

  #lineOf(message: object): Buffer {
    const line = Buffer.from(`${JSON.stringify(message)}\n`);
    this.memory.add(line.length);
    return line;
  }
}
