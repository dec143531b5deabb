import type { Client, Leadership } from '../../src/index.js';
import { expect, test } from 'vitest';
import { type TestCluster, withTestCluster } from '@raftd/testing';

const TTL_MS = 10_000;
const GRACE_MS = 1_000;
const OPTIONS = { ttlMs: TTL_MS, graceMs: GRACE_MS };
/** An upper bound on the time between two renewals of a lease. */
const RENEWED_EVERY_MS = 3_000;
/** The maximum delay until a client learns that it has become the leader. */
const TOLD_AFTER_MS = 5;

interface HandOver {
  readonly next: Leadership;
  readonly tookMs: number;
}

/**
 * Makes `client` campaign and lets virtual time pass until it wins. Checks that the previous
 * leadership, `last`, was no longer held by then.
 */
async function succeed(cluster: TestCluster, last: Leadership, client: Client): Promise<HandOver> {
  const sinceMs = cluster.nowMs;
  let heldAtMs = sinceMs;
  let next: Leadership | undefined;
  const options = { candidate: 'next', ...OPTIONS };
  void client
    .election('billing')
    .campaign(options)
    .then((leadership) => {
      next = leadership;
    });
  while (next === undefined) {
    if (last.held) heldAtMs = cluster.nowMs;
    await cluster.advance(1);
  }
  expect(last.held).toBe(false);
  expect(heldAtMs).toBeLessThan(cluster.nowMs - TOLD_AFTER_MS);
  expect(next.token).toBeGreaterThan(last.token);
  return { next, tookMs: cluster.nowMs - sinceMs };
}

async function lead(cluster: TestCluster, client: Client): Promise<Leadership> {
  const leadership = await client.election('billing').campaign({ candidate: 'first', ...OPTIONS });
  await cluster.advance(2 * TTL_MS);
  expect(leadership.held).toBe(true);
  return leadership;
}

test('when a worker dies, the next one leads after the grace period, long before the TTL', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const first = await lead(cluster, a);
    cluster.stop(a);
    const { tookMs } = await succeed(cluster, first, b);
    expect(tookMs).toBeGreaterThanOrEqual(GRACE_MS);
    expect(tookMs).toBeLessThan(GRACE_MS + 100);
  }));

test.for(['frozen', 'cut off'] as const)(
  'a worker that is %s has lost its leadership before the next one leads, after the TTL',
  (fault) =>
    withTestCluster({}, async (cluster) => {
      const [a, b] = [await cluster.connect(), await cluster.connect()];
      const first = await lead(cluster, a);
      if (fault === 'frozen') cluster.freeze(a);
      else cluster.partition([a]);
      // The grace period starts only when a connection closes. Here it stays open, so `b` has to
      // wait for the lease to expire.
      const { tookMs } = await succeed(cluster, first, b);
      expect(tookMs).toBeGreaterThan(TTL_MS - RENEWED_EVERY_MS);
      cluster.thaw(a);
      expect(first.held).toBe(false);
    }),
);

test('a running grace period continues under the next Raft leader', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const first = await lead(cluster, a);
    cluster.stop(a);
    await cluster.advance(GRACE_MS / 2);
    cluster.stop(await cluster.leader());
    const { tookMs } = await succeed(cluster, first, b);
    expect(tookMs).toBeLessThan(TTL_MS / 2);
  }));

test('the TTL applies if the Raft leader dies together with the worker', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const first = await lead(cluster, a);
    cluster.stop(await cluster.leader());
    cluster.stop(a);
    const { tookMs } = await succeed(cluster, first, b);
    expect(tookMs).toBeGreaterThan(TTL_MS - RENEWED_EVERY_MS);
  }));

test('a worker whose connection breaks keeps its leadership by renewing over another one', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const first = await lead(cluster, a);
    for (let time = 0; time < 5; time += 1) {
      cluster.loseNextReply(a);
      await a.put('key', 'value');
      await cluster.advance(3 * GRACE_MS);
      expect(first.held).toBe(true);
    }
    await first.guard.put('cursor', '1');
    expect((await b.get('cursor'))?.valueText).toBe('1');
  }));

test('a worker keeps its grant if a Raft failover takes less than its grace period', () =>
  withTestCluster({}, async (cluster) => {
    const a = await cluster.connect();
    const options = { candidate: 'a', ttlMs: TTL_MS, graceMs: 4_000 };
    const leadership = await a.election('billing').campaign(options);
    await cluster.advance(TTL_MS);
    cluster.stop(await cluster.leader());
    await cluster.advance(2 * TTL_MS);
    expect(leadership.held).toBe(true);
    await leadership.guard.put('cursor', '1');
  }));

test.each([1, 2, 3, 4])(
  'the first call to a new cluster can use a grace period (seed %i)',
  (seed) =>
    withTestCluster({ seed }, async (cluster) => {
      const client = await cluster.connect();
      await expect(client.lease({ ttlMs: 5_000, graceMs: 500 })).resolves.toHaveProperty('id');
    }),
);
