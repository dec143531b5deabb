import { once } from 'node:events';
import type { Leadership } from '@raftd/client';
import { expect, test } from 'vitest';
import { type TestCluster, withTestCluster } from '../src/index.js';

const TTL_MS = 5_000;

/**
 * Returns helpers that start workers and record which worker owns each shard. A worker takes 50 ms
 * to stop working on a shard.
 */
function fleet(cluster: TestCluster, count: number) {
  const owners: { id: string; leadership: Leadership; stopped: boolean }[] = [];
  const seen = { grants: 0, overlaps: 0 };
  const start = async (id: string) => {
    const client = await cluster.connect();
    const controller = new AbortController();
    const options = { id, count, ttlMs: TTL_MS, signal: controller.signal };
    const done = client.shards('s', options, async (shard, leadership) => {
      const last = owners[shard];
      const isWorking = last?.stopped === false && last.leadership.state !== 'lost';
      if (isWorking || last?.leadership.token >= leadership.token) seen.overlaps += 1;
      const owner = { id, leadership, stopped: false };
      owners[shard] = owner;
      seen.grants += 1;
      await once(leadership.signal, 'abort');
      await cluster.advance(50);
      owner.stopped = true;
    });
    return { client, controller, done };
  };
  /**
   * Waits `ms` of virtual time for the workers to rebalance. Returns the number of shards per
   * worker (`sizes`) and the number of shard acquisitions since the last call (`moves`).
   */
  const settle = async (ms = 2_000) => {
    await cluster.advance(ms);
    const held = owners.filter(({ leadership }) => leadership.held).map(({ id }) => id);
    const sizes = [...new Set(held)].map((id) => held.filter((other) => other === id).length);
    expect([held.length, seen.overlaps]).toEqual([count, 0]);
    const moves = seen.grants;
    seen.grants = 0;
    return { sizes: sizes.sort((one, other) => one - other), moves };
  };
  return { start, settle, owners };
}

test('1,000 shards on 10 workers never have two owners, and an eleventh worker moves 90', () =>
  withTestCluster({}, async (cluster) => {
    const { start, settle } = fleet(cluster, 1_000);
    const workers = await Promise.all(Array.from({ length: 10 }, (_, at) => start(`w${at}`)));
    expect((await settle()).sizes).toEqual(Array(10).fill(100));
    expect((await workers[0].client.listLeases()).leases).toHaveLength(10);
    await start('w10');
    expect(await settle()).toEqual({ sizes: [90, ...Array(10).fill(91)], moves: 90 });
    cluster.freeze(workers[3].client);
    expect(await settle(2 * TTL_MS)).toEqual({ sizes: Array(10).fill(100), moves: 91 });
    cluster.thaw(workers[3].client);
    expect((await settle()).moves).toBe(90);
    cluster.stop(await cluster.leader());
    expect((await settle(2 * TTL_MS)).moves).toBe(0);
    workers[5].controller.abort();
    await workers[5].done;
    expect(await settle()).toEqual({ sizes: Array(10).fill(100), moves: 91 });
  }));

test('evicting one shard leaves the other grants on its lease alone', () =>
  withTestCluster({}, async (cluster) => {
    const { start, settle, owners } = fleet(cluster, 4);
    await start('a');
    await settle();
    const operator = await cluster.connect();
    await operator.election('s/2').evict({ expectToken: owners[2].leadership.token });
    expect((await settle(2 * TTL_MS)).moves).toBe(1);
    await operator.delete('shards/s/a');
    expect((await settle()).moves).toBe(4);
  }));

test('a worker that restarts waits for its old lease, and one with another count is refused', () =>
  withTestCluster({}, async (cluster) => {
    const { start, settle } = fleet(cluster, 4);
    const crashed = await start('a');
    await settle();
    cluster.stop(crashed.client);
    const { client } = await start('a');
    expect((await settle(2 * TTL_MS)).moves).toBe(4);
    const other = client.shards('s', { count: 5 }, () => undefined);
    await expect(other).rejects.toThrow('count is 5, but the running workers use 4');
    expect((await settle()).moves).toBe(0);
  }));

test('a body that throws releases all shards, and a stuck one leaves them to expire', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const failing = client.shards('s', { count: 3 }, () => Promise.reject(new Error('broken')));
    await expect(failing).rejects.toThrow('broken');
    expect((await client.listLeases()).leases).toEqual([]);
    const controller = new AbortController();
    const options = { count: 1, ttlMs: TTL_MS, stuckAfterMs: 100, signal: controller.signal };
    const stuck = client.shards('s', options, () => new Promise(() => controller.abort()));
    await expect(stuck).rejects.toMatchObject({ reason: 'stuck' });
    expect((await client.election('s/0').show())?.leader).toBeDefined();
    await cluster.advance(2 * TTL_MS);
    expect((await client.listLeases()).leases).toEqual([]);
  }));

test('a release on a shared lease is repeated until the cluster has it', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const onLease = await client.lease({ ttlMs: 60_000 });
    const held = await client.lock('a').acquire({ onLease });
    cluster.partition([client]);
    await expect(held.release()).rejects.toMatchObject({ class: 'indeterminate' });
    cluster.heal();
    await client.lock('a').acquire({ waitMs: 10_000 });
    expect(onLease.held).toBe(true);
    await onLease.revoke();
    const running = client.election('b').run({ onLease }, () => undefined);
    await expect(running).rejects.toMatchObject({ code: 'LEASE_LOST' });
  }));

test.each(['close', 'unhealthy', 'freeze'])('a stuck shard is not released or rerun: %s', (cause) =>
  withTestCluster({}, async (cluster) => {
    const [client, observer] = [await cluster.connect(), await cluster.connect()];
    let bodies = 0;
    const health = () => cause !== 'unhealthy' || bodies === 0;
    const options = { count: 1, ttlMs: TTL_MS, stuckAfterMs: 100, health };
    const body = () => new Promise(() => (bodies += 1));
    const outcome = client.shards('s', options, body).catch((error) => error);
    await cluster.until(() => bodies === 1);
    if (cause === 'close') await client.close();
    if (cause === 'freeze') {
      cluster.freeze(client);
      await cluster.advance(2 * TTL_MS);
      cluster.thaw(client);
    }
    expect(await outcome).toMatchObject({ reason: 'stuck' });
    const { leader } = await observer.election('s/0').show();
    expect({ bodies, isHeld: leader !== undefined }).toEqual({
      bodies: 1,
      isHeld: cause !== 'freeze',
    });
  }),
);
