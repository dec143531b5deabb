import { closeSync, existsSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { openLockFile } from '../platform.js';
import { isOpenInThisProcess, LevelDatabase } from './database.js';

/**
 * Runs `work` while holding a data directory's LevelDB lock. Opening the log database would modify
 * its files, and Node.js has no Unix file locks, so this opens a temporary empty database that
 * shares the log's lock file. That database is created in `scratch`.
 */
export async function whileLocked(
  directory: string,
  work: () => void,
  scratch: string = directory,
): Promise<void> {
  const log = resolve(directory, 'log');
  assertNotOpen(log);
  const lock = openLockFile(join(log, 'LOCK'));
  if (lock !== undefined) {
    try {
      return work();
    } finally {
      closeSync(lock);
    }
  }
  const path = mkdtempSync(join(scratch, 'probe-'));
  try {
    symlinkSync(join(log, 'LOCK'), join(path, 'LOCK'));
    const probe = await LevelDatabase.open({ path, create: true, writeBufferBytes: 1 << 16 });
    try {
      assertNotOpen(log);
      removeOldProbes(scratch, path);
      work();
    } finally {
      await probe.close();
    }
  } finally {
    rmSync(path, { recursive: true, force: true });
  }
}

function assertNotOpen(log: string): void {
  if (!isOpenInThisProcess(log)) return;
  throw Object.assign(new Error(`${log} is already open`), { code: 'LEVEL_LOCKED' });
}

/**
 * Removes the temporary databases (`probe-*`) that `whileLocked` left behind in crashed processes.
 * A database without a `CURRENT` file is kept, because the process that is creating it may be about
 * to take the lock.
 */
function removeOldProbes(directory: string, own: string): void {
  for (const name of readdirSync(directory)) {
    const path = join(directory, name);
    if (path === own || !/^probe-\w{6}$/.test(name) || isOpenInThisProcess(path)) continue;
    if (existsSync(join(path, 'CURRENT'))) rmSync(path, { recursive: true, force: true });
  }
}
