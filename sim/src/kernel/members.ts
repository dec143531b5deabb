import type { Configuration, ConfigurationMember, NodeId } from '@raftd/raft';
import { halvesOf } from './quorums.js';

/** A member's new role. `gone` removes it. */
export interface MemberChange {
  readonly id: NodeId;
  readonly incarnation: string;
  readonly role: 'voter' | 'learner' | 'gone';
}

export function memberOf(
  { id, incarnation }: Omit<MemberChange, 'role'>,
  role: 'voter' | 'learner' = 'voter',
): ConfigurationMember {
  return { id, incarnation, address: '', role, replaces: undefined };
}

/**
 * Returns the members after a change, or undefined if it leaves no voter or combines a demotion
 * with other changes. A member that lost its disk returns as a learner.
 */
export function changed(
  from: Configuration,
  changes: readonly MemberChange[],
): Configuration | undefined {
  let members = from.members.filter(({ role }) => role !== 'leaving').map(settled);
  for (const change of changes) {
    const { id, incarnation, role } = change;
    const known = members.find((member) => member.id === id);
    const others = members.filter((member) => member !== known);
    const isStranger = known !== undefined && known.incarnation !== incarnation;
    if (role === 'gone') members = others;
    else if (isStranger) members = [...others, memberOf(change, 'learner')];
    else if (known === undefined) members = [...others, memberOf(change, role)];
    else members = members.map((member) => (member === known ? { ...member, role } : member));
  }
  const target = { members };
  const [before = []] = halvesOf(from);
  const [after = []] = halvesOf(target);
  const coming = after.filter((id) => !before.includes(id));
  const going = before.filter((id) => !after.includes(id));
  const isDemotion = going.some((id) => members.some((member) => member.id === id));
  if (after.length === 0 || (isDemotion && coming.length + going.length > 1)) return undefined;
  return target;
}

function settled(member: ConfigurationMember): ConfigurationMember {
  return member.role === 'joining' ? { ...member, role: 'voter' } : member;
}
