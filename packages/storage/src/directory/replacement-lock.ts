import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { diskError } from '../disk-error.js';
import { isOpenInThisProcess, LevelDatabase } from '../leveldb/database.js';
import { canUnlinkOpenFiles } from '../platform.js';
import { StorageError } from '../storage-error.js';

/**
 * An empty database that serves as a lock, because Node.js has no file locks. The log's own lock
 * cannot protect a replacement, because the log may be missing, and is moved.
 */
export const REPLACING = 'raftd-replacing.lock';

/**
 * Runs `work` while no other process replaces the directory's data, or cleans up after an
 * interrupted replacement.
 *
 * @throws {StorageError} DATA_LOCKED if another process is doing so.
 */
export async function whileReplacing<T>(directory: string, work: () => T | Promise<T>): Promise<T> {
  const path = join(directory, REPLACING);
  // The second attempt replaces a database that a crash has damaged. If that fails too, the work
  // runs without the lock, because a node must be able to give up its data on a full disk.
  const lock = (await take(directory, path)) ?? (await take(directory, path));
  try {
    return await work();
  } finally {
    // Where possible, remove it first, so that this cannot remove the lock of the next holder.
    if (canUnlinkOpenFiles()) remove(path);
    await lock?.close();
    if (!canUnlinkOpenFiles()) remove(path);
  }
}

/** Returns undefined if the database cannot be opened although no process holds it. */
async function take(directory: string, path: string): Promise<LevelDatabase | undefined> {
  if (isOpenInThisProcess(path)) throw locked(directory);
  try {
    return await LevelDatabase.open({ path, create: true, writeBufferBytes: 1 << 16 });
  } catch (cause) {
    if (diskError(cause, 'locking').code === 'DATA_LOCKED') throw locked(directory);
    remove(path);
    return undefined;
  }
}

function locked(directory: string): StorageError {
  const fact = `another process, such as a restore, is replacing the data in ${directory}`;
  return new StorageError('DATA_LOCKED', `${fact}. Try again when it has finished`);
}

function remove(path: string): void {
  try {
    rmSync(path, { recursive: true, force: true });
  } catch {
    // A lock that nobody holds is harmless, and the next start removes it.
  }
}
