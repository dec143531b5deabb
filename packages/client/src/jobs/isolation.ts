// A job that crashes its process interrupts the other jobs there, and they all start again together
// on the next worker. So once a tick has used half of `maxCrashes`, its attempt does not overlap
// with that of another interrupted tick. Only the job that crashes then reaches its limit.

import { QueueSet } from '@raftd/queues';
import type { RecipeHost } from '../recipes/host.js';
import { whenAborted } from '../time/waiting.js';

interface Attempt {
  readonly job: string;
  readonly runsAlone: boolean;
}

const byProcess = new WeakMap<object, Isolation>();

/** The running attempts of interrupted ticks in one process. */
export class Isolation {
  readonly #running = new QueueSet<Attempt>();
  readonly #waiting = new Set<() => void>();

  static of({ ports, client }: RecipeHost): Isolation {
    const key = ports.process ?? client;
    const isolation = byProcess.get(key) ?? new Isolation();
    byProcess.set(key, isolation);
    return isolation;
  }

  /** The job for which this attempt must wait, if any. */
  blockerOf({ runsAlone }: Attempt): string | undefined {
    const [first] = this.#running;
    return runsAlone || first?.runsAlone ? first?.job : undefined;
  }

  /** Waits until the attempt may run. Resolves with undefined if `signal` aborts first. */
  enter(attempt: Attempt, signal: AbortSignal): Promise<Disposable | undefined> {
    const leave = (): void => {
      this.#running.delete(attempt);
      for (const check of this.#waiting) check();
    };
    return new Promise((resolve) => {
      const check = (): void => {
        const isFree = this.blockerOf(attempt) === undefined;
        if (!isFree && !signal.aborted) return;
        this.#waiting.delete(check);
        unlisten();
        if (isFree) this.#running.add(attempt);
        resolve(isFree ? { [Symbol.dispose]: leave } : undefined);
      };
      const unlisten = whenAborted(signal, check);
      this.#waiting.add(check);
      check();
    });
  }
}
