// A job can forget to await a guarded write. Its tick must not succeed if that write fails, so the
// attempt awaits the write instead. A write that has a handler is left to the job, which may have
// chosen to go on without it.

import { WatchedPromise } from '../../base/watched-promise.js';
import { type GrantView, viewIn } from '../../keys/grant-view.js';
import type { Leadership } from '../../elections/leadership.js';

/** Follows the guarded writes of a leadership while a job's function runs. */
export class JobWrites {
  readonly #view: GrantView;
  readonly #report: (error: unknown) => void;
  /** The writes that are running, or have failed without a handler. */
  readonly #open = new Set<WatchedPromise<unknown>>();

  /** `report` gets the errors of forgotten writes if the function has thrown. */
  constructor(leadership: Leadership, report: (error: unknown) => void) {
    this.#view = viewIn(leadership);
    this.#report = report;
    this.#view.onWrite = (writing) => this.#follow(writing);
  }

  /** Call this when the function has returned. */
  async awaitForgotten(): Promise<void> {
    await Promise.all(await this.#takeForgotten());
  }

  [Symbol.dispose](): void {
    void this.#takeForgotten().then((writes) => {
      for (const write of writes) write.catch(this.#report);
    });
  }

  async #takeForgotten(): Promise<Promise<unknown>[]> {
    this.#view.onWrite = undefined;
    // An `await` of a write adds its handler one microtask later.
    await Promise.resolve();
    return [...this.#open].filter(({ use }) => !use.isHandled);
  }

  #follow<T>(writing: Promise<T>): Promise<T> {
    const onValue = (value: T): T => {
      this.#open.delete(given);
      return value;
    };
    const onError = (error: unknown): never => {
      if (given.use.isHandled) this.#open.delete(given);
      else given.ignoreRejection();
      throw error;
    };
    // An error's stack shows the job's line only if the promises form a single chain.
    const given = new WatchedPromise<T>((resolve) => resolve(writing.then(onValue, onError)));
    this.#open.add(given);
    return given;
  }
}
