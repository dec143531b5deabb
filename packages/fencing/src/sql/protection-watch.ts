import { FenceError } from '../fence-error.js';
import type { Grant } from '../grant.js';
import { familyOf } from './families.js';

/** What the database shows of the tables that one lock or family protects. */
export interface Inspection {
  /**
   * The tables that `protect` has recorded in the fence table, or else those of the last
   * inspection.
   */
  readonly expected: readonly string[];
  /** The expected tables that exist without their triggers. */
  readonly lost: readonly string[];
  /** Whether some table has its triggers, for any user. */
  readonly protects: boolean;
  /** Whether some table refuses this session's user without a token. */
  readonly coversUser: boolean;
}

/**
 * Inspects a lock or family. `remembered` is the `expected` list of the last inspection, which is
 * used if the fence table has been dropped.
 */
type Inspect = (name: string, remembered: readonly string[]) => Promise<Inspection>;

/** Reads the database for one transaction. */
export interface Inspector {
  readonly inspect: Inspect;
  readonly readFamilies: () => Promise<readonly string[]>;
}

/** The guard's method in whose transaction an inspection runs. */
type Method = 'write' | 'check';

interface Watched {
  /** The tables that should have triggers, according to the last inspection. */
  expected: readonly string[];
  /** Whether the last inspection for a `check` found a table that is protected for its user. */
  coversCheck: boolean;
  /**
   * When the next inspection is due. `write` and `check` each have their own time, because they may
   * connect as different database users.
   */
  readonly dueAtMs: Record<Method, number>;
}

const INSPECT_EVERY_MS = 1_000;
const MAX_WATCHED_LOCKS = 10_000;

/** Notices tables that have lost their triggers, and locks that protect no table. */
export class ProtectionWatch {
  /** By the name of a lock or family. */
  readonly #watched = new Map<string, Watched>();
  /** The prefix of each family, by its name. */
  readonly #prefixes = new Map<string, string>();
  readonly #allowUnprotected: boolean;
  /** The earliest `performance.now()` at which `listFamilies` reads the database again. */
  #listDueAtMs = 0;
  #hasListed = false;

  constructor(allowUnprotected: boolean) {
    this.#allowUnprotected = allowUnprotected;
  }

