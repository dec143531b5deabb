import { STORM_ENGINE } from '../harnesses/replay/engine.js';
import type { PlanOptions } from '../harnesses/storm/planner/draw-profile.js';
import { measureCalibration } from './calibration.js';
import type { SeedReport } from './storm-totals.js';

// A worker thread that runs one seed at a time.

// Clients create thousands of expected errors. Short stacks are cheaper and still locate a bug.
Error.stackTraceLimit = 2;

/** The number of seeds between calibration runs. The first few runs only warm up the JIT. */
const CALIBRATE_EVERY = 16;
const WARM_UP_CALIBRATIONS = 3;

for (let cold = 0; cold < WARM_UP_CALIBRATIONS; cold += 1) measureCalibration();
let seeds = 0;

export interface StormJob {
  readonly seed: number;
  readonly options: PlanOptions;
}

/** Plans and runs the storm of one seed in a worker thread. */
export async function work({ seed, options }: StormJob): Promise<SeedReport> {
  const calibrationMs = seeds % CALIBRATE_EVERY === 0 ? measureCalibration() : undefined;
  seeds += 1;
  const startedMs = performance.now();
  const plan = STORM_ENGINE.plan(seed, options);
  const result = await STORM_ENGINE.run(plan);
  const wallMs = performance.now() - startedMs;
  const { nodeCount, clientCount } = plan.profile;
  return {
    seed,
    result,
    failure: result.failure,
    nodeCount,
    clientCount,
    wallMs,
    calibrationMs,
  };
}
