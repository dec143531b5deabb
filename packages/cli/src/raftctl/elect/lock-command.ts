import type { Command } from 'commander';

import { wholeNumber } from '../exit.js';
import type { GlobalOptions } from '../session.js';
import { ttlOption } from '../lease-options.js';
import { addHoldOptions, type HoldOptions } from './hold-options.js';

export function addLockCommand(program: Command, globals: () => GlobalOptions): void {
  const lock = program
    .command('lock <NAME> <CMD...>')
    .description('run a job under the lock NAME; one at a time, whoever starts it')
    .usage('NAME [OPTIONS] -- CMD…')
    .addOption(ttlOption('how long the lock outlives a host that dies'))
    .option('--shared', 'beside other jobs that share it, never beside one that does not')
    .option('--permits <N>', 'so many jobs at once, whoever starts them', wholeNumber)
    .addHelpText('after', HELP)
    .action(async (name: string, command: string[], options: HoldOptions) => {
      const { hold } = await import('./hold.js');
      process.exitCode = await hold(name, command, options, globals());
    });
  addHoldOptions(lock);
}

const HELP = `
For a job that ends by itself: whoever comes while it runs waits, then runs its own; with --wait 0
it gives up at once, with 121. The lock does not remember jobs: one that has ended can run again.
CMD is ended before the lock can pass on. For a service that goes on, with others standing by,
there is \`elect\`.
Jobs that only read what others write take it with --shared; nobody overtakes the first in line, so
that a writer gets its turn. --permits makes it a semaphore, and tells the cluster how many there
are.
The lock NAME is the election NAME: \`raftctl election show NAME\` tells who holds it, and who
waits.`;
