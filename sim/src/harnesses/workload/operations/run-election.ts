import { Stopped } from '../call-log.js';
import { electionName } from '../names.js';
import type { ClientOperation } from '../operation.js';
import type { Worker } from '../worker.js';
import { drawPolicy } from './lead.js';
import { work } from './work.js';

type Run = Extract<ClientOperation, { readonly type: 'run' }>;

/** How long `election.run` may take beyond the planned `holdMs` before it is aborted. */
const PATIENCE_MS = 15_000;

/** Values for `stuckAfterMs`. With the short one, a slow callback's grant is left to expire. */
const STUCK_AFTER_MS: readonly number[] = [100, 30_000, 30_000, 30_000];

/** The percentage of workers that use `reclaim`. */
const RECLAIM_PERCENT = 50;

/** Calls `election.run` until the body finishes or the wait deadline passes. */
export async function runElection(worker: Worker, operation: Run): Promise<void> {
  const election = worker.client.election(electionName(operation.election));
  const stop = new AbortController();
  const cancel = worker.afterRest(operation.holdMs + PATIENCE_MS, () => {
    stop.abort(new Stopped('the operation timed out'));
  });
  const stuckAfterMs = worker.rng.pick(STUCK_AFTER_MS);
  const { ttlMs, graceMs } = operation;
  const onSuspect = drawPolicy(worker);
  const { signal } = stop;
  const candidate = worker.name;
  const reclaim = worker.rng.percent(RECLAIM_PERCENT);
  const options = { candidate, ttlMs, graceMs, onSuspect, stuckAfterMs, reclaim, signal };
  await worker.callLog.other('run', () =>
    election.run(options, (leadership) => work(worker, worker.hold(leadership), operation)),
  );
  cancel();
}
