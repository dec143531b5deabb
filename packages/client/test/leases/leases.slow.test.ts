import type { Client } from '../../src/index.js';
import { expect, test } from 'vitest';
import { type TestCluster, withTestCluster } from '@raftd/testing';

async function ended(cluster: TestCluster, client: Client, lease: string): Promise<number> {
  while ((await client.showLease(lease)) !== undefined) await cluster.advance(20);
  return cluster.nowMs;
}

test('a refusal from the cluster reports the field and limit', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const election = client.election('e');
    const refusals = [
      [client.lease({ ttlMs: 100 }), 'ttlMs', 'from 500 to 86400000 ms, not 100'],
      [election.campaign({ candidate: 'a', ttlMs: 2 ** 40 }), 'ttlMs', 'from 500 to 86400000 ms'],
      [client.lock('l').acquire({ graceMs: 100 }), 'graceMs', 'from 200 ms to below the TTL'],
      [
        election.run({ candidate: 'a', priority: 2_000_000 }, () => undefined),
        'priority',
        'from 0 to 1000000, not 2000000',
      ],
    ] as const;
    for (const [asked, field, limit] of refusals) {
      await expect(asked).rejects.toMatchObject({
        code: 'INVALID_ARGUMENT',
        class: 'invalid',
        details: { field, reason: expect.stringContaining(limit) as string },
      });
    }
  }));

test('a leader that has not applied a lease yet does not report it missing (K-008)', async () => {
  let unaware = 0;
  const grantAndKill = async (cluster: TestCluster): Promise<void> => {
    const client = await cluster.connect();
    const granted = await client.lease({ ttlMs: 3_000 });
    const first = await cluster.leader();
    cluster.stop(first);
    const second = await cluster.leader();
    const third = cluster.nodes.find((node) => node !== first && node !== second) ?? '';
    // Freeze the third node, so that the new leader cannot commit its first entry. In some runs,
    // the new leader then does not yet know that the lease grant is committed.
    cluster.freeze(third);
    const known = await client.showLease(granted.id, { consistency: 'stale' });
    if (known === undefined) unaware += 1;
    const asking = Promise.all([client.renewLease(granted.id), client.showLease(granted.id)]);
    await cluster.advance(100);
    cluster.thaw(third);
    const [renewed, shown] = await asking;
    expect(renewed).toMatchObject({ ttlMs: 3_000 });
    expect(shown?.lease).toBe(granted.id);
    await cluster.advance(6_000);
    expect(granted.held).toBe(true);
  };
  for (let seed = 1; seed <= 12; seed += 1) await withTestCluster({ seed }, grantAndKill);
  expect(unaware).toBeGreaterThan(0);
});

test('K-001: a leader that stalled beyond a TTL does not expire renewed leases', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const [lease, leader] = [await client.lease({ ttlMs: 3_000 }), await cluster.leader()];
    cluster.freeze(leader);
    await cluster.advance(10_000);
    cluster.thaw(leader);
    await cluster.advance(5_000);
    expect(await cluster.leader()).not.toBe(leader);
    expect(lease.held).toBe(true);
    expect(await client.showLease(lease.id)).toMatchObject({ ttlMs: 3_000 });
  }));

test('K-011: a lease is lost locally before its exact TTL and reassigned after it', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const ttlMs = 1_999;
    const sentAtMs = cluster.nowMs;
    const leadership = await a.election('billing').campaign({ candidate: 'a', ttlMs });
    expect(await b.showLease(leadership.lease)).toMatchObject({ ttlMs });
    let lostAtMs = 0;
    leadership.signal.addEventListener('abort', () => {
      lostAtMs = cluster.nowMs;
    });
    cluster.partition([a]);
    await b.election('billing').campaign({ candidate: 'b' });
    const heldMs = lostAtMs - sentAtMs;
    const waitedMs = cluster.nowMs - sentAtMs;
    // These bounds check that the TTL of 1,999 ms is not rounded to whole seconds.
    expect(heldMs).toBeGreaterThan(1_500);
    expect(heldMs).toBeLessThan(ttlMs);
    expect(waitedMs).toBeGreaterThanOrEqual(ttlMs);
    expect(waitedMs).toBeLessThan(ttlMs + 500);
  }));

test('K-014: leases expire on time under a leader that had stalled', () =>
  withTestCluster({}, async (cluster) => {
    const [client, worker] = [await cluster.connect(), await cluster.connect()];
    const leader = await cluster.leader();
    const late = cluster.nodes.find((node) => node !== leader) ?? '';
    await worker.lease({ ttlMs: 3_000 });
    cluster.freeze(late);
    await cluster.advance(60_000);
    cluster.thaw(late);
    await cluster.advance(1_000);
    const { id } = await worker.lease({ ttlMs: 3_000 });
    await client.transferLeadership({ to: late });
    cluster.stop(worker);
    const stoppedAtMs = cluster.nowMs;
    expect(await cluster.leader()).toBe(late);
    expect((await ended(cluster, client, id)) - stoppedAtMs).toBeLessThan(4_000);
  }));

test('ten thousand leases are renewed together and survive a flood of writes (K-016)', () =>
  withTestCluster({}, async (cluster) => {
    const [client, busy] = [await cluster.connect(), await cluster.connect()];
    const granting = Array.from({ length: 10_000 }, () => client.lease({ ttlMs: 2_000 }));
    const leases = await Promise.all(granting);
    const before = client.metrics().renewals.acknowledged;
    for (let burst = 0; burst < 12; burst += 1) {
      const writes = Array.from({ length: 200 }, (_, at) => busy.put(`k${at}`, 'x'.repeat(1_000)));
      await Promise.all([...writes, cluster.advance(200)]);
    }
    expect(leases.filter(({ held }) => !held)).toEqual([]);
    // The client sends few renewal commands, because one command renews up to 1,000 leases and each
    // lease is renewed once per quarter of its TTL.
    expect(client.metrics().renewals.acknowledged - before).toBeLessThan(100);
  }));

test("K-088: by default, a leader change does not reset a dead holder's TTL", () =>
  withTestCluster({}, async (cluster) => {
    const [client, worker] = [await cluster.connect(), await cluster.connect()];
    const { id, ttlMs } = await worker.lease();
    cluster.stop(worker);
    const stoppedAtMs = cluster.nowMs;
    let changes = 0;
    while ((await client.showLease(id)) !== undefined) {
      await cluster.advance(2_000);
      const leader = await cluster.leader();
      cluster.stop(leader);
      await cluster.leader();
      cluster.start(leader);
      changes += 1;
    }
    expect(changes).toBeGreaterThan(2);
    // Each leader change delays the expiry by the time that the cluster has no leader, plus at most
    // 250 ms. The test allows a total delay of 1,250 ms per change.
    expect(cluster.nowMs - stoppedAtMs).toBeLessThan(ttlMs + changes * 1_250 + 2_000);
  }));
