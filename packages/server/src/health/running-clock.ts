/** A clock that leaves out pauses of the process, in which finished work goes unnoticed. */
export class RunningClock {
  #runningMs = 0;
  #seenAtMs: number | undefined;

  /** Advances by the time since the last call, but by at most `stepMaxMs`. */
  advance(nowMs: number, stepMaxMs: number): number {
    this.#runningMs += Math.min(nowMs - (this.#seenAtMs ?? nowMs), stepMaxMs);
    this.#seenAtMs = nowMs;
    return this.#runningMs;
  }
}
