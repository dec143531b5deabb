import { connect, RaftdError } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { leaderOf, Load } from '../../src/index.js';

const TIMEOUT_MS = 2_000;

test('five nodes serve without two leaders, fail calls in time without three, and lose no data', async () => {
  await using cluster = await startCluster({ nodes: 5 });
  const load = await Load.start(cluster);
  const first = await leaderOf(cluster);
  await cluster.kill(first);
  const second = await leaderOf(cluster, [first]);
  await cluster.kill(second);
  await load.progress();
  await cluster.startNode(first);
  await cluster.startNode(second);
  await load.progress();
  const outcomes = await load.stop();
  expect(await load.verify(outcomes)).toEqual([]);

  const dead = cluster.ids.slice(0, 3);
  for (const id of dead) await cluster.kill(id);

  await expectNoService(cluster, cluster.ids.slice(3));

  for (const id of dead) await cluster.startNode(id);
  await leaderOf(cluster);
  expect(await load.verify(outcomes)).toEqual([]);
});

/** Checks that writes, linearizable reads and campaigns all fail, and do not hang. */
async function expectNoService(cluster: LocalCluster, alive: readonly string[]): Promise<void> {
  const endpoints = `ws://${alive.map((id) => cluster.address(id)).join(',')}`;
  // Only a call's own time limit can end it within this test.
  await using client = await connect(endpoints, { callTimeoutMs: 3_600_000 });
  const calls: Record<string, () => Promise<unknown>> = {
    put: () => client.put('lonely', 'value', { timeoutMs: TIMEOUT_MS }),
    get: () => client.get('load/0', { timeoutMs: TIMEOUT_MS }),
    campaign: () =>
      client.election('lonely').campaign({
        candidate: 'nobody',
        ttlMs: 1_000,
        timeoutMs: TIMEOUT_MS,
      }),
  };
  for (const [name, call] of Object.entries(calls)) {
    const error = await call().then(
      () => undefined,
      (reason: unknown) => reason,
    );
    expect(error, name).toBeInstanceOf(RaftdError);
    const { code, class: kind } = error as RaftdError;
    const isHonest = code === 'UNAVAILABLE' || kind === 'indeterminate';
    // A campaign that is not granted in time is withdrawn, so TIMEOUT is also a correct result.
    expect(isHonest || (name === 'campaign' && code === 'TIMEOUT'), `${name}: ${code}`).toBe(true);
  }
}
