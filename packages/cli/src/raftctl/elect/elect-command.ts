import type { Command } from 'commander';

import type { GlobalOptions } from '../session.js';
import { ttlOption } from '../lease-options.js';
import { addHoldOptions, type HoldOptions } from './hold-options.js';

export function addElectCommand(program: Command, globals: () => GlobalOptions): void {
  const elect = program
    .command('elect <NAME> <CMD...>')
    .description('run a service while it leads NAME; the others stand by')
    .usage('NAME [OPTIONS] -- CMD…')
    .addOption(ttlOption('lease of the candidate'))
    .option('--id <ID>', 'name of the candidate; host, process and chance otherwise')
    .addHelpText('after', HELP)
    .action(async (name: string, command: string[], options: HoldOptions) => {
      const { hold } = await import('./hold.js');
      process.exitCode = await hold(name, command, options, globals());
    });
  addHoldOptions(elect);
}

const HELP = `
For a service that goes on until it is told to stop: one instance leads, the others wait for it to
end or fail. CMD is ended before the leadership can pass on. For a job that ends by itself and must
not run twice at once there is \`lock\`.`;
