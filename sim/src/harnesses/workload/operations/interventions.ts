import type { Election } from '@raftd/client';
import type { ClientOperation } from '../../storm/plan.js';
import { electionName, resourceName } from '../names.js';
import { EMPTY_ANSWER, type Worker } from '../worker.js';
import { queryElection } from './queries.js';

type Intervene = Extract<ClientOperation, { readonly type: 'intervene' }>;
type Resume = Extract<ClientOperation, { readonly type: 'resume-election' }>;

/** How long the simulated operator waits between querying an election and sending a command. */
const THINKING_MS: readonly [low: number, high: number] = [0, 2_000];

/** Runs an operator command on an election. */
export async function intervene(worker: Worker, operation: Intervene): Promise<void> {
  const { callLog, client } = worker;
  const election = client.election(electionName(operation.election));
  switch (operation.by) {
    case 'pause':
      await callLog.other('pause', () => election.pause({ reason: 'an incident' }));
      await worker.sleep(operation.forMs);
      return resume(worker, election);
    case 'lock-delay':
      await callLog.other('configure', () => election.configure({ lockDelayMs: operation.forMs }));
      return;
    case 'permits':
      await callLog.other('configure', () => election.configure({ permits: operation.permits }));
      return;
    case 'evict':
    case 'transfer':
      return end(worker, election, operation);
  }
}

/**
 * Resumes a paused election. The liveness phase also uses this, in case the client that paused it
 * was killed.
 */
export function resumeElection(worker: Worker, operation: Resume): Promise<void> {
  return resume(worker, worker.client.election(electionName(operation.election)));
}

/** Resumes an election and retries until that succeeds, because a paused election has no leader. */
async function resume(worker: Worker, election: Election): Promise<void> {
  for (;;) {
    const resumed = await worker.callLog.other('resume', () => election.resume());
    if (resumed.ok) return;
    await worker.sleep(worker.rng.between(50, 500));
  }
}

/**
 * Reads who holds the election, then evicts that holder or transfers its grant to the last
 * candidate in the queue.
 */
async function end(worker: Worker, election: Election, operation: Intervene): Promise<void> {
  const shown = await queryElection(worker, operation.election, { stale: false });
  const record = shown.ok ? shown.value : undefined;
  const expectToken = record?.holders[0]?.token;
  if (record === undefined || expectToken === undefined) return;
  // The holder may change during this delay.
  if (worker.rng.percent(50)) await worker.sleep(worker.rng.between(...THINKING_MS));
  const how = { expectToken, now: operation.now, reason: 'an operator wants it so' };
  if (operation.by === 'evict') {
    await worker.callLog.other('evict', () => election.evict(how));
    return;
  }
  const to = record.queue.at(-1)?.campaignId;
  if (to === undefined) return;
  await worker.callLog.other('transfer', () => election.transfer({ ...how, to }));
}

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
    () => EMPTY_ANSWER,
  );
}

async function currentToken(worker: Worker, election: number): Promise<bigint | undefined> {
  const shown = await queryElection(worker, election, { stale: false });
  return shown.ok ? shown.value?.leader?.token : undefined;
}
