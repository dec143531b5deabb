import type { ClientOperation } from '../operation.js';
import type { Worker } from '../worker.js';
import { callOptions } from './call-options.js';
import { queryElection, queryElections, queryLease, queryLeases } from './query.js';
import { visit } from './visit.js';

type ShowElection = Extract<ClientOperation, { readonly type: 'show-election' }>;

/** The percentage of queries that are sent as stale (not linearizable) reads. */
const STALE_PERCENT = 15;

/** Queries one election, or sometimes other election or lease state. */
export async function showElection(worker: Worker, operation: ShowElection): Promise<void> {
  const { client, callLog, rng } = worker;
  const drawn = Math.floor(rng.next() * 10);
  const stale = rng.percent(STALE_PERCENT);
  switch (drawn) {
    case 0:
      await queryElections(worker, { ...callOptions(worker), stale });
      return;
    case 1: {
      const listed = await queryLeases(worker, { stale });
      const lease = listed.ok ? listed.value.leases[0]?.lease : undefined;
      if (lease !== undefined) await queryLease(worker, lease, { stale });
      return;
    }
    case 2:
      await callLog.other('status', () => client.status({ timeoutMs: 1_000 }));
      return;
    case 3:
      return visit(worker);
    default:
      await queryElection(worker, operation.election, { ...callOptions(worker), stale });
  }
}
