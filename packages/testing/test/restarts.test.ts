import type { Client } from '@raftd/client';
import { expect, test } from 'vitest';
import { type TestCluster, withTestCluster } from '../src/index.js';

function powerOff(cluster: TestCluster): void {
  for (const node of cluster.nodes) cluster.stop(node);
  for (const node of cluster.nodes) cluster.start(node);
}

/** Issues every kind of command. */
async function writeAll(client: Client): Promise<void> {
  for (const key of ['a', 'b', 'c', 'd']) await client.put(key, key);
  await client.delete('a');
  await client.deleteRange({ prefix: 'b' });
  await client.txn({ then: [{ type: 'delete', key: 'c' }], else: [{ type: 'get', key: 'd' }] });
  await client.txn({ then: [{ type: 'get', key: 'd' }] });
  const election = client.election('billing');
  await election.configure({ permits: 1, lockDelayMs: 10 });
  await election.bind('paid/');
  const leadership = await election.campaign({ candidate: 'a' });
  await leadership.guard.put('paid/ada', '5.00');
  await client.fenceAdvance('ledger', 'billing', leadership.token);
  await leadership.resign();
  await election.pause({ reason: 'for the night' });
  const lease = await client.lease();
  await client.put('e', 'e', { lease });
  await client.renewLease(lease.id);
  await lease.revoke();
  await client.checkState();
}

async function read(client: Client): Promise<unknown> {
  const { records } = await client.rangeAll({ prefix: '' });
  return {
    records: records.map((record) => [record.keyText, record.valueText, record.modRevision]),
    elections: await client.listElections(),
    history: await client.election('billing').history(),
    leases: await client.listLeases(),
  };
}

async function commitIndex(client: Client): Promise<number> {
  const { nodes } = await client.status();
  return Math.max(...nodes.map((node) => (node.reachable ? node.commitIndex : 0)));
}

test('the log is replayed after a power failure, and reads are not logged (K-033)', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await writeAll(client);
    const logged = await commitIndex(client);
    const before = await read(client);
    expect(await commitIndex(client)).toBe(logged);
    powerOff(cluster);
    expect(await read(client)).toEqual(before);
    expect(await client.checkState()).toMatchObject({ agree: true });
  }));

test('a reader that dies at any moment of its transaction harms no node (K-031)', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await client.put('key', 'value');
    for (let ms = 0; ms < 8; ms += 0.5) {
      const reader = await cluster.connect();
      await reader.get('key');
      void reader.txn({ then: [{ type: 'get', key: 'key' }] });
      await cluster.advance(ms);
      cluster.stop(reader);
      await client.put('key', `${ms}`);
    }
    const { nodes } = await client.status();
    expect(nodes.filter(({ reachable }) => reachable)).toHaveLength(3);
    expect(await client.checkState()).toMatchObject({ agree: true });
  }));
