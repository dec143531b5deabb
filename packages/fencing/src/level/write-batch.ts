import { FenceError } from '../fence-error.js';
import type { FenceOperation, LevelLike } from './database.js';

/** The last I/O error of each root database. It is cleared when the database is reopened. */
const failures = new WeakMap<object, Error>();

/**
 * Throws REOPEN_REQUIRED after an I/O error. LevelDB would accept further writes after a failed log
 * append, but lose them when it is next opened. Reopening starts a new log.
 */
export function assertWritable(root: object, lock: string | undefined): void {
  const failure = failures.get(root);
  if (failure === undefined) return;
  const message = `an earlier write failed (${failure.message}): close and reopen the database`;
  throw new FenceError('REOPEN_REQUIRED', message, { lock });
}

/** Writes one synced batch, and records an I/O error for `assertWritable`. */
export async function writeBatch(
  db: LevelLike,
  root: object,
  operations: FenceOperation[],
): Promise<void> {
  try {
    await db.batch(operations, { sync: true });
  } catch (error) {
    if (isDiskError(error)) {
      failures.set(root, error);
      (root as Reopenable).once?.('open', () => failures.delete(root));
    }
    throw error;
  }
}

interface Reopenable {
  once?(event: 'open', listener: () => void): unknown;
}

/**
 * Whether the error is an I/O or corruption error. Other errors occur before anything is written.
 */
function isDiskError(error: unknown): error is Error {
  if (typeof error !== 'object' || error === null) return false;
  const { code, cause } = error as NodeJS.ErrnoException;
  return code === 'LEVEL_IO_ERROR' || code === 'LEVEL_CORRUPTION' || isDiskError(cause);
}
