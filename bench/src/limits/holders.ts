import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

import type { ClientMetrics } from '@raftd/client';

export interface HoldersTask {
  readonly addresses: readonly string[];
  readonly name: string;
  /** The number of candidates. One holds the lock, and the others wait. Each has its own lease. */
  readonly count: number;
  readonly ttlMs: number;
}

/**
 * Running candidates for one lock. Disposing them stops the renewals, so that the leases expire.
 */
export interface Holders extends AsyncDisposable {
  metrics(): Promise<ClientMetrics>;
}

/** Starts candidates in a thread of their own, so that the load cannot delay their renewals. */
export async function startHolders(task: HoldersTask): Promise<Holders> {
  const worker = new Worker(new URL('holders-main.js', import.meta.url), { workerData: task });
  await once(worker, 'message');
  return {
    metrics: async () => {
      worker.postMessage('metrics');
      return ((await once(worker, 'message')) as [ClientMetrics])[0];
    },
    [Symbol.asyncDispose]: async () => void (await worker.terminate()),
  };
}
