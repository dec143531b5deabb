import type { TimedCommand } from '../command.js';
import { Dice } from './rng.js';

const GRACE_PERCENT = 35;
const GRACE_MIN_MS = 200;

/** Some who campaign ask for a grace: from the least allowed, where answers race, to the TTL. */
export function drawGraces(
  seed: number,
  operations: readonly TimedCommand[],
): readonly TimedCommand[] {
  const dice = new Dice(seed, 'graces');
  return operations.map((timed) => {
    const { command } = timed;
    if (command.type !== 'operate') return timed;
    const { operation } = command;
    if (!('workEveryMs' in operation)) return timed;
    if (!dice.percent(GRACE_PERCENT)) return timed;
    const graceMs = Math.round(dice.skewed(GRACE_MIN_MS, operation.ttlMs - 1));
    return { ...timed, command: { ...command, operation: { ...operation, graceMs } } };
  });
}
