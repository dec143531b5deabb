import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { leaderOf } from '../../src/index.js';

test('a killed leader is replaced without waiting for an election timeout', async () => {
  // Only n1 can time out within this test, so it becomes the leader. This must hold from the first
  // start: after another leader, n1 may lack an entry and could never be elected.
  const never = ['sh', '-c', 'exec "$@" --election-timeout 60s', 'sh'];
  const wrapper = (id: string) => (id === 'n1' ? [] : never);
  await using cluster = await startCluster({ nodes: 3, wrapper });
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 30_000 });
  await client.put('key', 'before');
  const lags = async () => (await client.status()).nodes.map((node) => node.reachable && node.lag);
  await expect.poll(lags, { timeout: 30_000 }).toEqual([0, 0, 0]);
  expect(await leaderOf(cluster)).toBe('n1');
  await cluster.kill('n1');
  expect(await client.put('key', 'after')).toMatchObject({ version: 2 });
});
