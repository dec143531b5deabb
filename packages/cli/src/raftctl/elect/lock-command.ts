import type { Command } from 'commander';

import { wholeNumber } from '../arguments/option-values.js';
import type { GlobalOptions } from '../session/session.js';
import { ttlOption } from '../arguments/lease-options.js';
import { addHoldOptions, type HoldOptions } from './hold-options.js';

export function addLockCommand(program: Command, globals: () => GlobalOptions): void {
  const lock = program
    .command('lock <NAME> <CMD...>')
    .description('run a job while holding the lock NAME')
    .usage('NAME [OPTIONS] -- CMD…')
    .addOption(ttlOption('release the lock this long after its holder fails'))
    .option('--shared', 'take a shared (read) lock')
    .option('--permits <N>', 'use the lock as a semaphore for N jobs', wholeNumber)
    .addHelpText('after', HELP)
    .action(async (name: string, command: string[], options: HoldOptions) => {
      const { hold } = await import('./hold.js');
      process.exitCode = await hold(name, command, options, globals());
    });
  addHoldOptions(lock);
}

const HELP = `
Waits for the lock, runs CMD and releases the lock. If the lock is lost, CMD is
stopped before another job can take it. "raftctl election show NAME" lists the
holders and the queue. For a long-running service, use "elect".`;
