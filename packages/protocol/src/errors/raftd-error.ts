import { recognizeCopies } from './error-copies.js';
import { ERRORS } from './error-table.js';
import type { ErrorClass, ErrorCode, ErrorDetails } from './errors.js';

/** One attempt of a call at one node. */
export interface Attempt {
  /** The node's address, as HOST:PORT. */
  readonly address: string;
  readonly durationMs: number;
  readonly code: ErrorCode;
  readonly message: string;
}

export interface RaftdErrorOptions {
  /** Values that describe the error, such as a field or a limit. */
  readonly details?: ErrorDetails;
  /** The requests that the call sent. */
  readonly attempts?: readonly Attempt[];
  /** The error that led to this one. */
  readonly cause?: unknown;
  /**
   * Overrides the error class (such as `rejected` or `indeterminate`) that the error code has by
   * default. Set it if more is known about whether this call took effect.
   */
  readonly class?: ErrorClass;
  /** Overrides the default for the error code. */
  readonly retryable?: boolean;
}

/**
 * An error from the client or the cluster, identified by `code`. `class` is `rejected` if the call
 * had no effect, `indeterminate` if it may have had one, and `invalid` if it can never succeed.
 */
export class RaftdError extends Error {
  override readonly name: string = 'RaftdError';
  readonly code: ErrorCode;
  readonly class: ErrorClass;
  readonly retryable: boolean;
  readonly details: ErrorDetails;
  readonly attempts: readonly Attempt[];

  static {
    recognizeCopies(this, 'RaftdError');
  }

  constructor(code: ErrorCode, message: string, options: RaftdErrorOptions = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    const row = ERRORS[code];
    this.code = code;
    this.class = options.class ?? row.class;
    this.retryable = options.retryable ?? row.retryable;
    this.details = options.details ?? {};
    this.attempts = options.attempts ?? [];
  }
}

export function invalidArgument(field: string, given: string): RaftdError {
  // The reason may quote a value, which may be a URL in the wrong place.
  const reason = given.replaceAll(/raftd_[0-9a-f]{32}_[0-9a-f]+/g, 'TOKEN');
  return new RaftdError('INVALID_ARGUMENT', `${field} ${reason}`, { details: { field, reason } });
}

/** `unit` names what the limit counts. */
export function limitExceeded(field: string, limit: number, unit = 'characters'): RaftdError {
  return new RaftdError('LIMIT_EXCEEDED', `${field} is above its limit of ${limit} ${unit}`, {
    details: { field, limit },
  });
}
