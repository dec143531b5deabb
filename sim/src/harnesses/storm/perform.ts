import type { MemberChange } from '@raftd/protocol';
import { assertNever } from '../../assert-never.js';
import type { ClientPool } from '../workload/client-pool.js';
import type { AdminRequest } from './administrators.js';
import type { ClientCommand } from '../workload/client-host.js';
import { mayLoseDisk, lostVoters, possibleConfigurations, type StormCluster } from './cluster.js';
import { addressOf, isMember } from './node/identity.js';
import type { StormNode } from './node/storm-node.js';
import type { FaultKind, PersistedPart, Degradation, StormCommand } from './plan.js';

type NodeCommand = Exclude<StormCommand, ClientCommand | NetworkCommand | MembershipCommand>;

/**
 * Executes one command. If the target of a fault does not exist, the fault is skipped and not
 * counted.
 */
export function perform(
  cluster: StormCluster,
  clientPool: ClientPool,
  command: StormCommand,
): void {
  cluster.observe({ type: 'commanded', command });
  switch (command.type) {
    case 'operate':
    case 'cut-client':
    case 'mend-client':
    case 'reset-client':
    case 'freeze-client':
    case 'thaw-client':
    case 'kill-client':
    case 'start-client':
    case 'jump-client-clock':
      clientPool.perform(command);
      return;
    case 'split':
    case 'isolate':
    case 'cut-one-way':
    case 'mute':
    case 'deafen':
    case 'mend':
    case 'heal':
      performOnNetwork(cluster, command);
      return;
    case 'join':
    case 'remove-member':
    case 'transfer':
    case 'check-states':
      performOnMembers(cluster, command);
      return;
    default:
      performOnNode(cluster, command);
  }
}

function performOnNode(cluster: StormCluster, command: NodeCommand): void {
  switch (command.type) {
    case 'crash-all':
      crashAll(cluster, command.landed);
      return;
    case 'crash-mid-change':
      cluster.crashMidChange(command);
      return;
    case 'restart-all':
      for (const node of cluster.nodes) node.start();
      return;
    case 'crash':
      if (cluster.resolve(command.node)?.crash(command.landed) === true) cluster.onFault('crash');
      return;
    case 'restart':
      cluster.resolve(command.node)?.start();
      return;
    case 'freeze':
      if (cluster.resolve(command.node)?.freeze() === true) cluster.onFault('freeze-node');
      return;
    case 'thaw':
      cluster.resolve(command.node)?.thaw(command);
      return;
    case 'stop':
      if (cluster.resolve(command.node)?.stop() === true) cluster.onFault('graceful-stop');
      return;
    case 'jump-node-clock':
      jumpClock(cluster, command);
      return;
    default:
      performOnDisk(cluster, command);
  }
}

type DiskCommandType =
  | 'fail-write'
  | 'stall-disk'
  | 'fill-disk'
  | 'crowd-disk'
  | 'free-disk'
  | 'sicken'
  | 'cure'
  | 'corrupt'
  | 'corrupt-snapshot'
  | 'wipe';
type DiskCommand = Extract<StormCommand, { readonly type: DiskCommandType }>;

/**
 * Executes a disk command. The disk itself reports failed, slow and ENOSPC writes as faults when
 * they occur.
 */
function performOnDisk(cluster: StormCluster, command: DiskCommand): void {
  const node = cluster.resolve(command.node);
  if (node === undefined) return;
  switch (command.type) {
    case 'fail-write':
      node.disk.failWrite();
      return;
    case 'stall-disk':
      node.disk.stall(command.extraMs);
      return;
    case 'fill-disk':
      node.disk.fill();
      return;
    case 'crowd-disk':
      node.disk.makeLowOnSpace();
      cluster.onFault('disk-full');
      return;
    case 'free-disk':
      node.disk.free();
      return;
    case 'sicken':
      injectDegradation(cluster, node, command.how);
      return;
    case 'cure':
      removeDegradation(cluster, node);
      node.start();
      return;
    default:
      if (cluster.isBootstrapped && mayLoseDisk(cluster, node)) loseDisk(cluster, node, command);
  }
}

/** Gives a node a lasting disk or link fault with which it keeps running. */
export function injectDegradation(cluster: StormCluster, node: StormNode, how: Degradation): void {
  switch (how) {
    case 'low-disk':
      return node.disk.makeLowOnSpace();
    case 'full-disk':
      return node.disk.fill();
    case 'hung-disk':
      return node.disk.hang();
    case 'small-messages':
      cluster.network.links.smallMessagesOnly.add(node.position);
  }
}

/** Ends a node's temporary disk faults and its `small-messages` link fault. */
export function removeDegradation(cluster: StormCluster, node: StormNode): void {
  node.disk.heal();
  cluster.network.links.smallMessagesOnly.delete(node.position);
}

type LossType = 'corrupt' | 'corrupt-snapshot' | 'wipe';
type LossCommand = Extract<StormCommand, { readonly type: LossType }>;

