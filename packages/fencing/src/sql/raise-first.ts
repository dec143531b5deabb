// Stores a new holder's token before its body starts, through the pools that have protected its
// name. A guard refuses the writes of a holder that this file has missed (see `unraised.ts`).

import { isRefusal } from '../fence-error.js';
import { type GrantSource, partsOf, readGrant } from '../grant-source.js';
import { type GrantView, viewOf } from '../grant-view.js';
import { waitAtMost } from '../takeover.js';
import { hasCode } from './errors.js';
import { coverageOf, familyOf } from './families.js';
import { type Database, Protected, Raiser, type RaisingGuard } from './raiser.js';
import { withAdvice } from './remedies.js';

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
const MAY_BE_NEEDED =
  'The pool of protect() is closed, and this may be its database: restore it, or close its pool';

class Registry {
  /** A pool keeps its raisers alive, even if the program has dropped their guards. */
  readonly byDb: WeakMap<object, Map<string, Raiser>> = new WeakMap();
  /** In the order in which they are tried: new pools first, and single connections last. */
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
  if (db.kind === 'pool') putFirst(raiser);
  if (db.kind === 'connection') inProcess.open.push(new WeakRef(raiser));
  return raiser;
}

/** Call this after `unprotect`, or after `protect` with the `added` names. */
export async function noteProtection(raiser: Raiser, added?: readonly string[]): Promise<void> {
  const asked = added === undefined ? inProcess.names.namesIn() : [];
  const { place, names } = await raiser.guard.readProtected(asked);
  const isListed = (name: string): boolean => coverageOf(names)(familyOf(name)?.prefix ?? name);
  for (const it of [raiser.own, inProcess.names]) {
    it.set(place, added ? [...it.namesIn(place), ...added] : it.namesIn(place).filter(isListed));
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

/** It also drops the raisers that are closed or collected. */
function openRaisers(): Raiser[] {
  inProcess.open = inProcess.open.filter((it) => it.deref() && !isClosed(it.deref() as Raiser));
  return inProcess.open.map((it) => it.deref() as Raiser);
}

function putFirst(raiser: Raiser): void {
  inProcess.open = [...new Set([raiser, ...openRaisers()])].map((it) => new WeakRef(it));
}

export function isClosed({ db: { kind }, failure }: Raiser): boolean {
  return kind !== 'borrowed' && failure instanceof Error && CLOSED[kind].test(failure.message);
}

function raiseFirst(holder: GrantSource): Promise<unknown> | undefined {
  const locks = raisableLocksOf(holder);
  // After a restart of its server, one pool can have two places.
  const started = new Map<Raiser, Promise<void>>();
  const raise = (it: Raiser): Promise<void> =>
    started.get(it) ?? (started.set(it, it.guard.raise(holder)).get(it) as Promise<void>);
  const raises = inProcess.names.placesOf(locks).map((it) => raiseIn(it, holder, locks, raise));
  // Reject only after all have settled, so that no transaction outlasts the holder.
  return raises[0] && Promise.allSettled(raises).then(() => Promise.all(raises));
}

/**
 * Raises through an owner, which is a pool that has protected one of the names in this place. If
 * they are closed, fail or are slow, the other pools ask whether they reach the same database.
 */
async function raiseIn(
  place: string,
  holder: GrantSource,
  locks: readonly string[],
  raise: (raiser: Raiser) => Promise<void>,
): Promise<void> {
  const raisers = openRaisers().sort((a, b) => Number(a.db.hasHooks()) - Number(b.db.hasHooks()));
  const [stored, errors] = [[] as Raiser[], new Map<Raiser, unknown>()];
  const started: Promise<unknown>[] = [];
  const start = async (it: Raiser): Promise<void> => {
    const raising = raise(it).then(
      () => stored.push(it) && (it.failure = undefined),
      (error: unknown) => errors.set(it, (it.failure = error)),
    );
    started.push(raising);
    await (raisers.length > 1 ? waitAtMost(HELP_AFTER_MS, raising) : raising);
  };
  const owners = raisers.filter((it) => it.own.placesOf(locks).includes(place));
  for (const it of owners) if (stored.length === 0) await start(it);
  if (stored.length === 0) {
    const hasSameName = (its: string): boolean => its.replace(/.*/, '') === place.replace(/.*/, '');
    const mayReach = ({ own }: Raiser): boolean => !own.places[0] || own.places.some(hasSameName);
    const others = raisers.filter((it) => !owners.includes(it) && mayReach(it));
    const at = (test: (its: string) => boolean): Raiser[] =>
      others.filter((it) => it.listing && test(it.listing.place) && it.covers(locks));
    const asking = Promise.all(others.map((it) => it.ask(inProcess.names)));
    await waitAtMost(ASK_MS, asking);
    const isLost = (): boolean => owners.every(isClosed) && !at((its) => its === place)[0];
    if (isLost()) await asking;
    for (const it of at((its) => its === place)) if (stored.length === 0) await start(it);
    const [own, names] = [stored[0]?.own, inProcess.names.covering(locks, place)];
    own?.set(place, [...own.namesIn(place), ...names]);
    if (isLost()) {
      // The body may need a database that is down, or whose server has restarted.
      const silent = others.filter((it) => it.db.kind === 'pool' && !it.listing);
      for (const it of silent) errors.set(it, withAdvice(it.failure, MAY_BE_NEEDED));
      const moved = at((its) => hasSameName(its) && !inProcess.names.covering(locks, its)[0]);
      await Promise.all(moved.map(start));
    }
    await Promise.all(started);
  }
  if (stored[0] !== undefined && errors.size > 0) putFirst(stored[0]);
  for (const [it, error] of errors) {
    // The body may be about to repair the fence, or may not use this guard at all.
    const isExcused = stored.length > 0 || isClosed(it) || hasCode(error, ...UNUSABLE);
    if (isRefusal(error) || !isExcused) throw error;
    if (stored.length > 0) continue;
    for (const part of partsOf(holder)) it.missed.add(viewOf(part) as GrantView);
  }
}
