import { QueueSet } from '@raftd/queues';
import type { Cancel, Timers } from '../base/ports.js';
import { whenAborted } from '../time/waiting.js';

/** A slot is freed after this long, so that requests that hang cannot block others. */
const SLOT_MS_MAX = 500;

/**
 * Limits how many jobs or shards send the requests for a start at once. Thousands that start
 * together would otherwise fill the heap and delay the renewal of their leases.
 */
export class StartSlots {
  readonly #timers: Timers;
  readonly #size: number;
  /** The slots in use, each as the function that frees it. */
  readonly #active = new Set<Cancel>();
  /** For each caller that waits for a slot, the function that gives it one. */
  readonly #waiting = new QueueSet<() => void>();

  constructor(timers: Timers, size: number) {
    this.#timers = timers;
    this.#size = size;
  }

  /** Resolves with a function that frees the slot, and at once when `signal` aborts. */
  take(signal: AbortSignal): Promise<Cancel> {
    return new Promise((resolve) => {
      const begin = (): void => {
        this.#waiting.delete(begin);
        unlisten();
        const end = (): void => {
          if (!this.#active.delete(end)) return;
          cancel();
          const [next] = this.#waiting;
          if (this.#active.size < this.#size) next?.();
        };
        const cancel = this.#timers.after(SLOT_MS_MAX, end, { ref: true });
        this.#active.add(end);
        resolve(end);
      };
      const mustWait = this.#active.size >= this.#size && !signal.aborted;
      const unlisten = whenAborted(mustWait ? signal : undefined, begin);
      if (mustWait) this.#waiting.add(begin);
      else begin();
    });
  }
}
