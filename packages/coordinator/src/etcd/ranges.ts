import { compareBytes, isOrdered } from '../keys/compares.js';
import type { KeyTable } from '../state/state.js';
import { valueText } from '../state/stored-record.js';
import type { ByteString, KeyRecord } from '../types.js';
import { etcdLeaseNumber } from './lease-ids.js';
import type { ChangeHistory, EtcdCompare, EtcdRange, KeyRange } from './types.js';

export function* recordsIn(keys: KeyTable, { start, end }: KeyRange): Generator<KeyRecord, void> {
  for (const record of keys.values(start)) {
    if (end !== undefined && record.key >= end) return;
    yield record;
  }
}

/** Visits a range until `visit` returns false. This is several times faster than `recordsIn`. */
function visitWhile(
  keys: KeyTable,
  { start, end }: KeyRange,
  visit: (record: KeyRecord) => boolean,
): void {
  const last = end ?? keys.maxKey();
  if (last === undefined || last < start) return;
  keys.forRange(start, last, end === undefined, (_, record) => (visit(record) ? undefined : STOP));
}

const STOP = { break: 0 } as const;

/** Counts the keys in a range from the sizes of the B-tree's leaves, without visiting each key. */
export function countIn(keys: KeyTable, { start, end }: KeyRange): number {
  const last = end ?? keys.maxKey();
  if (last === undefined || last < start) return 0;
  return keys.forRange(start, last, end === undefined);
}

/** Whether the range has a filter, a `skip`, or an order other than ascending keys. */
export function needsScan(range: EtcdRange): boolean {
  const { sortBy, descending, skip, minMod, maxMod, minCreate, maxCreate } = range;
  return (
    sortBy !== 'key' || descending || [skip, minMod, maxMod, minCreate, maxCreate].some(Boolean)
  );
}

/** Counts the work of a read. Each method returns false if the request has done too much. */
export interface Budget {
  /** One key was checked against the filters. */
  visit(): boolean;
  /** One record will be sorted. */
  keep(): boolean;
}

/** A sorted range of up to this many records is selected in one pass, without a full sort. */
const SELECTED_MAX = 8;

/**
 * Visits a range's records after its filters, sort order and `skip`, until `take` returns false or
 * `budget` runs out. Ties stay in key order. It visits at least one more record than `limit` if
 * there is one.
 */
export function scan(
  keys: KeyTable,
  range: EtcdRange,
  budget: Budget,
  take: (record: KeyRecord) => boolean,
): void {
  if (!needsScan(range)) return visitWhile(keys, range, take);
  if (range.sortBy !== 'key')
    return void sorted(keys, range, budget)
      .slice(range.skip)
      .every((record) => take(record));
  let { skip } = range;
  const visit = (record: KeyRecord): boolean => {
    if (!budget.visit()) return false;
    if (!matches(record, range)) return true;
    if (skip === 0) return take(record);
    skip -= 1;
    return true;
  };
  if (!range.descending) return visitWhile(keys, range, visit);
  for (const [key, record] of keys.entriesReversed(range.end)) {
    if (key < range.start || (key !== range.end && !visit(record))) return;
  }
}

function matches({ modRevision, createRevision }: KeyRecord, range: EtcdRange): boolean {
  const { minMod, maxMod, minCreate, maxCreate } = range;
  return (
    modRevision >= minMod &&
    createRevision >= minCreate &&
    (maxMod === 0 || modRevision <= maxMod) &&
    (maxCreate === 0 || createRevision <= maxCreate)
  );
}

function sorted(keys: KeyTable, range: EtcdRange, budget: Budget): readonly KeyRecord[] {
  const { sortBy, skip, limit } = range;
  const sign = range.descending ? -1 : 1;
  const fieldOf = (record: KeyRecord): number | string =>
    sortBy === 'value' ? valueText(record) : record[sortBy];
  const order = (a: number | string, b: number | string): number =>
    a === b ? 0 : a < b ? -sign : sign;
  const wanted = skip + limit + 1;
  const selects = limit > 0 && wanted <= SELECTED_MAX && sortBy !== 'value';
  const kept: KeyRecord[] = [];
  const fieldAt = (at: number): number | string => fieldOf(kept[at] as KeyRecord);
  let isOver = false;
  visitWhile(keys, range, (record) => {
    const isMatch = matches(record, range);
    isOver = !(isMatch && !selects ? budget.keep() : budget.visit());
    if (isOver || !isMatch) return !isOver;
    let at = kept.length;
    for (; selects && at > 0 && order(fieldOf(record), fieldAt(at - 1)) < 0; at -= 1)
      if (at < wanted) kept[at] = kept[at - 1] as KeyRecord;
    if (!selects || at < wanted) kept[at] = record;
    return true;
  });
  if (isOver) return [];
  // Reading each field once is several times faster than reading two in every comparison.
  const fields = kept.map(fieldOf);
  return Array.from(fields.keys())
    .sort((a, b) => order(fields[a] as number | string, fields[b] as number | string))
    .map((at) => kept[at] as KeyRecord);
}

/**
 * Evaluates an etcd comparison. Unlike in raftd's own transactions, every value comparison fails
 * for a missing key.
 */
export function passes(keys: KeyTable, compare: EtcdCompare): boolean {
  const test = (record?: KeyRecord): boolean => {
    const { target, operand, operator } = compare;
    if (target === 'value') {
      return record !== undefined && isOrdered(compareBytes(record.value, operand), operator);
    }
    if (target !== 'lease') return isOrdered((record?.[target] ?? 0) - operand, operator);
    return isOrdered(Number(etcdLeaseNumber(record?.lease) - etcdLeaseNumber(operand)), operator);
  };
  let result: boolean | undefined;
  visitWhile(keys, compare, (record) => (result = test(record)));
  return result ?? test();
}

/**
 * Returns a copy of `keys` with the range rolled back to the requested revision, or undefined if
 * `history` does not go back that far.
 */
export function pastKeys(
  keys: KeyTable,
  { start, end, revision }: EtcdRange,
  history: ChangeHistory | undefined,
): KeyTable | undefined {
  const later = history?.changesAfter(revision);
  if (later === undefined) return undefined;
  const past = keys.clone();
  const restored = new Set<ByteString>();
  for (const { events } of later) {
    for (const event of events) {
      if (event.type !== 'put' && event.type !== 'delete') continue;
      const key = event.type === 'put' ? event.record.key : event.key;
      if (key < start || (end !== undefined && key >= end) || restored.has(key)) continue;
      restored.add(key);
      if (event.previous === undefined) past.delete(key);
      else past.set(key, event.previous);
    }
  }
  return past;
}
