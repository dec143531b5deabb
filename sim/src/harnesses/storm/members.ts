import type { Configuration, ConfigurationMember, NodeId } from '@raftd/raft';
import { isJoint, isQuorumOf } from '../../kernel/quorums.js';
import type { StormCluster } from './cluster.js';
import type { StormNode } from './node/storm-node.js';

/**
 * Returns every configuration that may still take effect: the last committed one, and any later one
 * in the log of a node that could become leader.
 */
export function possibleConfigurations(cluster: StormCluster): readonly Configuration[] {
  const found = new Map<number, Configuration>();
  for (const { log } of cluster.nodes) {
    if (!log.hasAllCommitted) continue;
    for (const { index, configuration } of log.configurationsFrom(cluster.committed.lastIndex)) {
      found.set(index, configuration);
    }
  }
  return found.size > 0 ? [...found.values()] : [cluster.founding];
}

/** Whether the member still has its original, undamaged disk. */
export function isIntact(cluster: StormCluster, { id, incarnation }: ConfigurationMember): boolean {
  const node = cluster.find(id);
  return node !== undefined && node.incarnation === incarnation && !node.isLost;
}

/** The voters that lost their disks. Operators handle these first. */
export function lostVoters(cluster: StormCluster): readonly NodeId[] {
  const lost = possibleConfigurations(cluster).flatMap(({ members }) =>
    members.filter((one) => one.role !== 'learner' && !isIntact(cluster, one)),
  );
  return [...new Set(lost.map(({ id }) => id))];
}

/**
 * Whether a node's disk may be lost: no membership change is pending, and the other nodes form a
 * quorum.
 */
export function isExpendable(cluster: StormCluster, lost: StormNode): boolean {
  if (!cluster.administrators.isQuiet) return false;
  const [inForce, ...others] = possibleConfigurations(cluster);
  if (inForce === undefined || others.length > 0 || isJoint(inForce)) return false;
  if (inForce.members.some((one) => one.role === 'learner' && isIntact(cluster, one))) return false;
  const intact = inForce.members.filter((one) => one.id !== lost.id && isIntact(cluster, one));
  return isQuorumOf(inForce, (id) => intact.some((member) => member.id === id));
}
