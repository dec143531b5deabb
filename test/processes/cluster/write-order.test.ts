import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { leaderOf, PATIENT } from '../../src/index.js';

test('pipelined writes apply in the order of their calls while leaders hand over', async () => {
  await using cluster = await startCluster({ nodes: 3, flags: PATIENT });
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 60_000 });
  await using operator = await connect(cluster.endpoints, { callTimeoutMs: 60_000 });
  const versions = [];
  let isWriting = true;
  const write = async () => {
    while (isWriting) {
      const at = versions.push(0) - 1;
      versions[at] = (await client.put('k', String(at))).version;
      // Spread the writes over time, so that some arrive during each step of a handover.
      await new Promise((resolve) => setTimeout(resolve, at % 5));
    }
  };
  const writers = Promise.all(Array.from({ length: 200 }, write));
  for (let round = 0; round < 4; round += 1) {
    await client.put('round', String(round));
    await operator.transferLeadership();
  }
  await cluster.kill(await leaderOf(cluster), 'SIGTERM');
  await client.put('round', 'last');
  isWriting = false;
  await writers;
  expect(versions.filter((version, at) => version !== at + 1).slice(0, 5)).toEqual([]);
});
