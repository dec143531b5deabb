import { setTimeout as sleep } from 'node:timers/promises';
import type { ClientSession, Db, MongoError } from 'mongodb';
import { checkArgumentCount, checkOptionNames } from '../arguments.js';
import { BaseFence, checkDriver, type FenceOptions } from '../base-fence.js';
import { FenceError } from '../fence-error.js';
import type { GrantSource } from '../grant-source.js';
import { startWrite } from '../grant-view.js';
import type { Grant } from '../grant.js';
import type { Maximum } from '../rule.js';
import { BUSY_FACTOR, parseTakeoverAfterMs, type TakeoverOptions } from '../takeover.js';
import { refuseNested, runWork, WriteQueues } from '../write-queues.js';
import { guardedDb, type GuardedDb, Operations, withDriverCheck } from './handle.js';
import { maximumOf, Records, type TransactionId } from './records.js';
import { abandon, begin, commit, endTransactions, isAborted } from './transactions.js';

export interface MongoFenceOptions extends FenceOptions, TakeoverOptions {}

/**
 * The result of claiming a lock's document: the claim stored a higher token (`raised`), found its
 * token already stored (`held`), or was not made because another writer came first (`lost`).
 */
type Claim = 'raised' | 'held' | 'lost';

/** The shortest time for which a blocked write keeps trying after its first takeover. */
const GIVE_UP_AFTER_MS = 3_000;
/**
 * The shortest wait for a claim (see `FenceRecord`). It doubles after each timeout, because a slow
 * server can cause a timeout too.
 */
const CLAIM_MS = 250;
/** The longest random pause after losing against another writer. */
const BACKOFF_MS = 20;

const ILLEGAL_OPERATION = 20;
const TIME_LIMIT_EXCEEDED = 50;
const NO_SUCH_TRANSACTION = 251;
const API_STRICT_ERROR = 323;
const INTERRUPTED = 11_601;

/** Guards writes to one database of a MongoDB replica set. */
export function createFence(db: Db, options: MongoFenceOptions = {}): Fence {
  checkArgumentCount('createFence', arguments, 2);
  return new Fence(db, options);
}

export class Fence extends BaseFence {
  readonly #db: Db;
  readonly #records: Records;
  readonly #takeoverAfterMs: number;
  readonly #queues = new WriteQueues();

  constructor(db: Db, options: MongoFenceOptions = {}) {
    super(options);
    checkOptionNames(options, 'takeoverAfterMs');
    checkDriver(db, 'databaseName', 'a Db, such as client.db(), of the mongodb package');
    this.#db = db;
    this.#records = new Records(db);
    this.#takeoverAfterMs = parseTakeoverAfterMs(options);
  }

  /** Stores the token, so that older tokens are refused. A new leader calls this before reading. */
  async raise(source: GrantSource): Promise<void> {
    checkArgumentCount('raise', arguments, 1);
    await this.write(source, () => undefined);
  }

  /**
   * Checks the fencing token and runs `work` once, in one transaction. `work` must use the given
   * database. The transactions of one lock run one at a time.
   */
  write<T>(source: GrantSource, work: (db: GuardedDb) => T | Promise<T>): Promise<T> {
    return startWrite(source, async () => {
      checkArgumentCount('write', arguments, 2);
      return await this.#write(source, work);
    });
  }

