import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const KINDS = Object.entries({
  lock: (client, waitMs) => client.lock('x').acquire({ waitMs }),
  'set of locks': (client, waitMs) => client.locks(['w', 'x']).acquire({ waitMs }),
  semaphore: (client, waitMs) => client.semaphore('x', { permits: 1 }).acquire({ waitMs }),
  campaign: (client, timeoutMs) => client.election('x').campaign({ timeoutMs }),
});

test.each(KINDS)('a free %s is granted although the answer takes longer than the wait', (_, take) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    await client.put('ready', '');
    cluster.freeze('n1');
    const taking = take(client, 5);
    await cluster.advance(600);
    cluster.thaw('n1');
    expect((await taking).held).toBe(true);
  }),
);

test.each(KINDS)('a held %s is busy as soon as a short wait has passed', (_, take) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    await client.lock('x').acquire();
    for (const waitMs of [1, 300]) {
      const startMs = cluster.nowMs;
      const busy = { code: 'TIMEOUT', details: { reason: 'busy' } };
      await expect(take(client, waitMs)).rejects.toMatchObject(busy);
      expect(cluster.nowMs - startMs).toBeGreaterThanOrEqual(waitMs);
      expect(cluster.nowMs - startMs).toBeLessThan(waitMs + 200);
    }
  }),
);

test.each(KINDS)('a %s reports an outage after its wait, or after a second', (_, take) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    cluster.stop('n1');
    await cluster.advance(100);
    for (const [waitMs, endMs] of [
      [5, 1_000],
      [2_000, 2_000],
    ]) {
      const startMs = cluster.nowMs;
      const message = `within ${waitMs} ms because no Raft leader answered`;
      await expect(take(client, waitMs)).rejects.toThrow(message);
      expect(cluster.nowMs - startMs).toBeCloseTo(endMs, -2);
    }
  }),
);
