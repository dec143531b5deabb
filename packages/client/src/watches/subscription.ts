import { checkCall } from '../calls/check-call.js';
import type { WatchContext } from '../contexts.js';
import { ItemQueue } from './item-queue.js';
import { whenAborted } from '../when-aborted.js';

/** Produces a subscription's items. It is paused while the buffer is full. */
export interface Source {
  pause(): void;
  resume(): void;
  close(): void;
}

export interface Sink<T> {
  push(item: T): void;
  /** Ends the iteration after the buffered items, optionally with an error. */
  end(error?: { readonly error: unknown }): void;
}

/** The source is paused when this many items are buffered. None are dropped. */
const BUFFER_ITEMS = 1_000;

/** An async iterator that ends on `return()`, disposal, abort or client shutdown. */
export class Subscription<T> implements AsyncIterableIterator<T> {
  readonly #queue: ItemQueue<T>;
  readonly #source: Source;
  readonly #release: () => void;

  constructor(
    core: WatchContext,
    options: { readonly signal?: AbortSignal | undefined },
    open: (sink: Sink<T>) => Source,
  ) {
    checkCall(options);
    const { signal } = options;
    core.assertOpen();
    signal?.throwIfAborted();
    this.#queue = new ItemQueue<T>(BUFFER_ITEMS, {
      onFull: () => this.#source.pause(),
      onDrained: () => this.#source.resume(),
    });
    const onAbort = (): void => this.#end({ error: signal?.reason });
    const unlisten = whenAborted(signal, onAbort);
    const untrack = core.track({ close: (error) => this.#end(error && { error }) });
    this.#release = () => {
      unlisten();
      untrack();
    };
    this.#source = open({
      push: (item) => this.#queue.push(item),
      end: (error) => this.#end(error),
    });
  }

  next(): Promise<IteratorResult<T, undefined>> {
    return this.#queue.next();
  }

  return(): Promise<IteratorResult<T, undefined>> {
    this.#queue.discard();
    this.#end();
    return Promise.resolve({ value: undefined, done: true });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }

  #end(error?: { readonly error: unknown }): void {
    this.#source.close();
    this.#queue.end(error);
    this.#release();
  }
}
