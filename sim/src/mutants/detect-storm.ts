import { DIRECTED_STORMS } from '../harnesses/directed/storms.js';
import { STORM_ENGINE, type StormEngine } from '../harnesses/replay/engine.js';
import type { StormPlan } from '../harnesses/storm/plan.js';
import type { StormFailure } from '../harnesses/storm/recorder.js';
import type { Details, Noticed } from './detect-seeds.js';
import type { DetectionRequest, SeedRange } from './orders.js';

/** Runs one storm. Only a failure in the first range of seeds is repeated. */
export async function tryStorm(
  seed: number,
  orders: DetectionRequest,
  range: SeedRange,
): Promise<Noticed | undefined> {
  const plan = planOf(seed, orders);
  const ended = await runForFailure(STORM_ENGINE, plan, orders.except);
  const { failure } = ended;
  if (failure === undefined) return undefined;
  const lookCloser = async (): Promise<Details> => {
    if (range !== orders.ranges[0]) return {};
    return { isRepeatable: await failsAlike(STORM_ENGINE, plan, ended, orders.except) };
  };
  return { ...failure, lookCloser };
}

function planOf(seed: number, orders: DetectionRequest): StormPlan {
  const { world, faults, except, directed } = orders;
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

export interface Ended {
  readonly failure: StormFailure | undefined;
  /** Undefined after a crash. */
  readonly traceHash: number | undefined;
  readonly events: number;
}

export async function runForFailure(
  engine: StormEngine,
  plan: StormPlan,
  except?: readonly string[],
): Promise<Ended> {
  try {
    return await engine.run(plan, except === undefined ? {} : { except });
  } catch (error) {
    const failure = { checker: CRASH, sentence: String(error), atMs: 0 };
    return { failure, traceHash: undefined, events: 0 };
  }
}

/** Whether two more runs fail with exactly the same events as `first`. */
export async function failsAlike(
  engine: StormEngine,
  plan: StormPlan,
  first: Ended,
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
