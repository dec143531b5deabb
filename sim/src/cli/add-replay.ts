import type { Command } from 'commander';
import { bugOption, countOption } from './flags.js';
import type { ReplayRequest } from './replay-command.js';
import { runReplay } from './replay-command.js';
import type { Dependencies } from './dependencies.js';
import { plantedBug } from './dependencies.js';
import { runWithBug, withoutBug } from './with-bug.js';

const EVENTS_DEFAULT = 3_000;
const EVENTS_MAX = 100_000;
const TIMES_MAX = 100;

interface ReplayFlags extends Omit<ReplayRequest, 'source' | 'html' | 'bug'> {
  readonly html?: string;
  readonly bug?: string;
}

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
    .action(async (source: string, flags: ReplayFlags) => {
      const { engine, terminal, args, finish } = dependencies;
      const request: ReplayRequest = {
        ...flags,
        source,
        html: flags.html,
        bug: plantedBug(dependencies),
      };
      if (flags.bug !== undefined) finish(await runWithBug(flags.bug, withoutBug(args)));
      else finish(await runReplay(request, engine, terminal));
    });
}
