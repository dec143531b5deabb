import type { FaultKind } from './fault-kind.js';
import type { StormFailure } from './failure.js';

/** The result of one run, fully determined by its plan. */
export interface StormResult {
  readonly seed: number;
  readonly failure: StormFailure | undefined;
  /** Simulated true time, storm and liveness mode together. */
  readonly simulatedMs: number;
  /** The number of events run. */
  readonly events: number;
  readonly leaderChanges: number;
  /** From the heal to a leader of the healthy core, in election time-outs. */
  readonly recoveryElections: number | undefined;
  readonly operations: number;
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** How often each counted situation occurred, by name. */
  readonly sometimes: Readonly<Record<string, number>>;
  /** Hash over every event and its time: equal runs have equal hashes. */
  readonly traceHash: number;
}
