import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createFence } from '@raftd/fencing/memory';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { exampleOf, runExample } from './examples.js';
import { A, B } from './guard.js';
import { gate, outcome, testStoreContract } from './store-contract.js';

let data: Map<string, string[]>;
beforeEach(() => void (data = new Map()));

testStoreContract({
  entry: undefined,
  guard(options) {
    const fence = createFence(data, options);
    return {
      raise: (grant) => fence.raise(grant),
      counts: (lock) => fence.counts(lock),
      write: (grant, [operation]) =>
        fence.write(grant, (tx) => {
          if (operation?.type !== 'put') tx.delete('log');
          else tx.set('log', [...(tx.get('log') ?? []), String(operation.value)]);
        }),
    };
  },
  log: async () => data.get('log') ?? [],
  restart: async () => undefined,
});

test('work reads its own changes, and they are discarded if it throws', async () => {
  data.set('old', ['kept']);
  const write = createFence(data).write(A, (tx) => {
    tx.get('old')?.push('changed in place');
    tx.set('new', []);
    expect([tx.delete('old'), tx.has('old'), tx.keys()]).toEqual([true, false, ['new']]);
    throw new Error('declined');
  });
  await expect(write).rejects.toThrow('declined');
  expect([...data]).toEqual([['old', ['kept']]]);
});

test('a kept handle or value changes nothing', async () => {
  const value = ['first'];
  const kept = await createFence(data).write(A, (tx) => {
    tx.set('k', value);
    return tx;
  });
  value.push('late');
  expect(() => kept.set('k', [])).toThrow('the write has ended');
  expect(() => kept.get('k')).toThrow('the write has ended');
  expect(data.get('k')).toEqual(['first']);
});

test('a nested write fails instead of waiting for itself', async () => {
  const write = createFence(data).write(A, () => createFence(data).raise(A));
  await expect(write).rejects.toThrow('cannot be nested');
});

test.each([false, true])(
  'a successor ends a write that hangs (continues: %s)',
  async (continues) => {
    const fence = createFence(data);
    const [started, resumed] = [gate(), gate()];
    const stuck = fence.write(A, async (tx) => {
      tx.set('k', ['of A']);
      started.open();
      await resumed.opened;
      if (continues) tx.get('k');
    });
    await started.opened;
    await fence.write(B, (tx) => tx.set('k', [...(tx.get('k') ?? []), 'of B']));
    resumed.open();
    expect(await outcome(stuck)).toBe('FENCED');
    expect(data.get('k')).toEqual(['of B']);
    expect(fence.counts().refused.FENCED).toBe(1);
  },
);

test('the LevelDB example in the manual works', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'raftd-fencing-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const charge = (leadership: object) =>
    runExample(exampleOf('guides/fencing-stores.md', 'LevelDB'), {
      directory,
      leadership,
      customer: 'ada',
      cents: 1,
    });
  expect([await outcome(charge(B)), await outcome(charge(A))]).toEqual(['ok', 'FENCED']);
});
