/** The simulator's global time in milliseconds, called "true time". It never decreases. */
export class TrueClock {
  #nowMs = 0;

  get nowMs(): number {
    return this.#nowMs;
  }

  moveTo(ms: number): void {
    if (ms < this.#nowMs) throw new Error(`true time went back: ${this.#nowMs} to ${ms}`);
    this.#nowMs = ms;
  }
}
