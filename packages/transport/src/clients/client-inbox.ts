import type { ErrorBody } from '@raftd/protocol';
import type { ClientScheduler, WaitingFrames } from './client-scheduler.js';
import type { Sender, UnfinishedFrames } from '../sockets/unfinished-frames.js';

/** The socket from which a `ClientInbox` gets its frames. */
interface InboxSource {
  /** The connection is closing, so its input is ignored. */
  readonly isEnding: boolean;
  pause(): void;
  resume(): void;
  refuse(error: ErrorBody): void;
}

/** Processes some of a frame's requests. If any remain, returns a function that processes more. */
export type FramePart = () => FramePart | undefined;

interface WaitingFrame {
  readonly bytes: number;
  /** The next step in processing the frame. */
  part: FramePart;
}

interface ClientInboxOptions {
  readonly source: InboxSource;
  readonly scheduler: ClientScheduler;
  readonly unfinished: UnfinishedFrames;
  /**
   * Starts to process a frame. If the frame is too large for one step, returns a function that
   * performs the next step.
   */
  readonly take: (frame: Uint8Array) => FramePart | undefined;
}

/**
 * Queues the frames received from one client. The socket is paused while frames wait, so the queue
 * cannot grow beyond the data that was already read from the socket.
 */
export class ClientInbox implements WaitingFrames, Sender {
  readonly #options: ClientInboxOptions;
  #waiting: WaitingFrame[] = [];
  #bytes = 0;

  constructor(options: ClientInboxOptions) {
    this.#options = options;
  }

  /** Processes a frame now if this event loop iteration has time left. Otherwise queues it. */
  add(frame: Uint8Array): void {
    const { source, scheduler, take } = this.#options;
    let part: FramePart | undefined = () => take(frame);
    if (this.#waiting.length === 0) {
      while (part !== undefined && !source.isEnding && scheduler.hasTime()) part = part();
      if (part === undefined || source.isEnding) return;
      source.pause();
      scheduler.wait(this);
    }
    this.#waiting.push({ bytes: frame.length, part });
    this.#count(frame.length);
  }

  takeNext(): boolean {
    const { source } = this.#options;
    const [frame] = this.#waiting;
    if (frame !== undefined && !source.isEnding) {
      const next = frame.part();
      if (next !== undefined) frame.part = next;
      else {
        this.#waiting.shift();
        this.#count(-frame.bytes);
      }
    }
    if (source.isEnding) this.clear();
    if (this.#waiting.length > 0) return true;
    source.resume();
    return false;
  }

  /** Discards the queue when the connection closes. */
  clear(): void {
    this.#waiting = [];
    this.#count(-this.#bytes);
  }

  refuse(error: ErrorBody): void {
    this.#options.source.refuse(error);
  }

  /** Adds to the buffered bytes, and reports the total. `bytes` may be negative. */
  #count(bytes: number): void {
    this.#bytes += bytes;
    this.#options.unfinished.update(this, this.#bytes);
  }
}
