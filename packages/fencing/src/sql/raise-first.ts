// Stores a new holder's token before its body starts, through the pools that have protected its
// name. A guard refuses the writes of a holder that this file has missed (see `unraised.ts`).

import { isRefusal } from '../fence-error.js';
import { type GrantSource, partsOf, readGrant } from '../grant-source.js';
import { type GrantView, viewOf } from '../grant-view.js';
import { waitAtMost } from '../takeover.js';
import { hasCode } from './errors.js';
import { coverageOf, familyOf, type LockFamily, nameOf } from './families.js';
import { type Database, Protected, Raiser, type RaisingGuard } from './raiser.js';

type RaiseFirst = (holder: GrantSource) => Promise<unknown> | undefined;

/** The client calls this. It can be of another release, so the key must not change. */
const RAISE_FIRST = Symbol.for('raftd.raise-first');
/** All copies of this module in a process share the registry. A new layout needs a new key. */
const REGISTRY = Symbol.for('raftd.raisers');
/** A raise that takes longer may wait for a transaction that only another pool's user can end. */
const HELP_AFTER_MS = 1_000;
/** How long a holder waits for pools that may have nothing to do with its locks. */
const ASK_MS = 2_000;
/** The errors of `pg` and `mysql2` for a pool or connection that can never be used again. */
const CLOSED = {
  pool: /pool after calling end|Pool is closed/,
  connection: /is not queryable|connection is in closed state/,
};
/** The fence or database is gone, a single connection is in use, or the user may not write. */
const UNUSABLE = 'FENCE_DAMAGED 3D000 1049 INVALID_OPERATION 42501 1044 1142'.split(' ');

class Registry {
  /** A pool keeps its raisers alive, even if the program has dropped their guards. */
  readonly byDb: WeakMap<object, Map<string, Raiser>> = new WeakMap();
  /** Pools come before single connections, and newer ones before older ones. */
  open: WeakRef<Raiser>[] = [];
  /** The names that this process has protected. They outlive their pools. */
  readonly names: Protected = new Protected();
  /** The holders whose tokens this process has raised, in any database. */
  readonly raised: WeakSet<GrantView> = new WeakSet();
  raiseFirst?: RaiseFirst;
}

const globals = globalThis as { [RAISE_FIRST]?: RaiseFirst; [REGISTRY]?: Registry };
export const inProcess: Registry = (globals[REGISTRY] ??= new Registry());

/** Returns the raiser of `db`, and creates it for its first guard. */
export function raiserOf(db: Database, guard: RaisingGuard): Raiser {
  const ofDb = inProcess.byDb.get(db.identity) ?? new Map<string, Raiser>();
  const earlier = ofDb.get(db.schema ?? '');
  if (earlier !== undefined) return earlier;
  const raiser = new Raiser(db, guard);
  inProcess.byDb.set(db.identity, ofDb.set(db.schema ?? '', raiser));
  openRaisers();
  if (db.kind === 'pool') inProcess.open.unshift(new WeakRef(raiser));
  if (db.kind === 'connection') inProcess.open.push(new WeakRef(raiser));
  return raiser;
}

/** Call this after `unprotect`, or after `protect` with the `added` name. */
export async function noteProtection(raiser: Raiser, added?: string | LockFamily): Promise<void> {
  const asked = added === undefined ? inProcess.names.namesIn() : [];
  const { place, names } = await raiser.guard.readProtected(asked);
  const isListed = (name: string): boolean => coverageOf(names)(familyOf(name)?.prefix ?? name);
  for (const it of [raiser.own, inProcess.names]) {
    const before = it.namesIn(place);
    it.set(place, added === undefined ? before.filter(isListed) : [...before, nameOf(added)]);
  }
  for (const it of openRaisers()) it.asking = undefined;
  // An earlier function serves the guards of a copy with another layout.
  const earlier = globals[RAISE_FIRST];
  const both: RaiseFirst = (it) => Promise.all([earlier?.(it), raiseFirst(it)]);
  globals[RAISE_FIRST] = inProcess.raiseFirst ??= earlier ? both : raiseFirst;
}

/** The holder's exclusive locks, unless the process has clients of several clusters. */
export function raisableLocksOf(holder: GrantSource): string[] {
  const parts = partsOf(holder).filter((part) => viewOf(part)?.isShared === false);
  // Nothing then says which database belongs to which. A token of the wrong cluster could lock a
  // database's own workers out.
  if (viewOf(parts[0])?.usesOtherCluster() !== false) return [];
  return parts.flatMap((part) => readGrant(part)?.lock ?? []);
}

