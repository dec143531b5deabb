import type { Command } from 'commander';

import { type GlobalOptions, withSession } from '../session/session.js';

export function addLeaderCommands(program: Command, globals: () => GlobalOptions): void {
  program
    .command('leader')
    .description('manage the Raft leader')
    .command('transfer')
    .description('make another node the Raft leader, for example before maintenance')
    .option('--to <ID>', 'the new leader (default: the current leader chooses a voter)')
    .action((options: { to?: string }) => transfer(options.to, globals()));
}

function transfer(to: string | undefined, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { leader } = await client.transferLeadership({ to });
    await output.value({ leader }, `${leader} leads`);
  });
}
