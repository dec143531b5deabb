// Detects a directory that was replaced by an older copy of itself. No IO.
//
// Tokens cannot show that, because the copy issues the same ones again. So each directory records
// its starts, and the members remember each other's.

const DIRECTORIES_KEPT = 24;
const STARTS_KEPT = 32;

/** The starts of one member's data in which it had a leader. Only that member adds to them. */
export interface StartRecord {
  readonly cluster: string;
  readonly id: string;
  readonly incarnation: string;
  readonly count: number;
  /** A random id for each of the last starts, newest first. */
  readonly recent: readonly string[];
  /** The member's address at the last one. Release 0.3.0 recorded none. */
  readonly address?: string | undefined;
  /** The time of the last one, in Unix ms. It only decides which records are dropped first. */
  readonly atMs: number;
}

export interface Member {
  /** Undefined for a node without data. */
  readonly cluster?: string | undefined;
  /** Tells the node's data from its earlier data. A copy of the directory has the same one. */
  readonly incarnation?: string | undefined;
  /** Only those of the directory's present cluster count. */
  readonly starts?: readonly StartRecord[] | undefined;
}

/** The record of `witness` that has a start of `node` which `node` itself lacks. */
export function lostStart(node: Member, witness: Member): StartRecord | undefined {
  const isOwn = ({ incarnation }: StartRecord): boolean => incarnation === node.incarnation;
  const [own, seen] = [startsOf(node).find(isOwn), startsWithAddress(witness).find(isOwn)];
  return seen && (own === undefined || !continues(own, seen)) ? seen : undefined;
}

/** The id of a member of whose directory the two know different copies. */
export function forkedMember(one: Member, other: Member): string | undefined {
  return startsWithAddress(one).find((own) => {
    const theirs = startsWithAddress(other).find(
      ({ incarnation }) => incarnation === own.incarnation,
    );
    return theirs !== undefined && !continues(own, theirs) && !continues(theirs, own);
  })?.id;
}

/** Whether `later` includes the last start of `earlier`, or no longer has an id for that start. */
function continues(later: StartRecord, earlier: StartRecord): boolean {
  const age = later.count - earlier.count;
  return age >= later.recent.length || (age >= 0 && later.recent[age] === earlier.recent[0]);
}

function startsOf({ cluster, starts = [] }: Member): readonly StartRecord[] {
  return starts.filter((one) => one.cluster === cluster);
}

/** A record without an address may be about a copy that ran elsewhere, so it is no evidence. */
export function startsWithAddress(member: Member): readonly StartRecord[] {
  return startsOf(member).filter(({ address }) => address !== undefined);
}

/** The records of `self` and `others`, with the latest one of each directory. */
export function withStarts(self: Member, others: readonly StartRecord[]): readonly StartRecord[] {
  const isKept = (one: StartRecord): boolean =>
    one.address !== undefined || one.incarnation === self.incarnation;
  const all = [...startsOf(self).filter(isKept), ...others].sort((a, b) => b.count - a.count);
  const isOwn = (one: StartRecord): number => Number(one.incarnation === self.incarnation);
  return all
    .filter((one, at) => all.findIndex(({ incarnation }) => incarnation === one.incarnation) === at)
    .sort(
      (a, b) => isOwn(b) - isOwn(a) || b.atMs - a.atMs || (a.incarnation < b.incarnation ? -1 : 1),
    )
    .slice(0, DIRECTORIES_KEPT);
}

/**
 * The record of a member that has a leader for the first time since it started. It must be on disk
 * before a peer hears of it. Otherwise a crash would look like a rollback.
 */
export function nextStart(
  self: Member & Pick<StartRecord, 'cluster' | 'id' | 'incarnation' | 'address'>,
  startId: string,
  atMs: number,
): StartRecord {
  const { cluster, id, incarnation, address } = self;
  const last = startsOf(self).find((one) => one.incarnation === incarnation);
  const recent = [startId, ...(last?.recent ?? [])].slice(0, STARTS_KEPT);
  return { cluster, id, incarnation, count: (last?.count ?? 0) + 1, recent, address, atMs };
}
