import { existsSync, readdirSync, renameSync, rmdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Ballast, withRoom } from './ballast.js';
import { makeDirectory, syncDirectory } from './directory.js';
import { diskError } from './disk-error.js';
import { StorageError } from './storage-error.js';
import { whileLocked } from './lock.js';

/*
 * What a data directory consists of can be put away and replaced as a whole. A directory may be a
 * mount point, so what moves is its content, one name after the other, in this order: whatever is
 * left half-way has a log without a mark, which opening refuses. The log goes last, and so a
 * `retired-N` without one is a move that was interrupted and goes on.
 */
const CONTENT: readonly string[] = ['mark', 'snapshots', 'log'];

/** A new content, as long as it is being made, and once it is whole and about to be moved in. */
const SEEDING = 'seeding';
const SEEDED = 'seeded';

/**
 * Puts the content of a data directory away, so that the node that opens it next begins anew.
 * Returns where it went: nothing of it is ever deleted; undefined if there was none. If it is
 * interrupted, the directory refuses to open, and calling it again goes on.
 */
export function retireDirectory(directory: string): Promise<string | undefined> {
  const retire = (): string | undefined => {
    rmSync(join(directory, SEEDING), { recursive: true, force: true });
    return retireContent(directory);
  };
  return withRoom(new Ballast(directory, 0), () => changed(directory, retire));
}

/** An empty place for a new content beside the one in use. */
export function beginContent(directory: string): Promise<string> {
  return changed(directory, () => {
    const path = join(directory, SEEDING);
    rmSync(path, { recursive: true, force: true });
    makeDirectory(path);
    return path;
  });
}

/**
 * What was made there is whole and durable: it takes the place of what is there, which retires.
 * Returns where that went; undefined if there was none.
 */
export function commitContent(directory: string): Promise<string | undefined> {
  return changed(directory, () => {
    renameSync(join(directory, SEEDING), join(directory, SEEDED));
    syncDirectory(directory);
    return settleSeeded(directory);
  });
}

/** Nobody has the directory open, and nothing in it is half-way, when `change` is called. */
async function changed<T>(directory: string, change: () => T): Promise<T> {
  try {
    assertOwn(directory);
    await assertUnused(directory);
    settleSeeded(directory);
    return change();
  } catch (cause) {
    throw diskError(cause, `changing the content of data directory ${directory}`);
  }
}

/** A `log` of somebody else's, as in /var: nothing is written into it, and it is not put away. */
function assertOwn(directory: string): void {
  const log = join(directory, 'log');
  const names = existsSync(log) ? readdirSync(log) : [];
  if (names.length === 0 || names.includes('LOCK') || existsSync(join(directory, 'mark'))) return;
  const message = `${log} holds files that are not raftd's: choose a data directory of its own`;
  throw new StorageError('DATA_UNWRITABLE', message);
}

/** Before a directory is opened: ends or undoes what was interrupted. */
export function settleContent(directory: string): void {
  assertOwn(directory);
  settleSeeded(directory);
  const path = join(directory, SEEDING);
  if (!existsSync(path)) return;
  if (!CONTENT.some((name) => existsSync(join(directory, name)))) {
    throw new StorageError(
      'DATA_DAMAGED',
      `what was to be restored into data directory ${directory} is not whole: restore it again, ` +
        `or remove ${path} to begin with an empty one`,
    );
  }
  rmSync(path, { recursive: true });
}

/** Moves a whole new content in, each part after what it replaces has moved out. */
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
  for (const name of present) move(name, directory, path);
  return path;
}

/** The next free `retired-N`, or the last one if it is not complete. */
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
    // LevelDB's other errors, such as a full disk, occur once the lock is held.
    const hadLock = (cause as NodeJS.ErrnoException).syscall !== 'mkdtemp';
    if (error.code === 'DATA_LOCKED' || !hadLock) throw error;
  }
}
