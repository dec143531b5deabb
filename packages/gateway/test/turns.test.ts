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

test('tasks that start at once and tasks that wait share the budget of an iteration', async () => {
  const turns = new Turns();
  let steps = 0;
  function* large() {
    for (let left = 3; left > 0; left -= 1) {
      steps += 1;
      yield 4 * 1024 * 1024;
    }
  }
  turns.run(large());
  for (const expected of [1, 2, 3]) {
    await nextTurn();
    expect(steps).toBe(expected);
  }
});
