import { expect, test } from 'vitest';

import { SharedCluster } from '../../src/index.js';

const shared = new SharedCluster();

test('range lists all keys at one revision, and reports if --limit omits some', async () => {
  const keys = Array.from({ length: 2_600 }, (_, index) => `many/${index}`).sort();
  for (let first = 0; first < keys.length; first += 100) {
    const puts = keys
      .slice(first, first + 100)
      .map((key) => ({ type: 'put', key, value: 'v' }) as const);
    await shared.client.txn({ then: puts });
  }
  const range = ['range', '--prefix', 'many/'];
  const all = await shared.raftctl(['-o', 'json', ...range]);
  const { records, more } = JSON.parse(all.stdout) as Page;
  expect(records.map(({ key }) => key)).toEqual(keys);
  expect({ more, stderr: all.stderr }).toEqual({ more: false, stderr: '' });
  expect((await shared.raftctl(range)).stdout.trim().split('\n')).toHaveLength(2_601);

  for (const limit of [2_599, 2_600]) {
    const limited = [...range, '--limit', String(limit)];
    const json = JSON.parse((await shared.raftctl(['-o', 'json', ...limited])).stdout) as Page;
    expect(json.records).toHaveLength(limit);
    expect(json.more).toBe(limit < 2_600);
    const table = await shared.raftctl(limited);
    expect(table.stdout.trim().split('\n')).toHaveLength(limit + 1);
    expect(table.stderr).toMatch(limit < 2_600 ? /^raftctl: .*--limit.*\n$/ : /^$/);
  }
});

interface Page {
  readonly records: readonly { readonly key: string }[];
  readonly more: boolean;
}
