import { compareBytes, isOrdered } from '../keys/compares.js';
import { byCodeUnits } from '../state/ordered-map.js';
import type { KeyTable } from '../state/state.js';
import type { ByteString, KeyRecord } from '../types.js';
import { etcdLeaseNumber } from './lease-ids.js';
import type { ChangeHistory, EtcdCompare, EtcdRange, KeyRange } from './types.js';

export function* recordsIn(keys: KeyTable, { start, end }: KeyRange): Generator<KeyRecord, void> {
  for (const record of keys.values(start)) {
    if (end !== undefined && record.key >= end) return;
    yield record;
  }
}

/** Counts the keys in a range from the sizes of the B-tree's leaves, without visiting each key. */
export function countIn(keys: KeyTable, { start, end }: KeyRange): number {
  const last = end ?? keys.maxKey();
  if (last === undefined || last < start) return 0;
  return keys.forRange(start, last, end === undefined);
}

/** Whether all keys of the range must be visited, even if the request has a limit. */
export function needsScan(range: EtcdRange): boolean {
  const { sortBy, descending, skip, minMod, maxMod, minCreate, maxCreate } = range;
  return (
    sortBy !== 'key' || descending || [skip, minMod, maxMod, minCreate, maxCreate].some(Boolean)
  );
}

/** Returns a range's records after its filters, sort order and `skip`. Ties stay in key order. */
export function scan(keys: KeyTable, range: EtcdRange): readonly KeyRecord[] {
  const within = (value: number, min: number, max: number): boolean =>
    value >= min && (max === 0 || value <= max);
  const { sortBy } = range;
  const order = (a: KeyRecord, b: KeyRecord): number => {
    if (sortBy === 'key') return byCodeUnits(a.key, b.key);
    return sortBy === 'value' ? compareBytes(a.value, b.value) : a[sortBy] - b[sortBy];
  };
  return Array.from(recordsIn(keys, range))
    .filter(({ modRevision }) => within(modRevision, range.minMod, range.maxMod))
    .filter(({ createRevision }) => within(createRevision, range.minCreate, range.maxCreate))
    .sort(range.descending ? (a, b) => order(b, a) : order)
    .slice(range.skip);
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
  const records = Array.from(recordsIn(keys, compare));
  return records.length === 0 ? test() : records.every(test);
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
