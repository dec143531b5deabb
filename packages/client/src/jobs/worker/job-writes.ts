// A job can return without having awaited its guarded writes. Its tick must not succeed if one of
// them fails, so the attempt follows every write that is made with its leadership.

import type { Timers } from '../../base/ports.js';
import { type PromiseUse, WatchedPromise } from '../../base/watched-promise.js';
import { viewIn } from '../../elections/grant-for-guards.js';
import type { Leadership } from '../../elections/leadership.js';

interface Failure {
  readonly error: unknown;
  /** Undefined if the write failed after the job had returned, and so could not change its end. */
  readonly use: PromiseUse | undefined;
}

/** The guarded writes of one attempt, until it is disposed of. */
export class JobWrites {
  readonly #leadership: Leadership;
  readonly #running = new Set<Promise<void>>();
  readonly #failures: Failure[] = [];
  #hasReturned = false;
  #isOver = false;

  constructor(leadership: Leadership) {
    this.#leadership = leadership;
    viewIn(leadership).onWrite = (writing) => this.#follow(writing);
  }

  /**
   * Call this when the job has returned. Waits for its writes, and throws the error of the first
   * one whose failure the job could not have seen.
   */
  async finish(timers: Timers, signal: AbortSignal): Promise<void> {
    this.#hasReturned = true;
    while (this.#running.size > 0) {
      await Promise.all(this.#running);
      // A loop that the job has not awaited starts its next write in this turn of the event loop.
      await new Promise<void>((resolve) => timers.defer(resolve));
      if (this.#running.size > 0) signal.throwIfAborted();
    }
    const unseen = this.#failures.find(({ use }) => use?.isHandled !== true);
    if (unseen !== undefined) throw unseen.error;
  }

  [Symbol.dispose](): void {
    this.#isOver = true;
    viewIn(this.#leadership).onWrite = undefined;
  }

  #follow<T>(writing: Promise<T>): Promise<T> {
    const given = new WatchedPromise<T>((resolve, reject) => {
      const onValue = (value: T): void => {
        this.#running.delete(settled);
        resolve(value);
      };
      const onError = (error: unknown): void => {
        this.#running.delete(settled);
        this.#noteFailure(error, given.use);
        if (!this.#isOver) given.ignoreRejection();
        reject(error);
      };
      const settled = writing.then(onValue, onError);
      this.#running.add(settled);
    });
    return given;
  }

  #noteFailure(error: unknown, use: PromiseUse): void {
    if (this.#hasReturned) this.#failures.push({ error, use: undefined });
    else if (!use.isHandled) this.#failures.push({ error, use });
  }
}

/** Starts a write of the worker itself, which is no part of the running attempt. */
export function outsideAttempt<T>(leadership: Leadership, write: () => T): T {
  const view = viewIn(leadership);
  const { onWrite } = view;
  view.onWrite = undefined;
  try {
    return write();
  } finally {
    view.onWrite = onWrite;
  }
}
