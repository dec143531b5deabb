import { expect, test } from 'vitest';
import { parseSizeBytes, formatSize } from '../src/settings/size.js';

test.each([
  ['1KiB', 1024],
  ['64MiB', 67_108_864],
  ['1.5GiB', 1_610_612_736],
  ['64', undefined],
  ['64MB', 64_000_000],
  ['64Mi', 67_108_864],
  [' 64 mib', 67_108_864],
  ['1.1GiB', 1_181_116_006],
  ['2048B', 2048],
  ['64M', undefined],
  ['1,5GiB', undefined],
  ['0MiB', undefined],
  ['-1MiB', undefined],
])('the size %j is %j bytes', (text, expected) => {
  expect(parseSizeBytes(text)).toBe(expected);
});

test.each([
  [undefined, undefined],
  [0, '0 B'],
  [1023, '1023 B'],
  [1024, '1.0 KiB'],
  [67_108_864, '64.0 MiB'],
  [1_610_612_736, '1.5 GiB'],
])('%j bytes are shown as %j', (bytes, expected) => {
  expect(formatSize(bytes)).toBe(expected);
});
