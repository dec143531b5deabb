// A job can forget to await a guarded write. Its tick must not succeed if that write fails, so the
// attempt awaits the write instead. A write that has a handler is left to the job, which may have
// chosen to go on without it.

import { WatchedPromise } from '../../base/watched-promise.js';
import { type GrantView, viewIn } from '../../elections/grant-for-guards.js';
import type { Leadership } from '../../elections/leadership.js';

/** Follows the guarded writes of a leadership, until it is disposed of. */
export class JobWrites {
  readonly #view: GrantView;
  /** The writes that are running, or have failed without a handler. */
  readonly #open = new Set<WatchedPromise<unknown>>();
  #isOver = false;

  constructor(leadership: Leadership) {
    this.#view = viewIn(leadership);
    this.#view.onWrite = (writing) => this.#follow(writing);
  }

  /** Awaits the writes that have no handler. */
  async awaitForgotten(): Promise<void> {
    await Promise.all([...this.#open].filter(({ use }) => !use.isHandled));
  }

  [Symbol.dispose](): void {
    this.#isOver = true;
    this.#view.onWrite = undefined;
  }

  #follow<T>(writing: Promise<T>): Promise<T> {
    const onValue = (value: T): T => {
      this.#open.delete(given);
      return value;
    };
    const onError = (error: unknown): never => {
      if (given.use.isHandled) this.#open.delete(given);
      else if (!this.#isOver) given.ignoreRejection();
      throw error;
    };
    // An error's stack shows the job's line only if the promises form a single chain.
    const given = new WatchedPromise<T>((resolve) => resolve(writing.then(onValue, onError)));
    this.#open.add(given);
    return given;
  }
}
