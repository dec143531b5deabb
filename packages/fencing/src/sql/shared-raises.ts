// The new holders of one pool store their tokens together, on one connection. Otherwise each would
// take a connection, which the pool then keeps although the program's writes may not use that pool.

import { EventEmitter } from 'node:events';
import { types } from 'node:util';
import type { Grant } from '../grant.js';
import { waitAtMost } from '../takeover.js';

/**
 * Stores the tokens without waiting for an old holder. Resolves with whether a stored token rose,
 * or with undefined if it could not store them all. Rejects if it gets no connection.
 */
export type RaiseAtOnce = (grants: readonly Grant[]) => Promise<boolean | undefined>;

interface Waiting extends PromiseWithResolvers<boolean | undefined> {
  readonly grants: readonly Grant[];
}

const MAX_LOCKS = 32;
/** After this time, the connection may be dead, or all connections may belong to old holders. */
const GIVE_UP_MS = 10_000;

export class SharedRaises {
  readonly #raiseAtOnce: RaiseAtOnce;
  readonly #waiting: Waiting[] = [];
  #isRunning = false;

  constructor(raiseAtOnce: RaiseAtOnce) {
    this.#raiseAtOnce = raiseAtOnce;
  }

  /** Like `RaiseAtOnce`. After undefined, the caller raises by itself, and so delays no other. */
  raise(grants: readonly Grant[]): Promise<boolean | undefined> {
    const waiting = { grants, ...Promise.withResolvers<boolean | undefined>() };
    this.#waiting.push(waiting);
    if (!this.#isRunning) void this.#runAll();
    return waiting.promise;
  }

  async #runAll(): Promise<void> {
    this.#isRunning = true;
    while (this.#waiting.length > 0) {
      let locks = 0;
      const last = this.#waiting.findIndex(({ grants }) => (locks += grants.length) >= MAX_LOCKS);
      const batch = this.#waiting.splice(0, last < 0 ? Infinity : last + 1);
      await waitAtMost(GIVE_UP_MS, this.#run(batch));
      for (const { resolve } of batch) resolve(undefined);
    }
    this.#isRunning = false;
  }

  /** Halves a batch that fails, until only the holders that cause the failure are left. */
  async #run(batch: readonly Waiting[]): Promise<void> {
    try {
      const raised = await this.#raiseAtOnce(batch.flatMap(({ grants }) => grants));
      if (raised !== undefined || batch.length === 1) {
        for (const { resolve } of batch) resolve(raised);
        return;
      }
      await this.#run(batch.slice(0, batch.length >> 1));
      await this.#run(batch.slice(batch.length >> 1));
    } catch (error) {
      for (const { reject } of batch) reject(error);
    }
  }
}

/**
 * Whether the program may choose or prepare a connection for each caller, as for a tenant. One
 * caller's connection then cannot serve another. `method` is the one that takes a connection, and
 * `ownListeners` is the number of the guard's own `acquire` listeners.
 */
export function hasHooks(pool: object, method: string, ownListeners = 0): boolean {
  if (!(pool instanceof EventEmitter) || types.isProxy(pool)) return true;
  let definitions = 0;
  for (let it: unknown = pool; it !== null; it = Object.getPrototypeOf(it)) {
    if (Object.hasOwn(it as object, method)) definitions += 1;
  }
  return definitions > 1 || pool.listenerCount('acquire') > ownListeners;
}
