import { existsSync, readdirSync, renameSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { diskError } from '../disk-error.js';
import { whileLocked } from '../leveldb/lock.js';
import { syncDirectory } from '../platform.js';
import { StorageError } from '../storage-error.js';
import { Ballast, withDiskSpace } from './ballast.js';
import { makeDirectory } from './directory.js';
import { REPLACING, whileReplacing } from './replacement-lock.js';

/**
 * The parts of a data directory, in the order in which they are moved to an archive (`retired-N`).
 * They move one by one, because the directory itself may be a mount point. The file `mark`, which
 * records the last log write, moves first, so that a half-moved directory fails to open. The log
 * moves last, so that an archive without a log is recognized as incomplete.
 */
export const CONTENT: readonly string[] = ['mark', 'snapshots', 'log'];

/** Replacement data is built in `seeding`, which is renamed to `seeded` when complete. */
const SEEDING = 'seeding';
export const SEEDED = 'seeded';

/** An archive has this file while `retireDirectory` moves data into it. */
const UNFINISHED = 'unfinished';

/** Whether the directory has data, even if a replacement of it was interrupted. */
export function hasContent(directory: string): boolean {
  return ['mark', join('log', 'CURRENT'), SEEDED].some((name) => existsSync(join(directory, name)));
}

/**
 * Moves the data to the archive `retired-N`, so that the node is empty at its next start. Returns
 * the archive path, or undefined if there was no data. Archives are never deleted. If the move is
 * interrupted, the next start moves the data back.
 */
export async function retireDirectory(directory: string): Promise<string | undefined> {
  if (!existsSync(directory)) return undefined;
  const retire = (): string | undefined => {
    rmSync(join(directory, SEEDING), { recursive: true, force: true });
    return retireContent(directory);
  };
  return withDiskSpace(new Ballast(directory, 0), () =>
    whileReplacing(directory, () => changed(directory, retire)),
  );
}

/**
 * Archives the current data, and replaces it with what `build` writes into an empty staging
 * directory. Returns the archive path, if any.
 */
export async function replaceContent(
  directory: string,
  build: (staging: string) => Promise<void>,
): Promise<string | undefined> {
  try {
    makeDirectory(directory);
  } catch (cause) {
    throw diskError(cause, `replacing the data in ${directory}`);
  }
  return whileReplacing(directory, async () => {
    await build(await beginContent(directory));
    return commitContent(directory);
  });
}

/**
 * Creates an empty staging directory for the files that will replace the contents of the data
 * directory. Returns its path.
 */
function beginContent(directory: string): Promise<string> {
  return changed(directory, () => {
    const path = join(directory, SEEDING);
    rmSync(path, { recursive: true, force: true });
    makeDirectory(path);
    return path;
  });
}

/**
 * Archives the current data and replaces it with the data in the staging directory that
 * `beginContent` created. Returns the archive path, if any.
 */
function commitContent(directory: string): Promise<string | undefined> {
  return changed(directory, () => {
    renameSync(join(directory, SEEDING), join(directory, SEEDED));
    syncDirectory(directory);
    return settleSeeded(directory);
  });
}

/**
 * Runs `change` after checking that no process is using the directory. If an earlier replacement of
 * the directory's data was interrupted, finishes it first.
 */
async function changed<T>(directory: string, change: () => T): Promise<T> {
  try {
    assertOwn(directory);
    await assertUnused(directory);
    undoRetirement(directory);
    settleSeeded(directory);
    return change();
  } catch (cause) {
    throw diskError(cause, `replacing the data in ${directory}`);
  }
}

/** Rejects a directory such as /var, whose `log` folder belongs to another program. */
function assertOwn(directory: string): void {
  const log = join(directory, 'log');
  const names = existsSync(log) ? readdirSync(log) : [];
  // LevelDB creates `LOG` before `LOCK`, so a process that is killed in between leaves only that.
  const isNew = names.every((name) => name === 'LOG' || name === 'LOG.old');
  if (isNew || names.includes('LOCK') || existsSync(join(directory, 'mark'))) return;
  const message = `${log} holds files that are not raftd's: choose a dedicated data directory`;
  throw new StorageError('DATA_UNWRITABLE', message);
}

/**
 * Completes or rolls back an interrupted replacement of the directory's data, such as a restore.
 * Call it before opening the directory.
 *
 * @throws {StorageError} DATA_LOCKED if the replacement is still running.
 */
export async function settleContent(directory: string): Promise<void> {
  assertOwn(directory);
  if (!existsSync(directory)) return;
  const isUnsettled =
    [REPLACING, SEEDING, SEEDED].some((name) => existsSync(join(directory, name))) ||
    existsSync(join(retiredPath(directory), UNFINISHED));
  if (isUnsettled) await whileReplacing(directory, () => settleInterrupted(directory));
}

function settleInterrupted(directory: string): void {
  undoRetirement(directory);
  settleSeeded(directory);
  const path = join(directory, SEEDING);
  if (!existsSync(path)) return;
  if (!CONTENT.some((name) => existsSync(join(directory, name)))) {
    throw new StorageError(
      'DATA_DAMAGED',
      `the restore into data directory ${directory} is incomplete: restore it again, or ` +
        `remove ${path} to start empty`,
    );
  }
  rmSync(path, { recursive: true });
}

/**
 * Moves each file or folder from the subdirectory `seeded`, which holds complete replacement data,
 * into the data directory. Anything that it replaces is archived first. Returns the archive path,
 * if any.
 */
function settleSeeded(directory: string): string | undefined {
  const seeded = join(directory, SEEDED);
  if (!existsSync(seeded)) return undefined;
  let retired: string | undefined;
  for (const name of CONTENT) {
    if (!existsSync(join(seeded, name))) continue;
    if (existsSync(join(directory, name))) {
      retired = retiredPath(directory);
      move(name, directory, retired);
    }
    move(name, seeded, directory);
  }
  rmdirSync(seeded);
  syncDirectory(directory);
  return retired;
}

function retireContent(directory: string): string | undefined {
  const present = CONTENT.filter((name) => existsSync(join(directory, name)));
  if (present.length === 0) return undefined;
  const path = retiredPath(directory);
  makeDirectory(path);
  writeFileSync(join(path, UNFINISHED), '');
  syncDirectory(path);
  for (const name of present) move(name, directory, path);
  rmSync(join(path, UNFINISHED));
  syncDirectory(path);
  return path;
}

/** Moves the data back if `retireContent` was interrupted before it moved the log. */
function undoRetirement(directory: string): void {
  const path = retiredPath(directory);
  if (!existsSync(join(path, UNFINISHED))) return;
  for (const name of CONTENT.toReversed()) {
    if (existsSync(join(path, name)) && !existsSync(join(directory, name)))
      move(name, path, directory);
  }
  rmSync(join(path, UNFINISHED));
  syncDirectory(path);
}

/**
 * The path of the next archive directory (`retired-N`), or of the last one if moving data into it
 * was interrupted.
 */
function retiredPath(directory: string): string {
  let last = 0;
  for (const name of readdirSync(directory)) {
    last = Math.max(last, Number(/^retired-(\d+)$/.exec(name)?.[1] ?? 0));
  }
  const path = join(directory, `retired-${last}`);
  const isComplete = last === 0 || existsSync(join(path, 'log'));
  return isComplete ? join(directory, `retired-${last + 1}`) : path;
}

function move(name: string, from: string, to: string): void {
  makeDirectory(to);
  renameSync(join(from, name), join(to, name));
  syncDirectory(to);
  syncDirectory(from);
}

/** Throws if another process has the directory open. */
async function assertUnused(directory: string): Promise<void> {
  if (!existsSync(join(directory, 'log', 'LOCK'))) return;
  try {
    await whileLocked(directory, () => undefined);
  } catch (cause) {
    const error = diskError(cause, `locking data directory ${directory}`);
    // Ignore LevelDB errors other than DATA_LOCKED, such as a full disk. They occur only after this
    // process has taken the lock, which shows that no other process is using the directory.
    const hadLock = !['mkdtemp', 'open'].includes((cause as NodeJS.ErrnoException).syscall ?? '');
    if (error.code === 'DATA_LOCKED' || !hadLock) throw error;
  }
}
