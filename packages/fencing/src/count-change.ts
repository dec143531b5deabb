// After a change of the shard count, a row may belong to another lock than before. So a new holder
// first stores the change's token for every shard of the earlier counts. That token is above those
// of all old holders and below those of the new ones, so only the old holders are refused.

import { isRefusal } from './fence-error.js';
import { type Grant, QuietGrant } from './grant.js';
import type { Maximum } from './rule.js';
import type { CountChange } from './grant-view.js';

interface Store {
  /** Returns the highest token stored for a lock, and that token's holder. */
  maximum(lock: string): Promise<Maximum | undefined> | Maximum | undefined;
  /** Stores the grant's token as the highest of its lock. */
  raise(grant: Grant): Promise<void> | void;
}

/** The tokens to store, in order. The change's own lock is last, so it marks the change as done. */
export function grantsOf(change: CountChange): Grant[] {
  return [...change.shards, change.lock].map((lock) => new QuietGrant({ ...change, lock }));
}

/** Whether no token is stored, or the stored token is lower than `token`. */
export function isBelow(stored: Maximum | undefined, { token }: Maximum): boolean {
  return stored === undefined || stored.token < token;
}

/** Stores the tokens of each change of a shard count in one store, once per change. */
export class CountChanges {
  readonly #store: Store;
  /** For each change that was started, the promise of its work, or undefined once it is applied. */
  readonly #applying = new WeakMap<CountChange, Promise<void> | undefined>();

  constructor(store: Store) {
    this.#store = store;
  }

  /** Whether the change has not been applied completely yet. */
  isPending(change: CountChange): boolean {
    return !this.#applying.has(change) || this.#applying.get(change) !== undefined;
  }

  /**
   * Applies the changes in order. Concurrent calls share the work, and a later call retries a
   * change that failed.
   */
  async apply(changes: readonly CountChange[]): Promise<void> {
    for (const change of changes) {
      if (!this.#applying.has(change)) {
        const applying = this.#raiseAll(change);
        this.#applying.set(change, applying);
        applying.then(
          () => this.#applying.set(change, undefined),
          () => this.#applying.delete(change),
        );
      }
      await this.#applying.get(change);
    }
  }

  async #raiseAll(change: CountChange): Promise<void> {
    const store = this.#store;
    if (!isBelow(await store.maximum(change.lock), change)) return;
    for (const grant of grantsOf(change)) {
      try {
        if (isBelow(await store.maximum(grant.lock), grant)) await store.raise(grant);
      } catch (error) {
        // FENCED means that the shard's new holder has already stored its higher token.
        if (!isRefusal(error) || error.code !== 'FENCED') throw error;
      }
    }
  }
}
