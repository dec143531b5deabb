/** A longer measurement includes a pause of the process, which says nothing about the load. */
const SAMPLE_MAX_MS = 100;

interface Average {
  share: number;
  atMs: number;
}

/**
 * The share of time that a node spends on renewals. Renewals come in bursts, a quarter of their TTL
 * apart, so each counts for about half its TTL. `atMs` is the cluster time, so that replaying a log
 * measures the load of the time when it was written.
 */
export class RenewalTime {
  /** Exponential moving averages by their time constant, which is a power of two. */
  readonly #averages = new Map<number, Average>();

  add(spentMs: number, ttlMs: number, atMs: number): void {
    let periodMs = 1;
    while (periodMs < ttlMs / 3) periodMs *= 2;
    const average = this.#averages.get(periodMs) ?? { share: 0, atMs };
    average.share = decayed(average, periodMs, atMs) + Math.min(spentMs, SAMPLE_MAX_MS) / periodMs;
    average.atMs = atMs;
    this.#averages.set(periodMs, average);
  }

  share(atMs: number): number {
    let share = 0;
    for (const [periodMs, average] of this.#averages) share += decayed(average, periodMs, atMs);
    return share;
  }
}

function decayed(average: Average, periodMs: number, atMs: number): number {
  // A series for the exponential function, whose rounding would depend on the JavaScript engine.
  const x = Math.max(0, atMs - average.atMs) / periodMs;
  return average.share / (1 + x * (1 + (x / 2) * (1 + x / 3)));
}
