import type {
  Ablated,
  BugClass,
  BugOutcome,
  Mutant,
  PlantedOptions,
  PlantedReport,
} from '../mutants/index.js';
import {
  CATALOGUE,
  checkersOf,
  cpuSecondsOf,
  medianSeeds,
  runAblation,
  usesSeeds,
  isAblated,
  isFoundByBoth,
  markdownRows,
  markdownTable,
  runPlanted,
  runShrinking,
} from '../mutants/index.js';
import { EXIT } from './exit-codes.js';
import { describeCatch, describeMiss } from './planted-report.js';
import { table } from './table.js';
import type { Terminal } from './terminal.js';
import { UsageError } from './usage-error.js';

export interface PlantedRequest {
  readonly bugClass: BugClass | undefined;
  readonly bug: string | undefined;
  readonly once: boolean;
  /** Print a Markdown table. */
  readonly table: boolean;
  readonly cores: number;
  readonly json: boolean;
  /** A time limit. With it, `turn`, which comes from the default seed, selects the first mutant. */
  readonly minutes: number | undefined;
  readonly turn: number;
}

/** The output of `planted --json`. */
interface PlantedDocument {
  readonly bugs: number;
  readonly found: number;
  readonly missed: readonly string[];
}

/** Runs each mutant and reports which checkers detect it. Resolves to the exit code. */
export async function runMutants(request: PlantedRequest, terminal: Terminal): Promise<number> {
  const chosen = chosenBugs(request);
  const { minutes, turn } = request;
  const endsMs = performance.now() + (minutes ?? Number.POSITIVE_INFINITY) * 60_000;
  let done = 0;
  const report = await runPlanted({
    ...chosen,
    once: request.once,
    ...(minutes !== undefined && { turn, isTimeUp: () => performance.now() >= endsMs }),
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
    terminal.print(describeCatch(bugNamed(bug), outcome, terminal.paint));
  }
  if (json) terminal.print(JSON.stringify(documentOf(report)));
  return report.missed.length === 0 ? EXIT.ok : EXIT.gate;
}

/** Runs mutants without the fault kind or checker that they need. Resolves to the exit code. */
export async function runAblations(request: PlantedRequest, terminal: Terminal): Promise<number> {
  const { ablations, idle } = await runAblation(chosenBugs(request, isAblated));
  const head = ['without', 'bug', 'found with it', 'without it'];
  const rows = ablations.map(({ ablated, bug, seedsWith, noticedBy, survived }) => [
    nameOf(ablated),
    bug,
    seedsWith === undefined ? 'NO' : `seed ${seedsWith}`,
    survived ? 'survives' : `FOUND by ${noticedBy ?? 'nobody'}`,
  ]);
  const lines = request.table ? markdownRows(head, rows) : ['', ...table([head, ...rows]), ''];
  terminal.print(lines.join('\n'));
  terminal.print(
    `${ablations.length - idle.length} of ${ablations.length} mutants need the disabled feature.`,
  );
  if (request.json) terminal.print(JSON.stringify({ ablations: rows.length, idle }));
  return idle.length === 0 ? EXIT.ok : EXIT.gate;
}

/** Compares shrunk plans with the shortest counterexamples. Resolves to the exit code. */
export async function runShrinkings(request: PlantedRequest, terminal: Terminal): Promise<number> {
  const report = await runShrinking(chosenBugs(request, isFoundByBoth));
  const rows = report.rows.map((row) => [
    row.bug,
    row.isRepeatable ? '3 of 3' : 'DIFFERS',
    `${row.commandsBefore} → ${row.commands.length}`,
    `${row.cpuSeconds.toFixed(1)} s`,
    `${row.decisions} of ${row.steps}`,
    row.ratio.toFixed(2),
    row.commands.join(', '),
  ]);
  const head = ['bug', 'replays', 'commands', 'CPU', 'decisions', 'ratio', 'remaining commands'];
  const lines = request.table ? markdownRows(head, rows) : ['', ...table([head, ...rows]), ''];
  terminal.print(lines.join('\n'));
  const { medianRatio, isRepeatable, missed } = report;
  if (missed.length > 0) terminal.print(`Not found by both: ${missed.join(' ')}.`);
  terminal.print(`The median ratio is ${medianRatio.toFixed(2)}; the limit is ${RATIO_MAX}.`);
  if (request.json) terminal.print(JSON.stringify(report));
  // The limit applies to the median, so skip it for a single mutant.
  const isShort = request.bug !== undefined || medianRatio <= RATIO_MAX;
  const isFine = isShort && isRepeatable && missed.length === 0;
  return isFine ? EXIT.ok : EXIT.gate;
}

/** The limit on the median ratio of shrunk plan length to shortest counterexample length. */
const RATIO_MAX = 2;

function nameOf(ablated: Ablated): string {
  return ablated.type === 'fault' ? ablated.kind : `checker ${ablated.id}`;
}

/** Throws if no mutant matches, so that an empty run cannot pass. */
function chosenBugs(
  { bugClass, bug, cores }: PlantedRequest,
  suits: (candidate: Mutant) => boolean = () => true,
): PlantedOptions & { readonly bugs: readonly string[] } {
  const named = bug === undefined ? CATALOGUE : [bugNamed(bug)];
  const chosen = named.filter(
    (candidate) => suits(candidate) && (bugClass ?? candidate.class) === candidate.class,
  );
  if (chosen.length > 0) return { bugs: chosen.map(({ id }) => id), cores };
  const called = bug === undefined ? '' : ` called ${bug}`;
  const ofClass = bugClass === undefined ? '' : ` of class ${bugClass}`;
  throw new UsageError('NOTHING_CHOSEN', `no bug${called}${ofClass} applies to this command`);
}

function bugNamed(id: string): Mutant {
  const bug = CATALOGUE.find((candidate) => candidate.id === id);
  if (bug !== undefined) return bug;
  const ids = CATALOGUE.map((known) => known.id).join(' ');
  throw new UsageError('UNKNOWN_NAME', `--bug ${id}: expected one of ${ids}`);
}

/** Formats a progress line, such as `M27 found by S13, 15`. */
function inShort(outcome: BugOutcome): string {
  if (!outcome.found) return `${outcome.id} MISSED`;
  return `${outcome.id} found by ${checkersOf(outcome).join(', ')}, ${effortOf(outcome)}`;
}

function describeReport(report: PlantedReport, { paint }: Terminal): string {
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
    paint.strong(heading),
    ...lines.map((line, at) => (report.outcomes[at]?.found === true ? line : paint.bad(line))),
    '',
    ...misses.flatMap((outcome) => describeMiss(outcome)),
    `${report.found} of ${report.bugs} planted bugs are found.`,
  ].join('\n');
}

/** Formats the median number of seeds, or the number of states that `explore` visited. */
function effortOf(outcome: BugOutcome): string {
  const seeds = medianSeeds(outcome);
  if (seeds !== undefined) return String(seeds);
  const [search] = outcome.hunts;
  return search === undefined || usesSeeds(search.hunt) ? '–' : `${search.tried} states`;
}

function documentOf({ bugs, found, missed, outcomes }: PlantedReport): PlantedDocument & {
  readonly outcomes: readonly {
    readonly id: string;
    readonly class: BugClass;
    readonly found: boolean;
    readonly checkers: readonly string[];
    readonly medianSeeds: number | undefined;
    readonly cpuSeconds: number;
  }[];
} {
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
