import type { KvCompare, KvOperator, KvPut, KvReplyRecord } from './kv-operations.js';
import { describeValue, hashValue, mix, UNSEEN, type Value } from './value.js';

/**
 * The revisions at which one write may have happened, as far as the checker knows. Usually there is
 * exactly one.
 */
export interface RevisionRange {
  /**
   * The one-based position of this write among all changes in the order being tried, or 0 if it is
   * not tracked.
   */
  readonly change: number;
  readonly min: number;
  /** The highest possible revision, inclusive. */
  readonly max: number;
  /** Revisions in the range that are ruled out. */
  readonly excluded: readonly number[];
}

const NOTHING: readonly number[] = [];

/** The revision of a missing key. */
const NEVER: RevisionRange = { change: 0, min: 0, max: 0, excluded: NOTHING };

export function rangeOf(change: number, min: number, max: number): RevisionRange {
  return { change, min, max, excluded: NOTHING };
}

/** Returns the range of a write whose revision is known. `change` is as in `RevisionRange`. */
export function exactly(change: number, revision: number): RevisionRange {
  return rangeOf(change, revision, revision);
}

function anyBut(change: number, revision: number): RevisionRange {
  return { change, min: -Infinity, max: Infinity, excluded: [revision] };
}

function isExact({ min, max }: RevisionRange): boolean {
  return min === max;
}

function isWithin({ min, max, excluded }: RevisionRange, revision: number): boolean {
  return revision >= min && revision <= max && !excluded.includes(revision);
}

/** Whether `range` includes all of `other`, ignoring constraints between changes. */
function coversRange(range: RevisionRange, other: RevisionRange): boolean {
  if (range.min > other.min || range.max < other.max) return false;
  return (
    range.excluded.length === 0 || range.excluded.every((revision) => !isWithin(other, revision))
  );
}

/**
 * Narrows one write's range by that of another write, given that each change between them raises
 * the revision by at least one. Returns the same object if nothing changes, and undefined on a
 * contradiction.
 */
export function boundedBy(range: RevisionRange, by: RevisionRange): RevisionRange | undefined {
  if (range.change === 0) return range;
  const distance = range.change - by.change;
  let { min, max, excluded } = range;
  if (distance >= 0) min = Math.max(min, by.min + distance);
  if (distance <= 0) max = Math.min(max, by.max + distance);
  if (distance === 0 && by.excluded.some((revision) => !range.excluded.includes(revision))) {
    excluded = [...range.excluded, ...by.excluded];
  }
  if (min === range.min && max === range.max && excluded === range.excluded) return range;
  while (min <= max && excluded.includes(min)) min += 1;
  while (min <= max && excluded.includes(max)) max -= 1;
  if (min > max) return undefined;
  return { change: range.change, min, max, excluded: within(excluded, min, max) };
}

function within(revisions: readonly number[], min: number, max: number): readonly number[] {
  if (revisions.length === 0) return NOTHING;
  return revisions.filter((revision) => revision > min && revision < max);
}

/** The model's state of one key. A missing key has version 0. */
export interface KvRecord {
  readonly value: Value;
  readonly version: number;
  /** The possible revisions of the put that created the key. */
  readonly created: RevisionRange;
  /** The possible revisions of the last put. */
  readonly modified: RevisionRange;
  /** The last put, if it attached a lease. */
  readonly leased: KvPut | undefined;
}

/** The record of a key that does not exist. */
export const ABSENT: KvRecord = {
  value: UNSEEN,
  version: 0,
  created: NEVER,
  modified: NEVER,
  leased: undefined,
};

export function isPresent({ version }: KvRecord): boolean {
  return version > 0;
}

/** Whether `record` allows every possibility that `other` allows. */
function coversRecord(record: KvRecord, other: KvRecord): boolean {
  return (
    record === other ||
    (record.value === other.value &&
      record.version === other.version &&
      earliestExpiryMs(record) <= earliestExpiryMs(other) &&
      coversRange(record.created, other.created) &&
      coversRange(record.modified, other.modified))
  );
}

/** When the key may expire, or Infinity if it has no lease. */
export function earliestExpiryMs({ leased }: KvRecord): number {
  return leased?.leaseEndsFromMs ?? Infinity;
}

/** Whether the record matches the reply, ignoring revisions. */
export function matchesReply(record: KvRecord, { value, version }: KvReplyRecord): boolean {
  if (!isPresent(record) || record.value !== value) return false;
  return version === undefined || version === record.version;
}

/** Evaluates a comparison. Returns undefined if the result depends on an uncertain revision. */
export function holds(record: KvRecord, compare: KvCompare): boolean | undefined {
  const { operator, operand } = compare;
  switch (compare.target) {
    case 'value':
      return isPresent(record) ? compareValues(record.value, operator, operand) : operator === '!=';
    case 'version':
      return compareRange(exactly(0, record.version), operator, compare.operand);
    case 'create-revision':
      return compareRange(record.created, operator, compare.operand);
    case 'mod-revision':
      return compareRange(record.modified, operator, compare.operand);
    default:
      return compare satisfies never;
  }
}

