import { createFence } from '@raftd/fencing/level';
import { expect, test } from 'vitest';
import { SharedCluster } from '../src/shared-cluster.js';
import { memoryStore } from '../suites/fencing/memory-level.js';

const shared = new SharedCluster();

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
