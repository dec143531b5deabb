// A program with two copies of the package, as a bundler can make them.

import { describe, expect, test } from 'vitest';

/** The module and the constructor's arguments of each exported error class. */
const CLASSES = {
  RaftdError: ['protocol/dist/errors/raftd-error.js', 'TIMEOUT', 'late'],
  LeadershipLostError: ['client/dist/base/errors.js', 'e', 1n, 'expired'],
  LeaseLostError: ['client/dist/base/errors.js', 'l', 'expired'],
  FenceError: ['fencing/dist/fence-error.js', 'FENCED', 'stale'],
  NodeError: ['node/dist/embedded/node-error.js', 'CRASHED', 'gone'],
};
const NAMES = Object.keys(CLASSES);

async function load(name, copy) {
  const url = new URL(`../../../packages/${CLASSES[name][0]}?copy=${copy}`, import.meta.url);
  return (await import(url.href))[name];
}

describe.for(NAMES)('%s', (name) => {
  const [, ...args] = CLASSES[name];

  test('is an instance of its own classes in another copy, and of no other', async () => {
    const [Own, Other] = [await load(name, 1), await load(name, 2)];
    expect(Own).not.toBe(Other);
    const error = new Own(...args);
    const expected = name.endsWith('LostError') ? ['RaftdError', name] : [name];
    for (const copy of [1, 2]) {
      const classes = await Promise.all(NAMES.map((it) => load(it, copy)));
      expect(NAMES.filter((_, at) => error instanceof classes[at])).toEqual(expected);
    }
  });

  test("leaves a program's subclass its meaning", async () => {
    const [Own, Other] = [await load(name, 1), await load(name, 2)];
    class Mine extends Own {}
    class Yours extends Own {}
    const error = new Mine(...args);
    expect([Mine, Own, Other, Yours].map((it) => error instanceof it)).toEqual([
      true,
      true,
      true,
      false,
    ]);
    expect([Own, Other].map((It) => new It(...args) instanceof Mine)).toEqual([false, false]);
  });

  test('is not confused with other values', async () => {
    const Own = await load(name, 1);
    const lookalike = Object.assign(new Error(), new Own(...args));
    for (const value of [undefined, null, 'text', 7, Object.create(null), lookalike, Own.prototype])
      expect(value instanceof Own).toBe(false);
  });
});
