import { readUint64, writeUint64 } from './wide-integer.js';

const LOG_PREFIX = 1;

/**
 * The metadata keys must sort after the log entries. Every batch rewrites `SEAL_KEY`, so every
 * LevelDB table file contains that key. If the key sorted first, each new file's key range would
 * overlap all older files, and every LevelDB compaction would rewrite the whole log.
 */
export const META_KEY: Uint8Array = Uint8Array.of(2);
/** The key of the cluster identity. */
export const IDENTITY_KEY: Uint8Array = Uint8Array.of(3);
/** The key of the store summary (`Seal`). */
export const SEAL_KEY: Uint8Array = Uint8Array.of(4);
/** The key of the `StartRecord`, which describes the snapshot and where the log begins. */
export const START_KEY: Uint8Array = Uint8Array.of(5);

/** The range of LevelDB keys that hold log entries. */
export const LOG_RANGE: { readonly gte: Uint8Array; readonly lt: Uint8Array } = {
  gte: Uint8Array.of(LOG_PREFIX),
  lt: Uint8Array.of(LOG_PREFIX + 1),
};

/** Returns the key of the LevelDB record that holds consecutive log entries starting at `index`. */
export function logKey(index: number): Buffer {
  const key = Buffer.allocUnsafe(9);
  key[0] = LOG_PREFIX;
  writeUint64(key, index, 1);
  return key;
}

/** Returns the entry index that `logKey` encoded in `key`, or NaN if the key is malformed. */
export function logKeyIndex(key: Uint8Array): number {
  if (key.length !== 9) return Number.NaN;
  return readUint64(Buffer.from(key.buffer, key.byteOffset, key.byteLength), 1);
}
