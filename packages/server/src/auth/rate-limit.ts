import { QueueMap } from '@raftd/queues';

/** The maximum number of keys to track. Above it, the least recently used key is dropped. */
const KEYS_MAX = 10_000;

/** Allows each key `burst` attempts at once, then one per interval. */
export class RateLimit {
  readonly #burst: number;
  readonly #intervalMs: number;
  /** For each key, the time at which its full allowance of `burst` attempts is restored. */
  readonly #restoredAtMs = new QueueMap<string, number>();

  constructor(burst: number, intervalMs: number) {
    this.#burst = burst;
    this.#intervalMs = intervalMs;
  }

  /** Whether the key may make another attempt now. This does not count as an attempt. */
  allows(key: string, nowMs: number): boolean {
    const restoredAtMs = this.#restoredAtMs.get(key) ?? nowMs;
    return restoredAtMs - nowMs <= (this.#burst - 1) * this.#intervalMs;
  }

  /** Counts one attempt against the key. */
  count(key: string, nowMs: number): void {
    const fromMs = Math.max(nowMs, this.#restoredAtMs.get(key) ?? nowMs);
    this.#restoredAtMs.delete(key);
    this.#restoredAtMs.set(key, fromMs + this.#intervalMs);
    const [oldest = key] = this.#restoredAtMs.keys();
    if (this.#restoredAtMs.size > KEYS_MAX) this.#restoredAtMs.delete(oldest);
  }

  /** Takes back one counted attempt. */
  refund(key: string): void {
    const restoredAtMs = this.#restoredAtMs.get(key);
    if (restoredAtMs !== undefined) this.#restoredAtMs.set(key, restoredAtMs - this.#intervalMs);
  }
}
