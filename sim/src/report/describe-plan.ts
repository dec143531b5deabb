import {
  type ClientOperation,
  type FaultKind,
  type LivenessPlan,
  machineCountOf,
  type StormCommand,
  type StormPlan,
  type StormProfile,
} from '../harnesses/storm/plan.js';
import { electionName, keyName, leasedKeyName, resourceName } from '../harnesses/workload/names.js';
import { describeFields } from './describe-fields.js';

/**
 * The numbers of nodes and clients. A simulation plan refers to each node or client by an index,
 * which is taken modulo these numbers.
 */
export type ClusterSize = Pick<StormProfile, 'nodeCount' | 'spareCount' | 'clientCount'>;

/** The size to use if the cluster size is unknown. With it, positions are printed unchanged. */
const UNBOUNDED: ClusterSize = { nodeCount: Infinity, clientCount: Infinity };

const NODE_FIELDS: ReadonlySet<string> = new Set(['node', 'from', 'to', 'replaces']);

/** Formats a command, such as `crash n2 landed torn` or `c1: get k5`. */
export function describeCommand(command: StormCommand, size: ClusterSize = UNBOUNDED): string {
  if (command.type === 'split') return `split ${maskOf(command.mask, size)}`;
  if (command.type === 'operate') {
    const { client, operation } = command;
    const name = client === 'holder' ? client : nameOfClient(client, size);
    return `${name}: ${describeOperation(operation)}`;
  }
  return describeFields(command, (field, value) => {
    if (field === 'client') return nameOfClient(value, size);
    const isNode = NODE_FIELDS.has(field);
    return isNode ? nameOfNode(value, size) : String(value);
  });
}

/** Operations that use leased keys. */
const LEASED: ReadonlySet<ClientOperation['type']> = new Set([
  'get-leased',
  'put-leased',
  'unbind',
]);

function describeOperation(operation: ClientOperation): string {
  const isLeased = LEASED.has(operation.type);
  return describeFields(operation, (field, value) => {
    switch (field) {
      case 'key':
        return isLeased ? leasedKeyName(value) : keyName(value);
      case 'from':
      case 'to':
      case 'reads':
      case 'writes':
        return keyName(value);
      case 'election':
        return electionName(value);
      case 'resource':
        return resourceName(value);
      default:
        return String(value);
    }
  });
}

function nameOfNode(position: number, size: ClusterSize = UNBOUNDED): string {
  return `n${(position % machineCountOf(size)) + 1}`;
}

function nameOfClient(position: number, { clientCount }: ClusterSize = UNBOUNDED): string {
  return `c${(position % clientCount) + 1}`;
}

/** Formats the nodes whose bit is set, such as `n1 n3 partitioned from the others`. */
function maskOf(mask: number, size: ClusterSize): string {
  const names: string[] = [];
  for (let position = 0; position < Math.min(32, machineCountOf(size)); position += 1) {
    if (((mask >>> position) & 1) === 1) names.push(nameOfNode(position));
  }
  return `${names.length === 0 ? 'nobody' : names.join(' ')} partitioned from the others`;
}

/** Faults that affect messages at random. The plan has no commands for them. */
const BY_CHANCE: readonly FaultKind[] = ['drop', 'duplicate', 'reorder', 'delay'];

/** Commands that are harmless or repair a fault. */
const HARMLESS: ReadonlySet<StormCommand['type']> = new Set([
  'operate',
  'restart',
  'restart-all',
  'thaw',
  'free-disk',
  'mend',
  'heal',
  'mend-client',
  'thaw-client',
  'start-client',
  'check-states',
]);

/** Formats the size, such as `3 nodes, 1 client`. */
export function describeSize({ nodeCount, spareCount = 0, clientCount }: ClusterSize): string {
  const nodes = spareCount === 0 ? [] : [countOf(spareCount, 'spare machine')];
  return [countOf(nodeCount, 'node'), ...nodes, countOf(clientCount, 'client')].join(', ');
}

/**
 * Lists the faults that remain in a plan, which may have been shrunk: `random faults: delay;
 * scheduled faults: 2 × crash, 1 × split`.
 */
export function describeFaults(plan: StormPlan): string {
  const byChance = chancesOf(plan);
  const scheduled = faultsOf(plan);
  const parts = [
    ...(byChance.length === 0 ? [] : [`random faults: ${byChance.join(', ')}`]),
    ...(scheduled.length === 0 ? [] : [`scheduled faults: ${scheduled.join(', ')}`]),
  ];
  return parts.length === 0 ? 'no faults' : parts.join('; ');
}

/** Formats a liveness plan, such as `healthy nodes n1 n2 n3; permanent faults: n4 down`. */
export function describeLiveness({ core, broken }: LivenessPlan): string {
  const lasting = broken.map(({ node, how }) => `${nameOfNode(node)} ${how}`);
  const rest = lasting.length === 0 ? '' : `; permanent faults: ${lasting.join(', ')}`;
  return `healthy nodes ${core.map((position) => nameOfNode(position)).join(' ')}${rest}`;
}

function chancesOf({ profile }: StormPlan): readonly string[] {
  const { faults, nodeSkews, clientSkews } = profile;
  const isSkewed = [...nodeSkews, ...clientSkews].some((skew) => skew !== 0);
  const ofMessages = BY_CHANCE.filter((kind) => faults.includes(kind));
  return isSkewed ? [...ofMessages, 'clock-rate'] : ofMessages;
}

function faultsOf({ commands }: StormPlan): readonly string[] {
  const counts = new Map<string, number>();
  for (const { command } of commands) {
    const isEnd = command.type === 'stall-disk' && command.extraMs === 0;
    if (isEnd || HARMLESS.has(command.type)) continue;
    counts.set(command.type, (counts.get(command.type) ?? 0) + 1);
  }
  return [...counts].map(([type, count]) => `${count} × ${type}`);
}

export function countOf(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
