import type { OpenStorage } from '../src/index.js';
import { StorageError } from '../src/index.js';
import { close, describeEntries, open, readSnapshot } from './fixtures.js';

/** Describes the loaded state and the full snapshot in one comparable string. */
export async function describeWhole({ store, loaded }: OpenStorage): Promise<string> {
  const { cluster, hardState, start, entries } = loaded;
  const snapshot = start && (await readSnapshot(store.snapshots, start.snapshot));
  return JSON.stringify([cluster, hardState, start, snapshot, describeEntries(entries)]);
}

/** Opens `directory` and returns a description of its state, or the error code. */
export async function openWhole(directory: string): Promise<string> {
  try {
    const opened = await open(directory);
    try {
      return await describeWhole(opened);
    } finally {
      await close(opened.store);
    }
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    return error.code;
  }
}
