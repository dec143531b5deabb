import {
  accessSync,
  constants,
  cpSync,
  existsSync,
  readdirSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { diskError } from '../disk-error.js';
import { whileLocked } from '../leveldb/lock.js';
import { StorageError } from '../storage-error.js';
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
        // Skip the lock file, because closing it after the copy would release the lock.
        filter: (path) => basename(path) !== 'LOCK',
      });
    }
    // If `mark` is missing, only `LOCK` shows `assertOwn` that the log is raftd's, so recreate it.
    if (existsSync(join(directory, 'log', 'LOCK'))) writeFileSync(join(target, 'log', 'LOCK'), '');
  };
  try {
    if (canLock(directory)) await whileLocked(directory, copy, target);
    else whileUnchanged(directory, copy);
  } catch (cause) {
    throw diskError(cause, `copying data directory ${directory} to ${target}`);
  }
}

/** Runs `work`, and throws if the directory changed meanwhile, which shows a running node. */
function whileUnchanged(directory: string, work: () => void): void {
  const before = listing(directory);
  work();
  if (listing(directory) === before) return;
  throw new StorageError(
    'DATA_LOCKED',
    `data directory ${directory} changed while it was copied. Stop the node that uses it`,
  );
}

/** The sizes and modification times of the directory's files, as text for comparison. */
function listing(directory: string): string {
  const log = join(directory, 'log');
  const files = existsSync(log) ? readdirSync(log).map((name) => join(log, name)) : [];
  const states = [join(directory, 'mark'), join(directory, 'snapshots'), ...files].map((path) => {
    const stats = statSync(path, { throwIfNoEntry: false });
    return `${path} ${stats?.size} ${stats?.mtimeMs}`;
  });
  return states.join('\n');
}

/** Whether the lock file exists and is writable. */
function canLock(directory: string): boolean {
  try {
    accessSync(join(directory, 'log', 'LOCK'), constants.W_OK);
    return true;
  } catch (error) {
    if (['EROFS', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '')) return false;
    throw error;
  }
}
