import type { Command } from 'commander';
import type { StormEngine } from '../harnesses/replay/engine.js';
import { FAULT_KINDS, type FaultKind } from '../harnesses/storm/plan.js';
import type { PlanOptions } from '../harnesses/storm/planner/draw-profile.js';
import { type Dependencies, firstSeed, plantedBug, type RunSeed } from './dependencies.js';
import { EXIT, exitCodeOf, UsageError } from './exit-codes.js';
import { describeFailure, buildFailureReport } from './failure-report.js';
import { prepareDirectory } from './files.js';
import {
  bugOption,
  coresOption,
  countOption,
  faultsOption,
  jsonOption,
  minutesOption,
  planFlags,
  seedAt,
  seedOption,
  SEEDS_MAX,
  showSeed,
} from './flags.js';
import { stormDocument } from './storm-document.js';
import {
  type FailedSeed,
  abortedSeedReport,
  type SeedReport,
  StormTally,
  type StormTotals,
} from './storm-totals.js';
import type { StormJob } from './storm-worker.js';
import { unmetRequirements, describeTotals } from './summary.js';
import { showNumber, type Terminal } from './terminal.js';
import { runWithBug } from './with-bug.js';
import { runPool } from './worker-pool.js';

const SEEDS_DEFAULT = 200;
const STORM_MAX_MS = 86_400_000;
const NODES_MAX = 7;
const CLIENTS_MAX = 8;

interface StormFlags {
  readonly seeds?: number;
  readonly seed?: number;
  readonly minutes?: number;
  readonly stormMs?: number;
  readonly nodes?: number;
  readonly clients?: number;
  readonly features: boolean;
  readonly cores: number;
  readonly faults?: readonly FaultKind[];
  readonly without?: readonly FaultKind[];
  readonly keepGoing: boolean;
  readonly shrink: boolean;
  readonly speedGates: boolean;
  readonly out?: string;
  readonly bug?: string | undefined;
  readonly json: boolean;
}

interface StormRequest extends StormFlags {
  readonly first: RunSeed;
  readonly seeds: number;
  readonly plan: PlanOptions;
}

export function addStorm(program: Command, dependencies: Dependencies): void {
  program
    .command('storm')
    .description('run storms: simulated clusters and clients under random faults')
    .addOption(countOption('--seeds', 'N', `number of seeds (default ${SEEDS_DEFAULT})`, SEEDS_MAX))
    .addOption(seedOption())
    .addOption(minutesOption('seeds'))
    .addOption(coresOption())
    .addOption(countOption('--storm-ms', 'N', 'storm length (default: random)', STORM_MAX_MS))
    .addOption(countOption('--nodes', 'N', 'nodes per cluster (default: random)', NODES_MAX))
    .addOption(countOption('--clients', 'N', 'clients per cluster (default: random)', CLIENTS_MAX))
    .addOption(faultsOption('--faults', `none, or only these kinds: ${FAULT_KINDS.join(', ')}`))
    .addOption(faultsOption('--without', 'exclude these fault kinds'))
    .option('--keep-going', 'continue after a failure', false)
    .option('--no-features', 'leave out users, the quota, chosen lease ids and the etcd API')
    .option('--no-shrink', 'do not shrink failing plans')
    .option('--speed-gates', 'also fail on the speed and CPU time gates', false)
    .option('--no-speed-gates', 'only report those two gates (the default)')
    .option('--out <DIR>', 'where failing plans are written (default: a temporary directory)')
    .addOption(bugOption())
    .addOption(jsonOption())
    .action(async (flags: StormFlags) => {
      const { engine, terminal, args, finish } = dependencies;
      if (flags.bug !== undefined) finish(await runWithBug(flags.bug, args));
      else finish(await runStorms(requestOf(flags, dependencies), engine, terminal));
    });
}

function requestOf(flags: StormFlags, dependencies: Dependencies): StormRequest {
  if (flags.seeds !== undefined && flags.minutes !== undefined) {
    throw new UsageError('TOO_MANY_CHOSEN', '--seeds and --minutes cannot be used together');
  }
  const plan: PlanOptions = {
    ...(flags.faults === undefined ? {} : { faults: flags.faults }),
    ...(flags.without === undefined ? {} : { without: flags.without }),
    ...(flags.stormMs === undefined ? {} : { stormMs: flags.stormMs }),
    ...(flags.nodes === undefined ? {} : { nodeCount: flags.nodes }),
    ...(flags.clients === undefined ? {} : { clientCount: flags.clients }),
    ...(flags.features ? {} : { features: false }),
  };
  const first = firstSeed(flags.seed, dependencies);
  const seeds = flags.seeds ?? defaultSeeds(flags);
  return { ...flags, first, seeds, bug: plantedBug(dependencies), plan };
}

/**
 * The default number of seeds to run: `SEEDS_MAX` if `--minutes` is given, 1 if only `--seed` is
 * given, and `SEEDS_DEFAULT` otherwise.
 */
