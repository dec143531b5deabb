import { type Command, Option } from 'commander';

import { outputTo } from '../output/output.js';
import type { GlobalOptions } from '../session/session.js';
import type { ForceOptions } from './force.js';

export function addForceCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('force-new-cluster')
    .description("after losing the majority, start a cluster from a node's data at its next start")
    .addOption(
      new Option('--data-dir <DIR>', 'data directory of the survivor, which may be running')
        .env('RAFTD_DATA_DIR')
        .makeOptionMandatory(),
    )
    .option('--fence-above <TOKEN>', 'start fencing tokens above TOKEN (default: time-based)')
    .action(async (options: ForceOptions) => {
      const { force } = await import('./force.js');
      const { stdout, output } = globals();
      await force(options, outputTo(stdout, output));
    });
}
