import type { Lease } from '@raftd/client';
import type { ClientOperation } from '../../storm/plan.js';
import { leasedKeyName, leasedKeysFrom } from '../names.js';
import type { Worker } from '../worker.js';
import { deleteBetween, deleteNamed, putNamed, recordPut } from './keys.js';
import { queryLease } from './queries.js';
import { recordTransaction } from './transactions.js';

/** The percentage of renewals that are followed by a lease query. */
const LOOK_PERCENT = 40;

type PutLeased = Extract<ClientOperation, { readonly type: 'put-leased' }>;

/** Puts a leased key, and renews the lease automatically or manually. */
export async function putLeased(worker: Worker, operation: PutLeased): Promise<void> {
  if (operation.end === 'revoke') await holdAndRevoke(worker, operation);
  else await renewByHand(worker, operation);
}

async function holdAndRevoke(worker: Worker, operation: PutLeased): Promise<void> {
  const { ttlMs, holdMs } = operation;
  const granted = await worker.callLog.other('lease', () => worker.client.lease({ ttlMs }));
  if (!granted.ok) return;
  const lease: Lease = granted.value;
  await put(worker, operation.key, lease.id);
  await worker.sleep(holdMs);
  await worker.callLog.other('lease-revoke', () => lease.revoke());
}

async function renewByHand(worker: Worker, operation: PutLeased): Promise<void> {
  const { client, callLog } = worker;
  const { ttlMs, holdMs } = operation;
  const granted = await callLog.other('lease-grant', () => client.grantLease({ ttlMs }));
  if (!granted.ok) return;
  const { id } = granted.value;
  await put(worker, operation.key, id);
  const endsMs = worker.nowMs() + holdMs;
  while (worker.nowMs() < endsMs && !worker.isWindingDown) {
    await worker.sleep(ttlMs / 3);
    const renewed = await callLog.other('lease-renew', () => client.renewLease(id));
    if (!renewed.ok && renewed.code === 'LEASE_NOT_FOUND') return;
    if (worker.rng.percent(LOOK_PERCENT)) await queryLease(worker, id, { stale: false });
  }
}

async function put(worker: Worker, key: number, lease: string): Promise<void> {
  const name = leasedKeyName(key);
  await recordPut(worker, { key: name, lease }, (value) =>
    worker.client.put(name, value, { lease }),
  );
}

type Unbind = Extract<ClientOperation, { readonly type: 'unbind' }>;

/** Detaches a key from its lease without ending the lease. */
export async function unbind(worker: Worker, { key, by }: Unbind): Promise<void> {
  const name = leasedKeyName(key);
  switch (by) {
    case 'put':
      await putNamed(worker, name);
      return;
    case 'delete':
      await deleteNamed(worker, name);
      return;
    case 'delete-range':
      await deleteBetween(worker, leasedKeysFrom(key));
      return;
    case 'transact':
      return recordTransaction(worker, { compares: [], reads: [name], writes: [name] });
  }
}
