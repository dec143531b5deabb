import { Rng } from '../../../kernel/random.js';
import type { TimedCommand } from '../command.js';

const GRACE_PERCENT = 35;
const GRACE_MIN_MS = 200;

/**
 * Sets `graceMs` on some campaigns. A campaign's lease then ends `graceMs` after the client's
 * connection closes. The value is at least `GRACE_MIN_MS` and less than the lease's TTL.
 */
export function drawGraces(
  seed: number,
  operations: readonly TimedCommand[],
): readonly TimedCommand[] {
  const rng = new Rng(seed, 'graces');
  return operations.map((timed) => {
    const { command } = timed;
    if (command.type !== 'operate') return timed;
    const { operation } = command;
    if (!('workEveryMs' in operation)) return timed;
    if (!rng.percent(GRACE_PERCENT)) return timed;
    const graceMs = Math.round(rng.skewed(GRACE_MIN_MS, operation.ttlMs - 1));
    return { ...timed, command: { ...command, operation: { ...operation, graceMs } } };
  });
}
