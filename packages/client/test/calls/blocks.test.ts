// Calls of a process that blocks for longer than their timeout.

import { once } from 'node:events';
import { describe, expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const ONE_NODE = { nodes: 1, limitMs: 600_000 };

async function block(cluster, client, ms = 12_000) {
  cluster.freeze(client);
  await cluster.advance(ms);
  cluster.thaw(client);
}

const outcomeOf = (call) =>
  call.then(
    () => 'ok',
    ({ code }) => code,
  );

const CALLS = {
  put: (client) => client.put('k', 'v'),
  get: (client) => client.get('k'),
  'put with a TTL': (client) => client.put('k', 'v', { ttlMs: 60_000 }),
  lease: (client) => client.lease({ ttlMs: 60_000 }),
  lock: (client) => client.lock('l').run(Date),
  'lock with waitMs': (client) => client.lock('l').run({ waitMs: 5_000 }, Date),
  locks: (client) => client.locks(['a', 'b']).run({ waitMs: 5_000 }, Date),
  semaphore: (client) => client.semaphore('s', { permits: 2 }).run({ waitMs: 5_000 }, Date),
  barrier: (client) =>
    client.barrier('b', { parties: 1 }).enter({ ttlMs: 60_000, timeoutMs: 5_000 }),
  jobs: (client) => client.listJobs(),
};

describe.each(Object.entries(CALLS))('%s', (_, call) => {
  test.for(['before it is sent', 'and loses its reply'])('succeeds if it is blocked %s', (when) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const client = await cluster.connect();
      const outcome = outcomeOf(call(client));
      if (when === 'and loses its reply') {
        client.put('other', '').catch(Date);
        cluster.loseNextReply(client);
        await cluster.advance(1);
      }
      await block(cluster, client);
      expect(await outcome).toBe('ok');
    }),
  );

  test('fails if the cluster is down, although the blocks never end', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const client = await cluster.connect();
      cluster.stop('n1');
      let code;
      void outcomeOf(call(client)).then((it) => (code = it));
      for (let count = 0; count < 12; count += 1) {
        await block(cluster, client);
        await cluster.advance(1);
      }
      expect(code).toMatch(/^(UNAVAILABLE|OUTCOME_UNKNOWN|TIMEOUT)$/);
    }));
});

test('a short timeout starts after a block in the turn of its call', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    const calls = [client.put('k', 'v', { timeoutMs: 100 }), client.status({ timeoutMs: 100 })];
    const answers = Promise.all(calls);
    await block(cluster, client);
    expect(await answers).toMatchObject([{ version: 1 }, { nodes: [{ reachable: true }] }]);
  }));

test('a process that is only busy times out on time', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    cluster.stop('n1');
    const waitsMs = [];
    while (waitsMs.length < 10) {
      const startMs = cluster.nowMs;
      client.get('k').catch(() => waitsMs.push(cluster.nowMs - startMs));
      await cluster.advance(1);
      await block(cluster, client, 300);
    }
    expect(Math.min(...waitsMs)).toBeGreaterThanOrEqual(10_000);
    expect(Math.max(...waitsMs)).toBeLessThanOrEqual(10_301);
  }));

test('a block counts toward waitMs while the lock is held', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const [holder, client] = [await cluster.connect(), await cluster.connect()];
    await holder.lock('l').acquire();
    const outcome = outcomeOf(client.lock('l').acquire({ waitMs: 4_000 }));
    await cluster.advance(100);
    await block(cluster, client, 5_000);
    expect(await Promise.race([outcome, cluster.advance(100)])).toBe('TIMEOUT');
  }));

test('of two puts with ifAbsent, one that is blocked beyond the TTL does not win too', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const clients = [await cluster.connect(), await cluster.connect()];
    const puts = clients.map((it) => outcomeOf(it.put('k', '', { ifAbsent: true, ttlMs: 5_000 })));
    await block(cluster, clients[1]);
    expect(await Promise.all(puts)).toEqual(['ok', 'UNAVAILABLE']);
    expect(await clients[0].get('k')).toBeUndefined();
  }));

test('a block during a health check does not end the leadership', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    const leadership = await client.election('e').campaign({ health: () => client.get('k') });
    await block(cluster, client, 4_000);
    await cluster.advance(100);
    expect(leadership.state).toBe('leading');
  }));

