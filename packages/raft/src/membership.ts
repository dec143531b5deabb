import { assert } from './assert.js';
import type { RaftOptions } from './config.js';
import { decodeConfiguration } from './configuration-codec.js';
import { lastIndex, termAt } from './log.js';
import { makeMembership, type Membership } from './membership-state.js';
import { makeProgress, type PeerProgress } from './progress.js';
import { quorumSize, quorumValue } from './quorum.js';
import type { LeaderState, RaftState } from './state.js';
import {
  type Configuration,
  type Entry,
  type LogIndex,
  type LogPosition,
  NO_INDEX,
  NO_TERM,
  type NodeId,
} from './types.js';

export function configurationOf(voters: readonly NodeId[]): Configuration {
  const members = voters.map((id) => {
    return { id, incarnation: '', address: '', role: 'voter', replaces: undefined } as const;
  });
  return { members };
}

export function isJoint({ halves }: Membership): boolean {
  return halves.length > 1;
}

export function isVoter({ halves }: Membership, id: NodeId): boolean {
  return halves.some((half) => half.includes(id));
}

/**
 * Whether `ids` include a majority of the voters. During joint consensus, they must include a
 * majority of both the old and the new voters.
 */
export function isQuorum({ halves }: Membership, ids: readonly NodeId[]): boolean {
  return halves.every((half) => {
    const agreeing = half.filter((id) => ids.includes(id));
    return agreeing.length >= quorumSize(half.length);
  });
}

/** Whether this node is a voter. Both its node id and its data directory id must match. */
export function isSelfVoter(membership: Membership, { id, incarnation }: RaftOptions): boolean {
  const member = membership.configuration.members.find((one) => one.id === id);
  const isNamed = incarnation !== '' && member !== undefined && member.incarnation !== '';
  return isVoter(membership, id) && (!isNamed || member.incarnation === incarnation);
}

/**
 * Whether this node alone is a quorum. False during a joint change that replaces the only voter.
 */
export function isSingleVoter({ membership, options }: RaftState): boolean {
  const isAlone = membership.halves.every((half) => half.length === 1 && half[0] === options.id);
  return isAlone && isSelfVoter(membership, options);
}

export function otherVoters({ membership, options }: RaftState): readonly NodeId[] {
  const { members } = membership.configuration;
  const others = members.filter(({ id, role }) => role !== 'learner' && id !== options.id);
  return others.map(({ id }) => id);
}

/**
 * The highest value that a majority of every voter set has reached. The leader's value, `own`,
 * counts only in sets that include it.
 */
export function agreedValue(
  state: RaftState,
  role: LeaderState,
  own: number,
  valueOf: (progress: PeerProgress) => number,
): number {
  let agreed = Number.POSITIVE_INFINITY;
  for (const half of state.membership.halves) {
    const values: number[] = half.includes(state.options.id) ? [own] : [];
    for (const progress of role.progress) {
      if (half.includes(progress.id)) values.push(valueOf(progress));
    }
    agreed = Math.min(agreed, quorumValue(values));
  }
  return agreed;
}

/**
 * Voters may campaign. So may a node whose removal is uncommitted, because it may have to lead for
 * that entry to commit (§4.2.2).
 */
export function mayCampaign(state: RaftState): boolean {
  const { membership, supersededMemberships, commitIndex, options } = state;
  if (isSelfVoter(membership, options)) return true;
  const before = supersededMemberships.at(-1);
  return membership.index > commitIndex && before !== undefined && isSelfVoter(before, options);
}

/** Activates the configuration in `entry`. It applies once appended, not once committed (§4.1). */
export function adoptConfiguration(state: RaftState, entry: Entry): void {
  state.supersededMemberships.push(state.membership);
  state.membership = makeMembership(decodeConfiguration(entry.payload), entry.index);
  if (state.role.type === 'leader') trackMembers(state, state.role);
}

/** At startup, adopts the configuration entries that follow the snapshot. */
export function adoptConfigurations(state: RaftState, entries: readonly Entry[]): void {
  for (const entry of entries) {
    const isLater = entry.index > state.membership.index;
    if (entry.kind === 'configuration' && isLater) adoptConfiguration(state, entry);
  }
}

/** Reverts the configurations at and above `from` after a truncation. */
export function rollBackConfiguration(state: RaftState, from: LogIndex): void {
  while (state.membership.index >= from) {
    const before = state.supersededMemberships.pop();
    assert(before !== undefined, 'cannot roll back a committed configuration');
    state.membership = before;
  }
}

/** The membership in effect at `index`, which must not precede the log's base. */
export function membershipAt(state: RaftState, index: LogIndex): Membership {
  if (state.membership.index <= index) return state.membership;
  const found = state.supersededMemberships.findLast((one) => one.index <= index);
  assert(found !== undefined, 'no configuration at this index');
  return found;
}

/**
 * Returns the index and term of a configuration entry. If the entry is compacted, its term is
 * unknown, so the snapshot's term is returned as an upper bound.
 */
export function logPositionOf(
  { log, start }: Readonly<RaftState>,
  { index }: Membership,
): LogPosition {
  if (index === NO_INDEX) return { index, term: NO_TERM };
  return { index, term: termAt(log, index) ?? start?.snapshot.term ?? NO_TERM };
}

/** Drops configurations that were superseded at or before `index`. */
export function forgetConfigurations(state: RaftState, index: LogIndex): void {
  const inForce = membershipAt(state, index).index;
  const { supersededMemberships } = state;
  while ((supersededMemberships[0]?.index ?? inForce) < inForce) supersededMemberships.shift();
}

/**
 * Starts replicating to added members and stops for removed ones. A member with a new data
 * directory id (incarnation) has lost its data, so its progress is reset.
 */
function trackMembers(state: RaftState, role: LeaderState): void {
  const { members } = state.membership.configuration;
  const before = state.supersededMemberships.at(-1)?.configuration.members ?? [];
  // Start probing new members' logs at the last entry, which is the configuration entry that added
  // them.
  const next = lastIndex(state.log);
  const kept = role.progress.filter(({ id }) => {
    const member = members.find((one) => one.id === id);
    const known = before.find((one) => one.id === id);
    return member !== undefined && member.incarnation === known?.incarnation;
  });
  for (const { id } of members) {
    if (id === state.options.id || kept.some((one) => one.id === id)) continue;
    kept.push(makeProgress(id, next, state.nowMs));
  }
  role.progress.splice(0, role.progress.length, ...kept);
  // Drop the leader lease, which was based on the old voters. The next heartbeats renew it.
  role.leaseEndMs = undefined;
}
