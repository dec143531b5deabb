import type { WatchContext } from '../core/contexts.js';
import type { Cancel } from '../base/ports.js';
import { type Sink, type Source, Subscription } from './subscription.js';

/** `ready` while any node is connected, and `reconnecting` while none is. `closed` is final. */
export type ConnectionState = 'ready' | 'reconnecting' | 'closed';

export interface StatesOptions {
  /** Ends the subscription. */
  readonly signal?: AbortSignal | undefined;
}

/** Yields the current state and then each change, ending with `closed`. */
export function connectionStates(
  core: WatchContext,
  options: StatesOptions,
): Subscription<ConnectionState> {
  return new Subscription<ConnectionState>(core, options, (sink) => new States(core, sink));
}

class States implements Source {
  readonly #core: WatchContext;
  readonly #sink: Sink<ConnectionState>;
  readonly #unlisten: Cancel;
  /** The state that was last pushed to the subscription. */
  #reported: ConnectionState | undefined;
  #paused = false;
  #closed = false;
  #cancelWait: Cancel | undefined;

  constructor(core: WatchContext, sink: Sink<ConnectionState>) {
    this.#core = core;
    this.#sink = sink;
    this.#unlisten = core.onConnectionError(() => this.#refresh());
    this.#refresh();
  }

  /**
   * Stops reporting states until `resume()`. A slow reader therefore misses the states in between.
   */
  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    this.#paused = false;
    this.#refresh();
  }

  close(): void {
    this.#closed = true;
    this.#unlisten();
    this.#cancelWait?.();
    if (this.#core.closing.aborted) this.#emit('closed');
  }

  #refresh(): void {
    if (this.#closed) return;
    const isReady = this.#core.connection() !== undefined;
    if (!isReady) this.#waitForNode();
    if (!this.#paused) this.#emit(isReady ? 'ready' : 'reconnecting');
  }

  /** Waits for a connection, which makes the client reconnect even if no call is pending. */
  #waitForNode(): void {
    this.#cancelWait ??= this.#core.whenReady(() => {
      this.#cancelWait = undefined;
      this.#refresh();
    });
  }

  #emit(state: ConnectionState): void {
    if (state === this.#reported) return;
    this.#reported = state;
    this.#sink.push(state);
  }
}
