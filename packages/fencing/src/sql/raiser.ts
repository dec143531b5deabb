import type { GrantSource } from '../grant-source.js';
import { waitAtMost } from '../takeover.js';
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

/** What a guard does for its `Raiser`. */
export interface RaisingGuard {
  /** Reads which of these locks, and which families, protect a table. Returns their names. */
  readProtected(locks: readonly string[]): Promise<readonly string[]>;
  /** Stores the holder's tokens. Resolves with whether a stored token rose. */
  raise(holder: GrantSource): Promise<boolean>;
  readonly raiseAtOnce: RaiseAtOnce;
}

/** How long holders wait for a database that may have nothing to do with their locks. */
const ASK_MS = 2_000;

/** What the guards of one pool or connection, and one schema, share for raising tokens. */
export class Raiser {
  readonly kind: Database['kind'];
  readonly hasHooks: () => boolean;
  /** The guard that has called `protect` last, or else the first one. */
  guard: RaisingGuard;
  readonly shared: SharedRaises = new SharedRaises((grants) => this.guard.raiseAtOnce(grants));
  /** Whether it has stored the last holder's token, or has found that another had stored it. */
  role: 'stores' | 'reserve' | undefined;
  /** Why the last raise before a body has failed, if it has. */
  failure: unknown;
  /** The last result of `readProtected`. */
  names: readonly string[] | undefined;
  /** Whether a lock is among `names`, or in one of their families. */
  covers: (lock: string) => boolean = () => false;
  readonly #locks: ReadonlySet<string>;
  #asking: Promise<unknown> | undefined;
  #readsBegun = 0;
  #readApplied = 0;

  /** `locks` are those that this process has protected, in any database. */
  constructor({ kind, hasHooks }: Database, guard: RaisingGuard, locks: ReadonlySet<string>) {
    [this.kind, this.guard, this.#locks] = [kind, guard, locks];
    this.hasHooks = () => kind === 'pool' && hasHooks();
    if (kind !== 'pool') this.names = [];
  }

  /** Asks the database which names protect tables. */
  async read(): Promise<void> {
    const order = (this.#readsBegun += 1);
    const names = await this.guard.readProtected([...this.#locks]);
    if (order < this.#readApplied) return;
    [this.#readApplied, this.names, this.covers] = [order, names, coverageOf(names)];
  }

  /**
   * Calls `read` once until `forget`, and never rejects. A single connection is read only inside
   * `protect` and `unprotect`, because the program may be using it at any other time.
   */
  async ask(): Promise<void> {
    if (this.kind !== 'pool') return;
    const note = (error: unknown): void => void (this.failure = error);
    await (this.#asking ??= waitAtMost(ASK_MS, this.read().catch(note)));
  }

  forget(): void {
    this.#asking = undefined;
  }
}
