// Stores a new holder's token before its body starts, if this process has protected its name in
// any database. Each pool stores it only if its own database says that the name protects a table.
// Safety does not depend on this file: a guard refuses the writes of a holder that it has missed.

import { isRefusal } from '../fence-error.js';
import { type GrantSource, partsOf, readGrant } from '../grant-source.js';
import { type GrantView, viewOf } from '../grant-view.js';
import { waitAtMost } from '../takeover.js';
import { hasCode } from './errors.js';
import type { LockFamily } from './families.js';
import { type Database, Raiser, type RaisingGuard } from './raiser.js';

type RaiseFirst = (holder: GrantSource) => Promise<unknown> | undefined;

/** The client calls this. It can be of another release, so the key must not change. */
const RAISE_FIRST = Symbol.for('raftd.raise-first');
/** All copies of this module in a process share the registry. A new layout needs a new key. */
const REGISTRY = Symbol.for('raftd.raisers');
/** A raise that takes longer may wait for a transaction that only another pool's user can end. */
const HELP_AFTER_MS = 1_000;
/** The errors of `pg` and `mysql2` for a pool or connection that can never be used again. */
const CLOSED = {
  pool: /pool after calling end|Pool is closed/,
  connection: /is not queryable|connection is in closed state/,
};
/** The fence or database is gone, a single connection is in use, or the user may not write. */
const UNUSABLE = 'FENCE_DAMAGED 3D000 1049 INVALID_OPERATION 42501 1044 1142'.split(' ');

class Registry {
  /** A pool keeps its raisers alive, even if the program has dropped their guards. */
  readonly byDb = new WeakMap<object, Map<string, Raiser>>();
  /** The newest come first. */
  open: WeakRef<Raiser>[] = [];
  readonly locks = new Set<string>();
  readonly prefixes = new Set<string>();
  readonly raised = new WeakSet<GrantView>();
  isRegistered = false;
}

const globals = globalThis as { [RAISE_FIRST]?: RaiseFirst; [REGISTRY]?: Registry };
const registry = (globals[REGISTRY] ??= new Registry());

/** The holders whose tokens this process has raised, in any database. */
export const raisedHolders: WeakSet<GrantView> = registry.raised;

/** Returns the raiser of `db`, and creates it for its first guard. */
export function raiserOf(db: Database, guard: RaisingGuard): Raiser {
  const { identity, kind, schema = '' } = db;
  const ofDb = registry.byDb.get(identity) ?? new Map<string, Raiser>();
  const earlier = ofDb.get(schema);
  if (earlier !== undefined) return earlier;
  const raiser = new Raiser(db, guard, registry.locks);
  registry.byDb.set(identity, ofDb.set(schema, raiser));
  // A single connection joins in `noteProtection`.
  if (kind === 'pool') join(raiser);
  return raiser;
}

/** Call this after `unprotect`, or after `protect` with the `added` name. */
export async function noteProtection(raiser: Raiser, added?: string | LockFamily): Promise<void> {
  const earlier = globals[RAISE_FIRST];
  // An earlier function serves the guards of a copy with another layout.
  const both: RaiseFirst = (it) => Promise.all([earlier?.(it), raiseFirst(it)]);
  if (!registry.isRegistered) globals[RAISE_FIRST] = earlier === undefined ? raiseFirst : both;
  registry.isRegistered = true;
  const state = (): string => [registry.locks.size, registry.prefixes.size, raiser.names].join();
  const before = state();
  if (typeof added === 'string') registry.locks.add(added);
  else if (added !== undefined) registry.prefixes.add(added.prefix);
  await raiser.read();
  if (state() === before) return;
  if (raiser.kind === 'connection') join(raiser);
  raiser.role = undefined;
  // Any of them may be of the same database.
  for (const it of openRaisers()) if (it !== raiser) it.forget();
}

function join(raiser: Raiser): void {
  registry.open = [...new Set([raiser, ...openRaisers()])].map((it) => new WeakRef(it));
}

