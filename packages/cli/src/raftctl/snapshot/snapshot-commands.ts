import { type Command, Option } from 'commander';

import { outputTo } from '../output/output.js';
import type { GlobalOptions } from '../session/session.js';
import type { RestoreOptions } from './restore.js';

interface SaveOptions {
  readonly stale?: boolean;
  readonly dataDir?: string;
}

export function addSnapshotCommands(program: Command, globals: () => GlobalOptions): void {
  const snapshot = program.command('snapshot').description('save, verify and restore backups');
  snapshot
    .command('save <FILE>')
    .description("save a backup to FILE, or to stdout if FILE is '-'")
    .option('--stale', 'save the state of the node in --endpoints; works without a quorum')
    .addOption(
      new Option('--data-dir <DIR>', 'save the data of a stopped node (offline)').conflicts(
        'stale',
      ),
    )
    .action(async (file: string, { stale = false, dataDir }: SaveOptions) => {
      if (dataDir === undefined) return (await import('./save.js')).save(file, stale, globals());
      return (await import('./save-directory.js')).saveDirectory(file, dataDir, globals());
    });
  snapshot
    .command('verify <FILE>')
    .description('check that FILE can be restored, and describe it (offline)')
    .action(async (file: string) => {
      const { verify } = await import('./verify.js');
      const { stdout, output } = globals();
      return verify(file, outputTo(stdout, output));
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