  async #write<T>(source: GrantSource, work: (db: GuardedDb) => T | Promise<T>): Promise<T> {
    const parsed = this.parse(source);
    const { grants, changes } = parsed;
    // The locks of a set all use the same documents, so their writes share the first lock's queue.
    const [grant] = grants;
    const queued = { ...parsed, lock: grant?.lock ?? parsed.lock, grant };
    if (typeof work !== 'function') {
      throw new FenceError('INVALID_OPERATION', 'the work must be a function', grant);
    }
    refuseNested(this, queued);
    if (changes.length > 0) await this.countChanges.apply(changes);
    const transact = async (): Promise<T> => {
      const { session, raised } = await this.#open(grants);
      try {
        const operations = new Operations();
        const result = await runWork(this, queued, (isOpen) =>
          work(guardedDb(this.#db, session, operations, isOpen)),
        );
        operations.assertSucceeded();
        this.abortIfLost(grants);
        await commit(session, grant);
        this.countAccepted(parsed, raised);
        return result;
      } finally {
        // This aborts the transaction if it is still open.
        await session.endSession();
      }
    };
    return await this.#queues.take(queued, transact).catch(async (error: unknown) => {
      if (grant === undefined || !wasEnded(error)) return await this.failWrite(grants, error);
      // Check repeatedly, because a successor stores its token only after the abort.
      for (const pauseMs of [0, 50, 200, 750]) {
        await sleep(pauseMs);
        await this.refuseReplaced(grants);
      }
      throw error;
    });
  }

  /**
   * Returns the highest token stored for a lock, together with that token's holder, or `undefined`
   * for a new lock.
   */
  async maximum(lock: string): Promise<Maximum | undefined> {
    return maximumOf(await this.#records.read(lock));
  }

  /** Returns a session whose transaction has passed the check and holds the locks' documents. */
  async #open(grants: readonly Grant[]): Promise<{ session: ClientSession; raised: boolean }> {
    /** The grant that was claimed last, and so may be the blocked one. */
    let [grant] = grants;
    if (grant === undefined) return { session: begin(this.#db).session, raised: false };
    // Check first, because a claim would store the token of a lost grant.
    this.abortIfLost(grants);
    let takeoverAt = performance.now() + this.#takeoverAfterMs;
    let giveUpAt: number | undefined;
    let claimMs = CLAIM_MS;
    let raised = false;
    let cause: unknown;
    for (;;) {
      // Only a claim that began after the deadline shows that the lock is still blocked.
      const isLast = giveUpAt !== undefined && performance.now() >= giveUpAt;
      const { session, id } = begin(this.#db);
      try {
        const waitMs = Math.max(claimMs, Math.ceil(takeoverAt - performance.now()));
        // Make all claims first, because a transaction cannot update a document that has changed
        // since its snapshot.
        let claim: Claim = 'held';
        for (grant of grants) {
          claim = await this.#claim(grant, id, waitMs);
          raised ||= claim === 'raised';
          if (claim === 'lost') break;
        }
        this.refuseLost(grants);
        if (claim !== 'lost') {
          // The lock was not blocked, so restart the takeover timer in case another write gets it
          // first.
          takeoverAt = performance.now() + this.#takeoverAfterMs;
          giveUpAt = undefined;
          let holds = true;
          for (const it of grants) holds &&= await this.#hold(it, id, session);
          if (holds) return { session, raised };
        }
      } catch (error) {
        const isBlocked = (error as MongoError).code === TIME_LIMIT_EXCEEDED;
        if (!isBlocked && !isAborted(error)) {
          await abandon(session, id);
          throw isStandalone(error) ? needsReplicaSet(grant, error) : error;
        }
        if (isBlocked) claimMs = Math.min(2 * claimMs, GIVE_UP_AFTER_MS);
        cause = error;
      }
      await abandon(session, id);
      if (performance.now() >= takeoverAt) {
        cause = (await this.#takeOver(grant)) ?? cause;
        if (isLast && giveUpAt !== undefined) throw await this.#busy(grant, cause);
        const patienceMs = Math.max(GIVE_UP_AFTER_MS, (BUSY_FACTOR - 1) * this.#takeoverAfterMs);
        giveUpAt ??= performance.now() + patienceMs;
      }
      await sleep(Math.random() * BACKOFF_MS);
    }
  }

  /** Locks the lock's document in the transaction. Returns false if the claim is outdated. */
  #hold(grant: Grant, id: TransactionId, session: ClientSession): Promise<boolean> {
    return withDriverCheck(this.#db, session, (lent) => this.#records.hold(grant, id, lent));
  }

  /** Checks the token and claims the lock's document. `lost` means that no claim was made. */
  async #claim(grant: Grant, id: TransactionId, waitMs: number): Promise<Claim> {
    const claimed = await this.#records.claim(grant, id, waitMs);
    const record = claimed ?? (await this.#records.read(grant.lock));
    const outcome = this.compare(grant, maximumOf(record)) ? 'raised' : 'held';
    if (claimed !== undefined) return outcome;
    return record === undefined && (await this.#records.create(grant, id)) ? outcome : 'lost';
  }

  /** Ends the transaction that holds the lock if its token is older. Returns why that failed. */
  async #takeOver(grant: Grant): Promise<unknown> {
    const record = await this.#records.read(grant.lock);
    if (record === undefined || !this.compare(grant, maximumOf(record))) return undefined;
    return await endTransactions(this.#db, record.claims).catch((error: unknown) => error);
  }

  /** Builds the FENCE_BUSY error, which names the holder that blocks the lock. */
  async #busy(grant: Grant, cause: unknown): Promise<FenceError> {
    const { token: current, holder: currentHolder } = (await this.maximum(grant.lock)) ?? {};
    const remedy =
      (cause as MongoError | undefined)?.code === API_STRICT_ERROR
        ? 'its running operation cannot be ended through a client with serverApi.strict'
        : 'try again';
    const message =
      `lock ${grant.lock} is blocked by a transaction of holder ${currentHolder} with token ` +
      `${current}: ${remedy}`;
    return new FenceError('FENCE_BUSY', message, { ...grant, current, currentHolder, cause });
  }
}

/** Whether the transaction ended as it does when a successor aborts it. */
function wasEnded(error: unknown): boolean {
  const cause = error instanceof FenceError && error.code === 'ROLLED_BACK' ? error.cause : error;
  const code = (cause as MongoError | undefined)?.code;
  return code === NO_SUCH_TRANSACTION || code === INTERRUPTED;
}

/**
 * Whether the server refused a transaction because it is not in a replica set. This reads
 * `originalError`, because the driver replaces the server's error with advice that does not help.
 */
function isStandalone(error: unknown): boolean {
  const { code, message } = (Object(error).originalError ?? Object(error)) as MongoError;
  return code === ILLEGAL_OPERATION && message.startsWith('Transaction numbers');
}

function needsReplicaSet(grant: Grant, cause: unknown): FenceError {
  const message =
    'the guard uses transactions, so MongoDB must be a replica set: start mongod with --replSet ' +
    'and run rs.initiate(). One member is enough';
  return new FenceError('UNSAFE_STORE', message, { ...grant, cause });
}
