// PM2, systemd and Ctrl-C signal a job's child processes too. The job then throws before the
// program has called `shutdown()`, and often before its own signal has arrived.

import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { someCause } from '../base/errors.js';
import type { Cancel } from '../base/ports.js';
import { onStopSignal } from '../base/stop-signals.js';
import type { RecipeHost } from '../calls/recipe-host.js';
import type { Leadership } from '../elections/leadership.js';
import { pause } from '../time/waiting.js';
import { isInside } from '../warnings/self-wait.js';

/** How much later than its children the process may get the signal. */
const SIGNAL_WAIT_MS = 100;
/** How long a program may take from the signal to its shutdown, as to close its HTTP server. */
const SHUTDOWN_WAIT_MS = 30_000;

const watches = new Set<DeploymentWatch>();

function onChild(): void {
  for (const watch of watches) watch.onChild();
}

/** Notices a stop signal during one attempt, once that has started a child process. */
export class DeploymentWatch {
  readonly #ports: RecipeHost['ports'];
  readonly #leadership: Leadership;
  /** Set once the attempt is known to have a child. */
  #unlisten: Cancel | undefined;
  #wasSignalled = false;

  constructor(ports: RecipeHost['ports'], leadership: Leadership) {
    this.#ports = ports;
    this.#leadership = leadership;
    // A simulated process gets no signals.
    if (ports.process !== globalThis) return;
    if (watches.add(this).size === 1) subscribe('child_process', onChild);
  }

  /** Called by the code that starts a child process, which may belong to another job. */
  onChild(): void {
    if (isInside(this.#leadership)) this.#listen();
  }

  /** Waits to see whether a signal, which may have caused the error, also stops the job. */
  async explains(error: unknown): Promise<boolean> {
    // The channel leaves out synchronous children. The errors of `execSync` have this property.
    if (watches.has(this) && someCause(error, (it) => 'signal' in it)) this.#listen();
    if (this.#unlisten === undefined) return false;
    const [{ timers }, { signal }] = [this.#ports, this.#leadership];
    await pause(timers, SIGNAL_WAIT_MS, [signal]);
    // After a block, timers run before the listeners of signals.
    if (!signal.aborted) await new Promise<void>((resolve) => timers.defer(resolve));
    if (!this.#wasSignalled) return false;
    await pause(timers, SHUTDOWN_WAIT_MS, [signal]);
    return signal.aborted;
  }

  [Symbol.dispose](): void {
    this.#unlisten?.();
    if (watches.delete(this) && watches.size === 0) unsubscribe('child_process', onChild);
  }

  #listen(): void {
    this.#unlisten ??= onStopSignal(() => (this.#wasSignalled = true));
  }
}
