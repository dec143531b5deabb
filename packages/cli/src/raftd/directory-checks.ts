import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  openSync,
  readdirSync,
  statSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from '@raftd/node/internal/values';
import { isHeldOpen } from '@raftd/storage/internal/platform';

/** The entries of a data directory that must be writable. The JSON files need only be readable. */
const WRITTEN: readonly string[] = ['log', 'snapshots', 'history', 'mark'];

/** @throws {UsageError} unless this user can create or write the directory. */
export function checkDirectory(flag: string, directory: string): void {
  let existing = directory;
  while (!existsSync(existing) && existing !== dirname(existing)) existing = dirname(existing);
  const invalid = (problem: string): UsageError =>
    new UsageError('INVALID_VALUE', `${flag} ${directory}: ${existing} ${problem}`);
  if (!existsSync(existing)) throw invalid('does not exist');
  if (!statSync(existing).isDirectory()) throw invalid('is not a directory');
  try {
    accessSync(existing, constants.W_OK | constants.X_OK);
  } catch {
    throw invalid('is not writable by this user');
  }
}

/** @throws {UsageError} if this user cannot open the data, as after a start by another user. */
export function checkDataFiles(directory: string): void {
  const check = (path: string): void => {
    try {
      if (!statSync(path).isDirectory()) {
        closeSync(openSync(path, path.endsWith('.json') ? 'r' : 'r+'));
        return;
      }
      const isData = (name: string): boolean =>
        path !== directory || WRITTEN.includes(name) || name.endsWith('.json');
      for (const name of readdirSync(path).filter(isData)) check(join(path, name));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // A running node may have deleted or locked the file.
      if (code === 'ENOENT' || isHeldOpen(error)) return;
      if (error instanceof UsageError) throw error;
      throw new UsageError(
        'INVALID_VALUE',
        `--data-dir ${directory}: this user cannot open ${path} (${code}); give the directory ` +
          `to the user that runs raftd with chown -R USER ${directory}`,
      );
    }
  };
  check(directory);
}
