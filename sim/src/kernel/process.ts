import type { Logger } from '@raftd/server';
import type { ProcessClock } from './clock.js';
import type { ScheduledEvent, EventQueue } from './event-queue.js';

/** A frozen process queues this many inputs, as its socket buffers would, and drops the rest. */
const INBOX_MAX = 4_096;

/**
 * A simulated process. Inputs wait while it is frozen (SIGSTOP), and are dropped with its timers
 * when it is killed. Each timer is tied to the `runNumber` under which it was set, so the timers of
 * a killed process never fire after a restart.
 */
export class SimProcess {
  readonly name: string;
  readonly clock: ProcessClock;
  readonly #eventQueue: EventQueue;
  /** Called after any code ran in the process, so that its promises can be settled. */
  readonly #afterRun: (() => void) | undefined;
  #runNumber = 0;
  #isUp = false;
  #frozenAtMs: number | undefined;
  /** The callbacks of the timers that became due while the process was frozen. */
  #timersDue: (() => void)[] = [];
  /** The inputs that arrived while the process was frozen. */
  #inbox: (() => void)[] = [];

  constructor(name: string, eventQueue: EventQueue, clock: ProcessClock, afterRun?: () => void) {
    this.name = name;
    this.#eventQueue = eventQueue;
    this.clock = clock;
    this.#afterRun = afterRun;
  }

  /** The number of times that the process has started. */
  get runNumber(): number {
    return this.#runNumber;
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  get isFrozen(): boolean {
    return this.#frozenAtMs !== undefined;
  }

  /** Starts the process and runs `main`. */
  start(main: () => void): void {
    if (this.#isUp) throw new Error(`${this.name} is already running`);
    this.#isUp = true;
    this.#runNumber += 1;
    this.#run(main);
  }

  /** Kills the process. None of its pending callbacks run. */
  kill(): void {
    this.#isUp = false;
    this.#frozenAtMs = undefined;
    this.#timersDue = [];
    this.#inbox = [];
  }

  /** Handles an external input. It is queued if the process is frozen and dropped if it is down. */
  deliver(input: () => void): void {
    if (!this.#isUp) return;
    if (!this.isFrozen) this.#run(input);
    else if (this.#inbox.length < INBOX_MAX) this.#inbox.push(input);
  }

  /** Sets a timer on this process's clock. Returns a function that cancels the timer. */
  after(delayMs: number, callback: () => void): () => void {
    let cancelled = false;
    const booking = this.#schedule(this.clock.trueMsAfter(delayMs), () => {
      if (!cancelled) callback();
    });
    return () => {
      cancelled = true;
      booking.cancel();
    };
  }

  /** Runs the callback after pending input and `laterMs` of true time. */
  defer(callback: () => void, laterMs = 0): void {
    this.#schedule(this.#eventQueue.nowMs + laterMs, callback);
  }

  /** Simulates SIGSTOP: inputs and timers wait until `thaw`, while the clock keeps running. */
  freeze(): void {
    if (this.#isUp) this.#frozenAtMs ??= this.#eventQueue.nowMs;
  }

  /** Simulates SIGCONT. Timers or input may run first. Returns the time spent frozen. */
  thaw({ timersFirst }: { readonly timersFirst: boolean }): number {
    const frozenAtMs = this.#frozenAtMs;
    if (frozenAtMs === undefined) return 0;
    this.#frozenAtMs = undefined;
    const timers = this.#timersDue;
    const inbox = this.#inbox;
    this.#timersDue = [];
    this.#inbox = [];
    const life = this.#runNumber;
    for (const run of timersFirst ? [...timers, ...inbox] : [...inbox, ...timers]) {
      if (this.#isUp && this.#runNumber === life) this.#run(run);
    }
    return this.#eventQueue.nowMs - frozenAtMs;
  }

  #schedule(dueMs: number, run: () => void): ScheduledEvent {
    const life = this.#runNumber;
    return this.#eventQueue.at(dueMs, () => {
      if (!this.#isUp || this.#runNumber !== life) return;
      if (this.isFrozen) this.#timersDue.push(run);
      else this.#run(run);
    });
  }

  #run(act: () => void): void {
    act();
    this.#afterRun?.();
  }
}

const ignore = (): void => undefined;

/** Discards log lines. Traces are built from events instead. */
export const SILENT: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
