import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

export interface HoldersTask {
  readonly addresses: readonly string[];
  readonly name: string;
  /** One candidate holds the lock, and the others wait. Each has its own lease. */
  readonly count: number;
  readonly ttlMs: number;
}

/** Disposing it stops the renewals, so that the leases expire. */
export interface Holders extends AsyncDisposable {
  readonly isLost: boolean;
}

/** Starts candidates in a thread of their own, so that the load cannot delay their renewals. */
export async function startHolders(task: HoldersTask): Promise<Holders> {
  const worker = new Worker(new URL('holders-main.js', import.meta.url), { workerData: task });
  const holders = {
    isLost: false,
    [Symbol.asyncDispose]: async () => void (await worker.terminate()),
  };
  await once(worker, 'message');
  worker.on('message', () => (holders.isLost = true));
  return holders;
}
