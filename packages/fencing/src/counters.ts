import type { RefusalCode } from './fence-error.js';

/**
 * The numbers of calls that the fencing token check accepted and refused, for one lock or for all
 * locks.
 */
export interface FenceCounts {
  /** Accepted calls, including those without a token. */
  readonly admitted: number;
  /** Accepted calls that raised the highest token. */
  readonly raised: number;
  /** Calls without a token that were accepted because the `mode` option is `observe`. */
  readonly unfenced: number;
  readonly refused: Readonly<Record<RefusalCode, number>>;
}

/** The result of a check: the token rose, stayed the same, was absent, or was refused. */
export type Outcome = 'raised' | 'held' | 'unfenced' | RefusalCode;

/** Locks beyond this number are counted only in the total. */
const MAX_COUNTED_LOCKS = 1000;

/** Counts the calls that a fencing token check accepted and refused, per lock and in total. */
export class Counters {
  readonly #total = new Counter();
  readonly #locks = new Map<string, Counter>();

  /** Counts one call with this outcome, once in the total and once for each of its locks. */
  add(locks: readonly (string | undefined)[], outcome: Outcome): void {
    this.#total.add(outcome);
    for (const lock of locks) if (lock !== undefined) this.#counterOf(lock)?.add(outcome);
  }

  /** Returns the counts of one lock, or the totals if `lock` is undefined. */
  counts(lock?: string): FenceCounts {
    const counter = lock === undefined ? this.#total : this.#locks.get(lock);
    return (counter ?? new Counter()).counts();
  }

  #counterOf(lock: string): Counter | undefined {
    const known = this.#locks.get(lock);
    if (known !== undefined || this.#locks.size >= MAX_COUNTED_LOCKS) return known;
    const counter = new Counter();
    this.#locks.set(lock, counter);
    return counter;
  }
}

class Counter {
  readonly #counts: Record<Outcome, number> = {
    raised: 0,
    held: 0,
    unfenced: 0,
    FENCED: 0,
    TOKEN_CONFLICT: 0,
    TOKEN_REQUIRED: 0,
    INVALID_GRANT: 0,
  };

  add(outcome: Outcome): void {
    this.#counts[outcome] += 1;
  }

  counts(): FenceCounts {
    const { raised, held, unfenced, ...refused } = this.#counts;
    return { admitted: raised + held + unfenced, raised, unfenced, refused };
  }
}
