import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

const ttlMs = 2_000;

test('locks() waits through a stall in which all of its leases end at once', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connect(cluster.endpoints);
  const busy = await client.lock('z').acquire({ ttlMs: 120_000 });
  const calls: Promise<unknown>[] = [];
  while (calls.length < 24) {
    await new Promise((onQueued, reject) => {
      const taking = client.locks([`a${calls.length}`, 'z']).acquire({ ttlMs, onQueued });
      taking.catch(reject);
      calls.push(taking.then((locks) => void locks.release().catch(String), String));
    });
  }
  // After some renewals, either lease of a call may be the first to notice the stall.
  await sleep(1.25 * ttlMs);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1.5 * ttlMs);
  await busy.release();
  expect((await Promise.all(calls)).filter(Boolean)).toEqual([]);
});
