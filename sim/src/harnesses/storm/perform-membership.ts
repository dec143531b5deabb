import type { MemberChange } from '@raftd/protocol';
import type { AdminRequest } from './administration.js';
import type { StormCluster } from './cluster.js';
import type { StormCommand } from './command.js';
import { isExpendable, lostVoters, possibleConfigurations } from './members.js';
import { addressOf, isMember } from './node/identity.js';
import type { StormNode } from './node/storm-node.js';

type MembershipCommandType = 'join' | 'remove-member' | 'transfer' | 'check-states';

export type MembershipCommand = Extract<StormCommand, { readonly type: MembershipCommandType }>;

/** Executes a membership or leadership command. */
export function performOnMembers(cluster: StormCluster, command: MembershipCommand): void {
  if (!cluster.hasFormed) return;
  switch (command.type) {
    case 'join':
      join(cluster, command);
      return;
    case 'remove-member':
      remove(cluster, cluster.resolve(command.node));
      return;
    case 'transfer': {
      const to = command.to === undefined ? undefined : cluster.resolve(command.to)?.id;
      cluster.onFault('transfer');
      ask(cluster, `transfer to ${to ?? 'any voter'}`, { type: 'transfer', to });
      return;
    }
    case 'check-states':
      ask(cluster, 'check of states', { type: 'state-check', begin: true });
      return;
  }
}

type JoinCommand = Extract<StormCommand, { readonly type: 'join' }>;

function join(cluster: StormCluster, { node: target, replaces }: JoinCommand): void {
  const node = cluster.resolve(target);
  if (node === undefined || node.isJoining) return;
  const isStanding =
    !node.isLost && possibleConfigurations(cluster).some((one) => isMember(one, node));
  if (isStanding && !isExpendable(cluster, node)) return;
  cluster.onFault(isStanding || node.isLost ? 'rejoin' : 'member-change');
  const replaced = replaces === undefined ? undefined : cluster.resolve(replaces);
  if (replaced === undefined || replaced === node || isStanding) {
    node.join();
    return;
  }
  const [lost = replaced.id] = lostVoters(cluster);
  const { id } = node;
  const change = { type: 'add', id, address: addressOf(id), replaces: lost } as const;
  changeMembers(cluster, `add ${id} to replace ${lost}`, change, () => {
    if (!node.isUp) node.join();
  });
}

/** Removes a member that lost its disk first, because removing another could cost the quorum. */
function remove(cluster: StormCluster, node: StormNode | undefined): void {
  const [lost] = lostVoters(cluster);
  const id = lost ?? node?.id;
  if (id === undefined) return;
  cluster.onFault('member-change');
  changeMembers(cluster, `remove ${id}`, { type: 'remove', id, force: lost !== undefined });
}

function changeMembers(
  cluster: StormCluster,
  request: string,
  change: MemberChange,
  then: () => void = () => undefined,
): void {
  ask(cluster, request, { type: 'member-change', change }, then);
}

function ask(
  cluster: StormCluster,
  request: string,
  asked: AdminRequest,
  then: () => void = () => undefined,
): void {
  cluster.administrators.ask(asked, (answer) => {
    const outcome = answer.type === 'error' ? answer.error.code : 'done';
    cluster.observe({ type: 'administered', request, outcome });
    then();
  });
}
