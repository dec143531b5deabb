import type { ClusterProbe } from '../../kernel/cluster-probe.js';
import type { StormObserver } from '../storm/events.js';
import type { StormPlan } from '../storm/plan.js';
import type { PlanOptions } from '../storm/planner/draw-profile.js';
import { planStorm } from '../storm/planner/plan-storm.js';
import type { StormResult } from '../storm/recorder.js';
import { runStorm } from '../storm/run.js';

export interface RunOptions {
  /** Creates additional observers for this run's cluster. */
  readonly observers?: (cluster: ClusterProbe) => readonly StormObserver[];
  /** Checkers to leave out, by id. */
  readonly except?: readonly string[];
}

/** Plans and runs storms. Tests supply a fake. */
export interface StormEngine {
  plan(seed: number, options?: PlanOptions): StormPlan;
  run(plan: StormPlan, options?: RunOptions): Promise<StormResult>;
}

/** Plans and runs simulations with the real servers and the real client library. */
export const STORM_ENGINE: StormEngine = { plan: planStorm, run: runStorm };
