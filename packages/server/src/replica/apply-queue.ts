import type { Entry } from '@raftd/raft';

/**
 * The maximum number of entries applied per loop iteration. Replaying a long log at once would
 * block heartbeats and cause needless elections.
 */
const PER_TURN_MAX = 2_000;

/**
 * The maximum payload bytes applied per loop iteration. Limiting only the number of entries is not
 * enough, because a large entry takes longer to apply.
 */
const PER_TURN_BYTES_MAX = 256 * 1024;

/** Committed entries that are waiting to be applied. */
export class ApplyQueue {
  #batches: (readonly Entry[])[] = [];
  /**
   * The number of entries already taken from the first batch. Counting them avoids copying the rest
   * of the batch each time.
   */
  #taken = 0;
  #left = PER_TURN_MAX;
  #bytesLeft = PER_TURN_BYTES_MAX;

  get isEmpty(): boolean {
    return this.#batches.length === 0;
  }

  beginTurn(): void {
    this.#left = PER_TURN_MAX;
    this.#bytesLeft = PER_TURN_BYTES_MAX;
  }

  /** Discards the queue when a snapshot supersedes it. */
  clear(): void {
    this.#batches = [];
    this.#taken = 0;
  }

  add(committed: readonly Entry[]): void {
    if (committed.length > 0) this.#batches.push(committed);
  }

  /**
   * Removes and returns the next entries, if any, up to the entry and byte limits for one loop
   * iteration.
   */
  take(): readonly Entry[] | undefined {
    const [batch] = this.#batches;
    if (batch === undefined || this.#left === 0 || this.#bytesLeft <= 0) return undefined;
    const from = this.#taken;
    const countMax = Math.min(batch.length - from, this.#left);
    let count = 0;
    for (; count < countMax && this.#bytesLeft > 0; count += 1) {
      this.#bytesLeft -= (batch[from + count] as Entry).payload.length;
    }
    this.#left -= count;
    if (from + count < batch.length) {
      this.#taken += count;
      return batch.slice(from, from + count);
    }
    this.#batches.shift();
    this.#taken = 0;
    return from === 0 ? batch : batch.slice(from);
  }
}
