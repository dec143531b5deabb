import type { Leadership, SuspectPolicy } from '@raftd/client';
import { Stopped } from '../call-log.js';
import { electionName } from '../names.js';
import type { ClientOperation } from '../operation.js';
import type { Worker } from '../worker.js';
import { work } from './work.js';

type Lead = Extract<ClientOperation, { readonly type: 'lead' }>;

/**
 * The values of the `onSuspect` option (what to do while renewals are not acknowledged). Each is
 * repeated according to how often it should be chosen.
 */
const POLICIES: readonly SuspectPolicy[] = [
  ...Array<SuspectPolicy>(6).fill('pause'),
  ...Array<SuspectPolicy>(3).fill('continue-fenced'),
  'abort',
];

/** Campaigns, works while leading, then resigns or abandons the leadership. */
export async function lead(worker: Worker, operation: Lead): Promise<void> {
  const { ttlMs, graceMs, waitMs } = operation;
  const election = worker.client.election(electionName(operation.election));
  const stop = new AbortController();
  const { signal } = stop;
  const won = await worker.callLog.other('campaign', () =>
    election.campaign({
      candidate: worker.name,
      ttlMs,
      graceMs,
      onSuspect: operation.careless ? 'continue-fenced' : drawPolicy(worker),
      metadata: { worker: worker.name },
      timeoutMs: waitMs,
      signal,
    }),
  );
  if (!won.ok) return;
  await work(worker, worker.hold(won.value), operation);
  if (operation.end === 'abandon' || !(await resign(worker, won.value))) {
    // Stop renewing without resigning, so that the lease expires.
    stop.abort(new Stopped('the worker abandoned the leadership'));
  }
}

export function drawPolicy(worker: Worker): SuspectPolicy {
  return worker.rng.pick(POLICIES);
}

async function resign(worker: Worker, leadership: Leadership): Promise<boolean> {
  const resigned = await worker.callLog.other('resign', () => leadership.resign());
  return resigned.ok;
}
