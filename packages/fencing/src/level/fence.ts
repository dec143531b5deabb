import { checkArgumentCount, checkOptionNames } from '../arguments.js';
import { BaseFence, type FenceOptions } from '../base-fence.js';
import { FenceError } from '../fence-error.js';
import type { GrantSource } from '../grant-source.js';
import { startWrite } from '../grant-view.js';
import { enqueue } from '../queue.js';
import type { Maximum } from '../rule.js';
import type { FenceOperation, LevelLike } from './database.js';
import { putMaximum, readMaximum, touchesRecords } from './records.js';
import { assertWritable, writeBatch } from './write-batch.js';

/** Creates a `Fence`, which checks the fencing tokens of writes to one LevelDB database. */
export function createFence(db: LevelLike, options: FenceOptions = {}): Fence {
  checkArgumentCount('createFence', arguments, 2);
  return new Fence(db, options);
}

export class Fence extends BaseFence {
  readonly #db: LevelLike;
  /** The database that `#db` is a sublevel of, or else `#db`. Writes are queued per root. */
  readonly #root: object;

  constructor(db: LevelLike, options: FenceOptions = {}) {
    super(options);
    checkOptionNames(options);
    this.#db = db;
    this.#root = db.db ?? db;
  }

  /**
   * Stores the token, so that older tokens are refused. A new holder calls this before it reads.
   * Until then, `write` refuses that holder.
   */
  async raise(source: GrantSource): Promise<void> {
    checkArgumentCount('raise', arguments, 1);
    await this.write(source, []);
  }

  /**
   * Checks the fencing token, then stores it and applies the operations in one synced batch. If
   * this throws a `FenceError`, nothing was written. If it throws a database error, the outcome is
   * unknown. After an I/O error, writes throw REOPEN_REQUIRED until the database is reopened.
   */
  write(source: GrantSource, operations: readonly FenceOperation[]): Promise<void> {
    return startWrite(source, async () => {
      checkArgumentCount('write', arguments, 2);
      await this.#write(source, operations);
    });
  }

  async #write(source: GrantSource, operations: readonly FenceOperation[]): Promise<void> {
    const parsed = this.parse(source);
    const { lock, grants, changes } = parsed;
    // Copy the operations, because the caller may change them while the write is queued.
    const batch = [...operations].map((operation) => ({ ...operation }));
    if (batch.some(touchesRecords)) {
      throw new FenceError('INVALID_OPERATION', 'the raftd-fence sublevel is reserved', { lock });
    }
    if (changes.length > 0) await this.countChanges.apply(changes);
    await enqueue(this.#root, async () => {
      assertWritable(this.#root, lock);
      const raised = this.admitAll(grants, await this.maxima(grants));
      if (batch.length > 0) this.refuseUnraised(raised);
      batch.unshift(...raised.map(putMaximum));
      if (batch.length > 0) await writeBatch(this.#db, this.#root, batch);
      this.countAccepted(parsed, raised.length > 0);
    });
  }

  /**
   * Returns the highest token stored for a lock, together with that token's holder, or `undefined`
   * for a new lock.
   */
  async maximum(lock: string): Promise<Maximum | undefined> {
    return await readMaximum(this.#db, lock);
  }
}
