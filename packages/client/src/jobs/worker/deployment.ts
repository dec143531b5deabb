// A deployment's signal can break a job before the program calls `shutdown()`: it ends the job's
// child processes, or the program closes a pool or browser that the job uses.

import { errorFields } from '../../base/error-text.js';
import { withoutSecrets } from '../../security/secrets.js';
import type { Cancel } from '../../base/ports.js';
import { handlesStopSignal, onStopSignal } from '../../process/stop-signals.js';
import type { RecipeHost } from '../../calls/recipe-host.js';
import { pause } from '../../time/waiting.js';
import { reportErrorNow } from '../../warnings/unhandled-errors.js';

/** How much later than its children the process may get the signal. */
const SIGNAL_WAIT_MS = 100;
/** How long a program may take from the signal to its shutdown, as to close its HTTP server. */
const SHUTDOWN_WAIT_MS = 30_000;
const ERROR_CHARS_MAX = 500;

/** Notices a stop signal for one `schedule()`, also before it leads or starts an attempt. */
export class DeploymentWatch {
  /** Set if the latest attempt has thrown while a signal is stopping the program. */
  interruption: string | undefined;
  readonly #ports: RecipeHost['ports'];
  #unlisten: Cancel | undefined;
  #signalledAtMs: number | undefined;
  /** Set while an error waits for a signal. */
  #onSignal: (() => void) | undefined;

  constructor(ports: RecipeHost['ports']) {
    this.#ports = ports;
    this.beginAttempt();
  }

  get isSignalled(): boolean {
    return this.#signalledAtMs !== undefined;
  }

  beginAttempt(): void {
    this.interruption = undefined;
    const sinceMs = this.#ports.clock.monotonicMs() - (this.#signalledAtMs ?? -Infinity);
    // A simulated process gets no signals.
    if (sinceMs < SHUTDOWN_WAIT_MS || this.#ports.process !== globalThis) return;
    this.#signalledAtMs = undefined;
    this.#unlisten = onStopSignal(this.#noteSignal);
  }

  /** Waits to see whether a signal stops the job after its error. `stop` is its leadership's. */
  async explains(name: string, did: string, error: unknown, stop: AbortSignal): Promise<boolean> {
    const { timers } = this.#ports;
    const interrupt = (): void => {
      this.#onSignal = undefined;
      const what = `${did} while a signal was stopping the worker`;
      const text = withoutSecrets(errorFields(error).error).slice(0, ERROR_CHARS_MAX).trim();
      this.interruption = `the job ${what} (${text})`;
      reportErrorNow(this.#ports, `job '${name}' ${what}`, error);
    };
    if (this.isSignalled) interrupt();
    else if (this.#unlisten !== undefined && handlesStopSignal()) {
      this.#onSignal = interrupt;
      await pause(timers, SIGNAL_WAIT_MS, [stop]);
      // After a block, timers run before the listeners of signals.
      if (!stop.aborted) await new Promise<void>((resolve) => timers.defer(resolve));
      this.#onSignal = undefined;
    }
    if (this.interruption !== undefined) await pause(timers, SHUTDOWN_WAIT_MS, [stop]);
    if (!stop.aborted) this.interruption = undefined;
    return this.interruption !== undefined;
  }

  [Symbol.dispose](): void {
    this.#unlisten?.();
  }

  readonly #noteSignal = (): void => {
    this.#signalledAtMs = this.#ports.clock.monotonicMs();
    this.#onSignal?.();
  };
}
