/** Exponential back-off with jitter, so that peers do not all reconnect at the same time. */
export class BackOff {
  readonly #floorMs: number;
  readonly #capMs: number;
  readonly #random: () => number;
  /** The upper bound of the latest delay. It doubles with each delay, up to `#capMs`. */
  #boundMs: number;

  /** @param random returns a number in [0, 1) */
  constructor(floorMs: number, capMs: number, random: () => number) {
    this.#floorMs = floorMs;
    this.#capMs = capMs;
    this.#random = random;
    this.#boundMs = floorMs;
  }

  /** The delay before the next attempt, in ms. Its upper bound doubles each time, up to a cap. */
  nextMs(): number {
    this.#boundMs = Math.min(this.#capMs, this.#boundMs * 2);
    return this.#floorMs + this.#random() * (this.#boundMs - this.#floorMs);
  }

  reset(): void {
    this.#boundMs = this.#floorMs;
  }
}
