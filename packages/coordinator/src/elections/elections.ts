import { QueueMap } from '@raftd/queues';
import type { CampaignName, ClientCommand, SystemCommand } from '../commands/commands.js';
import { capacityReached, emptyName, outOfRange, refused } from '../commands/refusals.js';
import type { CampaignState, CommandResult, Refusal } from '../commands/results.js';
import { endLeaseIfReleased } from '../leases/leases.js';
import { CROWDED_REMOVAL_FROM_LEVEL, EARLY_REMOVAL_FROM_LEVEL } from '../replay-levels.js';
import {
  DEFAULT_ELECTION,
  ELECTION_VACANT_CROWDED_MS,
  ELECTION_VACANT_MS,
  PRIORITY_MAX,
} from '../settings.js';
import { type Entry, revisionAfter } from '../state/entry.js';
import { ownBytes } from '../state/own-bytes.js';
import { campaignBytes, OVERHEAD_BYTES } from '../state/sizes.js';
import type { Candidate, Election, Grant, Lease, State } from '../state/state.js';
import type { CampaignId, SessionId, Settings } from '../types.js';
import { endGrant, leaveQueue, markEnding, settleElections, touchElection } from './grants.js';
import { forgetHistory } from './history.js';

type Campaign = Extract<ClientCommand, { type: 'campaign' | 'acquire' }>;
type Withdrawn = Extract<CommandResult, { type: 'withdraw' }>;

/**
 * Adds a candidate to the election's queue and replies without waiting for it to win. Idempotent
 * per campaign id. Another campaign id on the same lease is a separate candidate.
 */
export function onCampaign(
  state: State,
  entry: Entry,
  settings: Settings,
  command: Campaign,
): CommandResult {
  const { election: name, campaignId, priority } = command;
  const refusal =
    emptyName({ election: name, campaignId }) ??
    outOfRange('priority', priority, PRIORITY_MAX) ??
    outOfRange('permits', command.permits ?? 0, Number.MAX_SAFE_INTEGER);
  if (refusal !== undefined) return refused(refusal);
  const lease = state.leases.get(command.lease);
  if (lease === undefined) return refused({ code: 'LEASE_NOT_FOUND', lease: command.lease });
  if (lease.campaigns.get(campaignId) !== name) {
    const refusal = campaignRefusal(state, settings, lease, command);
    if (refusal !== undefined) return refused(refusal);
    enqueue(state, entry, lease, command);
  }
  const campaign = campaignState(state.elections.get(name), campaignId);
  return { type: 'campaign', revision: revisionAfter(state, entry), state: campaign };
}

/** Returns a refusal if this campaign id may not be used on this lease. */
export function idRefusal(
  state: State,
  settings: Settings,
  lease: Lease,
  { election: name, campaignId }: Pick<Campaign, 'election' | 'campaignId'>,
): Refusal | undefined {
  const election = state.elections.get(name);
  const isTaken = election !== undefined && hasCampaign(election, campaignId);
  if (isTaken || lease.campaigns.has(campaignId)) return { code: 'CAMPAIGN_EXISTS', campaignId };
  if (lease.campaignIds.has(campaignId)) return { code: 'CAMPAIGN_WITHDRAWN', campaignId };
  if (lease.ending) return { code: 'LEASE_ENDING', lease: lease.id };
  if (lease.campaignIds.size < settings.withdrawalsPerLeaseMax) return undefined;
  return capacityReached('withdrawalsPerLeaseMax', settings);
}

function campaignRefusal(
  state: State,
  settings: Settings,
  lease: Lease,
  command: Campaign,
): Refusal | undefined {
  const refusal = idRefusal(state, settings, lease, command);
  if (refusal !== undefined) return refusal;
  const election = state.elections.get(command.election);
  if (election === undefined) {
    const isFull = state.elections.size >= settings.electionsMax;
    return isFull ? capacityReached('electionsMax', settings) : undefined;
  }
  // Count all holders but the first as candidates, so that the limit also bounds shared holders.
  const candidates = election.queue.size + Math.max(0, election.grants.size - 1);
  const isFull = candidates >= settings.candidatesPerElectionMax;
  return isFull ? capacityReached('candidatesPerElectionMax', settings) : undefined;
}

