import { assert } from './assert.js';
import type { Configuration, LogIndex, NodeId } from './types.js';

/** A configuration with its voter sets precomputed. */
export interface Membership {
  readonly configuration: Configuration;
  /** Index of the configuration entry, or 0 for the initial configuration. */
  readonly index: LogIndex;
  /** One voter set, or two during joint consensus. Each needs its own majority (§4.3). */
  readonly halves: readonly (readonly NodeId[])[];
  /** The members of all voter sets. */
  readonly voters: readonly NodeId[];
}

export function makeMembership(configuration: Configuration, index: LogIndex): Membership {
  const before = votersWhere(configuration, 'leaving');
  const isJoint = configuration.members.some(({ role }) => role === 'joining');
  const isLeaving = configuration.members.some(({ role }) => role === 'leaving');
  const halves = isJoint || isLeaving ? [before, votersWhere(configuration, 'joining')] : [before];
  return { configuration, index, halves, voters: [...new Set(halves.flat())] };
}

function votersWhere({ members }: Configuration, role: 'joining' | 'leaving'): readonly NodeId[] {
  const half = members.filter((member) => member.role === 'voter' || member.role === role);
  assert(half.length > 0, 'configuration has no voters');
  return half.map(({ id }) => id);
}
