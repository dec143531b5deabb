import { type Client, connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, onTestFinished, test } from 'vitest';

import { leaderOf } from '../../src/index.js';

const WAIT = { timeoutMs: 120_000, callTimeoutMs: 120_000, silenceMs: 10_000 };
const TIMING = ['--heartbeat', '200ms', '--election-timeout', '2s'];
const HOUR = 3_600_000;
const FULL = { code: 'QUOTA_EXCEEDED', message: expect.stringContaining('state quota') };

const FILLS = {
  keys: (client: Client, at: number) => client.put(`fill/${at}`, 'sixteen bytes...'),
  'large values': (client: Client, at: number) => client.put(`fill/${at}`, new Uint8Array(1e6)),
  leases: (client: Client) => client.grantLease({ ttlMs: HOUR }),
  elections: (client: Client, at: number) =>
    client.election(`fill/${at}`).campaign({ candidate: 'filler', ttlMs: HOUR }),
};

/** Calls `add` from 50 loops until each is refused. Returns the errors. */
function fill(add: (at: number) => Promise<unknown>) {
  let count = 0;
  const loop = async () => {
    while (count < 1_000_000) await add(count++);
  };
  return Promise.all(Array.from({ length: 50 }, () => loop().catch((error) => error)));
}

test.for(Object.keys(FILLS))(
  'with a heap of 128 MiB, filling with %s ends in a refusal',
  async (kind) => {
    const wrapper = () => ['env', 'NODE_OPTIONS=--max-old-space-size=128'];
    await using cluster = await startCluster({ nodes: 3, flags: TIMING, wrapper });
    await using worker = await connect(cluster.endpoints, WAIT);
    const held = await worker.election('billing').campaign({ candidate: 'a', ttlMs: 120_000 });
    await held.guard.put('cursor', '9');
    await using filler = await connect(cluster.endpoints, WAIT);
    for (const error of await fill((at) => FILLS[kind](filler, at)))
      expect(error).toMatchObject(FULL);
    expect(cluster.ids.filter((id) => cluster.node(id).running)).toEqual(cluster.ids);

    await cluster.killAll();
    await cluster.start();
    await held.untilHeld();
    await held.guard.put('cursor', '10');
    await expect(worker.put('more', new Uint8Array(2 ** 20))).rejects.toMatchObject(FULL);
    await using other = await connect(cluster.endpoints, WAIT);
    const next = other.election('billing').campaign({ candidate: 'b' });
    await held.resign();
    expect((await next).token).toBeGreaterThan(held.token);
    expect((await other.get('cursor'))?.valueText).toBe('10');
    await other.delete('cursor');
    const { nodes } = await other.checkState();
    expect(nodes.map(({ checksum }) => checksum)).toEqual(
      Array(3).fill(nodes[0].checksum ?? 'none'),
    );
  },
);

test('the smallest voter sets the quota, and data above it opens and can be deleted', async () => {
  await using cluster = await startCluster({ nodes: 3, flags: TIMING });
  await using client = await connect(cluster.endpoints, WAIT);
  await (await client.lock('job').acquire()).release();
  for (let at = 0; at < 12; at += 1) await FILLS['large values'](client, at);
  const leader = await leaderOf(cluster);
  const small = cluster.ids.find((id) => id !== leader);
  const held = await client.lock('job').acquire({ ttlMs: 120_000 });
  await cluster.kill(small, 'SIGTERM');
  await cluster.startNode(small, ['--state-quota', '4MiB']);
  const quotas = async () => (await client.status()).nodes.map((node) => node.quotaBytes);
  await expect.poll(quotas, { timeout: 60_000 }).toEqual(Array(3).fill(4 * 2 ** 20));
  await expect(client.put('new', '')).rejects.toMatchObject({ details: { node: small } });
  await expect(client.lock('new').acquire()).rejects.toMatchObject(FULL);
  await held.release();
  await (await client.lock('job').acquire()).release();
  expect(await client.deleteRange({ prefix: 'fill/' })).toMatchObject({ deleted: 12 });
  await client.put('new', '');
});

test('cached replies do not fill the quota, and a full quota does not reveal keys', async () => {
  await using cluster = await startCluster({ nodes: 1, flags: ['--state-quota', '8MiB'] });
  await using admin = await connect(cluster.endpoints, WAIT);
  await admin.put('large', new Uint8Array(500_000));
  const get = { type: 'get', key: 'large' };
  const idleAfter = async (...then) => {
    const client = await connect(cluster.endpoints, WAIT);
    onTestFinished(() => client.close());
    await client.txn({ then });
  };
  const used = async () => (await admin.status()).nodes[0].quotaUsedBytes;
  for (let count = 0; count < 12; count += 1) await idleAfter(get);
  expect(await used()).toBeLessThan(1e6);
  for (let count = 0; count < 12; count += 1) {
    await idleAfter(get, { type: 'delete', key: 'none' });
    await expect.poll(used, { timeout: 30_000 }).toBeLessThan(6 * 2 ** 20);
  }

  const tokens = {};
  for (const [name, roles] of Object.entries({ root: ['admin'], guest: [] })) {
    await admin.auth.addUser({ name, roles });
    tokens[name] = { token: (await admin.auth.createToken(name)).token };
  }
  await using root = await connect(cluster.endpoints, { ...WAIT, auth: tokens.root });
  await root.auth.enable();
  await fill((at) => root.put(`fill/${at}`, new Uint8Array(100_000)));
  await using guest = await connect(cluster.endpoints, { ...WAIT, auth: tokens.guest });
  const value = new Uint8Array(500_000);
  await expect(root.put('missing', new Uint8Array(1e6))).rejects.toMatchObject(FULL);
  for (const key of ['large', 'missing'])
    await expect(guest.put(key, value)).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
});
