import { NodeFault } from '@raftd/server';
import { StorageError } from '@raftd/storage';
import { readKnown } from '../cluster/known.js';
import { otherNodes, type RaftdSettings } from '../settings/settings.js';
import { shellWord } from '../settings/shell-word.js';
import type { StoredBackup } from './backup-directory.js';
import { findBackup } from './find-backup.js';

/** The command that restores `file` on this node, or else how to get it. */
export function restoreCommand(settings: RaftdSettings, file: string): string {
  const { id, peers, join, dataDirectory } = settings;
  // Such a node's `peers` has only itself, and a restore with those would make a second cluster.
  if (join !== undefined)
    return "the command that this node prints once it has the others' --peers in place of --join";
  const listed = peers.map((peer) => `${peer.id}=${peer.address}`).join();
  const words = [file, '--id', id, '--peers', listed, '--data-dir', dataDirectory];
  return `raftctl snapshot restore ${words.map(shellWord).join(' ')}`;
}

/** Whether the error says that the node cannot use its stored data. */
export function isDamage(error: unknown): error is Error {
  if (error instanceof StorageError) return error.code === 'DATA_DAMAGED';
  return error instanceof NodeFault && error.code === 'SNAPSHOT_UNUSABLE';
}

/** Adds to the error's message how to restore the node's newest backup, if it has one. */
export async function addRestoreAdvice(error: Error, settings: RaftdSettings): Promise<void> {
  const backup = await newestOwnBackup(settings).catch(() => undefined);
  if (backup === undefined) return;
  const which = `its backup of ${new Date(backup.takenAtMs).toISOString()}`;
  const how =
    otherNodes(settings) === undefined
      ? `To restore ${which}, first stop the workers`
      : `If no node has good data, stop all nodes and workers, copy ${which} to each node, and ` +
        'restore it there with the id and directory of that node';
  const command = restoreCommand(settings, backup.file);
  error.message += `. ${how}. A restore loses all later writes: ${command}`;
}

/** Another cluster may share `--backup-dir`, and have a node of the same id. */
async function newestOwnBackup(settings: RaftdSettings): Promise<StoredBackup | undefined> {
  const { clusters } = readKnown(settings.dataDirectory, true);
  // A restored cluster has higher tokens than the one that it has replaced.
  for (const { cluster } of clusters.toSorted((one, other) => other.token - one.token)) {
    const backup = await findBackup(settings, cluster);
    if (backup !== undefined) return backup;
  }
  return settings.backups?.isDefault ? findBackup(settings, undefined) : undefined;
}
