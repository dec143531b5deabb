import { QueueMap } from '@raftd/queues';
import type { ClientCommand } from '../commands/commands.js';
import { emptyName, refused } from '../commands/refusals.js';
import type { CommandResult } from '../commands/results.js';
import { type Entry, revisionAfter } from '../state/entry.js';
import type { Candidate, Election, Lease, State } from '../state/state.js';
import type { SessionId, Settings } from '../types.js';
import { addCampaignId, addCandidate, campaignState, idRefusal } from './elections.js';
import { fencedBy } from './fences.js';
import { endGrant, activeGrant, settleElections } from './grants.js';

/**
 * Lets a holder take its leadership or lock again with a new campaign id, lease and token, without
 * waiting in the queue. A client asks for this after it stopped its work because its renewals went
 * unanswered. Only the session that created the holder's lease may ask, because only that client
 * knows that the work has stopped.
 */
export function onReclaim(
  state: State,
  entry: Entry,
  settings: Settings,
  session: SessionId,
  command: Extract<ClientCommand, { type: 'reclaim' }>,
): CommandResult {
  const { election: name, campaignId, token } = command;
  const refusal = emptyName({ election: name, campaignId });
  if (refusal !== undefined) return refused(refusal);
  const lease = state.leases.get(command.lease);
  // Refuse the command if its lease is past the expiry time. Otherwise, the election would skip the
  // new campaign and promote another candidate.
  if (lease === undefined || lease.expiresAtMs <= entry.timeMs) {
    return refused({ code: 'LEASE_NOT_FOUND', lease: command.lease });
  }
  const election = state.elections.get(name);
  const grant = activeGrant(state, name, token);
  const owner = grant && state.leases.get(grant.leader.lease)?.owner;
  if (election === undefined || grant === undefined || owner !== session) {
    return refused(fencedBy(state, name));
  }
  const { candidate, metadata, shared } = grant.leader;
  if (shared) return refused({ code: 'NOT_EXCLUSIVE', election: name });
  const isTaken = idRefusal(state, settings, lease, command);
  if (isTaken !== undefined) return refused(isTaken);
  endGrant(state, entry, election, grant, { reason: 'user', released: true });
  const asked = { campaignId, candidate, metadata, lease: lease.id, shared, priority: 0 };
  enqueueFirst(state, election, lease, asked);
  settleElections(state, entry);
  const campaign = campaignState(election, campaignId);
  return { type: 'campaign', revision: revisionAfter(state, entry), state: campaign };
}

function enqueueFirst(state: State, election: Election, lease: Lease, candidate: Candidate): void {
  const { campaignId } = candidate;
  const others = Array.from(election.queue);
  addCandidate(state, election, candidate);
  state.elections.edit(election).queue = new QueueMap([[campaignId, candidate], ...others]);
  addCampaignId(state, lease, campaignId);
  state.leases.edit(lease).campaigns.set(campaignId, election.name);
}
