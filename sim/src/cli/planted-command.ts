import { type Command, Option } from 'commander';
import { type BugClass, type Mutant, SEED_BUDGET } from '../mutants/bug.js';
import { CATALOGUE } from '../mutants/catalogue/catalogue.js';
import { type DetectionResult, usesSeeds } from '../mutants/detection.js';
import {
  type BugOutcome,
  checkersOf,
  cpuSecondsOf,
  markdownTable,
  medianSeeds,
} from '../mutants/outcome.js';
import {
  type PlantedOptions,
  type PlantedReport,
  runPlanted,
  planOptionsOf,
} from '../mutants/run.js';
import { type Dependencies, firstSeed } from './dependencies.js';
import { EXIT, UsageError } from './exit-codes.js';
import { coresOption, jsonOption, minutesOption, oneOf, planFlags, showSeed } from './flags.js';
import { type Colors, table, type Terminal } from './terminal.js';
import { bugNamed } from './with-bug.js';

const CLASSES: readonly BugClass[] = ['a', 'b', 'c'];

export function addPlanted(program: Command, dependencies: Dependencies): void {
  const { terminal, finish } = dependencies;
  const budgets = CLASSES.map((name) => `${name} within ${SEED_BUDGET[name]} seeds`).join(', ');
  const classes = new Option('--class <CLASS>', `run one class: ${budgets}`);
  program
    .command('planted')
    .description('check that each planted bug (mutant) is detected')
    .addOption(classes.argParser(oneOf('--class', CLASSES)))
    .option('--bug <ID>', 'run one mutant')
    .option('--once', 'detect each mutant in one seed range, and do not repeat the failure', false)
    .option('--table', 'print a Markdown table', false)
    .addOption(minutesOption('bugs'))
    .addOption(coresOption())
    .addOption(jsonOption())
    .action(async (flags: Omit<PlantedRequest, 'startOffset'>) => {
      const request = { ...flags, startOffset: firstSeed(undefined, dependencies).seed };
      finish(await runMutants(request, terminal));
    });
}

interface PlantedRequest {
  readonly class: BugClass | undefined;
  readonly bug: string | undefined;
  /** Whether to detect each mutant in only one seed range, without repeating the failure. */
  readonly once: boolean;
  /** Print a Markdown table. */
  readonly table: boolean;
  readonly cores: number;
  readonly json: boolean;
  /**
   * A time limit. If it is set, the run begins with the mutant at `startOffset`, which comes from
   * the default seed.
   */
  readonly minutes: number | undefined;
  readonly startOffset: number;
}

/** Runs each mutant and reports which checkers detect it. Resolves to the exit code. */
async function runMutants(request: PlantedRequest, terminal: Terminal): Promise<number> {
  const chosen = chosenBugs(request);
  const { minutes, startOffset } = request;
  const endsMs = performance.now() + (minutes ?? Number.POSITIVE_INFINITY) * 60_000;
  let done = 0;
  const report = await runPlanted({
    ...chosen,
    once: request.once,
    ...(minutes !== undefined && {
      startOffset,
      isTimeUp: () => performance.now() >= endsMs,
    }),
    onOutcome: (outcome) => {
      done += 1;
      terminal.milestone(`${done} of ${chosen.bugs.length}: ${inShort(outcome)}`);
    },
  });
  const { table: isTable, json, bug } = request;
  const left = chosen.bugs.length - report.bugs;
  if (left > 0) terminal.print(`Skipped ${left} mutants because of the time limit.`);
  terminal.print(isTable ? markdownTable(report.outcomes) : describeReport(report, terminal));
  const [outcome] = report.outcomes;
  if (bug !== undefined && outcome !== undefined && !isTable) {
    terminal.print(describeCatch(bugNamed(bug), outcome, terminal.colors));
  }
  if (json) terminal.print(JSON.stringify(documentOf(report)));
  return report.missed.length === 0 ? EXIT.ok : EXIT.gate;
}

/**
 * Returns the mutants that the flags select. Throws if there are none, so that an empty run cannot
 * pass.
 */
function chosenBugs({
  class: bugClass,
  bug,
  cores,
}: PlantedRequest): PlantedOptions & { readonly bugs: readonly string[] } {
  const named = bug === undefined ? CATALOGUE : [bugNamed(bug)];
  const chosen = named.filter((candidate) => (bugClass ?? candidate.class) === candidate.class);
  if (chosen.length > 0) return { bugs: chosen.map(({ id }) => id), cores };
  const called = bug === undefined ? '' : ` called ${bug}`;
  const ofClass = bugClass === undefined ? '' : ` of class ${bugClass}`;
  throw new UsageError('NOTHING_CHOSEN', `no bug${called}${ofClass} applies to this command`);
}

