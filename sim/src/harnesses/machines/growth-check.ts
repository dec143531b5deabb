import type { Applied, Coordinator, LoggedCommand } from '@raftd/coordinator';
import { InvariantBroken } from '../../checkers/invariants/invariant.js';

/**
 * The number of bytes by which the state's growth may exceed the quota check's estimate. Any new
 * record is larger than this, so a record that the estimate missed is still detected.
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
