// A node applies an entry only once it is on its disk, and a backup holds only applied entries. So
// a backup that is ahead of the node's log shows that the directory is an older copy.

import { setTimeout as sleep } from 'node:timers/promises';
import { type Logger, NodeFault } from '@raftd/server';
import type { LoadedStore } from '@raftd/storage';
import { findBackup } from '../backups/find-backup.js';
import { restoreCommand } from '../backups/restore-advice.js';
import { otherNodes, type RaftdSettings } from '../settings/settings.js';
import { writeMarker } from './markers.js';
import { lastIndex, loggedRole } from './stored-state.js';

/** How long a backup directory that does not respond may delay the start. */
const WAIT_MS = 3_000;

/**
 * Throws if the node's backups show a rollback. If they can be listed only later, calls `fatal`
 * then.
 */
export async function checkAgainstBackups(
  settings: RaftdSettings,
  loaded: LoadedStore,
  { log, fatal }: { readonly log: Logger; readonly fatal: (error: Error) => void },
): Promise<void> {
  const { cluster, incarnation } = loaded;
  // Until its log lists it, a node that has rejoined is behind the backups of its former self.
  if (settings.backups === undefined || cluster === undefined || !loggedRole(loaded)) return;
  const index = lastIndex(loaded);
  const checked = findBackup(settings, cluster.clusterId).then(
    (backup) => {
      if (backup === undefined || backup.index <= index) return;
      const message = olderCopyMessage(settings, index, backup);
      writeMarker(settings.dataDirectory, 'unfit', {
        incarnation,
        code: 'DATA_ROLLED_BACK',
        message,
      });
      throw new NodeFault('DATA_ROLLED_BACK', message);
    },
    ({ message: reason }: Error) =>
      log.warn(
        { event: 'backups_unchecked', reason },
        'could not compare the data with the backups',
      ),
  );
  await Promise.race([checked, sleep(WAIT_MS, undefined, { ref: false })]);
  checked.catch(fatal);
}

function olderCopyMessage(
  settings: RaftdSettings,
  index: number,
  backup: { readonly file: string; readonly index: number },
): string {
  const restore = restoreCommand(settings, backup.file);
  const remedy =
    otherNodes(settings) === undefined
      ? `use --rejoin if the cluster has other nodes. If it has none, run ${restore}`
      : `start this node with --rejoin. If no other node has newer data, ` +
        `restore that file on all, here with ${restore}`;
  return (
    `${settings.dataDirectory} is an older copy: its log ends at index ${index}, but this node ` +
    `has saved ${backup.file} at index ${backup.index}. It could issue a fencing token twice. ` +
    `Use the newer directory if it still exists, or else ${remedy}`
  );
}
