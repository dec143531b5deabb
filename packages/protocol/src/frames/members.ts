import type {
  ClusterIdentity,
  Configuration,
  ConfigurationMember,
  Member,
  MemberRole,
  NodeId,
  Term,
} from '@raftd/raft';
import { choice, list, name, natural, optional, row, text } from '../wire/fields.js';
import type { LeaderHint, MemberAddress } from './frames.js';

/** The length limit for node ids, cluster names and addresses. */
export const NAME_CHARS_MAX = 512;
const MEMBERS_MAX = 1024;

/** Validates a decoded value as a node id. */
export function nodeId(value: unknown, field: string): NodeId {
  return name<NodeId>(value, field, NAME_CHARS_MAX);
}

/** Validates a decoded value as a cluster name or id, which may be empty. */
export function clusterName(value: unknown, field: string): string {
  return text(value, field, NAME_CHARS_MAX);
}

function packAddress(member: MemberAddress): readonly unknown[] {
  return [member.id, member.address];
}

export function packAddresses(members: readonly MemberAddress[]): readonly unknown[] {
  return members.map(packAddress);
}

export function readAddresses(value: unknown): readonly MemberAddress[] {
  return list(value, 'members', MEMBERS_MAX, (item) => {
    const fields = row(item, 'member', 2);
    return { id: nodeId(fields[0], 'id'), address: text(fields[1], 'address', NAME_CHARS_MAX) };
  });
}

export function packLeaderHint(hint: LeaderHint | undefined): readonly unknown[] | undefined {
  return hint === undefined ? undefined : [hint.term, hint.id, hint.address];
}

export function readLeaderHint(value: unknown): LeaderHint {
  const fields = row(value, 'leader', 3);
  return {
    term: natural(fields[0], 'term') as Term,
    id: nodeId(fields[1], 'id'),
    address: text(fields[2], 'address', NAME_CHARS_MAX),
  };
}

export function packMember(member: Member): readonly unknown[] {
  return [member.id, member.incarnation];
}

export function readMember(value: unknown): Member {
  const fields = row(value, 'member', 2);
  return {
    id: nodeId(fields[0], 'id'),
    incarnation: name(fields[1], 'incarnation', NAME_CHARS_MAX),
  };
}

const ROLES: readonly MemberRole[] = ['voter', 'learner', 'joining', 'leaving'];

export function packConfiguration({ members }: Configuration): readonly unknown[] {
  return members.map(({ id, incarnation, address, role, replaces }) => [
    id,
    incarnation,
    address,
    ROLES.indexOf(role),
    replaces,
  ]);
}

export function readConfiguration(value: unknown): Configuration {
  const members = list(value, 'members', MEMBERS_MAX, (item): ConfigurationMember => {
    const fields = row(item, 'member', 5);
    return {
      id: nodeId(fields[0], 'id'),
      incarnation: text(fields[1], 'incarnation', NAME_CHARS_MAX),
      address: text(fields[2], 'address', NAME_CHARS_MAX),
      role: choice(fields[3], 'role', ROLES),
      replaces: optional(fields[4], (id) => nodeId(id, 'replaces')),
    };
  });
  return { members };
}

export function packIdentity(identity: ClusterIdentity | undefined): unknown {
  if (identity === undefined) return undefined;
  return [identity.clusterId, identity.members.map(packMember)];
}

export function readIdentity(value: unknown): ClusterIdentity {
  const fields = row(value, 'cluster', 2);
  return {
    clusterId: name(fields[0], 'clusterId', NAME_CHARS_MAX),
    members: list(fields[1], 'members', MEMBERS_MAX, readMember),
  };
}
