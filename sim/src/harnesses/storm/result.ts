import type { FaultKind } from './fault-kind.js';
import type { StormFailure } from './failure.js';

/** The result of one run, fully determined by its plan. */
export interface StormResult {
  readonly seed: number;
  readonly failure: StormFailure | undefined;
  /** The simulated duration of the fault phase and the liveness phase together. */
  readonly simulatedMs: number;
  /** The number of events run. */
  readonly events: number;
  readonly leaderChanges: number;
  /** The time from the repair until the repaired quorum had a leader, in election timeouts. */
  readonly recoveryElections: number | undefined;
  readonly operations: number;
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** How often each counted situation occurred, by name. */
  readonly sometimes: Readonly<Record<string, number>>;
  /** A hash of every event and its time. Equal runs have equal hashes. */
  readonly traceHash: number;
}
