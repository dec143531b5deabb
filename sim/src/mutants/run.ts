import { availableParallelism } from 'node:os';
import type { PlanOptions } from '../harnesses/replay/engine.js';
import type { BugClass, Detector, Mutant } from './bug.js';
import { SEED_BUDGET } from './bug.js';
import { CATALOGUE } from './catalogue/catalogue.js';
import type { ChildResult } from './child.js';
import { detectInChild } from './child.js';
import type { DetectionRequest, DetectionResult, SeedRange } from './orders.js';
import { usesSeeds } from './orders.js';
import type { BugOutcome } from './outcome.js';
import type { Patch } from './patch.js';
import { isUnplantable, patchOf } from './patch.js';

export interface PlantedOptions {
  /** The mutant classes to run. Default: all. */
  readonly classes?: readonly BugClass[] | undefined;
  /** The mutant ids to run. Default: all mutants of the selected classes. */
  readonly bugs?: readonly string[] | undefined;
  /** The first seed of the first range. Default: 1. */
  readonly firstSeed?: number | undefined;
  /**
   * The number of disjoint seed ranges, each of which must detect the mutant. Default: 3 for class
   * a, otherwise 1.
   */
  readonly ranges?: number | undefined;
  /** Whether to use one seed range and skip the repeats of the failure. Default: false. */
  readonly once?: boolean | undefined;
  /** The number of seeds per range. Default: the seed budget of the mutant's class. */
  readonly seedsMax?: number | undefined;
  /** The storm duration, unless the mutant sets its own. Default: 12,000 ms. */
  readonly stormMs?: number | undefined;
  /** Whether to shrink the failing plan of the first range. Default: false. */
  readonly shrink?: boolean | undefined;
  /** The number of concurrent child processes. Default: one per core. */
  readonly cores?: number | undefined;
  /** Called as each mutant finishes, in any order. */
  readonly onOutcome?: ((outcome: BugOutcome) => void) | undefined;
  /** Once this returns true, no more mutants are started. Default: no time limit. */
  readonly isTimeUp?: (() => boolean) | undefined;
  /**
   * The starting offset in the list, so that time-limited runs cover different mutants. Default 0.
   */
  readonly turn?: number | undefined;
  /** The mutants to choose from. Default: `CATALOGUE`. */
  readonly catalogue?: readonly Mutant[] | undefined;
}

export interface PlantedReport {
  /** The number of mutants that ran. */
  readonly bugs: number;
  readonly found: number;
  /** The ids of the undetected mutants, in catalogue order starting at `turn`. */
  readonly missed: readonly string[];
  /** The outcomes of all mutants that ran, in the same order. */
  readonly outcomes: readonly BugOutcome[];
}

const STORM_MS = 12_000;

/** The distance between seed ranges, which exceeds every seed budget. */
const RANGE_STRIDE = 1_000_000;

/** Runs each mutant in its own processes and reports which checkers detect it. */
export async function runPlanted(options: PlantedOptions = {}): Promise<PlantedReport> {
  const results = await inParallel(inTurn(options), options.cores, async (bug) => {
    if (options.isTimeUp?.() === true) return undefined;
    const outcome = await hunt(bug, ordersFor(bug, options));
    options.onOutcome?.(outcome);
    return outcome;
  });
  const outcomes = results.filter((outcome) => outcome !== undefined);
  const missed = outcomes.filter(({ found }) => !found).map(({ id }) => id);
  return { bugs: outcomes.length, found: outcomes.length - missed.length, missed, outcomes };
}

/** Runs jobs with limited concurrency, and returns the results in job order. */
export async function inParallel<Job, Result>(
  jobs: readonly Job[],
  cores: number = availableParallelism(),
  work: (job: Job) => Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  const waiting = jobs.entries();
  const member = async (): Promise<void> => {
    for (const [at, job] of waiting) results[at] = await work(job);
  };
  await Promise.all(Array.from({ length: cores }, member));
  return results;
}

function inTurn(options: PlantedOptions): readonly Mutant[] {
  const bugs = chosen(options);
  const first = (options.turn ?? 0) % Math.max(1, bugs.length);
  return [...bugs.slice(first), ...bugs.slice(0, first)];
}

/** @throws if a requested mutant is not in the catalogue. */
function chosen({ catalogue = CATALOGUE, classes, bugs }: PlantedOptions): readonly Mutant[] {
  for (const id of bugs ?? []) {
    if (!catalogue.some((bug) => bug.id === id)) throw new RangeError(`no bug is called ${id}`);
  }
  return catalogue.filter(
    (bug) => (classes?.includes(bug.class) ?? true) && (bugs?.includes(bug.id) ?? true),
  );
}

/** Returns the options that generate the plans of a mutant's storms. */
export function worldOf(bug: Mutant, stormMs: number = STORM_MS): PlanOptions {
  const world = { stormMs, ...bug.world };
  return bug.faults === undefined ? world : { ...world, faults: bug.faults };
}

type Hunted = Omit<DetectionRequest, 'urls'>;

async function plantAndHunt(bug: Mutant, orders: Hunted): Promise<ChildResult> {
  let patch: Patch;
  try {
    patch = patchOf(bug);
  } catch (error) {
    if (!isUnplantable(error)) throw error;
    return { results: [], broken: error.message };
  }
  return detectInChild(patch, { ...orders, urls: patch.map(([url]) => url) });
}

export function ordersFor(bug: Mutant, options: PlantedOptions): Hunted {
  const { firstSeed = 1, once = false, ranges = bug.class === 'a' && !once ? 3 : 1 } = options;
  const { faults, ...world } = worldOf(bug, options.stormMs);
  const count = options.seedsMax ?? SEED_BUDGET[bug.class];
  return {
    caughtBy: bug.caughtBy,
    by: bug.by,
    ranges: Array.from(
      { length: bug.by.some(usesSeeds) ? ranges : 0 },
      (_, at): SeedRange => ({ first: firstSeed + at * RANGE_STRIDE, count }),
    ),
    world,
    directed: bug.directed,
    faults,
    once,
    shrink: options.shrink,
  };
}

/** A failure counts only if two more runs reproduce it exactly. */
export function isProof({ found, isRepeatable }: DetectionResult): boolean {
  return found && isRepeatable !== false;
}

export async function hunt(bug: Mutant, orders: Hunted): Promise<BugOutcome> {
  const { results, broken } = await plantAndHunt(bug, orders);
  const resultsOf = (by: Detector): number => (usesSeeds(by) ? orders.ranges.length : 1);
  const wanted = orders.by.reduce((sum, by) => sum + resultsOf(by), 0);
  return {
    id: bug.id,
    title: bug.title,
    class: bug.class,
    files: [...new Set(bug.edits.map(({ file }) => file))],
    found: broken === undefined && results.length === wanted && results.every(isProof),
    hunts: results,
    broken,
  };
}
