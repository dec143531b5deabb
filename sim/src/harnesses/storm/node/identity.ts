import type { Configuration, ConfigurationMember, NodeId } from '@raftd/raft';

/** Returns the network address of a node. */
export function addressOf(id: NodeId): string {
  return `${id}:7400`;
}

/** The incarnation id of a host's n-th disk, counted from 1. */
export function incarnationOf(id: NodeId, disk: number): string {
  return `${id}-${disk}`;
}

export function initialConfigurationOf(ids: readonly NodeId[]): Configuration {
  return {
    members: ids.map((id) => {
      const incarnation = incarnationOf(id, 1);
      return { id, incarnation, address: addressOf(id), role: 'voter', replaces: undefined };
    }),
  };
}

/** Whether the configuration includes this incarnation of the node, in any role. */
export function isMember(
  configuration: Configuration,
  { id, incarnation }: Pick<ConfigurationMember, 'id' | 'incarnation'>,
): boolean {
  return configuration.members.some((one) => one.id === id && one.incarnation === incarnation);
}
