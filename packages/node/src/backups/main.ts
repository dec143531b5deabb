// The process that does one task in the backup directory. See `BackupProcess`.

import { enableFileSync } from '../host/plug-n-play.js';
import { newestBackup, storeBackup } from './backup-directory.js';
import type { BackupReport, BackupTask } from './backup-process.js';

async function run({ series, backup }: BackupTask): Promise<BackupReport> {
  try {
    await enableFileSync();
    // If the node exits, stdin ends early. The file then fails its verification and is removed.
    const stored = backup ? storeBackup(series, backup, process.stdin) : newestBackup(series);
    return { stored: await stored };
  } catch (error) {
    return { error: (error as Error).message };
  }
}

void run(JSON.parse(process.argv[2] ?? '') as BackupTask).then((report) => {
  process.stdout.write(JSON.stringify(report), () => process.exit());
});
