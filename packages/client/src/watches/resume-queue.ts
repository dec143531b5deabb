import { QueueSet } from '@raftd/queues';
import type { Cancel, Timers } from '../base/ports.js';

/** The maximum number of watches that one client may be reopening at the same time. */
export const RESUMING_MAX = 128;

/**
 * Limits how many watches reopen at once after a failover, so that lease renewals are not delayed.
 */
export class ResumeQueue {
  readonly #timers: Timers;
  /** The watches that have begun to resume and have not finished yet. */
  readonly #resuming = new Set<object>();
  readonly #waiters = new QueueSet<() => void>();
  #isDrainQueued = false;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Reserves a slot for reopening the watch. Returns false if all slots are in use. */
  begin(watch: object): boolean {
    if (this.#isFull()) return false;
    this.#resuming.add(watch);
    return true;
  }

  /** Calls `waiter` once, when a slot for reopening a watch becomes free. */
  wait(waiter: () => void): Cancel {
    this.#waiters.add(waiter);
    return () => this.#waiters.delete(waiter);
  }

  /** Frees the slot that `begin` reserved for the watch, if any, and wakes the waiting watches. */
  end(watch: object): void {
    if (!this.#resuming.delete(watch) || this.#waiters.size === 0 || this.#isDrainQueued) return;
    this.#isDrainQueued = true;
    // Wake the waiting watches in a later event-loop turn, so that they do not reopen on a
    // connection that is being closed.
    this.#timers.defer(() => this.#drain());
  }

  #isFull(): boolean {
    return this.#resuming.size >= RESUMING_MAX;
  }

  #drain(): void {
    this.#isDrainQueued = false;
    for (const waiter of this.#waiters) {
      if (this.#isFull()) return;
      this.#waiters.delete(waiter);
      waiter();
    }
  }
}