function defaultSeeds({ seed, minutes }: StormFlags): number {
  if (minutes !== undefined) return SEEDS_MAX;
  return seed === undefined ? SEEDS_DEFAULT : 1;
}

/** The maximum number of failures that get a full report. Each further failure gets one line. */
const PAGES_MAX = 5;
/** A seed that takes this long is assumed to hang. */
const SEED_LIMIT_MS = 180_000;
const WORKER = new URL('./storm-worker.js', import.meta.url);

/** Runs many storms and prints a summary. Resolves to the exit code. */
async function runStorms(
  request: StormRequest,
  engine: StormEngine,
  terminal: Terminal,
): Promise<number> {
  if (request.out !== undefined) prepareDirectory(request.out);
  terminal.print(describeRequest(request));
  const totals = await stormAll(request, terminal);
  terminal.print(describeTotals(totals, terminal.colors));
  await printFailures(request, totals.failed, engine, terminal);
  const broken = unmetRequirements(totals, request.speedGates);
  for (const sentence of broken) terminal.print(terminal.colors.bad(sentence));
  if (request.json)
    terminal.print(JSON.stringify(stormDocument(request.first.seed, totals, broken)));
  const [failed] = totals.failed;
  if (failed !== undefined) return exitCodeOf(failed.failure.checker);
  return broken.length > 0 ? EXIT.gate : EXIT.ok;
}

function describeRequest({ first, seeds, minutes, cores }: StormRequest): string {
  const length = minutes === undefined ? `${seeds} seeds` : `seeds for ${minutes} minutes`;
  return `storm: ${length} from ${showSeed(first.seed)} (${first.origin}) on ${cores} cores`;
}

async function stormAll(request: StormRequest, terminal: Terminal): Promise<StormTotals> {
  const startedCpu = process.cpuUsage();
  const startedMs = performance.now();
  const tally = new StormTally();
  const reports = runPool<StormJob, SeedReport>(jobsOf(request, startedMs), {
    worker: WORKER,
    cores: Math.min(request.cores, request.seeds),
    onLost: ({ seed }, { type, reason }) =>
      abortedSeedReport(seed, reason, type === 'silent' ? 'liveness' : 'assertion'),
    limitMs: SEED_LIMIT_MS,
  });
  for await (const report of reports) {
    tally.add(report);
    terminal.progress(describeProgress(request, tally, performance.now() - startedMs));
    if (report.failure !== undefined && !request.keepGoing) break;
  }
  const { user, system } = process.cpuUsage(startedCpu);
  return tally.totals((user + system) / 1e6);
}

function* jobsOf(request: StormRequest, startedMs: number): Generator<StormJob> {
  const endsMs = startedMs + (request.minutes ?? Infinity) * 60_000;
  for (let index = 0; index < request.seeds && performance.now() < endsMs; index += 1) {
    yield { seed: seedAt(request.first.seed, index), options: request.plan };
  }
}

function describeProgress(request: StormRequest, tally: StormTally, passedMs: number): string {
  const of = request.minutes === undefined ? ` of ${request.seeds}` : '';
  const hours = showNumber(tally.simulatedMs / 3_600_000);
  const passed = (passedMs / 1000).toFixed(0);
  const failed = tally.failed.length === 0 ? '' : `, ${tally.failed.length} FAILED`;
  return `${tally.seeds}${of} seeds, ${hours} cluster-hours in ${passed} s${failed}`;
}

async function printFailures(
  request: StormRequest,
  failed: readonly FailedSeed[],
  engine: StormEngine,
  terminal: Terminal,
): Promise<void> {
  for (const [index, { seed, failure }] of failed.slice(0, PAGES_MAX).entries()) {
    const plan = engine.plan(seed, request.plan);
    // Shrinking is slow, so only the first failure is shrunk.
    const options = { out: request.out, shrink: request.shrink && index === 0, bug: request.bug };
    const report = await buildFailureReport(engine, { seed, plan, failure }, options, terminal);
    const replayArgs = repeatOf(seed, request);
    terminal.print(describeFailure({ ...report, replayArgs, bug: request.bug }, terminal.colors));
  }
  if (failed.length <= PAGES_MAX) return;
  terminal.print(`and ${failed.length - PAGES_MAX} more failures:`);
  for (const { seed, failure } of failed.slice(PAGES_MAX)) {
    terminal.print(`  ${showSeed(seed)}  ${failure.checker}  ${failure.sentence.split('\n')[0]}`);
  }
}

/** The arguments that repeat this seed, including the flags that affect its plan. */
function repeatOf(seed: number, { plan }: StormRequest): string {
  const settings = planFlags(plan);
  if (settings.length === 0) return `replay ${showSeed(seed)}`;
  return ['storm --seed', showSeed(seed), ...settings].join(' ');
}
