import type { ClientOperation } from '../storm/plan.js';
import { acquire, acquireAll, lead, runElection } from './operations/leadership.js';
import {
  deny,
  enableUsers,
  etcdTransact,
  fill,
  holdNamedLease,
  readPastRevision,
  upload,
} from './operations/features.js';
import { endGrant, fenceAdvance, intervene, resumeElection } from './operations/interventions.js';
import { observe, watch } from './operations/subscriptions.js';
import { putLeased, unbind } from './operations/leased-keys.js';
import { deleteKey, deleteRange, get, getLeased, put, range } from './operations/keys.js';
import { showElection } from './operations/queries.js';
import { compareAndPut, transact } from './operations/transactions.js';
import type { Worker } from './worker.js';

/** Runs one operation with the real client library, and resolves when it has finished. */
export function operate(worker: Worker, operation: ClientOperation): Promise<unknown> {
  switch (operation.type) {
    case 'get':
      return get(worker, operation);
    case 'get-leased':
      return getLeased(worker, operation);
    case 'put':
      return put(worker, operation);
    case 'delete':
      return deleteKey(worker, operation);
    case 'compare-and-put':
      return compareAndPut(worker, operation);
    case 'transact':
      return transact(worker, operation);
    case 'etcd-transact':
      return etcdTransact(worker, operation);
    case 'read-past':
      return readPastRevision(worker, operation);
    case 'hold-named':
      return holdNamedLease(worker, operation);
    case 'fill':
      return fill(worker, operation);
    case 'upload':
      return upload(worker, operation);
    case 'enable-users':
      return enableUsers(worker, operation);
    case 'deny':
      return deny(worker, operation);
    case 'range':
      return range(worker);
    case 'delete-range':
      return deleteRange(worker, operation);
    case 'put-leased':
      return putLeased(worker, operation);
    case 'unbind':
      return unbind(worker, operation);
    case 'lead':
      return lead(worker, operation);
    case 'run':
      return runElection(worker, operation);
    case 'acquire':
      return acquire(worker, operation);
    case 'acquire-all':
      return acquireAll(worker, operation);
    case 'intervene':
      return intervene(worker, operation);
    case 'resume-election':
      return resumeElection(worker, operation);
    case 'show-election':
      return showElection(worker, operation);
    case 'observe':
      return observe(worker, operation);
    case 'watch':
      return watch(worker, operation);
    case 'end-grant':
      return endGrant(worker, operation);
    case 'fence-advance':
      return fenceAdvance(worker, operation);
  }
}
