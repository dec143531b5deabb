import type { StormCommand } from '../harnesses/storm/command.js';
import { machineCountOf, type StormProfile } from '../harnesses/storm/profile.js';
import { electionName, keyName, leasedKeyName, resourceName } from '../harnesses/workload/names.js';
import type { ClientOperation } from '../harnesses/workload/operation.js';

/**
 * The numbers of nodes and clients. A simulation plan refers to each node or client by an index,
 * which is taken modulo these numbers.
 */
export type WorldSize = Pick<StormProfile, 'nodeCount' | 'spareCount' | 'clientCount'>;

/** Prints positions unchanged when the cluster size is unknown. */
const UNBOUNDED: WorldSize = { nodeCount: Infinity, clientCount: Infinity };

type ShowNumber = (field: string, value: number) => string;

const NODE_FIELDS: ReadonlySet<string> = new Set(['node', 'from', 'to', 'replaces']);

/** Formats a command, such as `crash n2 landed torn` or `c1: get k5`. */
export function describeCommand(command: StormCommand, size: WorldSize = UNBOUNDED): string {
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

export function describeOperation(operation: ClientOperation): string {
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

export function nameOfNode(position: number, size: WorldSize = UNBOUNDED): string {
  return `n${(position % machineCountOf(size)) + 1}`;
}

export function nameOfClient(position: number, { clientCount }: WorldSize = UNBOUNDED): string {
  return `c${(position % clientCount) + 1}`;
}

/** Fields that are printed without their name. */
const NAMELESS: ReadonlySet<string> = new Set(['node', 'client', 'key', 'election']);

/** Formats the type, then the other fields. */
function describeFields(value: StormCommand | ClientOperation, show: ShowNumber): string {
  const { type, ...fields } = value;
  const parts = Object.entries(fields).flatMap(([name, field]: [string, unknown]) => {
    if (field === false || field === undefined || field === null) return [];
    if (field === true) return [name];
    const shown = showField(name, field, show);
    return [NAMELESS.has(name) ? shown : `${name} ${shown}`];
  });
  return [type, ...parts].join(' ');
}

function showField(name: string, field: unknown, show: ShowNumber): string {
  if (typeof field === 'number') return show(name, field);
  if (!Array.isArray(field)) return String(field);
  return `[${field.map((it) => showField(name, it, show)).join(' ')}]`;
}

/** Formats the nodes whose bit is set, such as `n1 n3 partitioned from the others`. */
function maskOf(mask: number, size: WorldSize): string {
  const names: string[] = [];
  for (let position = 0; position < Math.min(32, machineCountOf(size)); position += 1) {
    if (((mask >>> position) & 1) === 1) names.push(nameOfNode(position));
  }
  return `${names.length === 0 ? 'nobody' : names.join(' ')} partitioned from the others`;
}
