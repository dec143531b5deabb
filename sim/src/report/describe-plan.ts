import type { FaultKind } from '../harnesses/storm/fault-kind.js';
import type { LivenessPlan, StormPlan } from '../harnesses/storm/plan.js';
import type { StormCommand } from '../harnesses/storm/command.js';
import type { WorldSize } from './describe-command.js';
import { nameOfNode } from './describe-command.js';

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

/** `3 nodes, 1 client`. */
export function describeSize({ nodeCount, spareCount = 0, clientCount }: WorldSize): string {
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

/** `healthy nodes n1 n2 n3; permanent faults: n4 down`. */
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
