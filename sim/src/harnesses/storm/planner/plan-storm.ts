import { Rng } from '../../../kernel/random.js';
import type { TimedCommand } from '../command.js';
import type { StormPlan } from '../plan.js';
import type { StormProfile } from '../profile.js';
import { drawContention } from './draw-contention.js';
import { drawFaults } from './draw-faults.js';
import { drawGraces } from './draw-graces.js';
import { drawInterventions } from './draw-interventions.js';
import { drawLeasedReads, drawUnbinds } from './draw-leased-reads.js';
import { drawLiveness } from './draw-liveness.js';
import { drawLocks } from './draw-locks.js';
import { drawOperations } from './draw-operations.js';
import { drawProfile, type PlanOptions } from './draw-profile.js';

/** Generates a plan deterministically from an unsigned 32-bit seed. */
export function planStorm(seed: number, options: PlanOptions = {}): StormPlan {
  const profile = drawProfile(seed, options);
  const victims = drawVictims(seed, profile);
  const wanted = [
    ...drawOperations(seed, profile),
    ...drawContention(seed, profile),
    ...drawLocks(seed, profile),
  ];
  const operations = drawGraces(seed, [...wanted, ...drawInterventions(seed, profile, wanted)]);
  const leased = [
    ...drawLeasedReads(seed, profile, operations),
    ...drawUnbinds(seed, profile, operations),
  ];
  const commands = [...operations, ...leased, ...drawFaults(seed, profile, victims)];
  return {
    version: 1,
    seed,
    profile,
    commands: inOrderOfTime(commands),
    liveness: drawLiveness(seed, profile, victims),
  };
}

/** Chooses the nodes that may be wiped or corrupted. The others always form a majority. */
function drawVictims(seed: number, { nodeCount, faults }: StormProfile): readonly number[] {
  if (!faults.includes('wipe') && !faults.includes('corrupt-record')) return [];
  const rng = new Rng(seed, 'victims');
  return rng.shuffled(nodeCount).slice(0, Math.floor((nodeCount - 1) / 2));
}

/** The sort is stable, so commands with equal times run in the order in which they were planned. */
function inOrderOfTime(commands: readonly TimedCommand[]): readonly TimedCommand[] {
  return commands.toSorted((one, other) => one.atMs - other.atMs);
}