/** Orders strings by code unit and numbers by value. Other values are unordered. */
function compareValues(value: Value, operator: KvOperator, operand: Value): boolean {
  if (operator === '=') return value === operand;
  if (operator === '!=') return value !== operand;
  const areTexts = typeof value === 'string' && typeof operand === 'string';
  const areNumbers = typeof value === 'number' && typeof operand === 'number';
  if (!areTexts && !areNumbers) return false;
  return operator === '<' ? value < operand : value > operand;
}

function compareRange(
  range: RevisionRange,
  operator: KvOperator,
  operand: number,
): boolean | undefined {
  const { min, max } = range;
  switch (operator) {
    case '=':
      return isWithin(range, operand) ? (isExact(range) ? true : undefined) : false;
    case '!=':
      return isWithin(range, operand) ? (isExact(range) ? false : undefined) : true;
    case '<':
      return max < operand ? true : min >= operand ? false : undefined;
    case '>':
      return min > operand ? true : max <= operand ? false : undefined;
    default:
      return operator satisfies never;
  }
}

/** Narrows an uncertain revision from the result of a comparison. */
export function narrowedBy(record: KvRecord, compare: KvCompare, held: boolean): RevisionRange {
  const { target, operator, operand } = compare;
  if (target === 'value' || target === 'version') {
    throw new Error(`assertion failed: a ${target} is never uncertain`);
  }
  const { change } = target === 'mod-revision' ? record.modified : record.created;
  switch (operator) {
    case '=':
      return held ? exactly(change, operand) : anyBut(change, operand);
    case '!=':
      return held ? anyBut(change, operand) : exactly(change, operand);
    case '<':
      return held ? rangeOf(change, 0, operand - 1) : rangeOf(change, operand, Infinity);
    case '>':
      return held ? rangeOf(change, operand + 1, Infinity) : rangeOf(change, 0, operand);
    default:
      return operator satisfies never;
  }
}

/** Maps each key that is being checked to its index in the `KvState.records` array. */
type KvSlots = ReadonlyMap<string, number>;

/** The key-value model's state for the keys of one partition. */
export interface KvState {
  readonly slots: KvSlots;
  /** One record per key. */
  readonly records: readonly KvRecord[];
  /** A lower bound on the store's revision. */
  readonly revision: number;
  /** The number of changes so far. */
  readonly changes: number;
  /** Whether versions and revisions are tracked. False if no reply shows any. */
  readonly tracksRevisions: boolean;
}

export function emptyState(
  keys: readonly string[],
  { tracksRevisions }: { readonly tracksRevisions: boolean },
): KvState {
  const slots = new Map(keys.map((key, slot) => [key, slot]));
  return {
    slots,
    records: keys.map(() => ABSENT),
    revision: 0,
    changes: 0,
    tracksRevisions,
  };
}

/**
 * Whether `state` allows everything that `other` allows, which is so if it differs only by a lower
 * revision or wider ranges.
 */
export function coversState(state: KvState, other: KvState): boolean {
  if (state === other) return true;
  if (state.revision > other.revision) return false;
  for (let slot = 0; slot < state.records.length; slot += 1) {
    if (!coversRecord(state.records[slot] ?? ABSENT, other.records[slot] ?? ABSENT)) return false;
  }
  return isTiedNoMore(state, other);
}

/**
 * Whether `state` constrains its uncertain revisions relative to each other no more than `other`
 * does. These constraints follow from the number of changes between two writes. Exact revisions
 * have already been applied as bounds.
 */
function isTiedNoMore(state: KvState, other: KvState): boolean {
  let least = 0;
  let most = Infinity;
  const note = (range: RevisionRange, otherRange: RevisionRange): void => {
    if (isExact(range)) return;
    const further = other.changes - otherRange.change - (state.changes - range.change);
    least = Math.max(least, further);
    most = Math.min(most, further);
  };
  for (let slot = 0; slot < state.records.length; slot += 1) {
    const record = state.records[slot] ?? ABSENT;
    if (isExact(record.modified) && isExact(record.created)) continue;
    const otherRecord = other.records[slot] ?? ABSENT;
    note(record.modified, otherRecord.modified);
    note(record.created, otherRecord.created);
  }
  return least <= most;
}

export function hashState({ records }: KvState): number {
  let hash = 0;
  for (const { version, value } of records) hash = mix(mix(hash, version), hashValue(value));
  return hash;
}

export function describeState(state: KvState): string {
  const parts = [...state.slots].map(([key, slot]) => {
    const record = state.records[slot] ?? ABSENT;
    if (!isPresent(record)) return `${key} is absent`;
    const { modified, version, value } = record;
    const counts = state.tracksRevisions
      ? ` (version ${version}, modified at ${describeRange(modified)})`
      : '';
    return `${key} = ${describeValue(value)}${counts}`;
  });
  if (state.tracksRevisions) parts.push(`revision ${state.revision} or later`);
  return parts.length === 0 ? 'no key' : parts.join('; ');
}

function describeRange({ min, max }: RevisionRange): string {
  if (min === max) return String(min);
  return max === Infinity ? `${min} or later` : `${min} to ${max}`;
}
