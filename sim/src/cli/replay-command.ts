import { dirname } from 'node:path';
import type { StormEngine } from '../harnesses/replay/engine.js';
import type { PlanFile } from '../harnesses/replay/plan-file.js';
import { parsePlanFile } from '../harnesses/replay/plan-file.js';
import { tracePlan } from '../harnesses/replay/trace-plan.js';
import type { TracedRun } from '../harnesses/replay/trace-plan.js';
import { PlanInvalid } from '../harnesses/replay/shapes.js';
import type { StormPlan } from '../harnesses/storm/plan.js';
import { drawPlan } from '../harnesses/replay/draw-plan.js';
import {
  countOf,
  describeFaults,
  describeLiveness,
  describeSize,
} from '../report/describe-plan.js';
import { looksLikeSeed, parseSeed, showSeed } from './arguments.js';
import { EXIT, exitClassOf, exitCodeOf } from './exit-codes.js';
import { prepareDirectory, readText, writeText } from './files.js';
import type { Terminal } from './terminal.js';
import { UsageError } from './usage-error.js';

export interface ReplayRequest {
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
export async function runReplay(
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
    ...(request.trace ? { tell: (line: string) => terminal.print(line) } : {}),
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
