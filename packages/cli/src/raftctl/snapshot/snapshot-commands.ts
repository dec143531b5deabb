import type { Command } from 'commander';

import { outputTo } from '../output.js';
import type { GlobalOptions } from '../session.js';
import type { RestoreOptions } from './restore.js';

export function addSnapshotCommands(program: Command, globals: () => GlobalOptions): void {
  const snapshot = program.command('snapshot').description('backups of the whole state');
  snapshot
    .command('save <FILE>')
    .description('write the state as it is now to FILE, while the cluster goes on')
    .action(async (file: string) => {
      const { save } = await import('./save.js');
      await save(file, globals());
    });
  snapshot
    .command('restore <FILE>')
    .description('offline: make the data directory of a node of a new cluster')
    .option('--id <ID>', 'the node, one of --peers (default: n1)')
    .option('--peers <LIST>', 'every node, n1=HOST:PORT,n2=…; the first one begins with the state')
    .option('--data-dir <DIR>', 'of this node; what it holds is put away (default: ./ID.raftd)')
    .option('--fence-above <TOKEN>', 'tokens go on above this one, also if the clock is behind')
    .action(async (file: string, options: RestoreOptions) => {
      const { restore } = await import('./restore.js');
      const { stdout, output } = globals();
      return restore(file, options, outputTo(stdout, output));
    });
}
