// PM2, systemd and Ctrl-C signal a job's child processes too. The job then throws before the
// program has called `shutdown()`, and often before its own signal has arrived.

import type { Cancel } from '../base/ports.js';
import { onStopSignal } from '../base/stop-signals.js';
import type { RecipeHost } from '../calls/recipe-host.js';
import { pause } from '../time/waiting.js';

/** How much later than its children the process may get the signal. */
const SIGNAL_WAIT_MS = 100;
/** How long a program may take from the signal to its shutdown, as to close its HTTP server. */
const SHUTDOWN_WAIT_MS = 30_000;

/** Notices a stop signal during one attempt. */
export class DeploymentWatch {
  readonly #ports: RecipeHost['ports'];
  /** Undefined in a simulated process, which gets no signals. */
  readonly #unlisten: Cancel | undefined;
  #wasSignalled = false;

  constructor(ports: RecipeHost['ports']) {
    this.#ports = ports;
    if (ports.process === globalThis)
      this.#unlisten = onStopSignal(() => (this.#wasSignalled = true));
  }

  /** Waits to see whether a signal makes the program stop the job, which aborts `stopped`. */
  async stops(stopped: AbortSignal): Promise<boolean> {
    if (this.#unlisten === undefined) return false;
    const { timers } = this.#ports;
    await pause(timers, SIGNAL_WAIT_MS, [stopped]);
    // After a block, timers run before the listeners of signals.
    if (!stopped.aborted) await new Promise<void>((resolve) => timers.defer(resolve));
    if (!this.#wasSignalled) return false;
    await pause(timers, SHUTDOWN_WAIT_MS, [stopped]);
    return stopped.aborted;
  }

  [Symbol.dispose](): void {
    this.#unlisten?.();
  }
}
