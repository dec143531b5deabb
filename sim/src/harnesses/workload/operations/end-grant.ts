import { electionName } from '../names.js';
import type { ClientOperation } from '../operation.js';
import type { Worker } from '../worker.js';
import { queryElection } from './query.js';

type EndGrant = Extract<ClientOperation, { readonly type: 'end-grant' }>;

/**
 * Ends the current holder's leadership or lock as an outside party would, by revoking its lease or
 * withdrawing its campaign.
 */
export async function endGrant(worker: Worker, operation: EndGrant): Promise<void> {
  const { client, callLog } = worker;
  const election = client.election(electionName(operation.election));
  const shown = await queryElection(worker, operation.election, { stale: false });
  const leader = shown.ok ? shown.value?.leader : undefined;
  if (leader === undefined) return;
  if (operation.by === 'revoke') {
    await callLog.other('lease-revoke', () => client.revokeLease(leader.lease));
  } else {
    await callLog.other('withdraw', () => election.withdraw(leader.lease, leader.holder));
  }
}
