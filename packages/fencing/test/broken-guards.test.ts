import { expect, test } from 'vitest';
import { BROKEN_GUARDS } from './broken-guards.js';
import {
  BATCH_CASES,
  FAILURE_CASES,
  INTERLEAVING_CASES,
  RULE_CASES,
  memoryStore,
} from '@raftd/test/fencing-contract';
import { FlawedGuard } from './flawed-guard.js';

// Checks that the test cases shared by all fencing token checkers (guards) detect each deliberately
// broken guard.
const CONTRACT = [...RULE_CASES, ...FAILURE_CASES, ...BATCH_CASES, ...INTERLEAVING_CASES];

for (const { flaw, breaks, parts } of BROKEN_GUARDS) {
  test(`rejected: ${flaw}`, async () => {
    const [broken, ...others] = CONTRACT.filter(({ name }) => name.includes(breaks));
    expect(others).toEqual([]);
    const run = broken?.run(
      (db, options = {}) => new FlawedGuard(db, options, parts()),
      memoryStore(),
    );
    // Any other error would be a mistake in the test.
    await expect(run).rejects.toMatchObject({
      name: expect.stringMatching(/^(AssertionError|FenceError)$/),
    });
  });
}

for (const { name, run } of CONTRACT) {
  test(`without a flaw the same guard passes: ${name}`, async () => {
    await run((db, options = {}) => new FlawedGuard(db, options, {}), memoryStore());
  });
}

test('every case of the contract rejects some broken guard', () => {
  const idle = CONTRACT.filter(({ name }) =>
    BROKEN_GUARDS.every(({ breaks }) => !name.includes(breaks)),
  );
  expect(idle.map(({ name }) => name)).toEqual([]);
});
