import { once } from 'node:events';
import type { Leadership } from '../../src/index.js';
import { expect, test } from 'vitest';
import { type TestCluster, withTestCluster } from '@raftd/testing';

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

test('1,000 shards on 10 workers never have two owners, and only one share moves', () =>
  withTestCluster({}, async (cluster) => {
    const { start, settle } = fleet(cluster, 1_000);
    const share = expect.toBeOneOf([90, 91]);
    const workers = await Promise.all(Array.from({ length: 10 }, (_, at) => start(`w${at}`)));
    expect((await settle()).sizes).toEqual(Array(10).fill(100));
    expect((await workers[0].client.listLeases()).leases).toHaveLength(10);
    await start('w10');
    expect(await settle()).toEqual({ sizes: [90, ...Array(10).fill(91)], moves: share });
    cluster.freeze(workers[3].client);
    expect(await settle(2 * TTL_MS)).toEqual({ sizes: Array(10).fill(100), moves: share });
    cluster.thaw(workers[3].client);
    expect((await settle()).moves).toEqual(share);
    cluster.stop(await cluster.leader());
    expect((await settle(2 * TTL_MS)).moves).toBe(0);
    workers[5].controller.abort();
    await workers[5].done;
    expect(await settle()).toEqual({ sizes: Array(10).fill(100), moves: share });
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

test('when a worker stops, each shard moves as soon as its own body has finished', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const controller = new AbortController();
    const mine = new Set<number>();
    const done = a.shards(
      's',
      { count: 8, signal: controller.signal },
      async (shard, { signal }) => {
        mine.add(shard);
        await once(signal, 'abort');
        mine.delete(shard);
        if (controller.signal.aborted && mine.size === 3) await cluster.advance(12_000);
      },
    );
    const taken = new Set<number>();
    await cluster.advance(500);
    void b.shards('s', { count: 8 }, (shard) => void taken.add(shard));
    await cluster.advance(1_000);
    controller.abort();
    await cluster.advance(500);
    expect(taken.size).toBe(7);
    await done;
    await cluster.until(() => taken.size === 8);
  }));

test('the count cannot change while a worker is still stopping', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const controller = new AbortController();
    void client.shards('s', { count: 2, signal: controller.signal }, () => cluster.advance(9_000));
    await cluster.advance(500);
    controller.abort();
    await cluster.advance(500);
    const other = client.shards('s', { count: 3 }, () => undefined);
    await expect(other).rejects.toThrow('count is 3, but the running workers use 2');
  }));

test('with onError, a body that throws is retried alone', () =>
  withTestCluster({}, async (cluster) => {
    const calls = [0, 0, 0];
    const errors = new Set<string>();
    const onError = (error, shard) => errors.add(`${shard} ${error.message}`);
    const client = await cluster.connect();
    void client.shards('s', { count: 3, onError }, (shard) => {
      calls[shard] += 1;
      if (shard === 1) throw new Error('broken');
    });
    await cluster.advance(8_000);
    expect({ calls, errors: [...errors] }).toEqual({ calls: [1, 4, 1], errors: ['1 broken'] });
  }));

test('the stored assignment survives its writer, and ends with the last', () =>
  withTestCluster({}, async (cluster) => {
    const { start, settle } = fleet(cluster, 12);
    const operator = await cluster.connect();
    const plans = async () => {
      const { records } = await operator.rangeAll({ prefix: 'shards/s/' });
      return records.filter(({ keyText }) => /(s|plan)\/$/.test(keyText));
    };
    const workers = [await start('a'), await start('b'), await start('c')];
    await settle();
    const [{ lease }] = await plans();
    const { records } = await operator.rangeAll({ prefix: 'shards/s/' });
    const writer = records.find((one) => one.lease === lease && !one.keyText.endsWith('/'));
    const [first] = workers.splice('abc'.indexOf(writer.keyText.at(-1)), 1);
    cluster.freeze(first.client);
    expect(await settle(2 * TTL_MS)).toEqual({ sizes: [6, 6], moves: 4 });
    for (const { client } of workers) cluster.freeze(client);
    await cluster.advance(2 * TTL_MS);
    const { records: left } = await operator.rangeAll({ prefix: 'shards/' });
    expect(left.map(({ keyText }) => keyText)).toEqual(['shards/s//count/']);
  }));

test('a worker whose lease allows no more campaigns continues on a new lease', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { start, settle, owners } = fleet(cluster, 2);
    await start('a');
    await settle();
    const { lease, token } = owners[0].leadership;
    const operator = await cluster.connect();
    // The lease remembers each withdrawn id, as it does the id of each campaign.
    for (let from = 2; from < 10_000; from += 500) {
      const ids = Array.from({ length: Math.min(500, 10_000 - from) }, (_, at) => `${from + at}`);
      await Promise.all(ids.map((id) => operator.election('s/0').withdraw(lease, id)));
    }
    await operator.election('s/0').evict({ expectToken: token });
    await settle(2 * TTL_MS);
    expect(owners[0].leadership.lease).not.toBe(lease);
  }));
