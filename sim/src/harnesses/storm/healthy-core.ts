import type { Configuration } from '@raftd/raft';
import { isQuorumOf, isVoterOf } from '../../kernel/quorums.js';
import type { StormCluster } from './cluster.js';
import { possibleConfigurations } from './members.js';
import { isMember } from './node/identity.js';
import type { StormNode } from './node/storm-node.js';
import type { LivenessPlan } from './plan.js';

/**
 * Chooses the nodes whose faults end before the liveness check: the voters listed in the plan,
 * joining nodes, and enough other voters for a quorum in every configuration that may still take
 * effect. Returns undefined if too many nodes are permanently lost to form such a quorum.
 */
export function chooseCore(
  cluster: StormCluster,
  plan: LivenessPlan,
): readonly StormNode[] | undefined {
  const configurations = possibleConfigurations(cluster);
  const standing = cluster.nodes.filter(({ isLost }) => !isLost);
  const isNew = (node: StormNode): boolean =>
    node.isJoining || configurations.some((one) => isLearner(one, node));
  const voters = standing.filter((node) => configurations.some((one) => isVoter(one, node)));
  const isPlanned = ({ position }: StormNode): boolean => plan.core.includes(position);
  const core = new Set(standing.filter(isNew));
  for (const node of voters.filter(isPlanned)) core.add(node);
  for (const node of voters) {
    if (isQuorum(configurations, core)) break;
    core.add(node);
  }
  if (!isQuorum(configurations, core)) return undefined;
  return cluster.nodes.filter((node) => core.has(node));
}

/** The repaired nodes that are currently voters. */
export function votersOf(
  { configuration }: StormCluster,
  core: readonly StormNode[],
): readonly StormNode[] {
  return core.filter((node) => isVoter(configuration, node));
}

function isQuorum(configurations: readonly Configuration[], core: ReadonlySet<StormNode>): boolean {
  return configurations.every((configuration) => {
    const members = [...core].filter((node) => isMember(configuration, node));
    return isQuorumOf(configuration, (id) => members.some((member) => member.id === id));
  });
}

function isVoter(configuration: Configuration, node: StormNode): boolean {
  return isMember(configuration, node) && isVoterOf(configuration, node.id);
}

function isLearner(configuration: Configuration, node: StormNode): boolean {
  return isMember(configuration, node) && !isVoterOf(configuration, node.id);
}
