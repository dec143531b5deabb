import { type Steps, TurnQueue } from '@raftd/protocol';

const CALLS_PER_TURN = 256;

/** Smaller requests are decoded at once. */
const SMALL_REQUEST_BYTES = 4 * 1024;

/** Spreads the gateway's work over event loop iterations, so that heartbeats run in between. */
export class Turns {
  readonly #callsPerTurn: number;
  /** The calls that wait for a later iteration to start. */
  readonly #waiting: (() => void)[] = [];
  readonly #tasks = new TurnQueue({ monotonicMs: () => performance.now() });
  /** The number of calls that have started in this iteration. */
  #calls = 0;
  #isScheduled = false;

  constructor(callsPerTurn: number = CALLS_PER_TURN) {
    this.#callsPerTurn = callsPerTurn;
  }

  /** Returns undefined if a call may start now, or a promise to wait for. Calls start in order. */
  take(): Promise<void> | undefined {
    if (this.#calls === this.#callsPerTurn)
      return new Promise((resolve) => this.#waiting.push(resolve));
    this.#calls += 1;
    this.#schedule();
    return undefined;
  }

  /** Runs a task, which must not throw. It starts now if this iteration has budget left. */
  run(task: Steps): void {
    this.#tasks.add(task);
    this.#schedule();
    this.#tasks.run();
  }

  /** Decodes a request of this size, as a step of its own if it is large. */
  decode<T>(bytes: number, decode: () => T): T | Promise<T> {
    if (bytes <= SMALL_REQUEST_BYTES) return decode();
    return new Promise((resolve, reject) => {
      function* step(): Steps {
        try {
          resolve(decode());
        } catch (error) {
          reject(error);
        }
        yield bytes;
      }
      this.run(step());
    });
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => this.#nextTurn());
  }

  #nextTurn(): void {
    this.#isScheduled = false;
    const starting = this.#waiting.splice(0, this.#callsPerTurn);
    this.#calls = starting.length;
    for (const start of starting) start();
    // This runs at the end of an iteration, so it uses what is left of that iteration's budget.
    if (this.#tasks.run() || this.#calls > 0) this.#schedule();
    this.#tasks.beginTurn();
  }
}
