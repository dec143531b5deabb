import { expect, test } from 'vitest';
import { recordBytes } from '../src/state/sizes.js';
import { storedRecord } from '../src/state/stored-record.js';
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

test.each(['value', 'valueLatin1'])('a lazy record leaves its buffer when %s is read', (field) => {
  const part = Uint8Array.of(1, 2, 3, 4);
  const stored = storedRecord({ key: 'k', value: part.subarray(1, 3) }, true);
  expect(stored.valueBytes).toBe(2);
  part[1] = 255;
  expect(stored[field]).toHaveLength(2);
  part.fill(0);
  expect([stored.value, stored.valueLatin1]).toEqual([Uint8Array.of(255, 3), '\xff\x03']);
});
