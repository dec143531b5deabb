import { RaftdError } from '@raftd/client';
import { BackupError, UsageError } from '@raftd/node/internal/values';

import { EXIT } from '../exit-codes.js';
import { codeOfSignal } from '../signals.js';
import { isStorageError, STORAGE_EXITS } from '../storage-exits.js';

/** Ends the command with a documented exit code and one line on stderr. */
export class ExitError extends Error {
  override readonly name: string = 'ExitError';
  readonly exitCode: number;

  constructor(exitCode: number, message: string) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Maps an error to its documented exit code. */
export function exitCodeOf(error: unknown): number {
  if (error instanceof ExitError) return error.exitCode;
  if (error instanceof Interrupted) return codeOfSignal(error.signal);
  if (error instanceof UsageError) return EXIT.usage;
  if (error instanceof BackupError) return EXIT[error.kind];
  if (isStorageError(error)) return STORAGE_EXITS[error.code];
  if (!(error instanceof RaftdError)) return EXIT.internal;
  if (error.class === 'indeterminate') return EXIT.outcomeUnknown;
  // QUOTA_EXCEEDED carries a node `id` if that node's disk is nearly full. Without an `id`, it
  // means that the state has reached `--state-quota`.
  if (error.code === 'QUOTA_EXCEEDED' && !('id' in error.details)) return EXIT.refused;
  // The request had no effect and may succeed later.
  if (error.retryable) return EXIT.unavailable;
  switch (error.code) {
    case 'LEASE_NOT_FOUND':
    case 'MEMBER_UNKNOWN':
    case 'CANDIDATE_NOT_FOUND':
      return EXIT.notFound;
    case 'UNAUTHENTICATED':
    case 'PERMISSION_DENIED':
    case 'TLS_FAILED':
      return EXIT.notPermitted;
    case 'INVALID_ARGUMENT':
    case 'LIMIT_EXCEEDED':
    case 'FRAME_TOO_LARGE':
      return EXIT.usage;
    default:
      return EXIT.refused;
  }
}

/** A signal interrupted a request before its reply, so the request's outcome is unknown. */
export class Interrupted extends Error {
  override readonly name: string = 'Interrupted';
  readonly signal: NodeJS.Signals;

  constructor(signal: NodeJS.Signals) {
    super(`interrupted by ${signal} before the reply arrived`);
    this.signal = signal;
  }
}
