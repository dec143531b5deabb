import type { HeldLock } from '@raftd/client';
import { Stopped } from '../call-log.js';
import { electionName } from '../names.js';
import type { ClientOperation } from '../operation.js';
import type { Worker } from '../worker.js';
import { drawPolicy } from './lead.js';
import { work } from './work.js';

type Acquire = Extract<ClientOperation, { readonly type: 'acquire' }>;

/** Acquires a lock or permit, works while holding it, and releases it. */
export async function acquire(worker: Worker, operation: Acquire): Promise<void> {
  const stop = new AbortController();
  const acquired = await worker.callLog.other('acquire', () =>
    askFor(worker, operation, stop.signal),
  );
  if (!acquired.ok) return;
  const held = acquired.value;
  // Shared holders must not write to the resource, which accepts only the highest token.
  const isAlone = operation.permits === undefined;
  const permits = operation.permits === 0 ? undefined : (operation.permits ?? 1);
  await work(worker, worker.hold(held, permits), { ...operation, resource: isAlone });
  const released = operation.end === 'release' && (await release(worker, held));
  if (!released) stop.abort(new Stopped('the worker abandoned the lock'));
}

function askFor(worker: Worker, operation: Acquire, signal: AbortSignal): Promise<HeldLock> {
  const { ttlMs, graceMs, waitMs, permits } = operation;
  const name = electionName(operation.election);
  const onSuspect = drawPolicy(worker);
  const options = { candidate: worker.name, ttlMs, graceMs, waitMs, onSuspect, signal };
  if (permits === undefined) return worker.client.lock(name).acquire(options);
  if (permits === 0) return worker.client.lock(name).acquire({ ...options, shared: true });
  return worker.client.semaphore(name, { permits }).acquire(options);
}

async function release(worker: Worker, held: HeldLock): Promise<boolean> {
  return (await worker.callLog.other('release', () => held.release())).ok;
}