  /**
   * Makes the next call of `verify` inspect each lock. If `forget` is true, also drops the tables
   * that earlier inspections found.
   */
  reset(forget: boolean): void {
    if (forget) this.#watched.clear();
    for (const { dueAtMs } of this.#watched.values()) dueAtMs.write = dueAtMs.check = 0;
    this.#listDueAtMs = 0;
  }

  /** Remembers the families among `names`, so that their locks share inspections. */
  noteFamilies(names: readonly string[]): void {
    for (const name of names) {
      const family = familyOf(name);
      if (family !== undefined) this.#prefixes.set(name, family.prefix);
    }
  }

  /** Whether the lock has never been inspected, and shares no family's inspection. */
  isNew(lock: string): boolean {
    return !this.#watched.has(lock) && this.#familiesOf(lock).length === 0;
  }

  /** False if the last inspection and the last list of families show nothing for the lock. */
  mayProtect(lock: string): boolean {
    const hasTables = this.#watched.get(lock)?.expected.length !== 0;
    return hasTables || !this.#hasListed || this.#familiesOf(lock).length > 0;
  }

  /** Records that a lock protects no table. For `write`, that counts as an inspection. */
  noteNoTables(lock: string): void {
    this.#entryOf(lock).dueAtMs.write = performance.now() + INSPECT_EVERY_MS;
  }

  /** Calls `read` at most once per second, to learn of families that other processes have added. */
  async listFamilies(read: () => Promise<readonly string[]>): Promise<void> {
    if (performance.now() < this.#listDueAtMs) return;
    this.#listDueAtMs = performance.now() + INSPECT_EVERY_MS;
    this.noteFamilies(await read());
    this.#hasListed = true;
  }

  /**
   * Throws FENCE_DAMAGED if a trigger is lost, and refuses a `check` of locks that protect no
   * table. Most calls return without an inspection: all locks of a family share one per second.
   */
  async verify(grants: readonly Grant[], caller: Method, inspector: Inspector): Promise<void> {
    for (const grant of grants) {
      if (this.#isDue(grant.lock, caller)) await this.#inspect(grant, caller, inspector);
    }
    if (caller === 'write' || this.#allowUnprotected || grants[0] === undefined) return;
    const isKnown = ({ lock }: Grant): boolean =>
      [lock, ...this.#familiesOf(lock)].some((name) => this.#watched.get(name)?.coversCheck);
    if (grants.some(isKnown) || (await this.protects(grants, 'check', inspector))) return;
    throw unprotected(grants[0]);
  }

  /** Whether one of the locks protects a table now: for any user, or for that of a `check`. */
  async protects(grants: readonly Grant[], caller: Method, inspector: Inspector): Promise<boolean> {
    const wanted = caller === 'check' ? 'coversUser' : 'protects';
    this.noteFamilies(await inspector.readFamilies());
    for (const grant of grants) {
      if ((await this.#inspect(grant, caller, inspector)).some((it) => it[wanted])) return true;
    }
    return false;
  }

  /** Whether it is time to inspect the lock's tables again. */
  #isDue(lock: string, caller: Method): boolean {
    return this.#dueTimesOf(lock).some((dueAtMs) => performance.now() >= dueAtMs[caller]);
  }

  /**
   * The due times that decide when the lock is inspected: those of its families, and its own unless
   * it has a family and protects no table itself.
   */
  #dueTimesOf(lock: string): Watched['dueAtMs'][] {
    const families = this.#familiesOf(lock);
    const hasOwnTables = (this.#watched.get(lock)?.expected.length ?? 0) > 0;
    const deciding = families.length > 0 && !hasOwnTables ? families : [...families, lock];
    return deciding.map((name) => this.#entryOf(name).dueAtMs);
  }

  /** Inspects the lock's families and the lock. */
  async #inspect(grant: Grant, caller: Method, { inspect }: Inspector): Promise<Inspection[]> {
    const times = this.#dueTimesOf(grant.lock);
    for (const dueAtMs of times) dueAtMs[caller] = performance.now() + INSPECT_EVERY_MS;
    const inspections = [];
    try {
      for (const name of [...this.#familiesOf(grant.lock), grant.lock]) {
        const watched = this.#entryOf(name);
        const found = await inspect(name, watched.expected);
        watched.expected = found.expected;
        if (caller === 'check') watched.coversCheck = found.coversUser;
        if (found.lost.length > 0) throw triggerLost(grant, found.lost);
        inspections.push(found);
      }
    } catch (error) {
      for (const dueAtMs of times) dueAtMs.write = dueAtMs.check = 0;
      throw error;
    }
    return inspections;
  }

  #familiesOf(lock: string): string[] {
    const names = [];
    for (const [name, prefix] of this.#prefixes) if (lock.startsWith(prefix)) names.push(name);
    return names;
  }

  #entryOf(name: string): Watched {
    const known = this.#watched.get(name);
    if (known !== undefined) return known;
    if (this.#watched.size >= MAX_WATCHED_LOCKS) this.#watched.clear();
    const watched = { expected: [], coversCheck: false, dueAtMs: { write: 0, check: 0 } };
    this.#watched.set(name, watched);
    return watched;
  }
}

function unprotected(grant: Grant): FenceError {
  const message =
    `lock ${grant.lock} protects no table for this database user, so a statement outside the ` +
    'checked transaction could commit after a newer holder has read. Call ' +
    `protect(TABLES, ${JSON.stringify(grant.lock)}) or protect(TABLES, { prefix }), use write(), ` +
    'or set allowUnprotected: true';
  return new FenceError('INVALID_OPERATION', message, grant);
}

function triggerLost(grant: Grant, tables: readonly string[]): FenceError {
  const message =
    `the triggers of lock ${grant.lock} are missing from ${tables.join(', ')}, so stale writes ` +
    'could commit. A schema migration may have dropped them: call protect() again, or ' +
    'unprotect() if that was intended';
  return new FenceError('FENCE_DAMAGED', message, grant);
}
