import { checkArgumentCount, checkOptionNames } from '../arguments.js';
import { BaseFence, type FenceOptions } from '../base-fence.js';
import { FenceError } from '../fence-error.js';
import type { GrantSource } from '../grant-source.js';
import { startWrite } from '../grant-view.js';
import type { Grant } from '../grant.js';
import { admit, type Maximum } from '../rule.js';
import { handleExpired, refuseNested, runWork, WriteQueues } from '../write-queues.js';
import { Transaction } from './transaction.js';

interface State {
  /** The highest token and its holder, by lock. */
  readonly maxima: Map<string, Maximum>;
  readonly queues: WriteQueues;
}

/** Guards of the same `Map` share its tokens, as guards of one database do. */
const states = new WeakMap<object, State>();

/** Guards writes to a `Map`, for tests that have no database. */
export function createFence<Key = string, Value = unknown>(
  data: Map<Key, Value>,
  options: FenceOptions = {},
): Fence<Key, Value> {
  checkArgumentCount('createFence', arguments, 2);
  return new Fence(data, options);
}

export class Fence<Key = string, Value = unknown> extends BaseFence {
  readonly #data: Map<Key, Value>;
  readonly #state: State;

  constructor(data: Map<Key, Value>, options: FenceOptions = {}) {
    super(options);
    checkOptionNames(options);
    if (!(data instanceof Map)) throw new TypeError('createFence needs a Map');
    this.#data = data;
    this.#state = states.get(data) ?? { maxima: new Map(), queues: new WriteQueues() };
    states.set(data, this.#state);
  }

  /** Stores the token, so that older tokens are refused. A new leader calls this before reading. */
  async raise(source: GrantSource): Promise<void> {
    checkArgumentCount('raise', arguments, 1);
    await this.write(source, () => undefined);
  }

  /**
   * Checks the fencing token and runs `work`, whose changes are applied together when it returns. A
   * newer token does not wait: it makes the unfinished writes of older tokens fail with FENCED.
   */
  write<T>(
    source: GrantSource,
    work: (transaction: Transaction<Key, Value>) => T | Promise<T>,
  ): Promise<T> {
    return startWrite(source, async () => {
      checkArgumentCount('write', arguments, 2);
      return await this.#write(source, work);
    });
  }

  async #write<T>(
    source: GrantSource,
    work: (transaction: Transaction<Key, Value>) => T | Promise<T>,
  ): Promise<T> {
    const parsed = this.parse(source);
    const { grant, grants } = parsed;
    if (typeof work !== 'function') {
      throw new FenceError('INVALID_OPERATION', 'the work must be a function', grant);
    }
    refuseNested(this.#data, parsed);
    if (parsed.changes.length > 0) await this.countChanges.apply(parsed.changes);
    const { maxima, queues } = this.#state;
    const check = (): Grant[] =>
      this.admitAll(
        grants,
        grants.map(({ lock }) => maxima.get(lock)),
      );
    const raised = check();
    for (const { lock, token, holder } of raised) maxima.set(lock, { token, holder });
    return await queues.take(parsed, async () => {
      check();
      const changes = new Map<Key, { value: Value } | undefined>();
      const result = await runWork(this.#data, parsed, (isOpen) =>
        work(
          new Transaction(this.#data, changes, () => {
            if (!isOpen()) throw handleExpired();
            // This refusal is not counted, because `check` counts the write once.
            for (const it of grants) admit(it, maxima.get(it.lock));
          }),
        ),
      ).catch((error: unknown) => {
        for (const it of grants) this.compare(it, maxima.get(it.lock));
        throw error;
      });
      check();
      for (const [key, change] of changes) {
        if (change === undefined) this.#data.delete(key);
        else this.#data.set(key, change.value);
      }
      this.countAccepted(parsed, raised.length > 0);
      return result;
    });
  }

  /**
   * Returns the highest token stored for a lock, together with that token's holder, or `undefined`
   * for a new lock.
   */
  async maximum(lock: string): Promise<Maximum | undefined> {
    const maximum = this.#state.maxima.get(lock);
    return maximum && { ...maximum };
  }
}
