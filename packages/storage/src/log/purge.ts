import type { Database, Operation } from '../leveldb/database.js';
import { LOG_RANGE, logKey } from './keys.js';

/**
 * How many compacted LevelDB records each log write deletes. This exceeds what a write adds, so no
 * backlog builds under load.
 */
const RUNS_PER_WRITE = 8;
/** Records deleted per background batch. Kept small, because a log write waits for the batch. */
const RUNS_PER_BATCH = 64;

/**
 * Deletes the LevelDB records of compacted log entries, a few at a time. Startup skips records that
 * are left over and resumes deleting them. The background deletions are not synced, and never run
 * at the same time as a log write. LevelDB continues after a failed batch, so a failed deletion
 * could otherwise make an acknowledged write unreadable.
 */
export class Purge {
  readonly #database: Pick<Database, 'write' | 'compact'>;
  /** The first entry index of each record to delete, in descending order. */
  #runs: number[];
  /** The key (first entry index) of the last record deleted since `compact` last ran. */
  #removed = 0;
  #isRunning = false;
  #next: NodeJS.Immediate | undefined = undefined;
  #batch: Promise<void> | undefined = undefined;

  constructor(database: Pick<Database, 'write' | 'compact'>, runs: readonly number[]) {
    this.#database = database;
    this.#runs = runs.toReversed();
  }

  add(runs: readonly number[]): void {
    if (runs.length === 0) return;
    this.#runs = [...runs.toReversed(), ...this.#runs];
  }

  /** Adds a few deletions to a write batch. */
  addToBatch(operations: Operation[]): void {
    this.#take(RUNS_PER_WRITE, operations);
  }

  /** Deletes compacted records in the background until none remain or `pause` is called. */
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
   * Reclaims the space of deleted records immediately. Used only if disk space is low, because
   * automatic compaction is cheaper.
   */
  compact(): void {
    if (this.#removed === 0 || this.#runs.length > 0) return;
    const end = this.#removed + 1;
    this.#removed = 0;
    // An error here also fails the next write, which reports it.
    this.#database.compact(LOG_RANGE.gte, logKey(end)).catch(() => undefined);
  }

  #take(count: number, operations: Operation[]): void {
    if (this.#runs.length === 0) return;
    for (const firstIndex of this.#runs.splice(-count).reverse()) {
      operations.push({ type: 'del', key: logKey(firstIndex) });
      this.#removed = firstIndex;
    }
  }
}
