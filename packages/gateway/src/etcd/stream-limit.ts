import type { ServerHttp2Session, ServerHttp2Stream } from 'node:http2';
import { EtcdError } from './errors.js';

/**
 * How many short calls one connection may have open. The client queues further ones, which keeps a
 * burst from using up the node's memory.
 */
export const SHORT_CALLS_MAX = 1_000;

/**
 * The watch streams, keep-alive streams and waiting lock calls that one connection may have.
 * Node.js blocks the event loop while it closes all streams of a connection.
 */
const LASTING_CALLS_MAX = 5_000;

/**
 * Raises a connection's HTTP/2 stream limit as lasting calls use it up. A client waits without an
 * error while that limit is reached, and would wait forever if only lasting calls were open.
 */
export class StreamLimit {
  readonly #session: ServerHttp2Session;
  /** The number of open lasting calls: streaming calls and calls that wait, such as for a lock. */
  #longCalls = 0;
  /** The connection's current `maxConcurrentStreams`. */
  #limit = SHORT_CALLS_MAX;

  constructor(session: ServerHttp2Session) {
    this.#session = session;
  }

  /** Counts a lasting call until its stream closes. Throws `EtcdError` if there are too many. */
  addLongCall(stream: ServerHttp2Stream): void {
    if (this.#longCalls === LASTING_CALLS_MAX) {
      const text = `this connection has ${LASTING_CALLS_MAX} open streams and waiting calls`;
      throw new EtcdError('ResourceExhausted', `raftd: ${text}; close some or use another one`);
    }
    this.#longCalls += 1;
    stream.once('close', () => (this.#longCalls -= 1));
    if (this.#limit - this.#longCalls >= SHORT_CALLS_MAX / 2) return;
    this.#limit = this.#longCalls + SHORT_CALLS_MAX;
    this.#session.settings({ maxConcurrentStreams: this.#limit });
  }
}
