import { QueueSet } from '@raftd/queues';
import type { Clock, Timers } from '../ports.js';

/** One client's queued frames. */
export interface WaitingFrames {
  /** Processes some requests of the first queued frame. Returns true if more work is queued. */
  takeNext(): boolean;
}

/**
 * Limits the time spent on client frames in each event loop iteration. Remaining work is served
 * round-robin in later iterations, so a busy client cannot starve peers, timers or other clients.
 */
export class ClientScheduler {
  readonly #turnMs: number;
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #waiting = new QueueSet<WaitingFrames>();
  /** When this iteration's time budget ends. Undefined until the iteration handles a frame. */
  #endsAtMs: number | undefined;

  constructor(turnMs: number, clock: Clock, timers: Timers) {
    this.#turnMs = turnMs;
    this.#clock = clock;
    this.#timers = timers;
  }

  /**
   * Whether this event loop iteration has time left for client frames. The first call in an
   * iteration starts the time budget and schedules the next iteration.
   */
  hasTime(): boolean {
    const nowMs = this.#clock.monotonicMs();
    if (this.#endsAtMs === undefined) {
      this.#endsAtMs = nowMs + this.#turnMs;
      this.#timers.defer(this.#next);
    }
    return nowMs < this.#endsAtMs;
  }

  /**
   * Queues a client's frames for a later event loop iteration. Call it when `hasTime` returns
   * false.
   */
  wait(frames: WaitingFrames): void {
    this.#waiting.add(frames);
  }

  /** Processes the waiting clients' frames round-robin, until this iteration's time is used up. */
  readonly #next = (): void => {
    this.#endsAtMs = undefined;
    for (const frames of this.#waiting) {
      if (!this.hasTime()) return;
      // Re-adding moves the client to the end of the set, where this loop visits it again.
      this.#waiting.delete(frames);
      if (frames.takeNext()) this.#waiting.add(frames);
    }
  };
}
