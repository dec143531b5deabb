import type { BugClass } from './bug.js';
import { type DetectionResult, usesSeeds } from './detection.js';

/** The result of running one mutant. */
export interface BugOutcome {
  readonly id: string;
  readonly title: string;
  readonly class: BugClass;
  /** The source files that the mutant changes. */
  readonly files: readonly string[];
  /** Whether every attempt detected the mutant. */
  readonly found: boolean;
  /** One result for each harness and seed range, or one for each `explore` harness. */
  readonly attempts: readonly DetectionResult[];
  /** Why the child process did not finish, which counts as a miss. */
  readonly processError: string | undefined;
}

/** The median number of seeds needed, or undefined if only `explore` detected the mutant. */
export function medianSeeds({ attempts }: Pick<BugOutcome, 'attempts'>): number | undefined {
  const seeds = attempts
    .filter(({ detector, found }) => usesSeeds(detector) && found)
    .map(({ tried }) => tried)
    .sort((one, other) => one - other);
  return seeds[Math.floor((seeds.length - 1) / 2)];
}

export function cpuSecondsOf({ attempts }: Pick<BugOutcome, 'attempts'>): number {
  return attempts.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
}

/** The checkers that detected the mutant. */
export function checkersOf({ attempts }: Pick<BugOutcome, 'attempts'>): readonly string[] {
  const checkers = attempts.flatMap(({ checker }) => (checker === undefined ? [] : [checker]));
  return [...new Set(checkers)];
}

const HEAD = ['bug', 'class', 'the code …', 'found by', 'seeds', 'CPU s'];

/**
 * The output of `planted --table`. The `seeds` column shows how many seeds were run until the bug
 * was detected. If several seed ranges or harnesses detected it, the column shows the median.
 */
export function markdownTable(outcomes: readonly BugOutcome[]): string {
  const rows = outcomes.map((outcome) => [
    outcome.id,
    outcome.class,
    outcome.title,
    outcome.found ? finders(outcome) : '**missed**',
    `${medianSeeds(outcome) ?? '–'}`,
    cpuSecondsOf(outcome).toFixed(1),
  ]);
  return `${markdownRows(HEAD, rows).join('\n')}\n`;
}

export function markdownRows(
  head: readonly string[],
  rows: readonly (readonly string[])[],
): readonly string[] {
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
}

/**
 * Formats the detectors: `S3` for storms, `S2 (also elections)` for storms and a search, `S16
 * (elections)` for only a search, and `S22 (schedule)` for schedules.
 */
function finders(outcome: BugOutcome): string {
  const searches = outcome.attempts.filter(({ detector }) => detector !== 'storm');
  const checkers = checkersOf(outcome).join(', ');
  if (searches.length === 0) return checkers;
  const names = searches.map(({ detector }) => detector.replace('explore:', ''));
  const scopes = [...new Set(names)].join(', ');
  return `${checkers} (${searches.length === outcome.attempts.length ? '' : 'also '}${scopes})`;
}
