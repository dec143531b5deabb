import { QueueMap } from '@raftd/queues';
import { assert } from '../assert.js';
import type { ClientCommand } from '../commands/commands.js';
import { capacityReached, emptyName, invalidArgument, refused } from '../commands/refusals.js';
import type { CommandResult } from '../commands/results.js';
import { endLeaseIfReleased } from '../leases/leases.js';
import { PRIORITY_MAX } from '../settings.js';
import { type Entry, revisionAfter } from '../state/entry.js';
import { reasonBytes } from '../state/sizes.js';
import type { Candidate, Election, Grant, State } from '../state/state.js';
import type { FencingToken, Settings } from '../types.js';
import { electionNamed } from './elections.js';
import { fencedBy } from './fences.js';
import { endGrant, hasRoomFor, markEnding, settleElections, touchElection } from './grants.js';

type CommandOf<T extends ClientCommand['type']> = Extract<ClientCommand, { type: T }>;

/**
 * The priority of the candidate to which an operator transfers the leadership. No candidate can
 * request one this high, so that candidate stays first in the queue.
 */
const TRANSFERRED = PRIORITY_MAX + 1;

/** The commands with which an operator overrides an election. The sender need not be a holder. */
export type InterventionCommand = CommandOf<
  'election-evict' | 'election-transfer' | 'election-pause' | 'election-resume'
>;

/** Applies an operator's evict, transfer, pause or resume command. */
export function onIntervention(
  state: State,
  entry: Entry,
  settings: Settings,
  command: InterventionCommand,
): CommandResult {
  const refusal = emptyName({ election: command.election });
  if (refusal !== undefined) return refused(refusal);
  switch (command.type) {
    case 'election-evict':
      return onEvict(state, entry, command);
    case 'election-transfer':
      return onTransfer(state, entry, command);
    case 'election-pause':
      return onPause(state, entry, settings, command);
    case 'election-resume':
      return onResume(state, entry, command);
  }
}

/** Evicts a holder, but only if it has the expected fencing token. */
function onEvict(state: State, entry: Entry, command: CommandOf<'election-evict'>): CommandResult {
  const { election: name, expectToken, reason } = command;
  const election = state.elections.get(name);
  const grant = grantOf(state, name, expectToken);
  if (election === undefined || grant === undefined) return refused(fencedBy(state, name));
  entry.intervention = { cause: 'evicted', reason, user: entry.user };
  return endByOperator(state, entry, election, { grants: [grant], now: command.now });
}

function grantOf(state: State, election: string, token: FencingToken): Grant | undefined {
  const grant = state.grants.get(token);
  return grant?.leader.election === election ? grant : undefined;
}

/**
 * Moves the chosen candidate to the front of the queue and evicts the holder whose token is
 * `expectToken`. Without `expectToken`, it evicts all holders if the candidate wants exclusive
 * access, and only the oldest holder if the candidate wants shared access.
 */
function onTransfer(
  state: State,
  entry: Entry,
  command: CommandOf<'election-transfer'>,
): CommandResult {
  const { election: name, to, expectToken, reason } = command;
  const election = state.elections.get(name);
  const expected = expectToken === undefined ? undefined : grantOf(state, name, expectToken);
  if (expectToken !== undefined && expected === undefined) return refused(fencedBy(state, name));
  const [chosen, another] = election === undefined ? [] : candidatesNamed(election, to);
  if (election === undefined || chosen === undefined) {
    return refused({ code: 'CANDIDATE_NOT_FOUND', election: name, candidate: to });
  }
  if (another !== undefined) {
    return refused(invalidArgument('to', 'names several candidates: say which by its campaign id'));
  }
  entry.intervention = { cause: 'transferred', reason, user: entry.user };
  const others = Array.from(election.queue).filter(([id]) => id !== chosen.campaignId);
  const first = { ...chosen, priority: TRANSFERRED };
  state.elections.edit(election).queue = new QueueMap([[chosen.campaignId, first], ...others]);
  // If the election has room for another holder, only the queue order was blocking the candidate,
  // so let it win in this log entry.
  if (hasRoomFor(election, chosen)) touchElection(entry, election);
  const holders = Array.from(election.grants.values());
  const blockers = chosen.shared ? holders.slice(0, 1) : holders;
  const grants = expected === undefined ? blockers : [expected];
  return endByOperator(state, entry, election, { grants, now: command.now });
}

