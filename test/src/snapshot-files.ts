import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/** The snapshots in a data directory, according to the file names. */
export interface SnapshotFiles {
  /** A local snapshot is being written. */
  readonly making: boolean;
  /** A snapshot is being downloaded. */
  readonly receiving: boolean;
  /** The indexes of finished snapshots. There may be several until the log is compacted. */
  readonly finished: readonly number[];
}

export function snapshotFiles(dataDirectory: string): SnapshotFiles {
  const names = namesIn(join(dataDirectory, 'snapshots'));
  return {
    making: names.includes('making'),
    receiving: names.some((name) => name.startsWith('receiving-')),
    finished: names.filter((name) => /^\d/.test(name)).map((name) => Number.parseInt(name, 10)),
  };
}

function namesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory);
  } catch {
    // A new node has not created the directory yet.
    return [];
  }
}
