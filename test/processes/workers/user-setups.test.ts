// A real client in the surroundings that users give it.

import { expect, onTestFinished, test, vi } from 'vitest';

import { connect } from '../../src/built-client.js';
import { SharedCluster } from '../../src/index.js';

const shared = new SharedCluster(1);

test.for(['main', 'worker'])(
  'fake timers do not stop a client with keepAlive %s',
  async (keepAlive) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const client = await connect(shared.cluster.endpoints, { keepAlive });
    await client.lock('faked').run({ ttlMs: 5_000 }, async (lock) => {
      // Only renewals keep the lock for longer than this lease.
      await shared.client.put('faked', '', { ttlMs: 6_000 });
      for await (const record of client.observe('faked')) if (record === undefined) break;
      await lock.guard.put('faked', 'written');
    });
    await client.shutdown();
    expect((await shared.client.get('faked')).valueText).toBe('written');
    await shared.client.delete('faked');
  },
);
