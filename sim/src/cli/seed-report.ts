import type { PlanOptions, StormEngine } from '../harnesses/replay/engine.js';
import type { StormFailure } from '../harnesses/storm/failure.js';
import type { StormResult } from '../harnesses/storm/result.js';

/** The options from which each seed's simulation plan is generated. */
export interface StormOrders {
  readonly plan: PlanOptions;
}

/** The result and statistics of one seed. */
export interface SeedReport {
  readonly seed: number;
  /** Undefined if the run crashed or timed out. */
  readonly result: StormResult | undefined;
  readonly failure: StormFailure | undefined;
  readonly nodeCount: number;
  readonly clientCount: number;
  readonly wallMs: number;
  /** The CPU time of the calibration run before this seed, if there was one. */
  readonly yardstickMs?: number | undefined;
}

export async function runSeed(
  engine: StormEngine,
  seed: number,
  orders: StormOrders,
): Promise<SeedReport> {
  const startedMs = performance.now();
  try {
    const plan = engine.plan(seed, orders.plan);
    const result = await engine.run(plan);
    return {
      seed,
      result,
      failure: result.failure,
      nodeCount: plan.profile.nodeCount,
      clientCount: plan.profile.clientCount,
      wallMs: performance.now() - startedMs,
    };
  } catch (error) {
    const reason = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return lostSeed(seed, reason, 'assertion');
  }
}

/** The report for a seed that crashed or timed out. */
export function lostSeed(
  seed: number,
  reason: string,
  checker: 'assertion' | 'liveness',
): SeedReport {
  const failure: StormFailure = { checker, sentence: `The run was aborted: ${reason}`, atMs: 0 };
  return { seed, result: undefined, failure, nodeCount: 0, clientCount: 0, wallMs: 0 };
}
