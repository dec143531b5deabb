import {
  electionBounds,
  preVoteBounds,
  replicationBounds,
} from '../harnesses/explore/raft-bounds.js';
import type { Mutant } from './bug.js';
import { CATALOGUE } from './catalogue/catalogue.js';
import { storms, usesSeeds } from './orders.js';
import type { BugOutcome } from './outcome.js';
import { type PlantedOptions, runPlanted } from './run.js';

/**
 * Compares two reproductions of one deliberate bug (mutant): a failing random simulation plan after
 * shrinking, and the model checker's shortest counterexample.
 */
interface ShrinkRow {
  readonly bug: string;
  readonly seed: number;
  readonly commandsBefore: number;
  /** The commands that remain after shrinking. */
  readonly commands: readonly string[];
  readonly isMinimal: boolean;
  readonly cpuSeconds: number;
  /** Whether the original and the shrunk failure were each identical in three runs. */
  readonly isRepeatable: boolean;
  /** The length of the counterexample. */
  readonly steps: number;
  readonly decisions: number;
  /** The number of remaining commands per injected event (`decisions`) of the counterexample. */
  readonly ratio: number;
}

interface ShrinkReport {
  readonly rows: readonly ShrinkRow[];
  /** The mutants that at least one of the two harnesses missed. */
  readonly missed: readonly string[];
  readonly medianRatio: number;
  readonly isRepeatable: boolean;
}

/** Compares shrunk plans with shortest counterexamples, for mutants that both harnesses detect. */
export async function runShrinking(options: PlantedOptions = {}): Promise<ShrinkReport> {
  const { catalogue = CATALOGUE } = options;
  const both = catalogue.filter(isFoundByBoth);
  const asked = both.filter(({ id }) => options.bugs?.includes(id) ?? true);
  const found = await runPlanted({
    ...options,
    catalogue: asked,
    bugs: undefined,
    ranges: 1,
    shrink: true,
  });
  const rows = found.outcomes.flatMap(rowsOf);
  return {
    rows,
    missed: found.outcomes.map(({ id }) => id).filter((id) => rows.every(({ bug }) => bug !== id)),
    medianRatio: median(rows.map(({ ratio }) => ratio)),
    isRepeatable: rows.every((row) => row.isRepeatable),
  };
}

/** Whether both storms and an exhaustive search detect the mutant. */
export function isFoundByBoth(bug: Mutant): boolean {
  return storms(bug) && bug.by.some((hunt) => !usesSeeds(hunt));
}

function rowsOf({ id, hunts }: BugOutcome): readonly ShrinkRow[] {
  const storm = hunts.find(({ hunt }) => hunt === 'storm');
  const traces = hunts.flatMap(({ trace }) => (trace === undefined ? [] : [trace]));
  const lengths = traces.map(lengthOf).sort((one, other) => one.steps - other.steps);
  const [shortest] = lengths;
  if (storm?.shrunk === undefined || storm.seed === undefined || shortest === undefined) return [];
  const { commandsBefore, commands, isMinimal, cpuSeconds, isRepeatable } = storm.shrunk;
  return [
    {
      bug: id,
      seed: storm.seed,
      commandsBefore,
      commands,
      isMinimal,
      cpuSeconds,
      isRepeatable: isRepeatable && storm.isRepeatable === true,
      ...shortest,
      // A counterexample has at least one injected event.
      ratio: commands.length / Math.max(1, shortest.decisions),
    },
  ];
}

function median(numbers: readonly number[]): number {
  const sorted = numbers.toSorted((one, other) => one - other);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? Number.NaN;
}

/**
 * Matches the routine steps of a counterexample: message deliveries, write completions, request
 * handling and the passing of time. `CounterexampleLength.decisions` excludes them, because a
 * randomized simulation derives such steps from its seed instead of listing them in its plan.
 */
const COURSE: readonly RegExp[] = [
  /^\S+ receives /,
  /^\S+: the write completes$/,
  /^time passes: /,
  /^the reply to .+ arrives$/,
  / is notified of its grant$/,
  / asks for a lease$/,
  / sends renewal \d+$/,
  / resigns$/,
  /^applied: /,
  /^the write of \S+ with \S+: /,
  /^the leader decides /,
  /^then the code threw: /,
];

/** The length of a counterexample that `explore` found. */
interface CounterexampleLength {
  /** The total number of steps. */
  readonly steps: number;
  /**
   * The injected events: elections, proposals, crashes, silences, requests and duplicates. They
   * correspond to the commands of a storm plan.
   */
  readonly decisions: number;
}

/** Whether the step only selects one of the scope's variants. */
function isWorld(step: string): boolean {
  return WORLDS.has(step) || /^variant \d+$/.test(step);
}

const WORLDS: ReadonlySet<string> = new Set(
  [electionBounds('ci'), preVoteBounds('ci'), replicationBounds('ci')]
    .flat()
    .map(({ name }) => name),
);

export function lengthOf(trace: readonly string[]): CounterexampleLength {
  const steps = trace.filter((step) => !isWorld(step));
  const decisions = steps.filter((step) => !COURSE.some((course) => course.test(step)));
  return { steps: steps.length, decisions: decisions.length };
}
