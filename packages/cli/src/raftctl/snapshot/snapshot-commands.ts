import type { Command } from 'commander';

import { outputTo } from '../output/output.js';
import type { GlobalOptions } from '../session/session.js';
import type { RestoreOptions } from './restore.js';

export function addSnapshotCommands(program: Command, globals: () => GlobalOptions): void {
  const snapshot = program.command('snapshot').description('save and restore backups');
  snapshot
    .command('save <FILE>')
    .description('save a backup of the running cluster to FILE')
    .action(async (file: string) => {
      const { save } = await import('./save.js');
      await save(file, globals());
    });
  snapshot
    .command('restore <FILE>')
    .description('create the data directory for one node of a new cluster (offline)')
    .option('--id <ID>', 'id of this node; required with --peers (default: n1 for a single node)')
    .option('--config <FILE>', "read id, peers and data-dir from raftd's config file")
    .option('--peers <LIST>', 'all nodes, n1=HOST:PORT,n2=…; FILE is restored on the first one')
    .option('--data-dir <DIR>', 'data directory; old data is moved aside (default: ./ID.raftd)')
    .option('--fence-above <TOKEN>', 'start fencing tokens above TOKEN (default: time-based)')
    .action(async (file: string, options: RestoreOptions) => {
      const { restore } = await import('./restore.js');
      const { stdout, output } = globals();
      return restore(file, options, outputTo(stdout, output));
    });
}
