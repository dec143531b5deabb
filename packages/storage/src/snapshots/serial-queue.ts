/** Runs async tasks one at a time, continuing after failures. */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  /** Runs `task` after all earlier tasks have settled, and returns its result. */
  take<T>(task: () => Promise<T>): Promise<T> {
    const taken = this.#last.then(task);
    this.#last = taken.catch(() => undefined);
    return taken;
  }
}
