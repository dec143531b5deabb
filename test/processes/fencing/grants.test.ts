import { join } from 'node:path';
import { connect } from '@raftd/client';
import { createFence } from '@raftd/fencing/level';
import { startCluster } from '@raftd/scripts';
import { withTestCluster } from '@raftd/testing';
import { expect, test } from 'vitest';
import { run } from '../../src/run.js';
import { SharedCluster } from '../../src/shared-cluster.js';
import { memoryStore } from '../../suites/fencing/memory-level.js';

const shared = new SharedCluster(1);

test('the grant in the environment of raftctl elect fences an earlier Leadership', async () => {
  const fence = createFence(memoryStore().db);
  const leadership = await shared.client.election('billing').campaign({ candidate: 'a' });
  await fence.raise(leadership);
  await leadership.resign();
  const command = [process.execPath, '-p', 'JSON.stringify(process.env)'];
  const { stdout } = await shared.raftctl(['elect', 'billing', '--', ...command]);
  await fence.raise(JSON.parse(stdout));
  await expect(fence.raise(leadership)).rejects.toMatchObject({ code: 'FENCED', lock: 'billing' });
});

test.each([
  ['a guard and an eviction', true, 'evict', 'again'],
  ['an eviction without a guard', false, 'evict', 'again'],
  ['a guard and no loss', true, 'none', 'connection closed'],
  ['a guard and a stop', true, 'abort', 'connection closed'],
])('an error in run() after %s', async (name, isGuarded, loss, expected) => {
  const election = shared.client.election(name);
  const stop = new AbortController();
  let leaderships = 0;
  const running = election.run({ signal: stop.signal }, async (leadership) => {
    if ((leaderships += 1) > 1) throw new Error('again');
    if (isGuarded) await createFence(memoryStore().db).raise(leadership);
    const { signal, token } = leadership;
    const lost = new Promise((resolve) => signal.addEventListener('abort', resolve));
    if (loss === 'evict') await Promise.all([election.evict({ expectToken: token }), lost]);
    if (loss === 'abort') stop.abort();
    throw new Error('connection closed');
  });
  await expect(running).rejects.toThrow(expected);
});

test('run() campaigns again if a store refuses it before it hears of its eviction', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const fence = createFence(memoryStore().db);
    const [worker, rival] = [await cluster.connect(), await cluster.connect()];
    let heldWhenRefused: boolean | undefined;
    await worker.election('billing').run(async (leadership) => {
      if (heldWhenRefused !== undefined) return await fence.raise(leadership);
      cluster.freeze(worker);
      await rival.election('billing').evict({ expectToken: leadership.token, now: true });
      await rival.election('billing').run((successor) => fence.raise(successor));
      await fence.raise(leadership).finally(() => {
        heldWhenRefused = leadership.held;
        cluster.thaw(worker);
      });
    });
    expect(heldWhenRefused).toBe(true);
    expect(fence.counts()).toMatchObject({ raised: 2, refused: { FENCED: 1 } });
  }));

test('a token from another cluster is named as such, and the documented repair works', async () => {
  const fence = createFence(memoryStore().db);
  await using cluster = await startCluster({ nodes: 1 });
  const lead = async () => {
    await using client = await connect(cluster.endpoints);
    await client.election('billing').run((leadership) => fence.raise(leadership));
  };
  await lead();
  const current = 2n ** 52n;
  await fence.raise({ lock: 'billing', token: current, holder: 'staging' });
  const message = expect.stringContaining('another raftd cluster');
  await expect(lead()).rejects.toMatchObject({
    code: 'FENCED',
    foreignToken: true,
    current,
    message,
  });

  const backup = join(cluster.directory, 'backup');
  await run('raftctl', ['--endpoints', cluster.endpoints, 'snapshot', 'save', backup]);
  await cluster.killAll();
  const node = ['--id', 'n1', '--data-dir', cluster.dataDirectory('n1')];
  const peers = ['--peers', `n1=${cluster.address('n1')}`];
  await run('raftctl', [
    'snapshot',
    'restore',
    backup,
    ...node,
    ...peers,
    '--fence-above',
    `${current}`,
  ]);
  await cluster.start();
  await lead();
  expect((await fence.maximum('billing'))?.token).toBeGreaterThan(current);
});
