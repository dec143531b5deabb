import type { Changes, Revision, WatchTarget } from '@raftd/protocol';
import { backOffMs } from '../calls/back-off.js';
import type { WatchContext } from '../core/contexts.js';
import { RaftdError } from '../base/errors.js';
import type { Cancel } from '../base/ports.js';
import type { Source } from './subscription.js';
import { WatchStream } from './watch-stream.js';

/** The result of reading the full state that a `StateStream` follows. */
export interface Listed<T> {
  readonly state: T;
  /**
   * The revision at which the state was read. If the read took several pages, this is the first
   * page's revision, and later pages may be newer.
   */
  readonly revision: Revision;
}

/** A consumer that lists part of the state and then follows its changes. */
export interface Observed<T> {
  /** What to watch for changes after the initial listing. */
  readonly target: WatchTarget;
  /** Reads the full state. */
  list(): Promise<Listed<T>>;
  /** Receives the full state at the start, and again if changes were missed. */
  onListed(listed: Listed<T>): void;
  /** Receives each revision after the listed one, in order. */
  onChanges(changes: Changes): void;
  /** Called when the stream fails permanently. No other method is called afterwards. */
  onFailed(error: unknown): void;
}

/**
 * Reads the full state at revision R and watches for changes from R + 1. Reads the full state again
 * if the watch falls too far behind.
 */
export class StateStream<T> implements Source {
  readonly #core: WatchContext;
  readonly #observed: Observed<T>;
  readonly #startedAtMs: number;
  #hasListed = false;
  /** Whether a watch has ever opened. */
  #hasFollowed = false;
  /** The number of consecutive failed listings, which sets the back-off. */
  #failures = 0;
  #stream: WatchStream | undefined;
  #paused = false;
  #closed = false;
  #cancelRetry: Cancel | undefined;

  constructor(core: WatchContext, observed: Observed<T>) {
    this.#core = core;
    this.#observed = observed;
    this.#startedAtMs = core.ports.clock.monotonicMs();
    this.#list();
  }

  pause(): void {
    this.#paused = true;
    this.#stream?.pause();
  }

  resume(): void {
    this.#paused = false;
    this.#stream?.resume();
  }

  close(): void {
    this.#closed = true;
    this.#cancelRetry?.();
    this.#stream?.close();
  }

  #list(): void {
    this.#cancelRetry = undefined;
    this.#observed.list().then(
      (listed) => {
        if (this.#closed) return;
        this.#hasListed = true;
        this.#failures = 0;
        this.#observed.onListed(listed);
        this.#follow(((listed.revision as number) + 1) as Revision);
      },
      (error: unknown) => this.#onListFailed(error),
    );
  }

  #onListFailed(error: unknown): void {
    if (this.#closed) return;
    const retryable = error instanceof RaftdError && error.retryable;
    if (!retryable || this.#isOverdue()) return this.#observed.onFailed(error);
    const delayMs = backOffMs(this.#failures, this.#core.ports.random);
    this.#failures += 1;
    const again = (): void => this.#list();
    this.#cancelRetry = this.#core.ports.timers.after(delayMs, again, this.#core.idle);
  }

  /** Whether the initial read has timed out. Later reads are retried without a time limit. */
  #isOverdue(): boolean {
    const { ports, options } = this.#core;
    return !this.#hasListed && ports.clock.monotonicMs() - this.#startedAtMs >= options.timeoutMs;
  }

  #follow(fromRevision: Revision): void {
    // The consumer may have closed the stream in `onListed`.
    if (this.#closed) return;
    this.#stream = new WatchStream(this.#core, this.#observed.target, fromRevision, {
      onChanges: (changes) => this.#observed.onChanges(changes),
      onOpened: () => {
        this.#hasFollowed = true;
      },
      onFailed: (error) => {
        // TOO_MANY_WATCHES fails the stream only if it has never opened a watch. Otherwise, retry.
        const isCrowded = error.code === 'TOO_MANY_WATCHES' && this.#hasFollowed;
        if (error.code === 'COMPACTED' || isCrowded) this.#list();
        else this.#observed.onFailed(error);
      },
    });
    if (this.#paused) this.#stream.pause();
  }
}
