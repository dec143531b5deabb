import type { PlanOptions } from '../harnesses/replay/engine.js';
import type { RunSeed } from './run-seed.js';

export interface StormRequest {
  readonly first: RunSeed;
  readonly seeds: number;
  /** Seeds go on until then instead, as many as there is time for. */
  readonly minutes: number | undefined;
  readonly cores: number;
  readonly json: boolean;
  /** Run all seeds whatever fails. */
  readonly keepGoing: boolean;
  readonly shrink: boolean;
  readonly speedGates?: boolean;
  readonly out: string | undefined;
  /** What is planted in this process. */
  readonly bug: string | undefined;
  readonly plan: PlanOptions;
}
