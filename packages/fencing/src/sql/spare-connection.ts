// A guard sometimes needs a second connection while its caller keeps the first. The callers may
// hold all connections of the pool, so the guard opens one of its own if the pool has none.

import type { EventEmitter } from 'node:events';
import { clearTimeout, setTimeout } from 'node:timers';

interface Closable {
  end(): Promise<void>;
}

interface Queryable {
  query(sql: string): Promise<unknown>;
}

/**
 * The driver-specific functions that `SpareConnection` needs, for pools `P` and connections `C`.
 */
export interface PoolDriver<P, C> {
  /** Creates a pool of one connection, with the settings and listeners of `pool`. */
  openLike(pool: P): Promise<P>;
  withConnection<T>(pool: P, use: (connection: C) => Promise<T>): Promise<T>;
  /** Calls `ask`, which asks the pool for a connection. Returns whether the pool was full. */
  isFullAt(pool: P, ask: () => void): boolean;
}

/** The time that the application's pool gets before the guard opens a connection. */
const OPEN_AFTER_MS = 20;
/** The time for which a full pool must serve none of the guard's raises. */
const STUCK_AFTER_MS = 100;
/** The errors of a full `mysql2` pool that is set not to wait. */
const FULL = /No connections available|Queue limit reached/;
/**
 * How long the guard's own connection stays open after use, so that the pool's `release` listeners
 * can still use it. The time is short, because a guard has no `close` method, and its connection
 * would keep the process alive after the application has closed its pool.
 */
export const CLOSE_AFTER_MS = 200;

const ignore = (): void => undefined;

/** Makes `pool` emit the events of `own`, except an error that would end the process. */
export function forwardEvents(own: EventEmitter, pool: EventEmitter): void {
  own.emit = (name: string | symbol, ...args: unknown[]): boolean =>
    pool.listenerCount(name) > 0 && pool.emit(name, ...args);
}

/**
 * Provides a second connection, from the application's pool or from a pool that the guard opens.
 */
export class SpareConnection<P extends Closable, C extends Queryable> {
  /** Why the guard's own connection could not be opened. */
  ownError: unknown;
  readonly #pool: P;
  readonly #driver: PoolDriver<P, C>;
  /** A second pool with the settings of the application's pool, opened when needed. */
  #own: Promise<P> | undefined;
  #ownConnection: C | undefined;
  /** The number of calls that are using `#own`. */
  #ownPoolUsers = 0;
  #closeTimer: NodeJS.Timeout | undefined;
  /** The number of connections that the application's pool has provided, and has got back. */
  #served = 0;
  #returned = 0;

  constructor(pool: P, driver: PoolDriver<P, C>) {
    this.#pool = pool;
    this.#driver = driver;
  }

  /** Calls `use` once, with a connection of the pool or the guard's own, whichever comes first. */
  borrow<T>(use: (connection: C) => Promise<T>): Promise<T> {
    return this.#borrow(use, 'borrow');
  }

  /**
   * Like `borrow`, but opens a connection only if the pool is full and makes no progress. Every new
   * holder comes here, and the database may allow no more connections than the pools have.
   */
  borrowPatiently<T>(use: (connection: C) => Promise<T>): Promise<T> {
    return this.#borrow(use, 'patiently');
  }

  /** Calls `use` with the guard's own connection. */
  borrowOwn<T>(use: (connection: C) => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      void this.#withOwnConnection((pool) =>
        this.#driver.withConnection(pool, use).then(resolve),
      ).then(reject);
    });
  }

  /**
   * Asks the application's pool at once, and the guard's own pool a little later. The first
   * connection gets the work, and the other is given back unused. A full pool can be configured to
   * refuse callers, and the guard's own pool may then still be asked.
   */
  #borrow<T>(use: (connection: C) => Promise<T>, how: 'borrow' | 'patiently'): Promise<T> {
    return new Promise((resolve, reject) => {
      /** The pool that has provided a connection first. */
      let firstPool: P | undefined;
      let ownRequest: Promise<unknown> | undefined;
      let askOwnTimer: NodeJS.Timeout | undefined;
      const askOwnPool = (): Promise<unknown> => (ownRequest ??= this.#withOwnConnection(askPool));
      const askOwnLater = (afterMs: number): void => {
        const returned = this.#returned;
        askOwnTimer = setTimeout(() => {
          if (how === 'patiently' && this.#served > returned) askOwnLater(STUCK_AFTER_MS);
          else void askOwnPool();
        }, afterMs);
      };
      const askPool = async (pool: P): Promise<void> => {
        const using = this.#driver.withConnection(pool, async (connection) => {
          clearTimeout(askOwnTimer);
          if (pool === this.#pool) this.#served += 1;
          else this.#ownConnection = connection;
          firstPool ??= pool;
          try {
            return firstPool === pool ? await use(connection) : undefined;
          } finally {
            if (pool === this.#pool) this.#returned += 1;
          }
        });
        const [result] = await Promise.allSettled([using]);
        if (firstPool === pool) resolve(using as Promise<T>);
        else if (firstPool === undefined && result.status === 'rejected') throw result.reason;
      };
      const isFull = this.#driver.isFullAt(this.#pool, () => {
        askPool(this.#pool).catch(async (refusal: unknown) => {
          clearTimeout(askOwnTimer);
          if (ownRequest !== undefined || FULL.test(String(refusal))) await askOwnPool();
          // This has no effect if the guard's own pool has provided the connection.
          reject(refusal);
        });
      });
      if (how !== 'patiently') askOwnLater(this.#own ? 0 : OPEN_AFTER_MS);
      else if (isFull) askOwnLater(this.#own ? 0 : STUCK_AFTER_MS);
    });
  }

  /** Resolves with the error, if there is one. */
  async #withOwnConnection(use: (pool: P) => Promise<void>): Promise<unknown> {
    clearTimeout(this.#closeTimer);
    this.#ownPoolUsers += 1;
    const own = (this.#own ??= this.#driver.openLike(this.#pool));
    this.ownError = await own.then(use).catch((error: unknown) => error);
    this.#ownPoolUsers -= 1;
    if (this.#ownPoolUsers === 0) {
      this.#closeTimer = setTimeout(() => void this.#close(own).catch(ignore), CLOSE_AFTER_MS);
    }
    return this.ownError;
  }

  async #close(own: Promise<P>): Promise<void> {
    const connection = this.#ownConnection;
    [this.#own, this.#ownConnection] = [undefined, undefined];
    // Wait for statements that the pool's listeners have sent, because closing would fail them.
    await connection?.query('SELECT 1').catch(ignore);
    await (await own).end();
  }
}
