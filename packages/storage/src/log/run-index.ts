import type { Database, Operation } from '../leveldb/database.js';
import { damaged } from '../storage-error.js';
import { logKey } from './keys.js';
import type { ChainedPosition, TermAndChain } from './run.js';
import { recordsOf } from './run.js';

/**
 * Tracks the first index of each run (a LevelDB record of consecutive entries), for reading,
 * truncation and compaction.
 */
export class RunIndex {
  // The index uses parallel arrays of numbers, which need less memory than one object per LevelDB
  // record. This matters because there can be as many records as log entries.
  readonly #firstIndexes: number[] = [];
  readonly #chainsBefore: number[] = [];
  readonly #termsBefore: number[] = [];

  /** Records a new run. `before` is the term and checksum of the entry that precedes it. */
  add(firstIndex: number, before: TermAndChain): void {
    this.#firstIndexes.push(firstIndex);
    this.#chainsBefore.push(before.chain);
    this.#termsBefore.push(before.term);
  }

  /**
   * Appends to `operations` the LevelDB operations that delete entries at and above `from`. A
   * record that holds entries on both sides of `from` is rewritten. The operations go in the
   * caller's batch, because a separate truncation could leave a gap. Returns the checksum
   * and term of entry `from - 1`. Throws if the record that must be rewritten is damaged.
   */
  truncate(from: number, database: Database, operations: Operation[]): TermAndChain {
    for (;;) {
      const firstIndex = this.#firstIndexes.pop();
      const chain = this.#chainsBefore.pop();
      const term = this.#termsBefore.pop();
      if (firstIndex === undefined || chain === undefined || term === undefined) {
        throw damaged(`entry ${from} is missing from the stored log`);
      }
      const before: TermAndChain = { chain, term };
      if (firstIndex < from) {
        this.add(firstIndex, before);
        return cutRun(firstIndex, before, from, database, operations);
      }
      operations.push({ type: 'del', key: logKey(firstIndex) });
      if (firstIndex === from) return before;
    }
  }

  /**
   * Forgets the LevelDB records that end at or before `base`, the last compacted entry. `end` is
   * the end of the log. A record that also holds later entries is kept whole, because splitting it
   * would require reading it. Returns the position before the first remaining record, and the first
   * entry index of each forgotten record.
   */
  begin(
    base: number,
    end: ChainedPosition,
  ): { readonly origin: ChainedPosition; readonly compacted: number[] } {
    const count = base < end.index ? this.#positionOf(base + 1) : this.#firstIndexes.length;
    const index = this.#firstIndexes[count];
    const chain = this.#chainsBefore[count];
    const term = this.#termsBefore[count];
    this.#chainsBefore.splice(0, count);
    this.#termsBefore.splice(0, count);
    const compacted = this.#firstIndexes.splice(0, count);
    if (index === undefined || chain === undefined || term === undefined) {
      return { origin: end, compacted };
    }
    return { origin: { index: index - 1, chain, term }, compacted };
  }

  /** Returns the position just before the LevelDB record that holds entry `index`. */
  chainedPositionBefore(index: number): ChainedPosition {
    const at = this.#positionOf(index);
    const firstIndex = this.#firstIndexes[at];
    const chain = this.#chainsBefore[at];
    const term = this.#termsBefore[at];
    if (
      firstIndex === undefined ||
      chain === undefined ||
      term === undefined ||
      firstIndex > index
    ) {
      throw damaged(`entry ${index} is missing from the stored log`);
    }
    return { index: firstIndex - 1, chain, term };
  }

  /** Returns the array position of the LevelDB record whose entries include entry `index`. */
  #positionOf(index: number): number {
    let [low, high] = [0, this.#firstIndexes.length];
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((this.#firstIndexes[middle] ?? 0) <= index) low = middle;
      else high = middle;
    }
    return low;
  }
}

/**
 * Truncates a LevelDB record of consecutive entries so that it ends at entry `from - 1`. Returns
 * that entry's checksum and term.
 */
function cutRun(
  firstIndex: number,
  before: TermAndChain,
  from: number,
  database: Database,
  operations: Operation[],
): TermAndChain {
  const key = logKey(firstIndex);
  const value = database.readNow(key);
  if (value === undefined) throw damaged(`entry ${firstIndex} is missing from the stored log`);
  const bytes = Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  for (const { entry, chain, endsAt } of recordsOf({ firstIndex, before, bytes })) {
    if (entry.index !== from - 1) continue;
    operations.push({ type: 'put', key, value: bytes.subarray(0, endsAt) });
    return { chain, term: entry.term };
  }
  throw damaged(`entry ${from - 1} is damaged`);
}
