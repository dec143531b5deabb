// Counts how often the client decodes a key, which is the main cost of following many keys.

import { KeyValue } from '../../src/index.js';
import { expect, onTestFinished, test, vi } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const KEYS = 1_000;

function countDecodes() {
  const spy = vi.spyOn(KeyValue.prototype, 'key', 'get');
  onTestFinished(() => spy.mockRestore());
  return spy;
}

async function fill(client, prefix: string, value = '') {
  const lease = await client.lease();
  for (let first = 0; first < KEYS; first += 100) {
    const keys = Array.from({ length: 100 }, (_, at) => `${prefix}${first + at}`);
    await client.txn({ then: keys.map((key) => ({ type: 'put', key, value, lease })) });
  }
  return lease;
}

const VIEWS = {
  'a prefix': (client) => client.observe({ prefix: 'g/' }),
  'a group': (client) => client.group('g').observe(),
};

test.for(Object.keys(VIEWS))('a change of %s decodes few keys, and only once it is read', (view) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const lease = await fill(client, 'g/');
    const values = VIEWS[view](client);
    await values.next();
    const decodes = countDecodes();
    await client.put('g/500', 'changed', { lease });
    await client.put('g/500-new', '', { lease });
    await client.delete('g/250');
    await client.get('g/250');
    expect(decodes.mock.calls.length).toBeLessThan(10);
    for (const length of [KEYS, KEYS + 1, KEYS])
      expect((await values.next()).value).toHaveLength(length);
    expect(decodes.mock.calls.length).toBeLessThan(100);
  }),
);

test('a party of a barrier decodes few keys for each arrival and departure', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const lease = await fill(client, 'b/');
    const entering = client.barrier('b', { parties: KEYS + 21 }).enter({ id: 'own' });
    await cluster.advance(1_000);
    const decodes = countDecodes();
    for (let at = 0; at < 20; at += 1) await client.put(`b/late-${at}`, '', { lease });
    const leaving = (await entering).leave();
    expect(decodes.mock.calls.length).toBeLessThan(100);
    await cluster.advance(1_000);
    decodes.mockClear();
    for (let at = 0; at < 20; at += 1) await client.delete(`b/late-${at}`);
    await cluster.advance(1_000);
    expect(decodes.mock.calls.length).toBeLessThan(100);
    await lease.revoke();
    await leaving;
  }));

test('a worker with shards decodes few keys when another one joins', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const stop = new AbortController();
    const running = client.shards('s', { count: 1, signal: stop.signal }, () => undefined);
    await cluster.advance(1_000);
    const lease = await fill(client, 'shards/s/', '{"count":1}');
    await cluster.advance(1_000);
    const decodes = countDecodes();
    await client.put('shards/s/late', '{"count":1}', { lease });
    await cluster.advance(1_000);
    expect(decodes.mock.calls.length).toBeGreaterThan(0);
    expect(decodes.mock.calls.length).toBeLessThan(100);
    stop.abort();
    await running;
  }));