function enqueue(state: State, entry: Entry, lease: Lease, command: Campaign): void {
  const { campaignId, candidate, shared, priority } = command;
  const metadata = ownBytes(command.metadata);
  const election = state.elections.get(command.election) ?? createElection(state, command.election);
  const asked = { campaignId, candidate, metadata, lease: lease.id, shared, priority };
  if (shared) adoptPermits(state, election, command.permits);
  addCandidate(state, election, asked);
  if (priority > 0) orderByPriority(state, election, asked);
  addCampaignId(state, lease, campaignId);
  state.leases.edit(lease).campaigns.set(campaignId, election.name);
  touchElection(entry, election);
  settleElections(state, entry);
  if (election.queue.has(campaignId)) {
    entry.events.push({ type: 'queued', election: election.name, campaignId, candidate });
  }
}

/**
 * Stores a shared candidate's permits if the election has none. A candidate that sends no permits
 * relies on the stored ones, and could not store them again if the election were removed. Once such
 * a candidate has campaigned, the permits are therefore kept as if an operator had set them.
 */
function adoptPermits(state: State, election: Election, permits: number | undefined): void {
  const { settings, permitsFrom } = election;
  const draft = state.elections.edit(election);
  if (permits === undefined) {
    if (permitsFrom === 'semaphore') draft.permitsFrom = 'operator';
  } else if (permitsFrom === undefined && settings.permits === 0) {
    draft.settings = { ...settings, permits };
    draft.permitsFrom = 'semaphore';
  }
}

/** Gets or creates an election. Returns undefined if `electionsMax` is reached. */
export function electionNamed(
  state: State,
  settings: Settings,
  name: string,
): Election | undefined {
  const known = state.elections.get(name);
  if (known !== undefined) return known;
  return state.elections.size < settings.electionsMax ? createElection(state, name) : undefined;
}

/** Adds an empty election to the state. The caller checks `electionsMax`. */
export function createElection(state: State, name: string): Election {
  const election: Election = {
    name,
    grants: new QueueMap(),
    queue: new QueueMap(),
    settings: DEFAULT_ELECTION,
    permitsFrom: undefined,
    delayedSinceMs: undefined,
    vacantSinceMs: undefined,
    pause: undefined,
    refusedWrites: 0,
    handOvers: [],
    bytes: 0,
    savedAt: 0,
    goneAt: 0,
    previous: undefined,
    next: undefined,
    dueAtMs: 0,
    heapPosition: -1,
  };
  state.elections.insert(name, election);
  state.electionNames.set(name, election);
  return election;
}

/** Appends a candidate to the queue. */
export function addCandidate(state: State, election: Election, candidate: Candidate): void {
  state.elections.edit(election).queue.set(candidate.campaignId, candidate);
  state.elections.addBytes(election, campaignBytes(candidate));
}

/** Moves lower-priority candidates behind the new one, keeping their order. */
function orderByPriority(state: State, election: Election, { priority }: Candidate): void {
  const { queue } = state.elections.edit(election);
  for (const other of Array.from(queue.values())) {
    if (other.priority >= priority) continue;
    queue.delete(other.campaignId);
    queue.set(other.campaignId, other);
  }
}

/** Records the campaign id on the lease, so that the id cannot be used on that lease again. */
export function addCampaignId(state: State, lease: Lease, campaignId: CampaignId): void {
  const { campaignIds } = state.leases.edit(lease);
  if (campaignIds.has(campaignId)) return;
  campaignIds.add(campaignId);
  state.leases.addBytes(lease, OVERHEAD_BYTES);
}

/**
 * Withdraws a campaign, whether it is waiting or has won. The lease remembers the campaign id, so
 * that a delayed request to start that campaign is rejected (K-050).
 */
export function onWithdraw(
  state: State,
  entry: Entry,
  settings: Settings,
  session: SessionId,
  command: CampaignName,
): Withdrawn {
  const { election: name, campaignId } = command;
  const lease = state.leases.get(command.lease);
  const election = state.elections.get(name);
  if (lease?.campaigns.get(campaignId) !== name || election === undefined) {
    if (lease !== undefined) rememberWithdrawal(state, settings, lease, campaignId);
    return withdrawn(state, entry, 'not-found', 0);
  }
  const grant = election.grants.get(campaignId);
  if (grant !== undefined) return withdrawGrant(state, entry, session, { lease, election, grant });
  leaveQueue(state, entry, election, campaignId, 'user');
  return withdrawn(state, entry, 'removed', 0);
}

/**
 * Removes the holder immediately if the request comes from the session that created its lease. If
 * it comes from another session, the holder gets until its lease's expiry time to stop working.
 */
