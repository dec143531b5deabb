import type { RaftdSettings } from '../settings/settings.js';
import { newestBackup, type StoredBackup } from './backup-directory.js';
import { BackupProcess, TASK_LIMIT_MS } from './backup-process.js';

/**
 * This node's backup with the highest log index, of `cluster` or else of any. Rejects if
 * `--backup-dir` cannot be read.
 */
export async function findBackup(
  { id: node, backups }: RaftdSettings,
  cluster: string | undefined,
): Promise<StoredBackup | undefined> {
  if (backups === undefined) return undefined;
  const series = { directory: backups.directory, cluster, node };
  // If this directory hangs, so does the node's log.
  if (backups.isDefault) return await newestBackup(series);
  return await new BackupProcess({ series }, TASK_LIMIT_MS).result;
}
