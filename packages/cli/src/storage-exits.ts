import type { StorageError, StorageErrorCode } from '@raftd/storage';
import { EXIT } from './exit-codes.js';

/** The exit code for each storage error. */
export const STORAGE_EXITS: Readonly<Record<StorageErrorCode, number>> = {
  DATA_LOCKED: EXIT.inUse,
  DATA_UNWRITABLE: EXIT.diskFailed,
  DATA_OF_OTHER_NODE: EXIT.wrongIdentity,
  DATA_FORMAT_UNKNOWN: EXIT.damaged,
  DATA_DAMAGED: EXIT.damaged,
  DISK_FULL: EXIT.diskFailed,
  DISK_FAILED: EXIT.diskFailed,
};

/**
 * Whether the error is a `StorageError`. It compares `error.name`, because importing `StorageError`
 * for `instanceof` would load LevelDB in every command.
 */
export function isStorageError(error: unknown): error is StorageError {
  return error instanceof Error && error.name === 'StorageError';
}
