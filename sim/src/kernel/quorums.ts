import type { Configuration, NodeId } from '@raftd/raft';

// These functions are used to check the Raft package's quorum code, so they must not call it.

/** The voter sets. A joint configuration has two, and needs a majority of each (§4.3). */
export type VoterSets = readonly (readonly NodeId[])[];

/** Caches the voter sets, which every commit check needs. Configurations are immutable. */
const KNOWN = new WeakMap<Configuration, VoterSets>();

export function voterSetsOf(configuration: Configuration): VoterSets {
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

/** Whether the node is in either voter set of the configuration. */
export function isVoterOf(configuration: Configuration, id: NodeId): boolean {
  return voterSetsOf(configuration).some((half) => half.includes(id));
}

/** Whether `has` is true for a majority of each voter set. */
export function isQuorumOf(configuration: Configuration, has: (id: NodeId) => boolean): boolean {
  return voterSetsOf(configuration).every((half) => half.filter(has).length * 2 > half.length);
}

/** Whether every quorum of `one` intersects every quorum of `other` (§4.1). */
export function quorumsAlwaysIntersect(one: Configuration, other: Configuration): boolean {
  const voters = [...new Set([...voterSetsOf(one), ...voterSetsOf(other)].flat())];
  // Try every split of the voters into two sides. Clusters are small enough for that.
  for (let sides = 0; sides < 2 ** voters.length; sides += 1) {
    const isHere = (id: NodeId): boolean => ((sides >> voters.indexOf(id)) & 1) === 1;
    if (isQuorumOf(one, isHere) && isQuorumOf(other, (id) => !isHere(id))) return false;
  }
  return true;
}
