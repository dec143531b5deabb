import { FenceError } from '../fence-error.js';
import type { Grant } from '../grant.js';
import { within } from '../takeover.js';
import { warn } from '../warnings.js';
import { familyOf } from './families.js';

/** What the database shows of the tables that one lock or family protects. */
export interface Inspection {
  /** The tables that `protect` has recorded in the fence table, or else the remembered ones. */
  readonly expected: readonly string[];
  /** The expected tables that exist without their triggers. */
  readonly lost: readonly string[];
  /** Whether some table refuses this session's user without a token. */
  readonly coversUser: boolean;
}

/** `remembered` is the last `expected`. It outlives a fence table that was dropped. */
export type Inspect = (name: string, remembered: readonly string[]) => Promise<Inspection>;

type Caller = 'write' | 'check';

interface Watched {
  expected: readonly string[];
  /** `write` and `check` are inspected separately, because their users may differ. */
  readonly dueAtMs: Record<Caller, number>;
}

const INSPECT_EVERY_MS = 1_000;
const MAX_WATCHED_LOCKS = 10_000;
/** Limits the warnings of a program that uses many lock names. */
const MAX_WARNED_LOCKS = 10;

/** Notices tables that have lost their triggers, and locks that protect no table. */
export class ProtectionWatch {
  /** By the name of a lock or family. */
  readonly #watched = new Map<string, Watched>();
  /** The prefix of each family, by its name. */
  readonly #prefixes = new Map<string, string>();
  readonly #warned = new Set<string>();
  readonly #allowUnprotected: boolean;
  #listDueAtMs = 0;
  #listing: Promise<void> | undefined;

  constructor(allowUnprotected: boolean) {
    this.#allowUnprotected = allowUnprotected;
  }

  /** Makes the next call of `verify` inspect each lock. `forget` also drops what it remembers. */
  reset(forget: boolean): void {
    if (forget) this.#watched.clear();
    for (const { dueAtMs } of this.#watched.values()) dueAtMs.write = dueAtMs.check = 0;
    this.#listDueAtMs = 0;
  }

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

  /** Counts as an inspection for `write`, because a lock without tables has no triggers to lose. */
  noteNoTables(lock: string): void {
    this.#entryOf(lock).dueAtMs.write = performance.now() + INSPECT_EVERY_MS;
  }

  /** Learns of the families that other processes have added. Most calls read nothing. */
  async listFamilies(read: () => Promise<readonly string[]>): Promise<void> {
    if (performance.now() < this.#listDueAtMs) return;
    this.#listDueAtMs = performance.now() + INSPECT_EVERY_MS;
    this.#listing = read().then((names) => this.noteFamilies(names));
    await this.#listing.finally(() => (this.#listing = undefined));
  }

  /**
   * Throws FENCE_DAMAGED if a trigger is lost. Most calls return without an inspection: all locks
   * of a family share one per second.
   */
  async verify(grant: Grant, caller: Caller, inspect: Inspect): Promise<void> {
    const { lock } = grant;
    const families = this.#familiesOf(lock);
    const hasOwnTables = (this.#watched.get(lock)?.expected.length ?? 0) > 0;
    const deciding = families.length > 0 && !hasOwnTables ? families : [...families, lock];
    const times = deciding.map((name) => this.#entryOf(name).dueAtMs);
    if (times.every((dueAtMs) => performance.now() < dueAtMs[caller])) return;
    for (const dueAtMs of times) dueAtMs[caller] = performance.now() + INSPECT_EVERY_MS;
    let isCovered = false;
    try {
      for (const name of [...families, lock]) {
        const watched = this.#entryOf(name);
        const { expected, lost, coversUser } = await inspect(name, watched.expected);
        watched.expected = expected;
        if (lost.length > 0) throw triggerLost(grant, lost);
        isCovered ||= coversUser;
      }
    } catch (error) {
      for (const dueAtMs of times) dueAtMs.write = dueAtMs.check = 0;
      throw error;
    }
    if (caller === 'write' || isCovered || !this.#mayWarn(lock)) return;
    // The wait is limited, because the read may need the caller's connection.
    if (this.#listing) await within(INSPECT_EVERY_MS, this.#listing).catch(() => undefined);
    if (this.#familiesOf(lock).length > families.length) await this.verify(grant, caller, inspect);
    else if (this.#mayWarn(lock)) this.#warn(lock);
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
    const watched = { expected: [], dueAtMs: { write: 0, check: 0 } };
    this.#watched.set(name, watched);
    return watched;
  }

  #mayWarn(lock: string): boolean {
    const warned = this.#warned;
    return !this.#allowUnprotected && !warned.has(lock) && warned.size < MAX_WARNED_LOCKS;
  }

  #warn(lock: string): void {
    this.#warned.add(lock);
    warn(
      'RAFTD_UNPROTECTED',
      `lock ${lock} protects no table for this database user. A statement that your library ` +
        'sends after a timeout, rollback or deadlock can still commit after a newer leader has ' +
        `read. Call protect(TABLES, ${JSON.stringify(lock)}) or protect(TABLES, { prefix }), or ` +
        'set allowUnprotected: true',
    );
  }
}

function triggerLost(grant: Grant, tables: readonly string[]): FenceError {
  const message =
    `the triggers of lock ${grant.lock} are missing from ${tables.join(', ')}, so stale writes ` +
    'could commit. A schema migration may have dropped them: call protect() again, or ' +
    'unprotect() if that was intended';
  return new FenceError('FENCE_DAMAGED', message, grant);
}
