import type { Timers } from '@raftd/protocol';

interface ScheduledEvent {
  readonly dueMs: number;
  readonly run: () => void;
  /** A label by which tests can select or count events. */
  readonly tag: string | undefined;
}

const DEFERRED_ROUNDS_MAX = 10_000;
const POLL_MS = 5;

/** A virtual clock and its event queue. Events due at the same time run in scheduling order. */
export class Scheduler implements Timers {
  nowMs: number;
  /** How many times `runDeferred` has run at least one callback. */
  rounds = 0;
  /** Pending events, earliest first. */
  readonly events: ScheduledEvent[] = [];
  readonly #deferred: (() => void)[] = [];

  constructor(startMs = 0) {
    this.nowMs = startMs;
  }

  /** Schedules an event and returns a function that cancels it. */
  after(delayMs: number, run: () => void, tag?: string): () => void {
    const { events } = this;
    const event = { dueMs: this.nowMs + delayMs, run, tag };
    events.splice(events.findLastIndex(({ dueMs }) => dueMs <= event.dueMs) + 1, 0, event);
    return () => {
      const at = events.indexOf(event);
      if (at >= 0) events.splice(at, 1);
    };
  }

  /** Queues a callback for the next `runDeferred`. */
  defer(run: () => void): void {
    this.#deferred.push(run);
  }

  /** The number of events that are due at or before the current virtual time. */
  countDue(): number {
    const firstLater = this.events.findIndex(({ dueMs }) => dueMs > this.nowMs);
    return firstLater < 0 ? this.events.length : firstLater;
  }

  /**
   * Runs the first event whose tag matches and that is due by `untilMs`, after advancing the clock
   * to its due time. Returns false if there is none.
   */
  runNext(untilMs: number, matches: (tag: string | undefined) => boolean = () => true): boolean {
    const at = this.events.findIndex(({ tag }) => matches(tag));
    const event = this.events[at];
    if (event === undefined || event.dueMs > untilMs) return false;
    this.events.splice(at, 1);
    this.nowMs = Math.max(this.nowMs, event.dueMs);
    event.run();
    return true;
  }

  /**
   * Runs the callbacks that have been deferred so far, but not those that they defer. Returns false
   * if there are none.
   */
  runDeferred(): boolean {
    if (this.#deferred.length === 0) return false;
    this.rounds += 1;
    for (const run of this.#deferred.splice(0)) run();
    return true;
  }

  /** Runs deferred callbacks until none are left, without advancing time. */
  settle(): void {
    for (let round = 0; this.runDeferred(); round += 1) {
      if (round > DEFERRED_ROUNDS_MAX)
        throw new Error('deferred callbacks keep deferring more callbacks');
    }
  }

  /** Advances virtual time by `ms`, and synchronously runs every callback that becomes due. */
  advance(ms: number): void {
    const untilMs = this.nowMs + ms;
    this.settle();
    while (this.runNext(untilMs)) this.settle();
    this.nowMs = untilMs;
  }

  /**
   * Advances virtual time in small steps until `condition` returns true. Throws after `limitMs`.
   */
  until(description: string, condition: () => boolean, limitMs = 10_000): void {
    for (let spentMs = 0; !condition(); spentMs += POLL_MS) {
      if (spentMs > limitMs) throw new Error(`timed out after ${limitMs} ms: ${description}`);
      this.advance(POLL_MS);
    }
  }

  /** Advances time without running anything. */
  stall(ms: number): void {
    this.nowMs += ms;
  }
}
