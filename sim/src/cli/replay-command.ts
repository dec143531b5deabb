import { dirname } from 'node:path';
import type { Command } from 'commander';
import { drawPlan, type TracedRun, tracePlan } from '../harnesses/replay/rerun.js';
import type { StormEngine } from '../harnesses/replay/engine.js';
import { parsePlanFile, type PlanFile } from '../harnesses/replay/plan-file.js';
import { PlanInvalid } from '../harnesses/replay/shapes.js';
import type { StormPlan } from '../harnesses/storm/plan.js';
import {
  countOf,
  describeFaults,
  describeLiveness,
  describeSize,
} from '../report/describe-plan.js';
import { type Dependencies, plantedBug } from './dependencies.js';
import { EXIT, exitClassOf, exitCodeOf, UsageError } from './exit-codes.js';
import { prepareDirectory, readText, writeText } from './files.js';
import { bugOption, countOption, looksLikeSeed, parseSeed, showSeed } from './flags.js';
import type { Terminal } from './terminal.js';
import { runWithBug } from './with-bug.js';

const EVENTS_DEFAULT = 3_000;
const EVENTS_MAX = 100_000;
const TIMES_MAX = 100;

export function addReplay(program: Command, dependencies: Dependencies): void {
  const events = countOption('--events', 'N', 'how many of the last events to draw', EVENTS_MAX);
  const times = countOption('--times', 'N', 'run N times and require equal results', TIMES_MAX);
  program
    .command('replay')
    .description('repeat one storm from its seed or plan file')
    .argument('<SEED|FILE>')
    .option('--trace', 'print every event', false)
    .option('--html <FILE>', 'draw it as a sequence diagram')
    .addOption(events.default(EVENTS_DEFAULT))
    .option('--heartbeats', 'include heartbeats in the diagram', false)
    .addOption(times.default(1))
    .addOption(bugOption())
    .action(async (source: string, flags: Omit<ReplayRequest, 'source'>) => {
      const { engine, terminal, args, finish } = dependencies;
      const request = { ...flags, source, bug: plantedBug(dependencies) };
      if (flags.bug !== undefined) finish(await runWithBug(flags.bug, args));
      else finish(await runReplay(request, engine, terminal));
    });
}

interface ReplayRequest {
  /** A seed, or a file that holds a plan. */
  readonly source: string;
  readonly trace: boolean;
  /** The file to write the sequence diagram to. */
  readonly html: string | undefined;
  /** How many of the last events are drawn. */
  readonly events: number;
  readonly heartbeats: boolean;
  /** The number of runs, which must all be identical. */
  readonly times: number;
  readonly bug: string | undefined;
}

const EVENTS_SHOWN = 30;

/** Replays one storm. Resolves to the exit code. */
async function runReplay(
  request: ReplayRequest,
  engine: StormEngine,
  terminal: Terminal,
): Promise<number> {
  const { plan, bug } = loadPlan(request.source, engine);
  if (request.html !== undefined) prepareDirectory(dirname(request.html));
  terminal.print(describePlan(plan));
  const told = await tracePlan(engine, plan, {
    last: EVENTS_SHOWN,
    heartbeats: request.trace,
    ...(request.trace ? { onLine: (line: string) => terminal.print(line) } : {}),
  });
  if (!request.trace) terminal.print(describeEnd(told));
  if (request.html !== undefined) {
    writeText(request.html, await drawPlan(engine, plan, request));
    terminal.print(`diagram written to ${request.html}`);
  }
  terminal.print(describeVerdict(plan, told));
  if (bug !== undefined && request.bug === undefined) {
    terminal.print(`this plan was recorded with mutant ${bug}: add --bug ${bug}`);
  }
  const isSame = await repeats(request, plan, told, engine, terminal);
  if (!isSame) return EXIT.correctness;
  return told.failure === undefined ? EXIT.ok : exitCodeOf(told.failure.checker);
}

function loadPlan(source: string, engine: StormEngine): PlanFile {
  if (looksLikeSeed(source)) return { plan: engine.plan(parseSeed(source)) };
  try {
    return parsePlanFile(readText(source));
  } catch (error) {
    if (!(error instanceof PlanInvalid)) throw error;
    throw new UsageError('INVALID_FILE', `${source}: ${error.message}`);
  }
}

function describePlan(plan: StormPlan): string {
  const { seed, profile, commands, liveness } = plan;
  const length = `${(profile.stormMs / 1000).toFixed(1)} s of storm`;
  const end = liveness === undefined ? '' : `, then liveness, ${describeLiveness(liveness)}`;
  return [
    `storm ${showSeed(seed)}: ${describeSize(profile)}, ${length}${end}`,
    `  ${countOf(commands.length, 'command')}; ${describeFaults(plan)}`,
    '',
  ].join('\n');
}

function describeEnd({ heading, lastLines, lines }: TracedRun): string {
  const before = lines - lastLines.length;
  const hint =
    before > 0 ? [`… ${before} earlier events; --trace shows all, including heartbeats`] : [];
  return [...heading, ...hint, ...lastLines].join('\n');
}

function describeVerdict({ seed }: StormPlan, { failure, result }: TracedRun): string {
  const hash = result === undefined ? '' : `, trace hash ${showSeed(result.traceHash)}`;
  const events = result === undefined ? '' : `, ${result.events} events`;
  if (failure === undefined) return `\nstorm ${showSeed(seed)} passed${events}${hash}`;
  const { checker, sentence, atMs } = failure;
  return [
    '',
    sentence,
    `storm ${showSeed(seed)} failed at ${(atMs / 1000).toFixed(3)} s: checker ${checker}, ` +
      `${exitClassOf(checker)}${events}${hash}`,
  ].join('\n');
}

/** Reruns the plan as `--times` asks, and resolves to whether all runs equal the first. */
async function repeats(
  { times, trace }: ReplayRequest,
  plan: StormPlan,
  first: TracedRun,
  engine: StormEngine,
  terminal: Terminal,
): Promise<boolean> {
  for (let time = 2; time <= times; time += 1) {
    const again = await tracePlan(engine, plan, { last: 1, heartbeats: trace });
    const isSame =
      again.result?.traceHash === first.result?.traceHash &&
      again.lines === first.lines &&
      again.failure?.sentence === first.failure?.sentence;
    if (isSame) continue;
    terminal.print(
      `run ${time} of ${times} differs: npm run sim -- determinism finds the first difference`,
    );
    return false;
  }
  if (times > 1) terminal.print(`identical in ${times} of ${times} runs`);
  return true;
}
