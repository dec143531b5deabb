import { expect, test } from 'vitest';

import { RestartDelay } from '../../src/raftctl/elect/restart.js';

const FAILED = { code: 1, lost: false };
const SECOND_MS = 1_000;
const MINUTE_MS = 60_000;

test('the restart delay grows with each exit, up to a minute', () => {
  const delay = new RestartDelay();
  const delaysMs = Array.from({ length: 8 }, () => delay.after(FAILED, SECOND_MS));
  expect(delaysMs.map((ms) => ms / SECOND_MS)).toEqual([1, 2, 4, 8, 16, 32, 60, 60]);
});

test('a long run resets the restart delay', () => {
  const delay = new RestartDelay();
  for (let run = 0; run < 5; run += 1) delay.after(FAILED, SECOND_MS);
  expect(delay.after(FAILED, MINUTE_MS + 1)).toBe(SECOND_MS);
  expect(delay.after(FAILED, SECOND_MS)).toBe(2 * SECOND_MS);
});

test('a lost grant causes no restart delay', () => {
  const delay = new RestartDelay();
  expect(delay.after({ code: 143, lost: true }, SECOND_MS)).toBe(0);
  expect(delay.after(FAILED, SECOND_MS)).toBe(SECOND_MS);
});
