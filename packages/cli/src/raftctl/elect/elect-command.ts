import type { Command } from 'commander';

import type { GlobalOptions } from '../session/session.js';
import { ttlOption } from '../arguments/lease-options.js';
import { addHoldOptions, type HoldOptions } from './hold-options.js';

export function addElectCommand(program: Command, globals: () => GlobalOptions): void {
  const elect = program
    .command('elect <NAME> <CMD...>')
    .description('run a service while this process is the leader of NAME')
    .usage('NAME [OPTIONS] -- CMD…')
    .addOption(ttlOption('time to live of the lease'))
    .option('--id <ID>', 'candidate name (default: host, pid and a random suffix)')
    .addHelpText('after', HELP)
    .action(async (name: string, command: string[], options: HoldOptions) => {
      const { hold } = await import('./hold.js');
      process.exitCode = await hold(name, command, options, globals());
    });
  addHoldOptions(elect);
}

const HELP = `
One instance runs CMD and the others wait to take over. CMD is stopped before
another instance can become the leader. For a job that finishes, use "lock".`;
