import type { ClientOperation } from './operation.js';
import { acquire } from './operations/acquire.js';
import { endGrant } from './operations/end-grant.js';
import { fenceAdvance } from './operations/fence-advance.js';
import { intervene, resumeElection } from './operations/intervene.js';
import { lead } from './operations/lead.js';
import { observe } from './operations/observe.js';
import { putLeased } from './operations/put-leased.js';
import { range } from './operations/range.js';
import { get, getLeased } from './operations/read.js';
import { runElection } from './operations/run-election.js';
import { showElection } from './operations/show-election.js';
import { compareAndPut, transact } from './operations/transact.js';
import { unbind } from './operations/unbind.js';
import { watch } from './operations/watch.js';
import { deleteKey, deleteRange, put } from './operations/write.js';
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
