import { expect, test } from 'vitest';
import { etcdLeaseId } from '../src/etcd/lease-ids.js';
import { answerEtcdQuery } from '../src/etcd/queries.js';
import { addLease } from '../src/leases/leases.js';
import { createState } from '../src/state/state.js';

test('etcd leases are listed in short pages', () => {
  const state = createState();
  const ids = Array.from({ length: 5_001 }, (_, at) => etcdLeaseId(BigInt(at + 1)));
  for (const id of ids.toReversed()) addLease(state, { id, expiresAtMs: 1 });
  const page = (after) => answerEtcdQuery(state, { type: 'etcd-leases', after }, undefined);
  expect(page('')).toMatchObject({ names: ids.slice(0, -1), more: true });
  expect(page(ids.at(-2))).toMatchObject({ names: ids.slice(-1), more: false });
});

test('a range of many small keys is read in short pages', () => {
  const state = createState();
  for (let at = 0; at < 5_000; at += 1)
    state.keys.set(`k${at}`, { key: `k${at}`, value: new Uint8Array() });
  const range = { type: 'range', start: 'k', revision: 0, sortBy: 'key', returns: 'records' };
  const txn = { type: 'txn', compares: [], success: [range], failure: [] };
  const [output] = answerEtcdQuery(state, { type: 'etcd-read', txn }, undefined).outputs;
  expect([output.records.length, output.count, output.truncated]).toEqual([4_000, 5_000, 'size']);
});