/** Formats a progress line, such as `M27 found by S13, 15`. */
function inShort(outcome: BugOutcome): string {
  if (!outcome.found) return `${outcome.id} MISSED`;
  return `${outcome.id} found by ${checkersOf(outcome).join(', ')}, ${effortOf(outcome)}`;
}

function describeReport(report: PlantedReport, { colors }: Terminal): string {
  const rows = report.outcomes.map((outcome) => [
    outcome.id,
    outcome.class,
    outcome.found ? 'found' : 'MISSED',
    checkersOf(outcome).join(' '),
    effortOf(outcome),
    `${cpuSecondsOf(outcome).toFixed(1)} s`,
    outcome.title,
  ]);
  const head = ['bug', 'class', '', 'by', 'seeds', 'CPU', 'the code …'];
  const [heading = '', ...lines] = table([head, ...rows]);
  const misses = report.outcomes.filter(({ found }) => !found);
  return [
    '',
    colors.strong(heading),
    ...lines.map((line, at) => (report.outcomes[at]?.found === true ? line : colors.bad(line))),
    '',
    ...misses.flatMap((outcome) => describeMiss(outcome)),
    `${report.found} of ${report.bugs} planted bugs are found.`,
  ].join('\n');
}

/** Formats the median number of seeds, or the number of states that `explore` visited. */
function effortOf(outcome: BugOutcome): string {
  const seeds = medianSeeds(outcome);
  if (seeds !== undefined) return String(seeds);
  const [search] = outcome.attempts;
  return search === undefined || usesSeeds(search.detector) ? '–' : `${search.tried} states`;
}

/** The output of `planted --json`. */
function documentOf({ bugs, found, missed, outcomes }: PlantedReport): object {
  return {
    bugs,
    found,
    missed,
    outcomes: outcomes.map((outcome) => ({
      id: outcome.id,
      class: outcome.class,
      found: outcome.found,
      checkers: checkersOf(outcome),
      medianSeeds: medianSeeds(outcome),
      cpuSeconds: cpuSecondsOf(outcome),
    })),
  };
}

/**
 * Describes how a deliberately injected bug was detected: the checker, its message and the command
 * that reproduces the failure.
 */
function describeCatch(bug: Mutant, { attempts }: BugOutcome, paint: Colors): string {
  return attempts.flatMap((attempt) => describeAttempt(bug, attempt, paint)).join('\n');
}

function describeAttempt(bug: Mutant, attempt: DetectionResult, paint: Colors): readonly string[] {
  const { found, checker, sentence, trace } = attempt;
  // Only storms have a command that replays a single seed.
  const seed = attempt.detector === 'storm' ? attempt.seed : undefined;
  if (!found || checker === undefined) return [];
  const said = sentence?.startsWith(`${checker}: `) ? sentence : `${checker}: ${sentence ?? ''}`;
  return [
    '',
    paint.bad(`${attempt.detector.replace(':', ' ')}: ${said}`),
    ...(seed === undefined ? [] : [`  repeat  ${paint.strong(repeatOf(bug, seed))}`]),
    ...(trace ?? []).map((step) => `  ${step}`),
  ];
}

function repeatOf(bug: Mutant, seed: number): string {
  if (bug.directed !== undefined) return `npm run sim -- planted --bug ${bug.id}`;
  const flags = planFlags(planOptionsOf(bug)).join(' ');
  return `npm run sim -- storm --bug ${bug.id} --seeds 1 --seed ${showSeed(seed)} ${flags}`;
}

/** Explains a missed mutant: which searches ran, and which other checkers failed. */
function describeMiss({ id, processError, attempts }: BugOutcome): readonly string[] {
  const lines = attempts
    .filter(({ found }) => !found)
    .map(({ detector, tried, first, others }) => {
      const found = Object.entries(others).map(([checker, count]) => nameOther(checker, count));
      const rest =
        found.length === 0 ? 'no checker failed' : `other checkers failed: ${found.join(', ')}`;
      const where = first === undefined ? `${tried} states` : `${tried} seeds from ${first}`;
      return `${id}: missed by ${detector} in ${where}; ${rest}`;
    });
  return processError === undefined ? lines : [...lines, `${id}: ${processError}`];
}

function nameOther(checker: string, { times, seed }: DetectionResult['others'][string]): string {
  return `${checker} ${times}×${seed === undefined ? '' : ` (first at seed ${seed})`}`;
}
