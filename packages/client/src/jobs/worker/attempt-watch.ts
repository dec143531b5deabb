// A job that returns has not always done its work. It may have been told to stop, have caught the
// errors that a deployment caused, or have left guarded writes running.

import { someCause } from '../../base/errors.js';
import type { Cancel, Timers } from '../../base/ports.js';
import type { RunningAttempt } from '../../base/running-attempt.js';
import { takeRejections } from '../../process/rejections.js';

/** A promise that notices its handlers. `await` calls the `then` of a subclass too. */
class Write<T> extends Promise<T> {
  // Use a getter. Some bundlers turn a field into an assignment, which throws for this property.
  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  #isHandled = false;

  get isHandled(): boolean {
    return this.#isHandled;
  }

  override then<Value = T, Recovered = never>(
    onValue?: ((value: T) => Value | PromiseLike<Value>) | null,
    onError?: ((error: unknown) => Recovered | PromiseLike<Recovered>) | null,
  ): Promise<Value | Recovered> {
    this.#isHandled = true;
    return super.then(onValue, onError);
  }
}

/** Follows one call of a job's function. */
export class AttemptWatch implements RunningAttempt {
  wasChecked = false;
  /** The first error of a lock or guarded write since the worker began to stop. */
  failure: { readonly error: unknown } | undefined;
  /** Dropped at the end, because what the job has started keeps this object in memory. */
  #isStopping: (() => boolean) | undefined;
  #running = 0;
  #onIdle: (() => void) | undefined;
  #hasEnded = false;
  /** The errors of all writes. */
  readonly #errors = new WeakSet<object>();
  /** The writes that failed without a handler, and the errors that a handler has thrown again. */
  readonly #unhandled: { readonly write?: Write<unknown>; readonly error: unknown }[] = [];
  #unlisten: Cancel | undefined;

  constructor(isStopping: () => boolean) {
    this.#isStopping = isStopping;
  }

  noteCheck(): void {
    this.wasChecked = true;
  }

  noteFailure(error: unknown): void {
    if (this.#isStopping?.()) this.failure ??= { error };
  }

  onWrite<T>(writing: Promise<T>): Promise<T> {
    if (this.#hasEnded) return writing;
    this.#running += 1;
    const onEnd = <Result>(result: Result): Result => {
      if (--this.#running === 0) this.#onIdle?.();
      return result;
    };
    const onError = (error: unknown): never => {
      this.noteFailure(error);
      this.#errors.add(Object(error) as object);
      this.#unlisten ??= takeRejections((reason) => this.#takeRejection(reason));
      if (!write.isHandled) {
        this.#unhandled.push({ write, error });
        void Promise.prototype.then.call(write, undefined, () => undefined);
      }
      throw onEnd(error);
    };
    // An error's stack shows the job's line only if the promises form a single chain.
    const write: Write<T> = new Write((resolve) => resolve(writing.then(onEnd, onError)));
    return write;
  }

  /** Waits until no write runs, and returns the errors of writes that nothing has handled. */
  async end(timers: Timers): Promise<unknown[]> {
    for (
      let hasFailed = Boolean(this.#unlisten);
      hasFailed || this.#running > 0;
      hasFailed = false
    ) {
      if (this.#running > 0) await new Promise<void>((resolve) => (this.#onIdle = resolve));
      // The caller of a write may start the next one, or throw the error again.
      await new Promise<void>((resolve) => timers.defer(resolve));
    }
    this.#hasEnded = true;
    this.#unlisten?.();
    this.#isStopping = undefined;
    return this.#unhandled
      .splice(0)
      .filter(({ write }) => !write?.isHandled)
      .map(({ error }) => error);
  }

  #takeRejection(error: unknown): boolean {
    return someCause(error, (it) => this.#errors.has(it)) && this.#unhandled.push({ error }) > 0;
  }
}
