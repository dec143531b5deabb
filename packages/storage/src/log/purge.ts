import type { Database, Operation } from '../leveldb/database.js';
import { LOG_RANGE, logKey } from './keys.js';

/**
 * How many LevelDB records of compacted entries each log write deletes. This is more than a write
 * adds, so undeleted records do not accumulate under load.
 */
const RUNS_PER_WRITE = 8;
/**
 * How many LevelDB records one background batch deletes. It is small, because a log write waits for
 * the batch.
 */
const RUNS_PER_BATCH = 64;

/**
 * Deletes the LevelDB records of compacted log entries, a few at a time. Background deletions are
 * not synced, so startup skips any leftover records and resumes deleting them. A background
 * deletion never runs at the same time as a log write: LevelDB keeps accepting writes after a
 * failed batch, and a write that follows a failed deletion could be acknowledged but unreadable.
 */
export class Purge {
  readonly #database: Pick<Database, 'write' | 'compact'>;
  /**
   * The LevelDB records to delete, in descending order. Each holds one or more entries and is
   * identified by the index of the first.
   */
  #runs: number[];
  /**
   * The first entry index of the LevelDB record that was deleted last, or 0 if none was deleted
   * since `compact` last ran.
   */
  #removed = 0;
  #isRunning = false;
  /** The scheduled start of the next batch of deletions. */
  #next: NodeJS.Immediate | undefined = undefined;
  /** The batch of deletions that is being written. */
  #batch: Promise<void> | undefined = undefined;

  constructor(database: Pick<Database, 'write' | 'compact'>, runs: readonly number[]) {
    this.#database = database;
    this.#runs = runs.toReversed();
  }

  /** Queues LevelDB records for deletion. `runs` holds their first entry indexes, ascending. */
  add(runs: readonly number[]): void {
    if (runs.length === 0) return;
    this.#runs = [...runs.toReversed(), ...this.#runs];
  }

  /** Adds operations to a write batch that delete a few LevelDB records of compacted entries. */
  addToBatch(operations: Operation[]): void {
    this.#take(RUNS_PER_WRITE, operations);
  }

  /**
   * Deletes the LevelDB records of compacted entries in the background, until none remain or
   * `pause` is called.
   */
  run(fail: (cause: unknown) => void): void {
    if (this.#isRunning || this.#runs.length === 0) return;
    this.#isRunning = true;
    this.#next = setImmediate(() => {
      const operations: Operation[] = [];
      this.#take(RUNS_PER_BATCH, operations);
      this.#batch = this.#database.write(operations).then(() => {
        this.#batch = undefined;
        if (!this.#isRunning) return;
        this.#isRunning = false;
        this.run(fail);
      }, fail);
    });
  }

  /** Stops background deletion. Returns the batch in flight, which a log write must wait for. */
  pause(): Promise<void> | undefined {
    clearImmediate(this.#next);
    this.#isRunning = false;
    return this.#batch;
  }

  /**
   * Makes LevelDB reclaim the space of deleted records now. Used only if disk space is low, because
   * LevelDB's own background compaction is cheaper.
   */
  compact(): void {
    if (this.#removed === 0 || this.#runs.length > 0) return;
    const end = this.#removed + 1;
    this.#removed = 0;
    // Errors can be ignored here, because they also make the next write fail, and that write
    // reports them.
    this.#database.compact(LOG_RANGE.gte, logKey(end)).catch(() => undefined);
  }

  /** Removes up to `count` runs from `#runs`, and adds their deletions to `operations`. */
  #take(count: number, operations: Operation[]): void {
    if (this.#runs.length === 0) return;
    for (const firstIndex of this.#runs.splice(-count).reverse()) {
      operations.push({ type: 'del', key: logKey(firstIndex) });
      this.#removed = firstIndex;
    }
  }
}
