import type { Histogram } from 'prom-client';

const SAMPLES = 256;

export interface RecentLatency {
  readonly samples: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

/** Feeds a histogram, and keeps the latest samples for `/status`. */
export class Latency {
  readonly #histogram: Histogram;
  readonly #recentMs = new Float64Array(SAMPLES);
  #count = 0;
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
    const sorted = this.#recentMs.slice(0, this.#count).sort();
    const at = (share: number): number =>
      Number((sorted[Math.ceil(share * sorted.length) - 1] ?? 0).toFixed(2));
    return { samples: sorted.length, p50Ms: at(0.5), p99Ms: at(0.99) };
  }
}
