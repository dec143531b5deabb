import type { FaultKind } from '../harnesses/storm/fault-kind.js';
import type { BugWorld, Detector, Mutant } from './bug.js';

/** Seeds from `first` on, at most `count` of them. */
export interface SeedRange {
  readonly first: number;
  readonly count: number;
}

/** The task of a child process that has a mutant loaded. */
export interface DetectionRequest {
  /** The planted modules: each must have been loaded, or nothing was proved. */
  readonly urls: readonly string[];
  /** With `any`, every failure counts, including a crash. Ablations use this. */
  readonly caughtBy: readonly string[] | 'any';
  readonly by: readonly Detector[];
  /** For storms and schedules; the search of a scope has no seeds. */
  readonly ranges: readonly SeedRange[];
  readonly world: BugWorld;
  readonly directed?: Mutant['directed'];
  readonly faults?: readonly FaultKind[] | undefined;
  /** For the ablations: a kind of fault, or a checker, that is switched off. */
  readonly without?: readonly FaultKind[] | undefined;
  readonly except?: readonly string[] | undefined;
  /** The failure of the first range is also made as small as it can be. */
  readonly shrink?: boolean | undefined;
}

/** The result of one detection attempt. */
export interface DetectionResult {
  readonly hunt: Detector;
  readonly found: boolean;
  /** Seeds tried, the one that found it included; states visited, for a search. */
  readonly tried: number;
  /** The first seed of the range; undefined for a search. */
  readonly first: number | undefined;
  /** The seed that found it. */
  readonly seed: number | undefined;
  readonly checker: string | undefined;
  readonly sentence: string | undefined;
  readonly cpuSeconds: number;
  /** Checkers outside `caughtBy` that failed. */
  readonly others: Readonly<Record<string, OtherCatch>>;
  /** Whether three runs of the first range's failure were identical. */
  readonly isRepeatable?: boolean | undefined;
  readonly shrunk?: ShrunkSchedule | undefined;
  /** The shortest counterexample of a search, or the end of a schedule's trace. */
  readonly trace?: readonly string[] | undefined;
}

/** A failing schedule before and after shrinking. */
export interface ShrunkSchedule {
  readonly commandsBefore: number;
  readonly commandsAfter: number;
  /** What is left, in order: operations of clients and faults. */
  readonly commands: readonly string[];
  readonly runs: number;
  readonly cpuSeconds: number;
  /** Leaving out any one command more makes the failure go away. */
  readonly isMinimal: boolean;
  /** Whether three runs of the shrunk plan were identical. */
  readonly isRepeatable: boolean;
}

/** Failures of an unexpected checker, with the first seed and message. */
export interface OtherCatch {
  readonly times: number;
  readonly seed: number | undefined;
  readonly sentence: string;
}

/** A message from the child process to its parent. */
export type DetectionMessage =
  /** Sent once per seed. */
  { readonly type: 'progress' } | { readonly type: 'result'; readonly result: DetectionResult };

export function isCatch(caughtBy: DetectionRequest['caughtBy'], checker: string): boolean {
  return caughtBy === 'any' || caughtBy.includes(checker);
}

export function storms(bug: Mutant): boolean {
  return bug.by.includes('storm');
}

/** Whether the harness tries seeds instead of searching exhaustively. */
export function usesSeeds(hunt: Detector): boolean {
  return !hunt.startsWith('explore:');
}
