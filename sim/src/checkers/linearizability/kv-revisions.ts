/**
 * The revisions at which one write may have happened, as far as the checker knows. Usually there is
 * exactly one.
 */
export interface RevisionRange {
  /** The one-based position of the change in the order, or 0 if it is not tracked. */
  readonly change: number;
  readonly min: number;
  /** Inclusive. */
  readonly max: number;
  /** Revisions in the range that are ruled out. */
  readonly not: readonly number[];
}

const NOTHING: readonly number[] = [];

/** The revision of a missing key. */
export const NEVER: RevisionRange = { change: 0, min: 0, max: 0, not: NOTHING };

export function rangeOf(change: number, min: number, max: number): RevisionRange {
  return { change, min, max, not: NOTHING };
}

export function exactly(change: number, revision: number): RevisionRange {
  return rangeOf(change, revision, revision);
}

export function anyBut(change: number, revision: number): RevisionRange {
  return { change, min: -Infinity, max: Infinity, not: [revision] };
}

export function isExact({ min, max }: RevisionRange): boolean {
  return min === max;
}

export function isWithin({ min, max, not }: RevisionRange, revision: number): boolean {
  return revision >= min && revision <= max && !not.includes(revision);
}

/** Whether `range` includes all of `other`, ignoring constraints between changes. */
export function coversRange(range: RevisionRange, other: RevisionRange): boolean {
  if (range.min > other.min || range.max < other.max) return false;
  return range.not.length === 0 || range.not.every((revision) => !isWithin(other, revision));
}

/**
 * Narrows a range by another, given that each change adds at least one. Returns the same object if
 * nothing changes, and undefined on a contradiction.
 */
export function boundedBy(range: RevisionRange, by: RevisionRange): RevisionRange | undefined {
  if (range.change === 0) return range;
  const distance = range.change - by.change;
  let { min, max, not } = range;
  if (distance >= 0) min = Math.max(min, by.min + distance);
  if (distance <= 0) max = Math.min(max, by.max + distance);
  if (distance === 0 && by.not.some((revision) => !range.not.includes(revision))) {
    not = [...range.not, ...by.not];
  }
  if (min === range.min && max === range.max && not === range.not) return range;
  while (min <= max && not.includes(min)) min += 1;
  while (min <= max && not.includes(max)) max -= 1;
  if (min > max) return undefined;
  return { change: range.change, min, max, not: within(not, min, max) };
}

function within(revisions: readonly number[], min: number, max: number): readonly number[] {
  if (revisions.length === 0) return NOTHING;
  return revisions.filter((revision) => revision > min && revision < max);
}