/** The holder's exclusive locks that this process has protected. */
export function protectedLocksOf(holder: GrantSource): string[] {
  const parts = partsOf(holder).filter((part) => viewOf(part)?.isShared === false);
  // With several clusters, nothing says which database belongs to which. A token of the wrong
  // cluster could lock a database's own workers out.
  const locks = parts.flatMap((part) => readGrant(part)?.lock ?? []).filter(isProtected);
  return locks.length > 0 && viewOf(parts[0])?.usesOtherCluster() === false ? locks : [];
}

export function isProtected(lock: string): boolean {
  return registry.locks.has(lock) || registry.prefixes.values().some((it) => lock.startsWith(it));
}

/** Drops the raisers that are closed or collected. The others may now have to store the tokens. */
function openRaisers(): Raiser[] {
  const open = registry.open.flatMap((it) => it.deref() ?? []).filter((it) => !isClosed(it));
  if (open.length === registry.open.length) return open;
  for (const it of open) it.role = undefined;
  registry.open = open.map((it) => new WeakRef(it));
  return open;
}

export function isClosed({ kind, failure }: Raiser): boolean {
  return kind !== 'borrowed' && failure instanceof Error && CLOSED[kind].test(failure.message);
}

function raiseFirst(holder: GrantSource): Promise<void> | undefined {
  const locks = protectedLocksOf(holder);
  return locks.length === 0 ? undefined : raiseInAll(holder, locks);
}

/**
 * Several pools may reach one database. So a pool's first raise comes after those of the others,
 * and if it finds the token stored, the pool is used again only when another fails or is slow.
 */
async function raiseInAll(holder: GrantSource, locks: readonly string[]): Promise<void> {
  const isNew = !raisedHolders.has(viewOf(partsOf(holder)[0]) as GrantView);
  const rank = (it: Raiser): number => (it.hasHooks() ? 2 : Number(it.kind !== 'pool'));
  const raisers = openRaisers().sort((a, b) => rank(a) - rank(b));
  await Promise.all(raisers.filter((it) => it.role !== 'reserve').map((it) => it.ask()));
  const [rose, errors] = [new Map<Raiser, boolean>(), [] as unknown[]];
  const started: Promise<void>[] = [];
  const raise = async (raiser: Raiser, asking: Promise<void>): Promise<void> => {
    try {
      await asking;
      if (!locks.some(raiser.covers)) return;
      rose.set(raiser, await raiser.guard.raise(holder));
      raiser.failure = undefined;
    } catch (error) {
      raiser.failure = error;
      // The body may be about to repair the fence, or may not use this guard at all.
      if (!isClosed(raiser) && !hasCode(error, ...UNUSABLE)) errors.push(error);
    }
  };
  const start = (some: readonly Raiser[]): Promise<unknown> => {
    const raising = some.map((it) => raise(it, it.ask()));
    started.push(...raising);
    const all = Promise.all(raising);
    return raisers.length > 1 ? waitAtMost(HELP_AFTER_MS, all) : all;
  };
  const needed = raisers.filter((it) => it.role !== 'reserve' && locks.some(it.covers));
  const reserves = raisers.filter((it) => it.role === 'reserve');
  const [known, untried] = [needed.filter((it) => it.role), needed.filter((it) => !it.role)];
  await start(known);
  for (const it of untried) await start([it]);
  if (needed.length === 0 || needed.some((it) => !rose.has(it))) {
    for (const it of reserves) await start([it]);
  }
  // Wait for all, so that no transaction outlasts the holder.
  await Promise.all(started);
  if (rose.size === 0 && !needed.some((it) => hasCode(it.failure, 'FENCE_DAMAGED'))) {
    const silent = raisers.filter((it) => it.names === undefined && !isClosed(it));
    await Promise.all(silent.map((it) => raise(it, it.read())));
  }
  for (const [raiser, hasRisen] of isNew ? rose : []) {
    if (!raiser.hasHooks()) raiser.role = hasRisen ? 'stores' : 'reserve';
  }
  // If one guard has the token, the body may need no other.
  const fatal = rose.size === 0 ? errors : errors.filter(isRefusal);
  if (fatal.length > 0) throw fatal[0];
}
