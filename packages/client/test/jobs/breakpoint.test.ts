import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { worker } from './worker.js';

test('after a long pause, the only worker of a job does not call itself another program', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { client, logged } = await worker(cluster, () => undefined, { candidate: 'only' });
    await cluster.advance(6_000);
    cluster.freeze(client);
    await cluster.advance(45_000);
    cluster.thaw(client);
    await cluster.advance(5_000);
    expect(logged('job_overdue')).toEqual([expect.stringMatching(/only has not started it$/)]);
  }));
