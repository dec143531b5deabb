// Tells an interrupted first start from a loss of data, in a directory without the file `mark`.

import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** Whether the directory has a snapshot, a LevelDB table or a write-ahead log with records. */
export function hasRecords(directory: string): boolean {
  const [log, snapshots] = [join(directory, 'log'), join(directory, 'snapshots')];
  if (existsSync(snapshots) && readdirSync(snapshots).length > 0) return true;
  return readdirSync(log).some(
    (name) =>
      name.endsWith('.ldb') || (name.endsWith('.log') && statSync(join(log, name)).size > 0),
  );
}

/**
 * Makes LevelDB create its database again if that was interrupted. LevelDB does not sync its first
 * manifest, so a power failure can leave it empty. It replaces that manifest before it accepts a
 * write, so a database that still names it has never held data. Needs the directory's lock.
 */
export function discardUnfinishedLog(directory: string): void {
  const current = join(directory, 'log', 'CURRENT');
  // The store creates these two only after the database has opened.
  const hasOpened = ['mark', 'snapshots'].some((name) => existsSync(join(directory, name)));
  if (hasOpened || !existsSync(current) || hasRecords(directory)) return;
  if (readFileSync(current, 'utf8').trim() === 'MANIFEST-000001') rmSync(current);
}