function withdrawGrant(
  state: State,
  entry: Entry,
  session: SessionId,
  held: { readonly lease: Lease; readonly election: Election; readonly grant: Grant },
): Withdrawn {
  const { lease, election, grant } = held;
  const endsAtMs = grant.ending?.endsAtMs ?? lease.expiresAtMs;
  if (session !== lease.owner && endsAtMs > entry.timeMs) {
    markEnding(state, entry, election, grant, { endsAtMs, reason: 'user' });
    return withdrawn(state, entry, 'ending', endsAtMs - entry.timeMs);
  }
  endGrant(state, entry, election, grant, { reason: 'user', released: session === lease.owner });
  endLeaseIfReleased(state, entry, lease.id);
  return withdrawn(state, entry, 'resigned', 0);
}

/**
 * Records a withdrawn campaign id on the lease, so that a later campaign with that id is rejected.
 * Records nothing once the lease has `withdrawalsPerLeaseMax` ids, because it then rejects all new
 * campaigns anyway.
 */
function rememberWithdrawal(
  state: State,
  settings: Settings,
  lease: Lease,
  campaignId: CampaignId,
): void {
  if (lease.campaignIds.size >= settings.withdrawalsPerLeaseMax) return;
  addCampaignId(state, lease, campaignId);
}

function withdrawn(
  state: State,
  entry: Entry,
  outcome: 'not-found' | 'removed' | 'resigned' | 'ending',
  waitMs: number,
): Withdrawn {
  return { type: 'withdraw', revision: revisionAfter(state, entry), outcome, waitMs };
}

/** Removes evicted holders once the time allowed for them to stop has passed. Idempotent. */
export function onEndGrants(
  state: State,
  entry: Entry,
  command: Extract<SystemCommand, { type: 'end-grants' }>,
): void {
  for (const { election: name, token } of command.grants) {
    const election = state.elections.get(name);
    const grant = state.grants.get(token);
    if (election === undefined || grant?.ending === undefined) continue;
    if (grant.leader.election !== name || entry.timeMs < grant.ending.endsAtMs) continue;
    endGrant(state, entry, election, grant, { reason: grant.ending.reason, released: false });
    endLeaseIfReleased(state, entry, grant.leader.lease);
  }
}

/**
 * Marks the listed elections as changed. `settleElections` then ends each lock delay (the wait
 * after a holder fails) that has elapsed, and promotes the next candidates.
 */
export function onEndLockDelays(
  state: State,
  entry: Entry,
  command: Extract<SystemCommand, { type: 'end-lock-delays' }>,
): void {
  for (const name of command.elections) {
    const election = state.elections.get(name);
    if (election !== undefined) touchElection(entry, election);
  }
}

/** Removes the elections that, at the entry's time, have been vacant for long enough. */
export function onRemoveElections(
  state: State,
  entry: Entry,
  command: Extract<SystemCommand, { type: 'remove-elections' }>,
): void {
  removeVacant(state, entry, command.elections, removedAfterMs(state));
}

/** Removes those of the named elections that have been unused for at least `vacantMs`. */
export function removeVacant(
  state: State,
  entry: Entry,
  names: readonly string[],
  vacantMs: number,
): void {
  for (const name of names) {
    const election = state.elections.get(name);
    if (election?.vacantSinceMs === undefined) continue;
    if (entry.timeMs < election.vacantSinceMs + vacantMs) continue;
    forgetHistory(state, election);
    state.elections.delete(name);
    state.electionNames.delete(name);
    state.deadlines.elections.clear(election);
  }
}

/** How long an election that is not in use (see `isInUse`) is kept before it is removed. */
export function removedAfterMs({ elections, settings, featureLevel }: State): number {
  const isCrowded = settings !== undefined && elections.size > settings.electionsMax / 2;
  const isNearlyFull = isCrowded && elections.size > (settings.electionsMax * 3) / 4;
  if (isNearlyFull && featureLevel >= EARLY_REMOVAL_FROM_LEVEL) return 0;
  const isSooner = isCrowded && featureLevel >= CROWDED_REMOVAL_FROM_LEVEL;
  return isSooner ? ELECTION_VACANT_CROWDED_MS : ELECTION_VACANT_MS;
}

/** Returns whether the campaign has won, is queued (with its position) or is unknown. */
export function campaignState(
  election: Election | undefined,
  campaignId: CampaignId,
): CampaignState {
  if (election === undefined) return { state: 'absent' };
  const grant = election.grants.get(campaignId);
  if (grant !== undefined) return { state: 'granted', leader: grant.leader };
  if (!election.queue.has(campaignId)) return { state: 'absent' };
  let position = 1;
  for (const id of election.queue.keys()) {
    if (id === campaignId) break;
    position += 1;
  }
  return { state: 'queued', position };
}

function hasCampaign(election: Election, campaignId: CampaignId): boolean {
  return election.queue.has(campaignId) || election.grants.has(campaignId);
}
