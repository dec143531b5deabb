import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { PlanOptions } from '../harnesses/storm/planner/draw-profile.js';
import { type BugClass, type Detector, type Mutant, SEED_BUDGET } from './bug.js';
import { CATALOGUE } from './catalogue/catalogue.js';
import {
  type DetectionMessage,
  type DetectionRequest,
  type DetectionResult,
  type SeedRange,
  usesSeeds,
} from './detection.js';
import type { BugOutcome } from './outcome.js';
import { isUnplantable, type Launch, withPatch } from './patch.js';
import pMap from 'p-map';

/** Which mutants `runPlanted` runs, and how long it searches for each. */
export interface PlantedOptions {
  /** The mutant classes to run. Default: all. */
  readonly classes?: readonly BugClass[] | undefined;
  /** The mutant ids to run. Default: all mutants of the selected classes. */
  readonly bugs?: readonly string[] | undefined;
  /**
   * The number of disjoint seed ranges, each of which must detect the mutant. Default: 3 for class
   * a, otherwise 1.
   */
  readonly ranges?: number | undefined;
  /** Whether to search only from `quickSeed` and not repeat the failure. Default: false. */
  readonly once?: boolean | undefined;
  /** The number of seeds per range. Default: the seed budget of the mutant's class. */
  readonly seedsMax?: number | undefined;
  /** The storm duration, unless the mutant sets its own. Default: 12,000 ms. */
  readonly stormMs?: number | undefined;
  /** The number of concurrent child processes. Default: 1. */
  readonly cores?: number | undefined;
  /** Called as each mutant finishes, in any order. */
  readonly onOutcome?: ((outcome: BugOutcome) => void) | undefined;
  /** Once this returns true, no more mutants are started. Default: no time limit. */
  readonly isTimeUp?: (() => boolean) | undefined;
  /**
   * The starting offset in the list, so that time-limited runs cover different mutants. Default 0.
   */
  readonly startOffset?: number | undefined;
  /** The mutants to choose from. Default: `CATALOGUE`. */
  readonly catalogue?: readonly Mutant[] | undefined;
}

export interface PlantedReport {
  /** The number of mutants that ran. */
  readonly bugs: number;
  /** The number of mutants that were detected. */
  readonly found: number;
  /** The ids of the undetected mutants, in catalogue order starting at `startOffset`. */
  readonly missed: readonly string[];
  /** The outcomes of all mutants that ran, in the same order. */
  readonly outcomes: readonly BugOutcome[];
}

const STORM_MS = 12_000;

/** The distance between seed ranges, which exceeds every seed budget. */
const RANGE_STRIDE = 1_000_000;

/** Runs each mutant in its own processes and reports which checkers detect it. */
export async function runPlanted(options: PlantedOptions = {}): Promise<PlantedReport> {
  const run = async (bug: Mutant): Promise<BugOutcome | undefined> => {
    if (options.isTimeUp?.() === true) return undefined;
    const outcome = await detectMutant(bug, detectionRequestFor(bug, options));
    options.onOutcome?.(outcome);
    return outcome;
  };
  const results = await pMap(rotated(options), run, { concurrency: options.cores ?? 1 });
  const outcomes = results.filter((outcome) => outcome !== undefined);
  const missed = outcomes.filter(({ found }) => !found).map(({ id }) => id);
  return { bugs: outcomes.length, found: outcomes.length - missed.length, missed, outcomes };
}

function rotated(options: PlantedOptions): readonly Mutant[] {
  const bugs = chosen(options);
  const first = (options.startOffset ?? 0) % Math.max(1, bugs.length);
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
export function planOptionsOf(bug: Mutant, stormMs: number = STORM_MS): PlanOptions {
  const world = { stormMs, features: false, ...bug.world };
  return bug.faults === undefined ? world : { ...world, faults: bug.faults };
}

type DetectionTask = Omit<DetectionRequest, 'urls'>;

async function plantAndDetect(bug: Mutant, request: DetectionTask): Promise<ChildResult> {
  try {
    return await withPatch(bug, (launch) => detectInChild(launch, request));
  } catch (error) {
    if (!isUnplantable(error)) throw error;
    return { results: [], processError: error.message };
  }
}

/** Returns the harnesses, seed ranges and storm settings with which to search for a mutant. */
export function detectionRequestFor(bug: Mutant, options: PlantedOptions): DetectionTask {
  const { once = false, ranges = bug.class === 'a' && !once ? 3 : 1 } = options;
  const firstSeed = once ? (bug.quickSeed ?? 1) : 1;
  const { faults, ...world } = planOptionsOf(bug, options.stormMs);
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
  };
}

/**
 * Whether the attempt detected the mutant. A failure does not count if repeating the run gave a
 * different result.
 */
export function isConfirmed({ found, isRepeatable }: DetectionResult): boolean {
  return found && isRepeatable !== false;
}

/** Loads a mutant in a child process, runs the request there, and returns the outcome. */
export async function detectMutant(bug: Mutant, request: DetectionTask): Promise<BugOutcome> {
  const { results, processError } = await plantAndDetect(bug, request);
  const resultsOf = (by: Detector): number => (usesSeeds(by) ? request.ranges.length : 1);
  const wanted = request.by.reduce((sum, by) => sum + resultsOf(by), 0);
  return {
    id: bug.id,
    title: bug.title,
    class: bug.class,
    files: [...new Set(bug.edits.map(({ file }) => file))],
    found: processError === undefined && results.length === wanted && results.every(isConfirmed),
    attempts: results,
    processError,
  };
}

// The child process always runs the built file, even if this module runs from source.
const WORKER = new URL('../../dist/mutants/worker.js', import.meta.url);

/** The timeout of one seed. A mutant may cause an endless loop, for example. */
const SEED_MAX_MS = 120_000;

/** The timeout of an exhaustive search, which reports no progress. */
const SEARCH_MAX_MS = 900_000;

interface ChildResult {
  readonly results: readonly DetectionResult[];
  /** Why the child process did not finish, if it did not. */
  readonly processError: string | undefined;
}

/** Runs the searches in a child process with the mutant loaded. */
function detectInChild(
  { execArgv, env, urls }: Launch,
  request: DetectionTask,
): Promise<ChildResult> {
  const silenceMaxMs = request.by.every(usesSeeds) ? SEED_MAX_MS : SEARCH_MAX_MS;
  return new Promise<ChildResult>((resolve) => {
    const results: DetectionResult[] = [];
    let complaint = '';
    let isSilent = false;
    const child = fork(fileURLToPath(WORKER), [], {
      // V8's helper threads would only compete with the other child processes.
      execArgv: ['--single-threaded', ...execArgv],
      env,
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    const watchdog = setTimeout(() => {
      isSilent = true;
      child.kill('SIGKILL');
    }, silenceMaxMs);
    child.on('message', (message: DetectionMessage) => {
      watchdog.refresh();
      if (message.type === 'result') results.push(message.result);
    });
    child.stderr?.on('data', (text: Buffer) => {
      complaint = `${complaint}${text.toString()}`.slice(-4_000);
    });
    child.on('exit', (code) => {
      clearTimeout(watchdog);
      const reason = isSilent ? `silent for ${silenceMaxMs} ms` : `exit ${code}: ${complaint}`;
      resolve({ results, processError: code === 0 ? undefined : reason });
    });
    child.send({ ...request, urls });
  });
}
