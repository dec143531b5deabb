import { accessSync, constants, cpSync, existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { diskError } from '../disk-error.js';
import { whileLocked } from '../leveldb/lock.js';
import { CONTENT, SEEDED } from './content.js';

/**
 * Copies a stopped node's data into the empty directory `target`, and changes nothing in
 * `directory`. Opening the data in place would rewrite files and might upgrade their format.
 *
 * @throws {StorageError} DATA_LOCKED if the node is running.
 */
export async function copyContent(directory: string, target: string): Promise<void> {
  const copy = (): void => {
    for (const name of [...CONTENT, SEEDED].filter((one) => existsSync(join(directory, one)))) {
      cpSync(join(directory, name), join(target, name), {
        recursive: true,
        dereference: true,
        // Closing the lock file would release the lock.
        filter: (path) => basename(path) !== 'LOCK',
      });
    }
  };
  try {
    if (canLock(directory)) await whileLocked(directory, copy, target);
    else copy();
  } catch (cause) {
    throw diskError(cause, `copying data directory ${directory} to ${target}`);
  }
}

/** False on a read-only file system, and if the lock file is missing. */
function canLock(directory: string): boolean {
  try {
    accessSync(join(directory, 'log', 'LOCK'), constants.W_OK);
    return true;
  } catch (error) {
    if (['EROFS', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '')) return false;
    throw error;
  }
}
