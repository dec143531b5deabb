import type { Configuration, NodeId } from '@raftd/raft';

// Independent of Raft's own quorum functions, which these check.

/** The voter sets. A joint configuration has two, and needs a majority of each (§4.3). */
export type Halves = readonly (readonly NodeId[])[];

/** A configuration never changes, and is asked for its halves at every commit. */
const KNOWN = new WeakMap<Configuration, Halves>();

export function halvesOf(configuration: Configuration): Halves {
  const known = KNOWN.get(configuration);
  if (known !== undefined) return known;
  const { members } = configuration;
  const votersWith = (role: 'joining' | 'leaving'): readonly NodeId[] =>
    members.filter((one) => one.role === 'voter' || one.role === role).map(({ id }) => id);
  const halves = isJoint(configuration)
    ? [votersWith('leaving'), votersWith('joining')]
    : [votersWith('leaving')];
  KNOWN.set(configuration, halves);
  return halves;
}

export function isJoint({ members }: Configuration): boolean {
  return members.some(({ role }) => role === 'joining' || role === 'leaving');
}

export function isVoterOf(configuration: Configuration, id: NodeId): boolean {
  return halvesOf(configuration).some((half) => half.includes(id));
}

/** More than half of each half. */
export function isQuorumOf(configuration: Configuration, has: (id: NodeId) => boolean): boolean {
  return halvesOf(configuration).every((half) => half.filter(has).length * 2 > half.length);
}

/** Whether any quorum of one shares a voter with any quorum of the other (§4.1). */
export function alwaysMeet(one: Configuration, other: Configuration): boolean {
  const voters = [...new Set([...halvesOf(one), ...halvesOf(other)].flat())];
  // Each way to give every voter to one of the two sides; clusters are small.
  for (let sides = 0; sides < 2 ** voters.length; sides += 1) {
    const isHere = (id: NodeId): boolean => ((sides >> voters.indexOf(id)) & 1) === 1;
    if (isQuorumOf(one, isHere) && isQuorumOf(other, (id) => !isHere(id))) return false;
  }
  return true;
}
