import { expect, test } from 'vitest';
import { describeCounts } from '../src/test/counts.js';

test('the last lines list the failures and the totals of all runs', () => {
  const told = describeCounts([
    { passed: 3, failed: 0, failures: [] },
    { passed: 4, failed: 1, failures: ['a.test.ts: a lease ends: expected 1 to be 2'] },
  ]);
  expect(told).toBe('✗ a.test.ts: a lease ends: expected 1 to be 2\n7 passed, 1 failed');
});
