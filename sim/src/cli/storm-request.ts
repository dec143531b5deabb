import type { PlanOptions } from '../harnesses/replay/engine.js';
import type { RunSeed } from './run-seed.js';

export interface StormRequest {
  readonly first: RunSeed;
  readonly seeds: number;
  /** Runs seeds for this long instead of a fixed number. */
  readonly minutes: number | undefined;
  readonly cores: number;
  readonly json: boolean;
  /** Continues after a failure. */
  readonly keepGoing: boolean;
  readonly shrink: boolean;
  readonly speedGates?: boolean;
  readonly out: string | undefined;
  readonly bug: string | undefined;
  readonly plan: PlanOptions;
}
