export interface PromiseUse {
  /** Whether the caller has awaited the promise, or called `then`, `catch` or `finally` on it. */
  isHandled: boolean;
}

/** A promise that notices its handlers. `await` calls the `then` of a subclass too. */
export class WatchedPromise<T> extends Promise<T> {
  // Use a getter. Some bundlers turn a field into an assignment, which throws for this property.
  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  readonly #use: PromiseUse = { isHandled: false };

  get use(): PromiseUse {
    return this.#use;
  }

  override then<Value = T, Recovered = never>(
    onValue?: ((value: T) => Value | PromiseLike<Value>) | null,
    onError?: ((error: unknown) => Recovered | PromiseLike<Recovered>) | null,
  ): Promise<Value | Recovered> {
    this.#use.isHandled = true;
    return super.then(onValue, onError);
  }

  /** Keeps Node.js from reporting a rejection. */
  ignoreRejection(): void {
    void super.then(undefined, () => undefined);
  }
}