function loseDisk(cluster: StormCluster, node: StormNode, command: LossCommand): void {
  switch (command.type) {
    case 'corrupt':
      if (node.corrupt(command.fraction)) cluster.onFault('corrupt-record');
      return;
    case 'corrupt-snapshot':
      if (node.corruptSnapshot(command)) cluster.onFault('corrupt-snapshot');
      return;
    case 'wipe':
      node.wipe();
      cluster.onFault('wipe');
      return;
    default:
      assertNever(command);
  }
}

function crashAll(cluster: StormCluster, landed: PersistedPart): void {
  let crashed = 0;
  for (const node of cluster.nodes) if (node.crash(landed)) crashed += 1;
  if (crashed > 0) cluster.onFault('crash-all');
}

type ClockCommand = Extract<StormCommand, { readonly type: 'jump-node-clock' }>;

function jumpClock(cluster: StormCluster, { node, byMs }: ClockCommand): void {
  const target = cluster.resolve(node);
  if (target === undefined) return;
  target.process.clock.jumpWall(byMs);
  cluster.onFault('clock-jump');
}

type NetworkCommandType = 'split' | 'isolate' | 'cut-one-way' | 'mute' | 'deafen' | 'mend' | 'heal';

type NetworkCommand = Extract<StormCommand, { readonly type: NetworkCommandType }>;

type Cut = readonly [from: StormNode, to: StormNode];

/** Cuts or repairs links between nodes. */
function performOnNetwork(cluster: StormCluster, command: NetworkCommand): void {
  switch (command.type) {
    case 'split':
      cut(cluster, 'partition', splitBy(cluster, command.mask));
      return;
    case 'isolate':
      cut(cluster, 'partition', linksOfNode(cluster, cluster.resolve(command.node), 'both'));
      return;
    case 'mute':
      cut(cluster, 'one-way-cut', linksOfNode(cluster, cluster.resolve(command.node), 'out'));
      return;
    case 'deafen':
      cut(cluster, 'one-way-cut', linksOfNode(cluster, cluster.resolve(command.node), 'in'));
      return;
    case 'cut-one-way': {
      const from = cluster.resolve(command.from);
      const to = cluster.resolve(command.to);
      if (from !== undefined && to !== undefined) cut(cluster, 'one-way-cut', [[from, to]]);
      return;
    }
    case 'mend': {
      const from = cluster.resolve(command.from);
      const to = cluster.resolve(command.to);
      if (from !== undefined && to !== undefined) repairLink(cluster, from, to);
      return;
    }
    case 'heal':
      cluster.network.links.heal();
      cluster.observe({ type: 'rewired', cuts: [] });
      return;
    default:
      assertNever(command);
  }
}

/** Returns the links between a node and all other nodes, in one direction or both. */
export function linksOfNode(
  cluster: StormCluster,
  node: StormNode | undefined,
  direction: 'in' | 'out' | 'both',
): readonly Cut[] {
  if (node === undefined) return [];
  const cuts: Cut[] = [];
  for (const other of cluster.nodes) {
    if (other === node) continue;
    if (direction !== 'in') cuts.push([node, other]);
    if (direction !== 'out') cuts.push([other, node]);
  }
  return cuts;
}

/** Cuts the given links. Returns false if all were already cut. */
export function cutLinks(cluster: StormCluster, links: readonly Cut[]): boolean {
  const cuts: string[] = [];
  for (const [from, to] of links) {
    if (cluster.network.links.cut(from.position, to.position)) cuts.push(`${from.id}>${to.id}`);
  }
  if (cuts.length === 0) return false;
  cluster.observe({ type: 'rewired', cuts });
  return true;
}

function cut(cluster: StormCluster, kind: FaultKind, links: readonly Cut[]): void {
  if (cutLinks(cluster, links)) cluster.onFault(kind);
}

/** Repairs a link. Repairing some links while others stay cut counts as the `swizzle` fault. */
function repairLink(cluster: StormCluster, from: StormNode, to: StormNode): void {
  const { links } = cluster.network;
  if (!links.repair(from.position, to.position)) return;
  if (links.cutCount > 0) cluster.onFault('swizzle');
}

function splitBy(cluster: StormCluster, mask: number): readonly Cut[] {
  const isSet = ({ position }: StormNode): boolean => ((mask >> position) & 1) === 1;
  const cuts: Cut[] = [];
  for (const from of cluster.nodes) {
    for (const to of cluster.nodes) if (isSet(from) !== isSet(to)) cuts.push([from, to]);
  }
  return cuts;
}

type MembershipCommandType = 'join' | 'remove-member' | 'transfer' | 'check-states';

type MembershipCommand = Extract<StormCommand, { readonly type: MembershipCommandType }>;

/** Executes a membership or leadership command. */
function performOnMembers(cluster: StormCluster, command: MembershipCommand): void {
  if (!cluster.isBootstrapped) return;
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
  if (isStanding && !mayLoseDisk(cluster, node)) return;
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

/**
 * Removes a member. If a member has lost its disk, that one is removed first, because removing
 * another could cost the quorum.
 */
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
  cluster.administrators.send(asked, (answer) => {
    const outcome = answer.type === 'error' ? answer.error.code : 'done';
    cluster.observe({ type: 'administered', request, outcome });
    then();
  });
}
