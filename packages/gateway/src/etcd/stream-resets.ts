import { constants, type ServerHttp2Stream } from 'node:http2';
import { goawayCode, type ResetAction } from './http2-filter.js';

/**
 * Before 22.10, Node.js accepts a burst of this many HTTP/2 stream resets (RST_STREAM frames) on
 * one connection, and then 33 per second.
 */
const FIXED_BURST = 1_000;

/**
 * The resets that pass per event loop iteration. Each one lets the client open another stream, so
 * the limit on open streams does not bound the work.
 */
const TURN_RESETS = 128;

const REASON =
  `the client canceled more than ${FIXED_BURST} calls in a short time, so its connection is ` +
  'closed; Node.js 22.10 and later have no such limit';

/**
 * HTTP/2 server options that lift Node.js's limit on stream resets. Node.js versions before 22.10
 * ignore them.
 */
export const NO_RESET_LIMIT = { streamResetBurst: 1e9, streamResetRate: 1e9 } as const;

/**
 * Decides which of a connection's stream resets reach Node.js. Calls `onLimit` if Node.js closes
 * the connection because of too many resets.
 */
export class StreamResets {
  readonly #onLimit: (reason: string) => void;
  /** The ids of the open streams. */
  readonly #open = new Set<number>();
  /** The id of the stream that was opened last. */
  #lastId = 0;
  /** The number of resets that have been passed on to Node.js. */
  #kept = 0;
  /** The number of resets that were passed on to Node.js in this event loop iteration. */
  #turnResets = 0;

  constructor(onLimit: (reason: string) => void) {
    this.#onLimit = onLimit;
  }

  /** Records that the client has opened a stream. */
  opened(stream: ServerHttp2Stream): void {
    const { id = 0 } = stream;
    this.#lastId = id;
    this.#open.add(id);
    stream.on('close', () => this.#open.delete(id));
  }

  /** Whether further resets wait for `nextTurn`. */
  get isTurnFull(): boolean {
    return this.#turnResets === TURN_RESETS;
  }

  /** Starts the count of resets for a new event loop iteration. */
  nextTurn(): void {
    this.#turnResets = 0;
  }

  /** Decides whether the client's reset of a stream is passed on, removed or delayed. */
  received(streamId: number): ResetAction {
    // Stream ids only rise, so this stream is closed.
    if (streamId > 0 && streamId <= this.#lastId && !this.#open.has(streamId)) return 'remove';
    if (this.isTurnFull) return 'wait';
    this.#turnResets += 1;
    this.#kept += 1;
    return 'keep';
  }

  /**
   * Inspects the frames that the server sends, to detect that Node.js is closing the connection
   * because of too many resets. Node.js has no event for the GOAWAY frame that it then sends.
   */
  sent(frames: Buffer): void {
    if (this.#kept > FIXED_BURST && goawayCode(frames) === constants.NGHTTP2_INTERNAL_ERROR)
      this.#onLimit(REASON);
  }
}
