import { TurnBudget, type TurnClock } from '@raftd/protocol';
import type { Entry } from '@raftd/raft';

/**
 * The maximum number of entries applied per loop iteration. Replaying a long log at once would
 * block heartbeats and cause needless elections.
 */
const PER_TURN_MAX = 2_000;

/**
 * The maximum payload bytes applied per loop iteration. Limiting only the number of entries is not
 * enough, because a large entry takes longer to apply.
 */
const PER_TURN_BYTES_MAX = 256 * 1024;

/**
 * The maximum number of events per loop iteration, because a small entry can delete thousands of
 * keys.
 */
const PER_TURN_EVENTS_MAX = 5_000;

/**
 * The maximum time spent applying entries per loop iteration, because a small entry without events
 * can compare thousands of keys.
 */
const PER_TURN_MS_MAX = 15;

/** Committed entries that are waiting to be applied. */
export class ApplyQueue {
  #batches: (readonly Entry[])[] = [];
  /**
   * The number of entries already taken from the first batch. Counting them avoids copying the rest
   * of the batch each time.
   */
  #taken = 0;
  /** How many more entries may be applied in this turn. */
  #left = PER_TURN_MAX;
  #eventsLeft = PER_TURN_EVENTS_MAX;
  readonly #budget: TurnBudget;
  /** The size of the entry that is being applied. */
  #bytes = 0;

  constructor(clock: TurnClock) {
    this.#budget = new TurnBudget(clock, PER_TURN_BYTES_MAX, PER_TURN_MS_MAX);
  }

  get isEmpty(): boolean {
    return this.#batches.length === 0;
  }

  /** Resets the limits at the start of a loop iteration. */
  beginTurn(): void {
    this.#left = PER_TURN_MAX;
    this.#budget.beginTurn();
    this.#eventsLeft = PER_TURN_EVENTS_MAX;
  }

  /** Discards the queue when a snapshot supersedes it. */
  clear(): void {
    this.#batches = [];
    this.#taken = 0;
  }

  add(committed: readonly Entry[]): void {
    if (committed.length > 0) this.#batches.push(committed);
  }

  /** Removes and returns the next entry, unless this loop iteration has reached a limit. */
  take(): Entry | undefined {
    const batch = this.#batches[0];
    if (batch === undefined) return undefined;
    if (this.#left === 0 || this.#budget.isSpent || this.#eventsLeft <= 0) return undefined;
    const entry = batch[this.#taken] as Entry;
    this.#left -= 1;
    this.#bytes = entry.payload.length;
    this.#budget.beginStep();
    this.#taken += 1;
    if (this.#taken === batch.length) {
      this.#batches.shift();
      this.#taken = 0;
    }
    return entry;
  }

  /** Counts the entry that was just applied, and the events that it has caused. */
  countEvents(events: number): void {
    this.#eventsLeft -= events;
    this.#budget.endStep(this.#bytes);
  }
}
