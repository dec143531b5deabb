import { Registry } from '@raftd/queues';
import { clientClosed } from '../base/errors.js';
import type { Cancel, Timers } from '../base/ports.js';
import { runningAttempt } from '../base/running-attempt.js';
import { pause } from '../time/waiting.js';

/** The state of `Client.shutdown()`: tells running work to stop, and waits until it has. */
export class Shutdown {
  /**
   * Whether the program has called `shutdown()` or `close()`. The client also closes by itself, if
   * its cluster was replaced.
   */
  isRequested = false;
  /** Aborts when the shutdown begins. */
  readonly #started = new AbortController();
  /** Aborts when the last running work ends after the shutdown has begun. */
  readonly #idle = new AbortController();
  /** The work that the shutdown waits for. */
  readonly #running = new Registry<{ readonly name: string }>();

  /** Aborts with CLIENT_CLOSED when the shutdown starts. */
  get signal(): AbortSignal {
    // The shutdown is stopping or refusing the caller's work, which a job around it may ignore.
    if (this.#started.signal.aborted) runningAttempt.getStore()?.noteCheck();
    return this.#started.signal;
  }

  get isIdle(): boolean {
    return this.#running.isEmpty;
  }

  /** The locks and elections whose callbacks are running. */
  get names(): readonly string[] {
    return Array.from(this.#running, ({ name }) => name);
  }

  /** Makes the shutdown wait until the returned function is called. Call that once. */
  hold(name: string): Cancel {
    const remove = this.#running.add({ name });
    return () => {
      remove();
      if (this.signal.aborted && this.isIdle) this.#idle.abort();
    };
  }

  /** Aborts `signal`, and waits until no work runs, `timeoutMs` has passed or `closing` aborts. */
  async stopWork(timers: Timers, timeoutMs: number, closing: AbortSignal): Promise<void> {
    this.isRequested = true;
    this.#started.abort(clientClosed(false));
    if (!this.isIdle) await pause(timers, timeoutMs, [this.#idle.signal, closing]);
  }
}
