import type { Applied, Coordinator, LoggedCommand } from '@raftd/coordinator';
import { InvariantBroken } from '../../checkers/invariants/invariant.js';

/**
 * A command may add this many bytes more than the state quota check estimated. Every item in the
 * state is larger than this margin, so the margin cannot hide an item that the estimate left out.
 */
const SLACK_BYTES = 256;

/** Applies one entry, and checks that it adds no data that the state quota would have missed. */
export function applyCheckingGrowth(
  machine: Coordinator,
  logged: LoggedCommand | undefined,
  apply: () => Applied,
): Applied {
  const growth = logged?.stamp && machine.growthOf(logged.stamp, logged.command);
  const expected = growth?.kind === 'data' ? growth.bytes : 0;
  const before = dataBytes(machine);
  const applied = apply();
  const added = dataBytes(machine) - before;
  if (added <= expected + SLACK_BYTES) return applied;
  const message = `${logged?.command.type} added ${added} bytes; the quota expected ${expected}`;
  throw new InvariantBroken('I14', message);
}

function dataBytes(machine: Coordinator): number {
  const { total, leadership, sessions, history } = machine.memoryUse();
  return total - leadership - sessions - history;
}
