/**
 * - `DATA_LOCKED`: another process or store has the directory open.
 * - `DATA_UNWRITABLE`: the directory cannot be created, read or written.
 * - `DATA_OF_OTHER_NODE`: the directory belongs to another node id.
 * - `DATA_FORMAT_UNKNOWN`: this version does not support the directory's format.
 * - `DATA_DAMAGED`: a snapshot is unreadable, or acknowledged data is lost or corrupt, in which
 *   case the node must not take part under its old identity.
 * - `DISK_FULL`, `DISK_FAILED`: a write or sync failed. The state on disk is unknown until the
 *   directory is reopened.
 */
export type StorageErrorCode =
  | 'DATA_LOCKED'
  | 'DATA_UNWRITABLE'
  | 'DATA_OF_OTHER_NODE'
  | 'DATA_FORMAT_UNKNOWN'
  | 'DATA_DAMAGED'
  | 'DISK_FULL'
  | 'DISK_FAILED';

/** A disk or data failure, as opposed to a bug. The message says what happened and what to do. */
export class StorageError extends Error {
  readonly code: StorageErrorCode;

  constructor(code: StorageErrorCode, message: string, options: ErrorOptions = {}) {
    super(message, options);
    this.name = 'StorageError';
    this.code = code;
  }
}

/** Builds a `DATA_DAMAGED` error from a description and the standard recovery advice. */
export function damaged(problem: string, cause?: unknown): StorageError {
  return new StorageError(
    'DATA_DAMAGED',
    `${problem}. This node cannot safely vote with damaged data. If it is the only node, ` +
      'restore a backup with raftctl snapshot restore. Otherwise keep the other nodes ' +
      'running and start this one with raftd --rejoin to copy the data from them',
    cause === undefined ? {} : { cause },
  );
}
