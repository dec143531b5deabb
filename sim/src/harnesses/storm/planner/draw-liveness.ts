import type { LastingBreakage, LivenessPlan } from '../plan.js';
import { machineCountOf, type StormProfile } from '../profile.js';
import { Dice } from './rng.js';

const BREAKAGES: readonly LastingBreakage[] = ['down', 'frozen', 'isolated', 'mute', 'deaf'];

/**
 * A healthy core: a majority or more, without the victims of lasting harm. What is left out stays
 * broken for ever; healing everybody would hide what the rest can do to the core. Who is a member
 * by then shows at the end of the storm: see `healthy-core.ts`.
 */
export function drawLiveness(
  seed: number,
  profile: StormProfile,
  victims: readonly number[],
): LivenessPlan {
  const dice = new Dice(seed, 'liveness');
  const machineCount = machineCountOf(profile);
  const quorum = Math.floor(machineCount / 2) + 1;
  const healthy = dice.shuffled(machineCount).filter((node) => !victims.includes(node));
  const size = dice.percent(35) ? healthy.length : dice.whole(quorum, healthy.length);
  const core = healthy.slice(0, size).toSorted((one, other) => one - other);
  const broken = Array.from({ length: machineCount }, (_, node) => node)
    .filter((node) => !core.includes(node))
    .map(
      (node) => ({ node, how: victims.includes(node) ? 'down' : dice.pick(BREAKAGES) }) as const,
    );
  return { core, broken };
}
