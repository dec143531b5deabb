import { TrueClock } from './clock.js';

/**
 * A handle for cancelling a scheduled event. A cancelled event stays in the queue but does not run.
 */
export interface ScheduledEvent {
  cancel(): void;
}

class Planned implements ScheduledEvent {
  readonly dueMs: number;
  /** The insertion number, which orders events that are due at the same time. */
  readonly order: number;
  /** The event's callback, or undefined once the event is cancelled. */
  run: (() => void) | undefined;

  constructor(dueMs: number, order: number, run: () => void) {
    this.dueMs = dueMs;
    this.order = order;
    this.run = run;
  }

  cancel(): void {
    this.run = undefined;
  }
}

/** A binary heap of future events, ordered by time and then by insertion. */
export class EventQueue {
  readonly clock: TrueClock = new TrueClock();
  readonly #heap: Planned[] = [];
  #order = 0;
  #eventsRun = 0;

  get nowMs(): number {
    return this.clock.nowMs;
  }

  /** The number of events run. */
  get eventsRun(): number {
    return this.#eventsRun;
  }

  /** Schedules `run` at a true time, or now if that time has passed. */
  at(dueMs: number, run: () => void): ScheduledEvent {
    const planned = new Planned(Math.max(dueMs, this.nowMs), this.#order, run);
    this.#order += 1;
    this.#siftUp(planned);
    return planned;
  }

  /** Runs the next event if it is due by `endMs`. Returns false otherwise. */
  step(endMs: number): boolean {
    for (;;) {
      const first = this.#heap[0];
      if (first === undefined || first.dueMs > endMs) return false;
      this.#takeFirst();
      const { run } = first;
      if (run === undefined) continue;
      this.clock.moveTo(first.dueMs);
      this.#eventsRun += 1;
      run();
      return true;
    }
  }

  #siftUp(planned: Planned): void {
    const heap = this.#heap;
    let at = heap.length;
    heap.push(planned);
    while (at > 0) {
      const above = (at - 1) >> 1;
      const parent = heap[above];
      if (parent === undefined || isBefore(parent, planned)) break;
      heap[at] = parent;
      at = above;
    }
    heap[at] = planned;
  }

  #takeFirst(): void {
    const heap = this.#heap;
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return;
    let at = 0;
    for (;;) {
      const child = this.#earlierChild(at);
      const below = child === undefined ? undefined : heap[child];
      if (child === undefined || below === undefined || isBefore(last, below)) break;
      heap[at] = below;
      at = child;
    }
    heap[at] = last;
  }

  #earlierChild(at: number): number | undefined {
    const left = this.#heap[2 * at + 1];
    if (left === undefined) return undefined;
    const right = this.#heap[2 * at + 2];
    return right === undefined || isBefore(left, right) ? 2 * at + 1 : 2 * at + 2;
  }
}

function isBefore(one: Planned, other: Planned): boolean {
  return one.dueMs < other.dueMs || (one.dueMs === other.dueMs && one.order < other.order);
}
