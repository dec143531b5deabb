import type { Client } from '@raftd/client';
import { withTestCluster } from '@raftd/testing';
import { expect, test } from 'vitest';

/** The worker under test: charges each customer while it is the leader. */
async function bill(client: Client, candidate: string, charged: string[]): Promise<void> {
  await client.election('billing').run({ candidate, ttlMs: 5_000 }, async (leadership) => {
    for (const customer of ['ada', 'bob', 'eve']) {
      if ((await client.get(`paid/${customer}`)) !== undefined) continue;
      await leadership.guard.put(`paid/${customer}`, candidate);
      charged.push(`${candidate} charged ${customer}`);
    }
  });
}

test('a worker that freezes is replaced, and nobody is charged twice', () =>
  withTestCluster({ nodes: 3, seed: 1 }, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const charged: string[] = [];
    const first = bill(a, 'a', charged);
    await cluster.until(() => charged.length === 1);
    cluster.freeze(a); // like SIGSTOP
    await bill(b, 'b', charged); // elected after a's lease expires
    cluster.thaw(a);
    await first;
    expect(charged).toEqual(['a charged ada', 'b charged bob', 'b charged eve']);
  }));
