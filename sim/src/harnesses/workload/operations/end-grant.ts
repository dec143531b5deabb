import { electionName } from '../names.js';
import type { ClientOperation } from '../operation.js';
import type { Worker } from '../worker.js';
import { queryElection } from './query.js';

type EndGrant = Extract<ClientOperation, { readonly type: 'end-grant' }>;

/** Ends the current grant as a non-owner. */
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
