// Opens the data directories and backups that each release wrote.

import { join } from 'node:path';

import { connect } from '@raftd/client';
import { createFence } from '@raftd/fencing/memory';
import { expect, test } from 'vitest';

import { FIXTURES } from '../../src/fixtures/archive.js';
import { dataKeys, historyOf, knownIn } from '../../src/fixtures/clusters.js';
import { httpGet } from '../../src/http-get.js';
import { run, untilVoters } from '../../src/index.js';
import { isSince } from '../../src/releases.js';
import { outcome } from '../../suites/fencing/store-contract.js';
import { openSite } from '../../suites/fixtures.js';

const ASKING = { timeoutMs: 60_000, callTimeoutMs: 60_000 };

async function start(site, ids) {
  await site.start(ids);
  expect(site.running, site.lastLines(ids)).toEqual(expect.arrayContaining(ids));
  return await connect(ids.map((id) => site.cluster.address(id)).join(), ASKING);
}

async function expectKeysAndUsers(client, facts) {
  expect(facts.keys).toHaveLength(51);
  expect(await dataKeys(client)).toEqual(facts.keys);
  expect(await client.auth.status()).toMatchObject(facts.auth ?? { users: [] });
}

/** The holders of a new shard count must fence those that the release had. */
async function expectShardsFenced(client, stored) {
  const fence = createFence(new Map());
  const grants = stored.map((grant) => ({ ...grant, token: BigInt(grant.token) }));
  for (const grant of grants) await fence.raise(grant);
  const stop = new AbortController();
  await client.shards('mail', { count: 1, signal: stop.signal }, async (_, leadership) => {
    await fence.raise(leadership);
    stop.abort();
  });
  const outcomes = await Promise.all(grants.map((grant) => outcome(fence.raise(grant))));
  expect(outcomes).toEqual(Array(4).fill('FENCED'));
}

/** One command has taken two locks on one lease, after another has released all three. */
async function expectLockSet(client, tokens) {
  const holders = () =>
    Promise.all([...'abc'].map(async (it) => (await client.election(`set/${it}`).show())?.leader));
  const [a, b, c] = await holders();
  expect([a.token, b.token, b.lease, c]).toEqual([...tokens.map(BigInt), a.lease, undefined]);
}

for (const kind of ['log', 'snapshot'] as const)
  test.for(FIXTURES[kind])(
    `a killed cluster of %s with keys in its ${kind} opens whole on two of three nodes`,
    async (release) => {
      const { site, facts } = await openSite(release, kind);
      await using client = await start(site, ['n1', 'n2']);
      await expectKeysAndUsers(client, facts);
      // Before 0.2.0, a snapshot replaced the history.
      if (kind === 'log' || isSince(release, '0.2.0'))
        expect(await historyOf(client, facts.fromRevision)).toEqual(facts.history);
      const election = client.election('billing');
      const token = BigInt(facts.token);
      expect((await election.show()).leader).toMatchObject({ token, candidate: 'a' });
      await client.put('cursor', '1', { guard: { election: 'billing', token } });
      expect((await client.get('leased')).lease).toBe(facts.lease);
      await client.revokeLease(facts.lease);
      expect(await client.get('leased')).toBeUndefined();
      if (isSince(release, '0.1.0')) await expectShardsFenced(client, facts.shards);
      if (isSince(release, '2.0.0')) await expectLockSet(client, facts.lockSet);

      // These need feature levels 5 and 9.
      expect(await site.raftctl(['user', 'add', 'new'])).toMatchObject({ code: 0 });
      expect(await client.grantLease({ ttlMs: 60_000, id: '7' })).toMatchObject({ id: '7' });
      const status = await httpGet(`http://${site.cluster.address('n1')}/status`);
      // The level rises further only when the absent member is back.
      expect(JSON.parse(status.body)).toMatchObject({
        featureLevel: isSince(release, '2.0.0') ? 10 : 9,
      });

      await site.start(['n3']);
      await untilVoters(client, site.ids);
      const { agree, nodes } = await client.checkState();
      expect([agree, nodes.filter(({ checksum }) => checksum !== undefined).length]).toEqual([
        true,
        3,
      ]);
      await client.election('billing').evict({ expectToken: token, now: true });
      expect((await election.campaign({ candidate: 'b' })).token).toBeGreaterThan(token);
    },
  );

test.for(FIXTURES.snapshot)(
  'a backup of %s is restored whole, and tokens continue above its own',
  async (release) => {
    const { site, facts } = await openSite(release, 'snapshot', 1);
    await site.wipe();
    expect(await site.restore()).toMatchObject([{ code: 0 }]);
    await using client = await start(site, ['n1']);
    await expectKeysAndUsers(client, facts);
    const next = await client.election('billing').campaign({ candidate: 'b' });
    expect(next.token).toBeGreaterThan(BigInt(facts.token));
  },
);

test.for(FIXTURES.recovered)('the proven records of a recovery by %s stay', async (release) => {
  const { site, facts } = await openSite(release, 'recovered', 1);
  const known = () => knownIn(site.cluster.dataDirectory('n1'));
  const before = known();
  expect(before.clusters).toMatchObject([{ isProven: true }, { isProven: true }]);
  await site.start();
  expect((await site.grant('n1')).token).toBeGreaterThan(BigInt(facts.token));
  await expect.poll(() => known().starts).not.toEqual(before.starts);
  expect(known()).toMatchObject({
    peers: before.peers,
    clusters: [{ cluster: before.clusters[0].cluster, isProven: true }, before.clusters[1]],
  });
  const status = await httpGet(`http://${site.cluster.address('n1')}/status`);
  const paused = isSince(release, '2.0.0') ? ['import'] : [];
  expect(JSON.parse(status.body).pausedByRecovery.names).toEqual(paused);
});

test.for(FIXTURES.secret)('a secret of %s admits its administrator and users', async (release) => {
  const { site, facts } = await openSite(release, 'secret', 1);
  const secret = join(site.cluster.directory, 'raftd.secret');
  await site.cluster.startNode('n1', ['--secret-file', secret]);
  const address = site.cluster.address('n1');
  const asking = ['--endpoints', address, '--timeout=60s'];
  const get = (...flags) => run('raftctl', [...asking, ...flags, 'get', 'data/key']);
  expect((await get('--secret-file', secret)).stdout).toContain('kept');
  const tls = { ca: `${secret}.crt` };
  await using worker = await connect(address, { ...ASKING, tls, auth: { token: facts.token } });
  expect((await worker.get('data/key')).valueText).toBe('kept');
  expect((await get('--tls-ca', tls.ca)).stderr).toContain('UNAUTHENTICATED');
});
