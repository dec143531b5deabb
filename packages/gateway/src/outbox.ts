import { STEP_BYTES, type Steps } from '@raftd/protocol';
import { type CallMemory, ITEM_BYTES } from './memory-limit.js';
import type { Turns } from './turns.js';

/** Above this many unsent bytes, a sender should wait for `drained`. */
const READY_BYTES_MAX = 64 * 1024;

/**
 * Writing pauses while the sink buffers more than this many bytes, because the sink would otherwise
 * send them all in one event loop iteration.
 */
const WRITTEN_BYTES_MAX = 4 * STEP_BYTES;

/** The fixed cost of one write. It is charged in bytes against the work budget of `Turns`. */
const WRITE_COST = 4 * 1024;

/** The HTTP response or HTTP/2 stream to which an `Outbox` writes. */
export interface Sink {
  isOpen(): boolean;
  write(part: Buffer, done: () => void): void;
  /** Handles an exception from a step that ran in a later turn. */
  fail(error: unknown): void;
}

interface Queued {
  readonly encoding: Steps<readonly Buffer[]>;
  readonly bytes: number;
}

/** Encodes and writes the responses of one call, in order and in steps. */
export class Outbox {
  readonly #turns: Turns;
  /** Counts the call's unsent bytes against the gateway's memory limit. */
  readonly #memory: CallMemory;
  readonly #sink: Sink;
  #queue: Queued[] = [];
  /**
   * The task that encodes and writes `#queue`. It is undefined when there is nothing left to do.
   */
  #task: Steps | undefined;
  /** Whether sending is paused until the sink has written more. */
  #isWaiting = false;
  #unsentBytes = 0;
  /** The bytes that were passed to the sink and that it has not finished writing. */
  #writtenBytes = 0;
  #drained: Promise<void> | undefined;
  #onDrained: (() => void) | undefined;
  /** The callback of `end`, which runs once all responses have been sent. */
  #end: (() => void) | undefined;
  #isReleased = false;

  constructor(turns: Turns, memory: CallMemory, sink: Sink) {
    this.#turns = turns;
    this.#memory = memory;
    this.#sink = sink;
  }

  /** The estimated size of the responses that are queued or still being written. */
  get unsentBytes(): number {
    return this.#unsentBytes;
  }

  /**
   * Sends a response. `listBytes` estimates the size of its long lists. A response without long
   * lists, such as the answer to a lease renewal, is encoded at once unless earlier responses of
   * this call are still queued. Returns false if the caller should wait for `drained()`.
   */
  send(encoding: Steps<readonly Buffer[]>, listBytes = 0): boolean {
    if (this.#end !== undefined || !this.#sink.isOpen()) return true;
    if (listBytes === 0 && this.#task === undefined) {
      let step = encoding.next();
      while (step.done !== true) step = encoding.next();
      this.#count(sizeOf(step.value));
      for (const part of step.value) this.#write(part);
    } else {
      this.#queue.push({ encoding, bytes: ITEM_BYTES + listBytes });
      this.#count(ITEM_BYTES + listBytes);
      if (this.#task === undefined) {
        this.#task = this.#sendQueued();
        this.#turns.run(this.#untilFull(this.#task));
      }
    }
    return this.#unsentBytes <= READY_BYTES_MAX;
  }

  /** Accepts no more responses, and calls `end` once the earlier ones are written. */
  end(end: () => void): void {
    if (this.#end !== undefined) return;
    this.#end = end;
    if (this.#task === undefined) end();
  }

  /** Resolves when the responses are sent, or `release` is called. */
  drained(): Promise<void> {
    if (this.#isReleased || this.#unsentBytes <= READY_BYTES_MAX) return Promise.resolve();
    this.#drained ??= new Promise((resolve) => {
      this.#onDrained = resolve;
    });
    return this.#drained;
  }

  /** Stops `drained` from waiting, because the call has ended. */
  release(): void {
    this.#isReleased = true;
    this.#onDrained?.();
  }

  /** Runs the task until it ends or the stream is full. A finished write continues it. */
  *#untilFull(task: Steps): Steps {
    try {
      while (this.#writtenBytes <= WRITTEN_BYTES_MAX && this.#sink.isOpen()) {
        const step = task.next();
        if (step.done === true) return;
        yield step.value;
      }
      this.#isWaiting = true;
    } catch (error) {
      this.#sink.fail(error);
    }
  }

  *#sendQueued(): Steps {
    while (this.#queue.length > 0) {
      const queue = this.#queue.reverse();
      this.#queue = [];
      for (let next = queue.pop(); next !== undefined; next = queue.pop()) {
        const parts = yield* next.encoding;
        this.#count(sizeOf(parts) - next.bytes);
        for (const part of parts) {
          this.#write(part);
          yield WRITE_COST + part.length;
        }
      }
    }
    this.#task = undefined;
    this.#end?.();
  }

  #write(part: Buffer): void {
    const { length } = part;
    this.#writtenBytes += length;
    this.#sink.write(part, () => {
      this.#writtenBytes -= length;
      this.#count(-ITEM_BYTES - length);
      if (this.#isWaiting && this.#task !== undefined) {
        this.#isWaiting = false;
        this.#turns.run(this.#untilFull(this.#task));
      }
      if (this.#unsentBytes > 0) return;
      this.#drained = undefined;
      this.#onDrained?.();
    });
  }

  /** Adds to the unsent bytes and to the call's memory. `bytes` may be negative. */
  #count(bytes: number): void {
    this.#unsentBytes += bytes;
    this.#memory.add(bytes);
  }
}

function sizeOf(parts: readonly Buffer[]): number {
  return parts.reduce((sum, part) => sum + ITEM_BYTES + part.length, 0);
}
