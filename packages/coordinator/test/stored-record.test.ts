import { expect, test } from 'vitest';
import { recordBytes } from '../src/state/sizes.js';
import { RestoredRecords, storedRecord } from '../src/state/stored-record.js';
import type { KeyRecord } from '../src/types.js';

test.each([0, 64, 65, 256, 512, 513])('a stored value of %i bytes equals its source', (length) => {
  const entry = Uint8Array.from({ length: 4_096 }, (_, at) => at * 7);
  const fields = { key: 'k', createRevision: 1, modRevision: 2, version: 3, lease: 'l' };
  const expected = { ...fields, value: entry.slice(9, 9 + length) } as unknown as KeyRecord;
  const stored = storedRecord({ ...expected, value: entry.subarray(9, 9 + length) });
  entry.fill(0);
  expect({ ...stored }).toStrictEqual(expected);
  expect(recordBytes(stored)).toBe(recordBytes(expected));
});

test.each(['value', 'valueLatin1'])('a restored record copies when %s is read', (field) => {
  const part = Uint8Array.of(1, 2, 3, 4, 5, 6);
  const stored = new RestoredRecords().store({ key: 'k', value: part.subarray(1, 5) });
  expect(stored.valueBytes).toBe(4);
  part[1] = 255;
  expect(stored[field]).toHaveLength(4);
  part.fill(0);
  expect(stored.value).toEqual(Uint8Array.of(255, 3, 4, 5));
  expect(stored.valueLatin1).toBe('\xff\x03\x04\x05');
});

test.each([
  ['large values', { key: 'a', value: new Uint8Array(1_000) }],
  ['long keys', { key: 'a'.repeat(1_000), value: Uint8Array.of(1) }],
])('a restored record keeps no buffer that is mostly %s', (_, other) => {
  const restored = new RestoredRecords();
  restored.store(other);
  const value = new Uint8Array(100).fill(1);
  const stored = restored.store({ key: 'b', value });
  value.fill(0);
  expect(stored.value[0]).toBe(1);
});
