import type { FaultKind } from '../harnesses/storm/plan.js';
import type { MutantPlanOptions, Detector, Mutant } from './bug.js';

/** Seeds from `first` on, at most `count` of them. */
export interface SeedRange {
  readonly first: number;
  readonly count: number;
}

/** The task of a child process that has a mutant loaded. */
export interface DetectionRequest {
  /** The URLs of the mutated modules. The run fails unless all of them were loaded. */
  readonly urls: readonly string[];
  /** The checkers whose failure counts as detection. */
  readonly caughtBy: readonly string[];
  /** The harnesses to run. */
  readonly by: readonly Detector[];
  /** The seed ranges to try. `explore` uses no seeds. */
  readonly ranges: readonly SeedRange[];
  /** The fixed settings of the storms, such as their duration and the number of nodes. */
  readonly world: MutantPlanOptions;
  /** A fixed scenario to run instead of random ones. */
  readonly directed?: Mutant['directed'];
  readonly faults?: readonly FaultKind[] | undefined;
  /** The checkers to disable. */
  readonly except?: readonly string[] | undefined;
  /** Whether to skip the runs that check that a failure is repeatable. */
  readonly once?: boolean | undefined;
}

/** The result of one detection attempt. */
export interface DetectionResult {
  readonly detector: Detector;
  /** Whether one of the checkers in the request's `caughtBy` failed. */
  readonly found: boolean;
  /** The number of seeds tried, including the failing one, or of states that `explore` visited. */
  readonly tried: number;
  /** The first seed of the range, or undefined for `explore`, which uses no seeds. */
  readonly first: number | undefined;
  /** The seed that detected the mutant. */
  readonly seed: number | undefined;
  /** The checker that detected the mutant. */
  readonly checker: string | undefined;
  /** The failure message. */
  readonly sentence: string | undefined;
  readonly cpuSeconds: number;
  /** Checkers outside `caughtBy` that failed. */
  readonly others: Readonly<Record<string, OtherFailure>>;
  /** Whether two reruns of the failing seed failed identically. Undefined if it was not rerun. */
  readonly isRepeatable?: boolean | undefined;
  /** The shortest counterexample of a search, or the end of a schedule's trace. */
  readonly trace?: readonly string[] | undefined;
}

/** Failures of an unexpected checker, with the first seed and message. */
export interface OtherFailure {
  readonly times: number;
  readonly seed: number | undefined;
  readonly sentence: string;
}

/** A message from the child process to its parent. */
export type DetectionMessage =
  /** Sent once per seed. */
  { readonly type: 'progress' } | { readonly type: 'result'; readonly result: DetectionResult };

/** Whether the harness tries seeds instead of searching exhaustively. */
export function usesSeeds(detector: Detector): boolean {
  return !detector.startsWith('explore:');
}
