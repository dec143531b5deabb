// The rule that keeps heartbeats and renewals on time: work whose size a client controls is done in
// steps, and each kind of work takes only as many steps in one event loop iteration (a turn) as its
// `TurnBudget` allows.

/** The most data that one step should handle. Each record or event counts with an overhead. */
export const STEP_BYTES: number = 256 * 1024;

const TURN_BYTES = 2 * 1024 * 1024;
const TURN_MS = 5;

/** Work that can pause. Each step yields the bytes that it has handled. */
export type Steps<Result = void> = Generator<number, Result, void>;

export interface TurnClock {
  monotonicMs(): number;
  /** Called when a step has used up a budget. */
  onSpent?(): void;
}

/**
 * What one kind of work may still do in this turn. The limit on bytes also covers what a step
 * leaves for later, such as socket writes. The limit on time covers steps that are slow for their
 * size, such as a query that scans many keys and returns none.
 */
export class TurnBudget {
  readonly #clock: TurnClock;
  readonly #bytesMax: number;
  readonly #msMax: number;
  /** The bytes that the steps of this turn have used. */
  #bytes = 0;
  /** The time that the steps of this turn have taken. */
  #ms = 0;
  /** When the current step began. */
  #sinceMs = 0;

  constructor(clock: TurnClock, bytesMax: number = TURN_BYTES, msMax: number = TURN_MS) {
    this.#clock = clock;
    this.#bytesMax = bytesMax;
    this.#msMax = msMax;
  }

  /** Whether this turn's bytes or time are used up. */
  get isSpent(): boolean {
    return this.#bytes >= this.#bytesMax || this.#ms >= this.#msMax;
  }

  /** Resets the budget for a new event loop iteration. */
  beginTurn(): void {
    this.#bytes = 0;
    this.#ms = 0;
  }

  /** Starts timing a step. */
  beginStep(): void {
    this.#sinceMs = this.#clock.monotonicMs();
  }

  /** Charges the step's `bytes`, and the time since `beginStep`, to the budget. */
  endStep(bytes: number): void {
    this.#bytes += bytes;
    this.#ms += this.#clock.monotonicMs() - this.#sinceMs;
    if (this.isSpent) this.#clock.onSpent?.();
  }
}

interface Task {
  readonly steps: Steps;
  next: Task | undefined;
}

/**
 * Runs tasks round-robin, one step at a time, within a budget for each turn. Tasks beyond
 * `activeMax` start only when another has ended, which bounds the memory that they hold.
 */
export class TurnQueue {
  readonly #budget: TurnBudget;
  /** The head of the linked list of active tasks. It takes the next step. */
  #first: Task | undefined;
  #last: Task | undefined;
  #isRunning = false;
  /** The tasks that wait until fewer than `activeMax` are active. */
  readonly #unstarted: Steps[] = [];
  /** The position of the next task in `#unstarted`. */
  #nextAt = 0;
  /** How many more tasks may be active at once. */
  #room: number;

  constructor(clock: TurnClock, activeMax: number = Number.POSITIVE_INFINITY) {
    this.#budget = new TurnBudget(clock);
    this.#room = activeMax;
  }

  get isEmpty(): boolean {
    return this.#first === undefined;
  }

  /** Queues a task. It takes no step until `run` is called. */
  add(steps: Steps): void {
    if (this.#room === 0) return void this.#unstarted.push(steps);
    this.#room -= 1;
    this.#append({ steps, next: undefined });
  }

  /** Resets the budget for a new event loop iteration. */
  beginTurn(): void {
    this.#budget.beginTurn();
  }

  /** Takes steps until this turn's budget is spent. Returns true if tasks remain. */
  run(): boolean {
    if (this.#isRunning) return true;
    this.#isRunning = true;
    try {
      while (this.#first !== undefined && !this.#budget.isSpent) this.#step(this.#first);
    } finally {
      this.#isRunning = false;
    }
    return this.#first !== undefined;
  }

  #step(task: Task): void {
    this.#first = task.next;
    if (task.next === undefined) this.#last = undefined;
    task.next = undefined;
    this.#budget.beginStep();
    const step = task.steps.next();
    this.#budget.endStep(step.done === true ? 0 : step.value);
    if (step.done !== true) return this.#append(task);
    this.#room += 1;
    const next = this.#unstarted[this.#nextAt];
    if (next === undefined) return;
    this.#nextAt += 1;
    if (2 * this.#nextAt >= this.#unstarted.length) {
      this.#unstarted.splice(0, this.#nextAt);
      this.#nextAt = 0;
    }
    this.add(next);
  }

  #append(task: Task): void {
    if (this.#last === undefined) this.#first = task;
    else this.#last.next = task;
    this.#last = task;
  }
}
