/** Finds the shortest TTL of many leases without visiting each of them. */
export class TtlCounts {
  readonly #counts = new Map<number, number>();

  /** Infinity if there is no lease. */
  get shortestMs(): number {
    let shortestMs = Number.POSITIVE_INFINITY;
    for (const ttlMs of this.#counts.keys()) shortestMs = Math.min(shortestMs, ttlMs);
    return shortestMs;
  }

  change(ttlMs: number, by: 1 | -1): void {
    const count = (this.#counts.get(ttlMs) ?? 0) + by;
    if (count === 0) this.#counts.delete(ttlMs);
    else this.#counts.set(ttlMs, count);
  }
}
