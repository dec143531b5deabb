import type { Command } from 'commander';
import type { StormEngine } from '../harnesses/replay/engine.js';
import { planCalm } from '../harnesses/storm/planner/plan-storm.js';
import { type Dependencies, firstSeed, type RunSeed } from './dependencies.js';
import { EXIT, exitCodeOf } from './exit-codes.js';
import { countOption, seedOption, showSeed } from './flags.js';
import type { Terminal } from './terminal.js';

const CALM_HOURS = 24;
const CALM_HOURS_MAX = 8_760;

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

interface CalmRequest {
  readonly first: RunSeed;
  /** Simulated hours. */
  readonly hours: number;
}

const MS_PER_HOUR = 3_600_000;

/** Checks that the leader never changes without faults. Resolves to the exit code. */
async function runCalm(
  { first, hours }: CalmRequest,
  engine: StormEngine,
  terminal: Terminal,
): Promise<number> {
  const { seed, origin } = first;
  terminal.print(
    `calm: ${hours} simulated hours without a fault, seed ${showSeed(seed)} (${origin})`,
  );
  const result = await engine.run(planCalm(seed, hours * MS_PER_HOUR));
  const { failure, leaderChanges, operations, events } = result;
  if (failure !== undefined) {
    terminal.print(`At ${failure.atMs} ms: ${failure.sentence}`);
    return exitCodeOf(failure.checker);
  }
  const what = `${leaderChanges} leader changes, ${operations} operations, ${events} events.`;
  terminal.print(what);
  return leaderChanges === 0 ? EXIT.ok : EXIT.liveness;
}
