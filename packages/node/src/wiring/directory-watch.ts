import { statSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { StorageError } from '@raftd/storage';

const CHECK_EVERY_MS = 1_000;
/** A directory may be missing for a moment, as while a mount is moved. */
const FAILURES_MAX = 3;

/**
 * Files that stay open while the store is, so their inode numbers must not change. `OTHER_FILES`
 * only have to exist.
 */
const OPEN_FILES = ['mark', 'log/LOCK'];
const OTHER_FILES = ['log/CURRENT', 'snapshots'];

/** Advice for a missing lock file: no data is lost yet, but a second process could open it. */
const LOCK_ADVICE = 'If only the lock file was deleted, start the node again. ';

/** The error codes for a file that is gone. Others, as from a network mount, may be temporary. */
const GONE = new Set(['ENOENT', 'ENOTDIR']);

/**
 * Calls `onLost` once if the open data directory is deleted, replaced or unmounted. Writes to open
 * files still succeed then, but no restart would find them. Returns a function that stops the
 * checks.
 */
export function watchDirectory(
  directory: string,
  onLost: (error: StorageError) => void,
  hasSnapshot: () => boolean,
): () => void {
  const files = [...OPEN_FILES, ...OTHER_FILES].map((name) => {
    const path = join(directory, name);
    const opened = OPEN_FILES.includes(name) ? statSync(path, { bigint: true }) : undefined;
    return { name, path, opened };
  });
  const problemOf = ({ path, opened }: (typeof files)[number]): Promise<string | undefined> =>
    stat(path, { bigint: true }).then(
      ({ dev, ino }) =>
        opened && (dev !== opened.dev || ino !== opened.ino)
          ? `${path} is another file`
          : undefined,
      ({ code = '' }: NodeJS.ErrnoException) => (GONE.has(code) ? `${path}: ${code}` : undefined),
    );
  let isStopped = false;
  let failures = 0;
  // One call at a time, so that a hung disk holds only one thread.
  const check = async (): Promise<void> => {
    for (const file of files) {
      // A clean-up job may delete the empty folder. The store creates it again.
      if (file.name === 'snapshots' && !hasSnapshot()) continue;
      const problem = await problemOf(file);
      if (isStopped) return;
      if (problem === undefined) continue;
      failures += 1;
      if (failures < FAILURES_MAX) return void timer.refresh();
      const mild = file.name === 'log/LOCK' ? LOCK_ADVICE : '';
      const message =
        `data directory ${directory} was deleted, replaced or unmounted while the node ran ` +
        `(${problem}). ${mild}If the volume was unmounted, mount it and start the node. If not, ` +
        'start it with --rejoin if other nodes have the data, or else run raftctl snapshot restore';
      return onLost(new StorageError('DATA_DAMAGED', message));
    }
    failures = 0;
    timer.refresh();
  };
  const timer = setTimeout(() => void check(), CHECK_EVERY_MS).unref();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
