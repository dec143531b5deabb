import * as own from '@raftd/client';

import type { Driver } from './driver.js';
import type { Target } from './job.js';

/**
 * The number of lock acquisitions that share one lease. It is below the cluster's limit of
 * campaigns per lease.
 */
const ACQUIRES_PER_LEASE = 5_000;

export async function connectRaftd(
  addresses: readonly string[],
  { clientOptions, clientModule }: Target,
): Promise<Driver> {
  const { connect } =
    clientModule === undefined ? own : ((await import(clientModule)) as typeof own);
  const client = await connect(addresses, clientOptions);
  return {
    put: (key, value) => client.put(key, value),
    get: async (key) => (await client.get(key))?.value,
    getLocal: (key) => client.get(key, { consistency: 'stale' }),
    locker: (reusesLease) => {
      let onLease: own.Lease | undefined;
      let acquires = 0;
      return async (name) => {
        if (reusesLease && acquires % ACQUIRES_PER_LEASE === 0) onLease = await client.lease();
        acquires += 1;
        const held = await client.lock(name).acquire({ onLease });
        return () => held.release();
      };
    },
    runLocked: (name) => client.lock(name).run(() => Promise.resolve()),
    lease: async () => {
      const { id } = await client.grantLease({ ttlMs: 10_000 });
      return () => client.renewLease(id);
    },
    watch: (key, onChange) =>
      new Promise((onOpened) => {
        const events = client.watch({ key }, { onOpened });
        void (async () => {
          while ((await events.next()).done !== true) onChange();
        })();
      }),
    close: () => client.close(),
  };
}
