import type { BugClass } from './bug.js';
import type { DetectionResult, OtherCatch } from './orders.js';
import { usesSeeds } from './orders.js';

/** The result of running one mutant. */
export interface BugOutcome {
  readonly id: string;
  readonly title: string;
  readonly class: BugClass;
  /** The source files that the mutant changes. */
  readonly files: readonly string[];
  /** Whether every attempt detected it. */
  readonly found: boolean;
  readonly hunts: readonly DetectionResult[];
  /** Why the child process did not finish, which counts as a miss. */
  readonly broken: string | undefined;
}

/** The median number of seeds needed, or undefined if only `explore` detected the mutant. */
export function medianSeeds({ hunts }: Pick<BugOutcome, 'hunts'>): number | undefined {
  const seeds = hunts
    .filter(({ hunt, found }) => usesSeeds(hunt) && found)
    .map(({ tried }) => tried)
    .sort((one, other) => one - other);
  return seeds[Math.floor((seeds.length - 1) / 2)];
}

export function cpuSecondsOf({ hunts }: Pick<BugOutcome, 'hunts'>): number {
  return hunts.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
}

/** The checkers that detected the mutant. */
export function checkersOf({ hunts }: Pick<BugOutcome, 'hunts'>): readonly string[] {
  const checkers = hunts.flatMap(({ checker }) => (checker === undefined ? [] : [checker]));
  return [...new Set(checkers)];
}

/** The failures of unexpected checkers, over all attempts. */
export function othersOf({ hunts }: Pick<BugOutcome, 'hunts'>): DetectionResult['others'] {
  const sum: Record<string, OtherCatch> = {};
  for (const { others } of hunts) {
    for (const [checker, one] of Object.entries(others)) {
      const known = sum[checker];
      sum[checker] = { ...one, ...known, times: (known?.times ?? 0) + one.times };
    }
  }
  return sum;
}
