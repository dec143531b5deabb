import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { StormEngine } from '../harnesses/replay/engine.js';
import { showPlanFile } from '../harnesses/replay/plan-file.js';
import { shrinkPlan, type Shrunk } from '../harnesses/replay/shrink.js';
import { tracePlan, tryPlan } from '../harnesses/replay/rerun.js';
import type { StormFailure } from '../harnesses/storm/recorder.js';
import type { StormPlan } from '../harnesses/storm/plan.js';
import {
  describeCommand,
  describeFaults,
  describeLiveness,
  describeSize,
} from '../report/describe-plan.js';
import { exitClassOf, exitCodeOf } from './exit-codes.js';
import { writeText } from './files.js';
import { showSeed } from './flags.js';
import type { Colors, Terminal } from './terminal.js';

const EVENTS_SHOWN = 30;

interface Failed {
  readonly seed: number;
  readonly plan: StormPlan;
  readonly failure: StormFailure;
}

interface InvestigateOptions {
  /** The directory for the plan. Default: a temporary one. */
  readonly out: string | undefined;
  readonly shrink: boolean;
  readonly bug: string | undefined;
}

/** Shrinks a failing plan, saves it, and collects its last events for the report. */
export async function buildFailureReport(
  engine: StormEngine,
  failed: Failed,
  options: InvestigateOptions,
  terminal: Terminal,
): Promise<Investigated> {
  const { seed } = failed;
  const shrunk = options.shrink ? await shrink(engine, failed, terminal) : undefined;
  const plan = shrunk?.plan ?? failed.plan;
  const failure = shrunk?.failure ?? failed.failure;
  const retold = await tracePlan(engine, plan, {
    last: EVENTS_SHOWN,
    heartbeats: false,
  });
  if (retold.failure?.checker !== failure.checker) {
    terminal.printToStderr(`${showSeed(seed)} did not fail again: see npm run sim -- determinism`);
  }
  const { checker, sentence } = failure;
  const bug = options.bug === undefined ? {} : { bug: options.bug };
  const file = writePlan(seed, showPlanFile({ plan, checker, sentence, ...bug }), options.out);
  const { heading, lastLines } = retold;
  return { seed, failure, shrunk, plan, file, heading, lastLines };
}

async function shrink(
  engine: StormEngine,
  { seed, plan, failure }: Failed,
  terminal: Terminal,
): Promise<Shrunk | undefined> {
  const first = await tryPlan(engine, plan);
  if (first.failure?.checker !== failure.checker) return undefined;
  let runs = 0;
  return shrinkPlan(plan, first.failure, (candidate) => {
    runs += 1;
    const size = `${candidate.commands.length} commands`;
    terminal.progress(`shrinking ${showSeed(seed)}: run ${runs}, trying ${size}`);
    return tryPlan(engine, candidate);
  });
}

function writePlan(seed: number, text: string, out: string | undefined): string {
  const directory = out ?? mkdtempSync(join(tmpdir(), 'raftd-sim-'));
  const file = join(directory, `failure-${showSeed(seed)}.json`);
  writeText(file, text);
  return file;
}

const COMMANDS_SHOWN = 40;

/** A failure with the plan that reproduces it, after any shrinking. */
interface Investigated {
  readonly seed: number;
  readonly failure: StormFailure;
  /** Undefined if shrinking is off or the failure did not recur. */
  readonly shrunk: Shrunk | undefined;
  readonly plan: StormPlan;
  /** Where the plan was written. */
  readonly file: string | undefined;
  /** The lines to print above `lastLines`. */
  readonly heading: readonly string[];
  /** The last events of the failing run, formatted for the report. */
  readonly lastLines: readonly string[];
}

interface FailureReport extends Investigated {
  /** The arguments that reproduce the original failure. */
  readonly replayArgs: string;
  readonly bug: string | undefined;
}

/** Formats a failure with its replay command and the events before it. */
export function describeFailure(report: FailureReport, paint: Colors): string {
  const { seed, failure, file, replayArgs } = report;
  const bug = report.bug === undefined ? '' : ` --bug ${report.bug}`;
  const exit = `${exitClassOf(failure.checker)}, exit code ${exitCodeOf(failure.checker)}`;
  return [
    '',
    paint.bad(failure.sentence),
    '',
    `  seed     ${showSeed(seed)}`,
    `  checker  ${failure.checker} (${exit})`,
    `  found    at ${(failure.atMs / 1000).toFixed(3)} s of simulated time`,
    `  repeat   ${paint.strong(`npm run sim -- ${replayArgs}${bug}`)}`,
    ...(file === undefined ? [] : repeatOfFile(file, bug, paint)),
    '',
    ...schedule(report, paint),
    '',
    paint.strong(`the last ${report.lastLines.length} events, without heartbeats`),
    ...report.heading,
    ...report.lastLines,
    '',
  ].join('\n');
}

function repeatOfFile(file: string, bug: string, paint: Colors): readonly string[] {
  return [
    `  shrunk   ${paint.strong(`npm run sim -- replay ${file}${bug} --trace`)}`,
    `  diagram  ${paint.strong(`npm run sim -- replay ${file}${bug} --html failure.html`)}`,
  ];
}

function schedule({ shrunk, plan }: FailureReport, paint: Colors): readonly string[] {
  const { profile } = plan;
  const world = `  ${describeSize(profile)}, ${(profile.stormMs / 1000).toFixed(1)} s`;
  const shown = plan.commands.slice(0, COMMANDS_SHOWN).map(({ atMs, command }) => {
    return `  ${atMs.toFixed(3).padStart(12)}  ${describeCommand(command, profile)}`;
  });
  const rest = plan.commands.length - shown.length;
  return [
    paint.strong(scheduleTitle(shrunk, plan)),
    `${world}, ${describeFaults(plan)}`,
    ...shown,
    ...(rest > 0 ? [`  … and ${rest} more`] : []),
    ...livenessOf(plan),
  ];
}

function scheduleTitle(shrunk: Shrunk | undefined, plan: StormPlan): string {
  if (shrunk === undefined) return `schedule: ${plan.commands.length} commands, not shrunk`;
  const end = shrunk.isMinimal ? 'none can be removed' : 'shrinking reached its limit';
  const { commandsBefore, commandsAfter, runs } = shrunk;
  return `schedule: ${commandsAfter} of ${commandsBefore} commands after ${runs} runs; ${end}`;
}

function livenessOf({ liveness }: StormPlan): readonly string[] {
  if (liveness === undefined) return [];
  return [`  then liveness mode, ${describeLiveness(liveness)}`];
}
