// A job that crashes its process interrupts the other jobs there, and they all start again together
// on the next worker. So once a tick has used half of `maxCrashes`, its attempt does not overlap
// with that of another tick that keeps being interrupted.

import type { JobRun, Unfinished } from '@raftd/jobs';
import { QueueSet } from '@raftd/queues';
import { type Timers, timerDelayMs } from '../../base/ports.js';
import type { RecipeHost } from '../../calls/recipe-host.js';
import { whenAborted } from '../../time/waiting.js';
import type { Plan } from './options.js';

interface Attempt {
  readonly job: string;
  /** Whether the attempt waits until no other attempt in `Isolation` is running. */
  readonly runsAlone: boolean;
  /** The longest time that this attempt waits for other attempts to end. */
  readonly waitMs: number;
}

const WAIT_MIN_MS = 60_000;

/**
 * Returns how the tick's next attempt is kept apart from those of other interrupted ticks, or
 * undefined if the tick has had too few crashes for that.
 */
export function isolationOf(
  { name: job, maxCrashes }: Pick<Plan, 'name' | 'maxCrashes'>,
  { crashes }: Unfinished,
  last: JobRun | undefined,
): Attempt | undefined {
  const runsAlone = crashes >= maxCrashes / 2;
  if (!runsAlone && crashes <= 1) return undefined;
  // If the other job causes the crashes, the next one should come about as soon as the last did.
  const lastedMs = last?.endedAtMs === undefined ? 0 : last.endedAtMs - last.startedAtMs;
  return { job, runsAlone, waitMs: timerDelayMs(Math.max(WAIT_MIN_MS, 2 * lastedMs)) };
}

const byProcess = new WeakMap<object, Isolation>();

/** The running attempts of interrupted ticks in one process. */
export class Isolation {
  readonly #running = new QueueSet<Attempt>();
  /** For each waiting attempt, a function that starts the attempt if it may run now. */
  readonly #waiting = new Set<() => void>();

  /** Returns the instance that all clients in the process share. */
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
  enter(attempt: Attempt, timers: Timers, signal: AbortSignal): Promise<Disposable | undefined> {
    const leave = (): void => {
      this.#running.delete(attempt);
      for (const check of this.#waiting) check();
    };
    return new Promise((resolve) => {
      const check = (isOverdue = false): void => {
        const isFree = isOverdue || this.blockerOf(attempt) === undefined;
        if (!isFree && !signal.aborted) return;
        this.#waiting.delete(check);
        unlisten();
        cancel();
        if (isFree) this.#running.add(attempt);
        resolve(isFree ? { [Symbol.dispose]: leave } : undefined);
      };
      const unlisten = whenAborted(signal, () => check());
      const cancel = timers.after(attempt.waitMs, () => check(true), { ref: false });
      this.#waiting.add(check);
      check();
    });
  }
}
