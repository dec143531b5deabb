import pMap from 'p-map';
import type { Mutant } from './bug.js';
import { CATALOGUE } from './catalogue/catalogue.js';
import type { DetectionResult } from './orders.js';
import type { BugOutcome } from './outcome.js';
import { hunt, ordersFor, type PlantedOptions } from './run.js';

/**
 * The fault kind or checker to disable, in order to test that a planted bug (a mutant) goes
 * undetected without it.
 */
export type Ablated =
  | { readonly type: 'fault'; readonly kind: NonNullable<Mutant['needs']> }
  | { readonly type: 'checker'; readonly id: string };

export interface AblationOutcome {
  readonly ablated: Ablated;
  readonly bug: string;
  /** Seeds needed to detect the mutant with everything enabled, or undefined if it was missed. */
  readonly seedsWith: number | undefined;
  /** The checker that still failed with the feature disabled, or why the child process failed. */
  readonly noticedBy: string | undefined;
  /** Whether the mutant is detected only with the fault kind or checker enabled. */
  readonly survived: boolean;
}

export interface AblationReport {
  readonly ablations: readonly AblationOutcome[];
  /** The ablations whose mutant was detected in both runs, or never. */
  readonly idle: readonly Ablated[];
}

/** The number of seeds for each of the two runs. */
const SEEDS = 100;

/**
 * Disables one fault kind or checker, and checks that its mutant then survives storms. Other fault
 * kinds stay enabled unless the mutant lists its own. With a checker disabled, any other failure
 * counts as detection.
 */
export async function runAblation(options: PlantedOptions = {}): Promise<AblationReport> {
  const concurrency = options.cores ?? 1;
  const ablations = await pMap(trialsOf(options), (one) => ablate(one, options), { concurrency });
  const idle = ablations.filter(({ survived }) => !survived).map(({ ablated }) => ablated);
  return { ablations, idle };
}

async function ablate({ bug, ablated }: Trial, options: PlantedOptions): Promise<AblationOutcome> {
  const stormed = { ...bug, by: ['storm'] as const };
  const orders = ordersFor(stormed, { seedsMax: SEEDS, ...options, ranges: 1 });
  const off = ablated.type === 'fault' ? { without: [ablated.kind] } : { except: [ablated.id] };
  const found = resultOf(await hunt(stormed, orders));
  const without = await hunt(stormed, { ...orders, caughtBy: 'any', ...off });
  const noticed = resultOf(without);
  return {
    ablated,
    bug: bug.id,
    seedsWith: found?.found === true ? found.tried : undefined,
    noticedBy: noticed?.checker ?? without.broken,
    survived: found?.found === true && noticed?.found === false && without.broken === undefined,
  };
}

function resultOf({ hunts }: BugOutcome): DetectionResult | undefined {
  return hunts.find(({ hunt }) => hunt === 'storm');
}

interface Trial {
  readonly bug: Mutant;
  readonly ablated: Ablated;
}

/** Whether the mutant names a fault kind or checker that it needs. */
export function isAblated({ needs, only }: Mutant): boolean {
  return needs !== undefined || only !== undefined;
}

function trialsOf({ catalogue = CATALOGUE, bugs }: PlantedOptions): readonly Trial[] {
  const chosen = catalogue.filter(({ id }) => bugs?.includes(id) ?? true);
  return chosen.flatMap((bug) => {
    const trials: Trial[] = [];
    if (bug.needs !== undefined) trials.push({ bug, ablated: { type: 'fault', kind: bug.needs } });
    if (bug.only !== undefined) trials.push({ bug, ablated: { type: 'checker', id: bug.only } });
    return trials;
  });
}
