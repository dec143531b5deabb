import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { Turns } from '../src/turns.js';

test('a burst starts in order, over several event loop iterations', async () => {
  const budget = new Turns(2);
  let started = '';
  for (const call of 'abcde') void Promise.resolve(budget.take()).then(() => (started += call));
  await Promise.resolve();
  for (const expected of ['ab', 'abcd', 'abcde']) {
    expect(started).toBe(expected);
    await nextTurn();
  }
  expect(budget.take()).toBeUndefined();
});
