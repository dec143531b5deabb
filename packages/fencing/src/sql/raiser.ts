import type { GrantSource } from '../grant-source.js';
import type { GrantView } from '../grant-view.js';
import { coverageOf } from './families.js';
import { type RaiseAtOnce, SharedRaises } from './shared-raises.js';

/** The pool or connection of a guard, which several guards may share. */
export interface Database {
  readonly identity: object;
  /** `borrowed` is a connection of a pool, which has another user once the program releases it. */
  readonly kind: 'pool' | 'connection' | 'borrowed';
  readonly schema?: string | undefined;
  /** See `hasHooks` in `shared-raises.ts`. */
  readonly hasHooks: () => boolean;
}

/** What a database says of itself. */
export interface Listing {
  /** The server, a line break, and the database. The first part changes at each restart. */
  readonly place: string;
  /** The locks and families that protect a table. Locks that were not asked for may be missing. */
  readonly names: readonly string[];
}

/** What a guard does for its `Raiser`. */
export interface RaisingGuard {
  readProtected(locks: readonly string[]): Promise<Listing>;
  raise(holder: GrantSource): Promise<void>;
  readonly raiseAtOnce: RaiseAtOnce;
}

/** Names of locks and families, by their `place`. */
export class Protected {
  readonly #places = new Map<string, { names: string[]; covers(lock: string): boolean }>();

  /** The names of one place, or of all. */
  namesIn(place?: string): string[] {
    const all = [...this.#places].filter(([it]) => it === (place ?? it));
    return all.flatMap(([, { names }]) => names);
  }

  /** The names that stand for one of these locks. */
  covering(locks: readonly string[], place?: string): string[] {
    return this.namesIn(place).filter((name) => locks.some(coverageOf([name])));
  }

  set(place: string, names: readonly string[]): void {
    this.#places.set(place, { names: [...new Set(names)], covers: coverageOf(names) });
  }

  get places(): string[] {
    return [...this.#places.keys()];
  }

  placesOf(locks: readonly string[]): string[] {
    return [...this.#places].flatMap(([place, { covers }]) => (locks.some(covers) ? place : []));
  }
}

/** What the guards of one pool or connection, and one schema, share for raising tokens. */
export class Raiser {
  readonly db: Database;
  /** The guard that has called `protect` last, or else the first one. */
  guard: RaisingGuard;
  readonly shared: SharedRaises = new SharedRaises((grants) => this.guard.raiseAtOnce(grants));
  /** The names whose tokens it stores, mostly because it has protected them. */
  readonly own: Protected = new Protected();
  /** The holders that have started although this pool has failed to store their tokens. */
  readonly missed: WeakSet<GrantView> = new WeakSet();
  /** Why the last raise before a body has failed, if it has. */
  failure: unknown;
  /** The last answer to `ask`. Clear `asking` to get a new one. */
  listing: Listing | undefined;
  asking: Promise<unknown> | undefined;

  constructor(db: Database, guard: RaisingGuard) {
    [this.db, this.guard] = [db, guard];
  }

  /** Reads `listing`, and never rejects. A single connection may be in use, so it is not asked. */
  async ask(all: Protected): Promise<void> {
    if (this.db.kind !== 'pool') return;
    await (this.asking ??= this.guard.readProtected(all.namesIn()).then(
      (listing) => (this.listing = listing),
      (error: unknown) => ([this.failure, this.asking] = [error, undefined]),
    ));
  }

  /** Whether one of the locks is known to protect a table here. */
  covers(locks: readonly string[]): boolean {
    return this.own.placesOf(locks).length > 0 || locks.some(coverageOf(this.listing?.names ?? []));
  }
}