async function clientWithWarnings(cluster) {
  const events = [];
  const logger = { debug: Date, info: Date, error: Date, warn: (it) => events.push(it.event) };
  return { client: await cluster.connect({ logger }), events };
}

test.for([
  ['warn if they follow each other', 500, 1],
  ['do not warn if they are rare', 12_000, 0],
])('expiries of leases %s', ([, gapMs, count]) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { client, events } = await clientWithWarnings(cluster);
    for (let round = 0; round < 5; round += 1) {
      for (let at = 0; at < 4; at += 1) await client.lease({ ttlMs: 1_000 });
      await cluster.advance(gapMs);
      await block(cluster, client, 1_000);
    }
    expect(events.filter((it) => it === 'leases_expiring')).toHaveLength(count);
  }),
);

test('leases that another client revokes do not warn of expiries', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { client, events } = await clientWithWarnings(cluster);
    const operator = await cluster.connect();
    for (let round = 0; round < 5; round += 1) {
      const { id, signal } = await client.lease({ ttlMs: 4_000 });
      await Promise.all([once(signal, 'abort'), operator.revokeLease(id)]);
    }
    expect(events).not.toContain('leases_expiring');
  }));

const untilLost = ({ signal }) => once(signal, 'abort');

test.for([
  ['does not warn if it can renew its lease between blocks', 5_000, 0],
  ['warns if it cannot', 200, 1],
])('a standby that loses its place %s', ([, gapMs, count]) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    await (await cluster.connect()).election('e').campaign();
    const { client, events } = await clientWithWarnings(cluster);
    client.election('e').run(untilLost).catch(Date);
    for (let round = 0; round < 12; round += 1) {
      await cluster.advance(gapMs);
      await block(cluster, client, 15_000);
    }
    expect(events).toContain('queue_position_lost');
    expect(events.filter((it) => it === 'leases_expiring')).toHaveLength(count);
  }),
);

test('a standby warns if the network, and not a block, keeps costing it its lease', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    await (await cluster.connect()).election('e').campaign();
    const { client, events } = await clientWithWarnings(cluster);
    client.election('e').run(untilLost).catch(Date);
    for (let round = 0; round < 6; round += 1) {
      await cluster.advance(5_000);
      cluster.partition([client]);
      await cluster.advance(11_000);
      cluster.heal();
    }
    expect(events).toContain('queue_position_lost');
    expect(events.filter((it) => it === 'leases_expiring')).toHaveLength(1);
  }));

test('the warning of expiring leases names the keep-alive thread', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const texts = [];
    const logger = { debug: Date, info: Date, error: Date, warn: (_, text) => texts.push(text) };
    const client = await cluster.connect({ logger });
    client.schedule('j', { cron: '@every 1s' }, untilLost).catch(Date);
    for (let round = 0; round < 4; round += 1) {
      await cluster.advance(2_000);
      await block(cluster, client);
    }
    await cluster.advance(100);
    for (const start of ['keep expiring', 'lost the leadership'])
      expect(texts).toContainEqual(expect.stringMatching(`${start}.*keepAlive: 'worker'`));
  }));

const WORKERS = {
  election: (client) => client.election('e').run({ ttlMs: 2_000 }, untilLost),
  shards: (client) => client.shards('s', { ttlMs: 2_000, count: 1 }, (_, it) => untilLost(it)),
  group: (client) =>
    client.group('g').run({ ttlMs: 2_000, id: 'a' }, (_, signal) => untilLost({ signal })),
};

describe.each(Object.entries(WORKERS))('long blocks of a worker: %s', (_, start) => {
  test.for([
    ['warn if they also delay each request for a new lease', 1, 1],
    ['do not warn if the worker keeps a lease between them', 15_000, 0],
  ])('%s', ([, gapMs, count]) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const { client, events } = await clientWithWarnings(cluster);
      start(client).catch(Date);
      await cluster.advance(100);
      for (let round = 0; round < 12; round += 1) {
        await block(cluster, client, 20_000);
        await cluster.advance(gapMs);
      }
      expect(events.filter((it) => it === 'leases_expiring')).toHaveLength(count);
    }),
  );
});
