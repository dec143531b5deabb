import { assertNever } from '../../assert-never.js';
import type { ClientPool } from '../workload/client-pool.js';
import type { ClientCommand } from './client-pool.js';
import type { StormCluster } from './cluster.js';
import type { Landed, StormCommand } from './command.js';
import { isExpendable } from './members.js';
import type { StormNode } from './node/storm-node.js';
import { type MembershipCommand, performOnMembers } from './perform-membership.js';
import { type NetworkCommand, performOnNetwork } from './perform-network.js';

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
  | 'corrupt'
  | 'corrupt-snapshot'
  | 'wipe';
type DiskCommand = Extract<StormCommand, { readonly type: DiskCommandType }>;

/** The disk itself reports failed, slow and ENOSPC writes as faults when they occur. */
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
      node.disk.crowd();
      cluster.onFault('disk-full');
      return;
    case 'free-disk':
      node.disk.free();
      return;
    default:
      if (cluster.hasFormed && isExpendable(cluster, node)) loseDisk(cluster, node, command);
  }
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

function crashAll(cluster: StormCluster, landed: Landed): void {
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
