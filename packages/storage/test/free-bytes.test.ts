import { statfsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { freeBytesOf } from '../src/platform.js';

it.each([
  [4_096, 40_960],
  [undefined, 10 * 2 ** 20],
])('with frsize %s, ten free blocks are %d bytes', (frsize, bytes) => {
  const stats = Object.assign(statfsSync('.'), { bavail: 10, bsize: 2 ** 20, frsize });
  expect(freeBytesOf(stats)).toBe(bytes);
});
