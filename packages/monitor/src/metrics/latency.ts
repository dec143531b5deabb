import type { Histogram } from 'prom-client';

const SAMPLES = 256;
/**
 * `Latency.recent` uses only the newest samples, until their durations add up to this time. On a
 * slow disk, all `SAMPLES` samples would cover minutes.
 */
const RECENT_MS = 15_000;
/** At least this many samples count as recent, so that one outage does not become the median. */
const RECENT_MIN = 16;

/** The number of recent samples, and their median and 99th percentile. */
export interface RecentLatency {
  readonly samples: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

/** Feeds a histogram, and keeps the latest samples for `/status`. */
export class Latency {
  readonly #histogram: Histogram;
  readonly #recentMs = new Float64Array(SAMPLES);
  /** The number of samples ever observed. */
  #count = 0;
  /** The number of samples that have been passed to the histogram. */
  #flushed = 0;

  constructor(histogram: Histogram) {
    this.#histogram = histogram;
  }

  observe(durationMs: number): void {
    this.#recentMs[this.#count % SAMPLES] = durationMs;
    this.#count += 1;
    if (this.#count - this.#flushed === SAMPLES) this.flush();
  }

  /**
   * Adds the buffered samples to the histogram. Batching is much cheaper than updating the
   * histogram during each write.
   */
  flush(): void {
    for (; this.#flushed < this.#count; this.#flushed += 1) {
      this.#histogram.observe((this.#recentMs[this.#flushed % SAMPLES] ?? 0) / 1_000);
    }
  }

  recent(): RecentLatency {
    const sorted = Float64Array.from(this.#latestMs()).sort();
    const at = (share: number): number =>
      Number((sorted[Math.ceil(share * sorted.length) - 1] ?? 0).toFixed(2));
    return { samples: sorted.length, p50Ms: at(0.5), p99Ms: at(0.99) };
  }

  *#latestMs(): Generator<number> {
    let totalMs = 0;
    for (let age = 1; age <= Math.min(this.#count, SAMPLES); age += 1) {
      if (age > RECENT_MIN && totalMs >= RECENT_MS) return;
      const durationMs = this.#recentMs[(this.#count - age) % SAMPLES] ?? 0;
      totalMs += durationMs;
      yield durationMs;
    }
  }
}
