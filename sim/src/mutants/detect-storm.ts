import { DIRECTED_STORMS } from '../harnesses/directed/storms.js';
import { STORM_ENGINE, type StormEngine } from '../harnesses/replay/engine.js';
import type { StormPlan } from '../harnesses/storm/plan.js';
import type { StormFailure } from '../harnesses/storm/recorder.js';
import type { DetectionDetails, Detection } from './detect-seeds.js';
import type { DetectionRequest, SeedRange } from './detection.js';

/**
 * Runs one storm and returns its failure, if any. The result's `collectDetails` reruns the storm to
 * check that the failure repeats, but only if `range` is the request's first range.
 */
export async function tryStorm(
  seed: number,
  request: DetectionRequest,
  range: SeedRange,
): Promise<Detection | undefined> {
  const plan = planOf(seed, request);
  const ended = await runForFailure(STORM_ENGINE, plan, request.except);
  const { failure } = ended;
  if (failure === undefined) return undefined;
  const collectDetails = async (): Promise<DetectionDetails> => {
    if (range !== request.ranges[0]) return {};
    return { isRepeatable: await failsIdentically(STORM_ENGINE, plan, ended, request.except) };
  };
  return { ...failure, collectDetails };
}

function planOf(seed: number, request: DetectionRequest): StormPlan {
  const { world, faults, except, directed } = request;
  if (directed?.storm !== undefined) return DIRECTED_STORMS[directed.storm](seed);
  const plan = STORM_ENGINE.plan(seed, {
    ...world,
    ...(faults === undefined ? {} : { faults }),
  });
  return except?.includes('liveness') === true ? { ...plan, liveness: undefined } : plan;
}

/** The checker id for a run that threw an exception. */
const CRASH = 'crash';

/** The number of extra runs that must reproduce a failure. */
const MORE_TIMES = 2;

/** How one storm ended. */
export interface StormOutcome {
  readonly failure: StormFailure | undefined;
  /** The hash of the run's events, or undefined if the run threw an exception. */
  readonly traceHash: number | undefined;
  /** The number of events run, or 0 if the run threw an exception. */
  readonly events: number;
}

/** Runs a plan without the checkers in `except`. An exception is returned as a `crash` failure. */
export async function runForFailure(
  engine: StormEngine,
  plan: StormPlan,
  except?: readonly string[],
): Promise<StormOutcome> {
  try {
    return await engine.run(plan, except === undefined ? {} : { except });
  } catch (error) {
    const failure = { checker: CRASH, sentence: String(error), atMs: 0 };
    return { failure, traceHash: undefined, events: 0 };
  }
}

/** Whether two more runs fail with exactly the same events as `first`. */
export async function failsIdentically(
  engine: StormEngine,
  plan: StormPlan,
  first: StormOutcome,
  except?: readonly string[],
): Promise<boolean> {
  for (let time = 0; time < MORE_TIMES; time += 1) {
    const again = await runForFailure(engine, plan, except);
    if (again.traceHash !== first.traceHash || !isSame(again.failure, first.failure)) return false;
  }
  return first.failure !== undefined;
}

function isSame(one: StormFailure | undefined, other: StormFailure | undefined): boolean {
  return (
    one?.checker === other?.checker &&
    one?.sentence === other?.sentence &&
    one?.atMs === other?.atMs
  );
}