/**
 * Finds queued candidates by campaign id or by name. Several can have the same name, for example
 * when a process restarts while its old campaign is still queued.
 */
function candidatesNamed(election: Election, to: string): readonly Candidate[] {
  const waiting = Array.from(election.queue.values());
  const exact = waiting.find(({ campaignId }) => campaignId === to);
  return exact === undefined ? waiting.filter(({ candidate }) => candidate === to) : [exact];
}

/**
 * Evicts all holders and stops promoting candidates. If the election is already paused, only
 * reports how much longer the evicted holders may keep working.
 */
function onPause(
  state: State,
  entry: Entry,
  settings: Settings,
  command: CommandOf<'election-pause'>,
): CommandResult {
  const { election: name, reason } = command;
  const election = electionNamed(state, settings, name);
  if (election === undefined) return refused(capacityReached('electionsMax', settings));
  if (election.pause === undefined) {
    markPaused(state, entry, election, reason);
    entry.intervention = { cause: 'paused', reason, user: entry.user };
  }
  const grants = Array.from(election.grants.values());
  return endByOperator(state, entry, election, { grants, now: false });
}

/** Stops the promotion of candidates, in an election that is not paused. */
export function markPaused(
  state: State,
  entry: Entry,
  election: Election,
  reason: CommandOf<'election-pause'>['reason'],
  sinceWallMs: number = entry.timeMs + state.wallOffsetMs,
): void {
  const pause = { reason, sinceMs: entry.timeMs, sinceWallMs };
  state.elections.edit(election).pause = pause;
  state.elections.addBytes(election, reasonBytes(pause));
}

/**
 * Resumes a paused election. The next candidate is promoted now, or once the previous holder has
 * been removed.
 */
function onResume(
  state: State,
  entry: Entry,
  command: CommandOf<'election-resume'>,
): CommandResult {
  const election = state.elections.get(command.election);
  if (election?.pause !== undefined) {
    entry.intervention = { cause: 'resumed', reason: command.reason, user: entry.user };
    state.elections.addBytes(election, -reasonBytes(election.pause));
    state.elections.edit(election).pause = undefined;
    touchElection(entry, election);
  }
  return intervened(state, entry, { waitMs: 0, overlapMs: 0 });
}

/**
 * Evicts holders for an operator command. An evicted holder may keep working until it resigns or
 * its lease reaches its current expiry time, so the successor waits until then. If `now` is true,
 * the holders are removed at once and may still be working when their successors start.
 */
function endByOperator(
  state: State,
  entry: Entry,
  election: Election,
  { grants, now }: { readonly grants: readonly Grant[]; readonly now: boolean },
): CommandResult {
  if (grants.length === 0 && entry.intervention !== undefined) touchElection(entry, election);
  let waitMs = 0;
  let overlapMs = 0;
  for (const grant of grants) {
    const endsAtMs = grant.ending?.endsAtMs ?? leaseEndOf(state, grant);
    const leftMs = Math.max(0, endsAtMs - entry.timeMs);
    if (leftMs > 0 && !now) {
      waitMs = Math.max(waitMs, leftMs);
      markEnding(state, entry, election, grant, { endsAtMs, reason: 'user' });
      continue;
    }
    overlapMs = Math.max(overlapMs, leftMs - election.settings.lockDelayMs);
    endGrant(state, entry, election, grant, { reason: 'user', released: false });
    endLeaseIfReleased(state, entry, grant.leader.lease);
  }
  return intervened(state, entry, { waitMs, overlapMs });
}

function leaseEndOf(state: State, { leader }: Grant): number {
  const lease = state.leases.get(leader.lease);
  assert(lease !== undefined, 'holder has no lease');
  return lease.expiresAtMs;
}

function intervened(
  state: State,
  entry: Entry,
  left: { readonly waitMs: number; readonly overlapMs: number },
): CommandResult {
  // Promote candidates before building the reply, because a promotion can raise the revision.
  settleElections(state, entry);
  return { type: 'intervention', revision: revisionAfter(state, entry), ...left };
}
