import { NOTHING } from '../call-log.js';
import { electionName, resourceName } from '../names.js';
import type { ClientOperation } from '../operation.js';
import type { Worker } from '../worker.js';
import { queryElection } from './query.js';

type FenceAdvance = Extract<ClientOperation, { readonly type: 'fence-advance' }>;

/**
 * Raises the highest token recorded for a resource to this client's fencing token, or to the
 * current leader's token if this client does not hold the election.
 */
export async function fenceAdvance(worker: Worker, operation: FenceAdvance): Promise<void> {
  const { client, callLog } = worker;
  const name = electionName(operation.election);
  const own = worker.holdings.find(({ leadership }) => leadership.election === name);
  const token = own?.leadership.token ?? (await currentToken(worker, operation.election));
  if (token === undefined) return;
  const resource = resourceName(operation.resource);
  await callLog.record(
    () => ({ type: 'fence-advance', resource, guarded: { election: name, token } }),
    () => client.fenceAdvance(resource, name, token),
    () => NOTHING,
  );
}

async function currentToken(worker: Worker, election: number): Promise<bigint | undefined> {
  const shown = await queryElection(worker, election, { stale: false });
  return shown.ok ? shown.value?.leader?.token : undefined;
}
