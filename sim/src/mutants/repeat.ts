import type { StormEngine } from '../harnesses/replay/engine.js';
import type { StormFailure } from '../harnesses/storm/failure.js';
import type { StormPlan } from '../harnesses/storm/plan.js';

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
