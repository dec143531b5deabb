import type { Command } from 'commander';
import type { PlanOptions } from '../harnesses/replay/engine.js';
import type { FaultKind } from '../harnesses/storm/fault-kind.js';
import { FAULT_KINDS } from '../harnesses/storm/fault-kind.js';

import {
  bugOption,
  coresOption,
  countOption,
  faultsOption,
  jsonOption,
  minutesOption,
  seedOption,
  SEEDS_MAX,
} from './flags.js';
import type { StormRequest } from './storm-request.js';
import { runStorms } from './storm-command.js';
import type { Dependencies } from './dependencies.js';
import { firstSeed, plantedBug } from './dependencies.js';
import { UsageError } from './usage-error.js';
import { runWithBug, withoutBug } from './with-bug.js';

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
  readonly cores: number;
  readonly faults?: readonly FaultKind[];
  readonly without?: readonly FaultKind[];
  readonly keepGoing: boolean;
  readonly shrink: boolean;
  readonly speedGates: boolean;
  readonly out?: string;
  readonly bug?: string;
  readonly json: boolean;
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
    .option('--no-shrink', 'do not shrink failing plans')
    .option('--no-speed-gates', 'report the speed and CPU time gates without failing on them')
    .option('--out <DIR>', 'where failing plans are written (default: a temporary directory)')
    .addOption(bugOption())
    .addOption(jsonOption())
    .action(async (flags: StormFlags) => {
      const { engine, terminal, args, finish } = dependencies;
      if (flags.bug !== undefined) finish(await runWithBug(flags.bug, withoutBug(args)));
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
  };
  return {
    first: firstSeed(flags.seed, dependencies),
    seeds: flags.seeds ?? defaultSeeds(flags),
    minutes: flags.minutes,
    cores: flags.cores,
    json: flags.json,
    keepGoing: flags.keepGoing,
    shrink: flags.shrink,
    speedGates: flags.speedGates,
    out: flags.out,
    bug: plantedBug(dependencies),
    plan,
  };
}

/**
 * The default number of seeds to run: `SEEDS_MAX` if `--minutes` is given, 1 if only `--seed` is
 * given, and `SEEDS_DEFAULT` otherwise.
 */
function defaultSeeds({ seed, minutes }: StormFlags): number {
  if (minutes !== undefined) return SEEDS_MAX;
  return seed === undefined ? SEEDS_DEFAULT : 1;
}
