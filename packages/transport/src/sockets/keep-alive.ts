import type { Timers } from '../ports.js';

interface KeepAliveOptions {
  readonly everyMs: number;
  /** Consecutive silent intervals after which the connection counts as dead. */
  readonly missesMax: number;
  readonly timers: Timers;
  /**
   * Sends a ping. On the side of a connection that only receives pings, pass a function that does
   * nothing.
   */
  readonly ping: () => void;
  /** Called when the connection has been silent for `missesMax` intervals. */
  readonly dead: () => void;
}

/**
 * Detects half-open connections. It counts silent timer intervals, not elapsed time, so
 * even a long stall of this process counts as only one silent interval.
 */
export class KeepAlive {
  readonly #options: KeepAliveOptions;
  /** The number of intervals since anything was last heard. */
  #misses = 0;
  #cancel: (() => void) | undefined;

  constructor(options: KeepAliveOptions) {
    this.#options = options;
    this.#arm();
  }

  /** Call this whenever data arrives. */
  heard(): void {
    this.#misses = 0;
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }

  #arm(): void {
    this.#cancel = this.#options.timers.after(this.#options.everyMs, () => this.#onInterval());
  }

  #onInterval(): void {
    if (this.#misses >= this.#options.missesMax) {
      this.#cancel = undefined;
      this.#options.dead();
      return;
    }
    this.#misses += 1;
    this.#options.ping();
    this.#arm();
  }
}
