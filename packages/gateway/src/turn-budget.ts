/** Spreads a burst of calls over event loop iterations, so that heartbeats run in between. */
export class TurnBudget {
  readonly #perTurn: number;
  readonly #waiting: (() => void)[] = [];
  #used = 0;

  constructor(perTurn: number) {
    this.#perTurn = perTurn;
  }

  /** Returns undefined if a call may start now, or a promise to wait for. Calls start in order. */
  take(): Promise<void> | undefined {
    if (this.#used === this.#perTurn) return new Promise((resolve) => this.#waiting.push(resolve));
    if (this.#used === 0) setImmediate(() => this.#nextTurn());
    this.#used += 1;
    return undefined;
  }

  #nextTurn(): void {
    const starting = this.#waiting.splice(0, this.#perTurn);
    this.#used = starting.length;
    if (this.#used > 0) setImmediate(() => this.#nextTurn());
    for (const start of starting) start();
  }
}
