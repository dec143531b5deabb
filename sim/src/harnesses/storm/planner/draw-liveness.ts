import { Rng } from '../../../kernel/random.js';
import type { LastingBreakage, LivenessPlan } from '../plan.js';
import { machineCountOf, type StormProfile } from '../profile.js';

const BREAKAGES: readonly LastingBreakage[] = ['down', 'frozen', 'isolated', 'mute', 'deaf'];

/**
 * Chooses a majority of the nodes to repair before the liveness check, excluding permanently
 * damaged ones. The other nodes stay faulty, to test that they cannot disrupt that majority. During
 * the run, `chooseCore` adjusts this set of nodes if the membership has changed.
 */
export function drawLiveness(
  seed: number,
  profile: StormProfile,
  victims: readonly number[],
): LivenessPlan {
  const rng = new Rng(seed, 'liveness');
  const machineCount = machineCountOf(profile);
  const quorum = Math.floor(machineCount / 2) + 1;
  const healthy = rng.shuffled(machineCount).filter((node) => !victims.includes(node));
  const size = rng.percent(35) ? healthy.length : rng.whole(quorum, healthy.length);
  const core = healthy.slice(0, size).toSorted((one, other) => one - other);
  const broken = Array.from({ length: machineCount }, (_, node) => node)
    .filter((node) => !core.includes(node))
    .map((node) => ({ node, how: victims.includes(node) ? 'down' : rng.pick(BREAKAGES) }) as const);
  return { core, broken };
}
