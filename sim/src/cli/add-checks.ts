import type { Command } from 'commander';
import { Option } from 'commander';
import type { ScopeName } from '../harnesses/explore/index.js';
import { SCOPE_NAMES } from '../harnesses/explore/index.js';
import type { BugClass } from '../mutants/bug.js';
import { SEED_BUDGET } from '../mutants/bug.js';
import { oneOf } from './arguments.js';
import { runCalm } from './calm-command.js';
import { runCheckHistory } from './check-history-command.js';
import { runDeterminism } from './determinism-command.js';
import { runExplore } from './explore-command.js';
import {
  coresOption,
  countOption,
  jsonOption,
  minutesOption,
  seedOption,
  SEEDS_MAX,
} from './flags.js';
import type { Dependencies } from './dependencies.js';
import { firstSeed } from './dependencies.js';

const CLASSES: readonly BugClass[] = ['a', 'b', 'c'];
const DETERMINISM_SEEDS = 200;
const CALM_HOURS = 24;
const CALM_HOURS_MAX = 8_760;

export function addExplore(program: Command, { terminal, finish }: Dependencies): void {
  const choices = ['all', ...SCOPE_NAMES] as const;
  const scope = new Option('--scope <NAME>', choices.join(' | ')).argParser(
    oneOf('--scope', choices),
  );
  program
    .command('explore')
    .description('check every reachable state within fixed bounds')
    .addOption(scope.default('all'))
    .option('--large', 'use wider bounds (slow)', false)
    .addOption(coresOption())
    .addOption(jsonOption())
    .action(async (flags: ExploreFlags) => {
      const scopes = flags.scope === 'all' ? SCOPE_NAMES : [flags.scope];
      finish(await runExplore({ ...flags, scopes }, terminal));
    });
}

interface ExploreFlags {
  readonly scope: 'all' | ScopeName;
  readonly large: boolean;
  readonly cores: number;
  readonly json: boolean;
}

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
    .option('--ablation', 'show which mutants need each fault kind and checker', false)
    .option('--shrink', 'compare shrunk plans with the shortest counterexamples', false)
    .option('--table', 'print a Markdown table', false)
    .addOption(minutesOption('bugs'))
    .addOption(coresOption())
    .addOption(jsonOption())
    .action(async (flags: PlantedFlags) => {
      const { class: bugClass, ...rest } = flags;
      // Loaded on demand, because it imports the TypeScript compiler.
      const commands = await import('./planted-command.js');
      const turn = firstSeed(undefined, dependencies).seed;
      const request = { bugClass, ...rest, bug: flags.bug, minutes: flags.minutes, turn };
      const { runAblations, runMutants, runShrinkings } = commands;
      const instead = flags.shrink ? runShrinkings : undefined;
      const run = flags.ablation ? runAblations : (instead ?? runMutants);
      finish(await run(request, terminal));
    });
}

interface PlantedFlags {
  readonly class?: BugClass;
  readonly bug?: string;
  readonly once: boolean;
  readonly ablation: boolean;
  readonly shrink: boolean;
  readonly table: boolean;
  readonly minutes?: number;
  readonly cores: number;
  readonly json: boolean;
}

export function addCheckHistory(program: Command, { terminal, finish }: Dependencies): void {
  program
    .command('check-history')
    .description('check a history file for linearizability')
    .argument('<FILE>', 'JSON lines; see docs/internals/simulator.md')
    .action((path: string) => finish(runCheckHistory(path, terminal)));
}

export function addDeterminism(program: Command, dependencies: Dependencies): void {
  const seeds = countOption('--seeds', 'N', 'number of seeds', SEEDS_MAX);
  program
    .command('determinism')
    .description('run each seed twice and report the first event that differs')
    .addOption(seeds.default(DETERMINISM_SEEDS))
    .addOption(seedOption())
    .action(async (flags: { readonly seeds: number; readonly seed?: number }) => {
      const { engine, terminal, finish } = dependencies;
      const request = { first: firstSeed(flags.seed, dependencies), seeds: flags.seeds };
      finish(await runDeterminism(request, engine, terminal));
    });
}

export function addCalm(program: Command, dependencies: Dependencies): void {
  const hours = countOption('--hours', 'N', 'simulated hours', CALM_HOURS_MAX);
  program
    .command('calm')
    .description('check that the leader never changes without faults')
    .addOption(hours.default(CALM_HOURS))
    .addOption(seedOption())
    .action(async (flags: { readonly hours: number; readonly seed?: number }) => {
      const { engine, terminal, finish } = dependencies;
      const request = { first: firstSeed(flags.seed, dependencies), hours: flags.hours };
      finish(await runCalm(request, engine, terminal));
    });
}
