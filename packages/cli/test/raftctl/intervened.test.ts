import type { HolderRecord } from '@raftd/protocol';
import { expect, test } from 'vitest';

import {
  describeEnd,
  describePause,
  describeTransfer,
} from '../../src/raftctl/elections/intervened.js';

const holders = [{ candidate: 'a' } as HolderRecord];
const atOnce = { waitMs: 0, overlapMs: 0 };
const later = { waitMs: 700, overlapMs: 0 };

test.each([
  [{ holders, paused: false }, atOnce, 'the leadership ended; b is next'],
  [{ holders: [], paused: false }, atOnce, 'there was no leader; b is next'],
  [
    { holders: [], paused: true },
    atOnce,
    'there was no leader; b is next, but the election is paused',
  ],
  [
    { holders, paused: false },
    later,
    "the holder's token is no longer valid; the successor waits at most 700 ms; b is next",
  ],
])('a transfer in %j with the result %j is reported as %j', (found, ended, words) => {
  expect(describeTransfer(found, 'b', ended)).toBe(words);
});

test('ending a grant of a paused election promises no successor', () => {
  const words =
    "the holder's token is no longer valid; the holder may keep working for at most 700 ms";
  expect(describeEnd({ holders, paused: true }, later)).toBe(words);
});

test('pausing a paused election reports the original time and reason', () => {
  expect(describePause(undefined, atOnce)).toBe(
    'paused; no leader is elected until the election is resumed',
  );
  const before = { reason: 'one', sinceMs: 0, sinceWallMs: 0 };
  expect(describePause(before, atOnce)).toBe(
    "the election was already paused at 1970-01-01T00:00:00.000Z with the reason 'one'; " +
      'no leader is elected until the election is resumed',
  );
});
