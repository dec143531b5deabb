import type { StormObserver } from '../storm/events.js';
import type { FaultKind } from '../storm/fault-kind.js';
import type { StormPlan } from '../storm/plan.js';
import type { StormResult } from '../storm/result.js';
import type { ClusterProbe } from '../../kernel/cluster-probe.js';

export interface PlanOptions {
  readonly stormMs?: number;
  /** The fault kinds to enable. Default: a subset that depends on the seed. */
  readonly faults?: readonly FaultKind[];
  readonly without?: readonly FaultKind[];
  readonly nodeCount?: number;
  readonly clientCount?: number;
}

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
