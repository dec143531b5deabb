import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { leaderOf } from '../src/index.js';

test('a killed leader is replaced without waiting for an election timeout', async () => {
  await using cluster = await startCluster({ nodes: 3 });
  await leaderOf(cluster);
  // Only n1 can time out within this test, so it becomes the leader.
  await cluster.killAll();
  const never = ['--election-timeout', '60s'];
  await Promise.all(['n2', 'n3'].map((id) => cluster.startNode(id, never)));
  await cluster.startNode('n1');
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 30_000 });
  await client.put('key', 'before');
  const lags = async () => (await client.status()).nodes.map((node) => node.reachable && node.lag);
  await expect.poll(lags, { timeout: 30_000 }).toEqual([0, 0, 0]);
  expect(await leaderOf(cluster)).toBe('n1');
  await cluster.kill('n1');
  expect(await client.put('key', 'after')).toMatchObject({ version: 2 });
});