/** Drops the raisers that are closed or collected. The others may now have to store the tokens. */
function openRaisers(): Raiser[] {
  const open = inProcess.open.flatMap((it) => it.deref() ?? []).filter((it) => !isClosed(it));
  if (open.length === inProcess.open.length) return open;
  for (const it of open) it.role = undefined;
  inProcess.open = open.map((it) => new WeakRef(it));
  return open;
}

export function isClosed({ db: { kind }, failure }: Raiser): boolean {
  return kind !== 'borrowed' && failure instanceof Error && CLOSED[kind].test(failure.message);
}

function raiseFirst(holder: GrantSource): Promise<unknown> | undefined {
  const locks = raisableLocksOf(holder);
  const raises = inProcess.names.placesOf(locks).map((place) => raiseIn(place, holder, locks));
  // Reject only after all have settled, so that no transaction outlasts the holder.
  return raises[0] && Promise.allSettled(raises).then(() => Promise.all(raises));
}

/**
 * Raises through the owners: the pools that have protected one of the names in this place. If one
 * is closed, fails or is slow, other pools ask their own databases whether they can replace it.
 */
async function raiseIn(place: string, holder: GrantSource, locks: string[]): Promise<void> {
  const views = partsOf(holder).flatMap((part) => viewOf(part) ?? []);
  const isNew = !views.some((it) => inProcess.raised.has(it));
  const raisers = openRaisers();
  const [rose, errors] = [new Map<Raiser, boolean>(), new Map<Raiser, unknown>()];
  const started: Promise<unknown>[] = [];
  const raise = (it: Raiser): Promise<unknown> =>
    it.guard.raise(holder).then(
      (hasRisen) => rose.set(it, hasRisen),
      (error: unknown) => errors.set(it, error),
    );
  const start = (...some: Raiser[]): Promise<unknown> => {
    const all = Promise.all(some.map(raise));
    started.push(all);
    return raisers.length > 1 ? waitAtMost(HELP_AFTER_MS, all) : all;
  };
  const owns = (it: Raiser): boolean => it.own.placesOf(locks).includes(place);
  const owners = raisers.filter((it) => owns(it) && it.role !== 'reserve');
  const isDone = (): boolean => owners.length > 0 && owners.every((it) => rose.has(it));
  // New owners go last and one at a time. One that finds the token stored becomes a reserve.
  const [known, untried] = [owners.filter((it) => it.role), owners.filter((it) => !it.role)];
  for (const some of [known, ...untried.map((it) => [it])]) await start(...some);
  for (const it of owners) it.failure = errors.get(it);
  if (!isDone()) {
    const others = raisers.filter((it) => !owners.includes(it));
    const isAble = (it: Raiser): boolean =>
      owns(it) || (it.listing?.place === place && it.covers(locks));
    const asking = Promise.all(others.flatMap((it) => (owns(it) ? [] : it.ask(inProcess.names))));
    await waitAtMost(ASK_MS, asking);
    if (owners.every(isClosed) && !others.some(isAble)) {
      // The body may need a database that is slow or down.
      await asking;
      for (const it of others) if (it.db.kind === 'pool' && !it.listing) errors.set(it, it.failure);
    }
    for (const it of others) if (isAble(it) && !isDone()) await start(it);
    await Promise.all(started);
    // Another pool's user may have ended the transaction that has blocked an owner.
    const blocked = owners.filter((it) => rose.size > 0 && hasCode(errors.get(it), 'FENCE_BUSY'));
    await Promise.all(blocked.map((it) => errors.delete(it) && raise(it)));
  }
  const heirs = [...rose].flatMap(([it, hasRisen]) => (hasRisen && !owners.includes(it) ? it : []));
  for (const it of heirs) it.adopt(inProcess.names, place, locks);
  for (const [it, hasRisen] of rose) {
    if ((isNew || hasRisen) && !it.db.hasHooks()) it.role = hasRisen ? 'stores' : 'reserve';
  }
  for (const [it, error] of errors) {
    it.failure = error;
    const isReplaced = owners.includes(it) ? heirs.length > 0 : rose.size > 0;
    // The body may be about to repair the fence, or may not use this guard at all.
    const isExcused = isReplaced || isClosed(it) || hasCode(error, ...UNUSABLE);
    if (isRefusal(error) || !isExcused) throw error;
    if (isReplaced) it.role = 'reserve';
    else for (const view of views) it.missed.add(view);
  }
}
