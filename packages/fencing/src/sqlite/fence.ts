import { isAsyncFunction } from 'node:util/types';
import { checkArgumentCount, checkOptionNames } from '../arguments.js';
import { BaseFence, checkDriver, type FenceOptions } from '../base-fence.js';
import { grantsOf, isBelow } from '../count-change.js';
import { FenceError } from '../fence-error.js';
import type { GrantSource } from '../grant-source.js';
import type { Grant } from '../grant.js';
import { type Maximum, parseMaximum } from '../rule.js';
import { hasCode } from '../sql/errors.js';
import { type CountChange, runningAttempt } from '../grant-view.js';
import { fenceBusy } from '../takeover.js';
import { createHandle, type SqliteLike } from './handle.js';

const CREATE = `CREATE TABLE IF NOT EXISTS raftd_fence (
  lock TEXT PRIMARY KEY, token INTEGER NOT NULL, holder TEXT NOT NULL
)`;
const SELECT = 'SELECT CAST(token AS TEXT) AS token, holder FROM raftd_fence WHERE lock = ?';
const REPLACE = 'REPLACE INTO raftd_fence VALUES (?, ?, ?)';

/** Guards writes to SQLite. Like the driver, the guard is synchronous. */
export function createFence<Db extends SqliteLike>(db: Db, options: FenceOptions = {}): Fence<Db> {
  checkArgumentCount('createFence', arguments, 2);
  return new Fence(db, options);
}

export class Fence<Db extends SqliteLike = SqliteLike> extends BaseFence {
  readonly #db: Db;
  /** The database as `write` callbacks get it, which works only during a write. */
  readonly #handle: Db;
  #openWrites = 0;

  constructor(db: Db, options: FenceOptions = {}) {
    super(options);
    checkOptionNames(options);
    checkDriver(db, 'transaction', 'a Database of the better-sqlite3 package');
    this.#db = db;
    this.#handle = createHandle(db, () => this.#openWrites > 0);
    db.exec(CREATE);
  }

  /**
   * Stores the fencing token, so that older tokens are refused. A new leader calls this before it
   * reads the data, so that the previous leader cannot write after that read.
   */
  raise(source: GrantSource): void {
    checkArgumentCount('raise', arguments, 1);
    this.write(source, () => undefined);
  }

  /**
   * Checks the fencing token and runs `work` in one immediate transaction, or in a savepoint if the
   * caller has a transaction open. `work` must be synchronous, and the database that it gets
   * works only inside it.
   */
  write<T>(source: GrantSource, work: (db: Db) => T): T {
    checkArgumentCount('write', arguments, 2);
    const parsed = this.parse(source);
    const { grants, changes } = parsed;
    // Reject async functions up front: statements after an await would run outside the transaction.
    if (isAsyncFunction(work)) throw notSynchronous();
    let raised = false;
    const transaction = this.#db.transaction(() => {
      const maxima = grants.map(({ lock }) => this.maximum(lock));
      for (const grant of this.admitAll(grants, maxima)) {
        this.#store(grant);
        raised = true;
      }
      for (const change of changes) this.#apply(change);
      const value = work(this.#handle);
      if (!(value instanceof Promise)) {
        this.refuseLost(grants);
        return value;
      }
      // Ignore the promise: its later statements are refused, and the error below explains why.
      value.catch(() => undefined);
      throw notSynchronous();
    });
    this.#openWrites += 1;
    try {
      const result = transaction.immediate() as T;
      this.countAccepted(parsed, raised);
      return result;
    } catch (error) {
      runningAttempt()?.noteFailure(error);
      if (!hasCode(error, 'SQLITE_BUSY')) throw error;
      const busy = grants.map((grant) => this.#blocked(grant, error)).find(Boolean);
      this.refuseLost(grants);
      throw busy ?? error;
    } finally {
      this.#openWrites -= 1;
    }
  }

  /**
   * Returns the highest token stored for a lock, together with that token's holder, or `undefined`
   * for a new lock.
   */
  maximum(lock: string): Maximum | undefined {
    const row = this.#db.prepare(SELECT).get(lock) as Record<string, unknown> | undefined;
    return row && parseMaximum(lock, row['token'], row['holder']);
  }

  #store({ lock, token, holder }: Grant): void {
    this.#db.prepare(REPLACE).run(lock, token, holder);
  }

  /**
   * Applies a change of the shard count unless it is stored. Every write checks this, because the
   * transaction that applied the change may have been rolled back.
   */
  #apply(change: CountChange): void {
    if (!isBelow(this.maximum(change.lock), change)) return;
    for (const it of grantsOf(change)) if (isBelow(this.maximum(it.lock), it)) this.#store(it);
  }

  /**
   * Handles SQLITE_BUSY. Returns FENCE_BUSY if the grant's token is new, because SQLite cannot end
   * the other process's transaction for a new leader. Returns undefined if the token is already
   * stored, so that the caller throws the driver's error.
   */
  #blocked(grant: Grant, error: unknown): FenceError | undefined {
    let stored: Maximum | undefined;
    try {
      stored = this.maximum(grant.lock);
    } catch {
      // Without a write-ahead log, a writer can lock out readers too.
    }
    if (!this.compare(grant, stored)) return undefined;
    const suspect = stored && `, probably that of token ${stored.token} (holder ${stored.holder})`;
    const blocker = `another connection${suspect ?? ''}: database is locked`;
    return fenceBusy(grant, `${blocker}. Resume or end its process`, error);
  }
}

function notSynchronous(): FenceError {
  return new FenceError('INVALID_OPERATION', 'the SQLite write callback must be synchronous');
}
