import {
  type ErrorBody,
  RaftdError,
  type RaftdErrorOptions,
  recognizeCopies,
} from '@raftd/protocol';

export {
  type Attempt,
  invalidArgument,
  limitExceeded,
  RaftdError,
  type RaftdErrorOptions,
} from '@raftd/protocol';

/** Why this process lost a leadership, lock or lease. */
export type LossReason =
  /** No renewal was acknowledged in time, or the lease no longer exists, as after a revocation. */
  | 'expired'
  /** Another client or the cluster ended the leadership, lock or lease. */
  | 'revoked'
  /** A write was refused because the fencing token is no longer current. */
  | 'fenced'
  /** Renewals went unacknowledged, and the campaign uses `onSuspect: 'abort'`. */
  | 'suspect'
  /** The caller's own signal aborted. */
  | 'aborted'
  /** The health check failed or timed out. */
  | 'unhealthy'
  /** The lock was held for `maxHoldMs`. */
  | 'held-too-long'
  | 'resigned'
  /** The client was closed. */
  | 'closed'
  /** The callback did not stop within `stuckAfterMs`, so the lease was left to expire. */
  | 'stuck';

/**
 * Thrown by `assertHeld()` and by writes through `leadership.guard` once the leadership or lock is
 * lost. It is also the abort reason of the leadership's or lock's `signal`.
 */
export class LeadershipLostError extends RaftdError {
  override readonly name: string = 'LeadershipLostError';
  readonly reason: LossReason;

  static {
    recognizeCopies(this, 'LeadershipLostError');
  }

  constructor(election: string, token: bigint, reason: LossReason, cause?: unknown) {
    super('LEADERSHIP_LOST', `the leadership or lock ${election} is lost: ${reason}`, {
      details: { election, token: token.toString(), reason },
      cause,
    });
    this.reason = reason;
  }
}

/** How far the callback of a `run()` got. */
export type BodyState = 'not-started' | 'running' | 'threw' | 'returned';

/**
 * A copy of an error of `run()` that says that the callback has started, and so may have had
 * effects. The error itself must not change: it can be the reason of an outer call's signal, and
 * that call decides by its class whether to try again.
 */
export function afterBody(error: RaftdError, body: BodyState): RaftdError {
  const copy = Object.setPrototypeOf(new Error(), Object.getPrototypeOf(error)) as RaftdError;
  return Object.assign(Object.defineProperties(copy, Object.getOwnPropertyDescriptors(error)), {
    stack: error.stack,
    class: error.class === 'rejected' ? 'indeterminate' : error.class,
    details: { ...error.details, body },
  });
}

/** The reason of an aborted `lease.signal`. */
export class LeaseLostError extends RaftdError {
  override readonly name: string = 'LeaseLostError';
  readonly reason: LossReason;

  static {
    recognizeCopies(this, 'LeaseLostError');
  }

  constructor(lease: string, reason: LossReason, cause?: unknown, message?: string) {
    super('LEASE_LOST', message ?? `lease ${lease} is lost: ${reason}`, {
      details: { lease, reason },
      cause,
    });
    this.reason = reason;
  }
}

/** How a node of 2.0.0 refuses the fields that were added with feature level 11. */
const FROM_OLDER_NODE = /^((auth-show|range|secret|target) must have \d|action |\S*end needs )/;

/** Converts an error in the protocol's format to a `RaftdError`. */
export function fromBody(body: ErrorBody, options: RaftdErrorOptions = {}): RaftdError {
  const { code, message, details } = body;
  if (code === 'INVALID_ARGUMENT' && FROM_OLDER_NODE.test(message))
    return new RaftdError(
      'FEATURE_UNAVAILABLE',
      'a node is too old for this; upgrade all nodes',
      options,
    );
  // Waiting frees no room on a lease: the caller has to use another one.
  const isLeaseFull =
    code === 'CAPACITY_REACHED' && String(details['what']).endsWith('PerLeaseMax');
  return new RaftdError(code, message, {
    details,
    ...(isLeaseFull && { retryable: false }),
    ...options,
  });
}

/** The CLIENT_CLOSED error. `inDoubt` means that the call may have taken effect. */
export function clientClosed(inDoubt: boolean): RaftdError {
  return new RaftdError('CLIENT_CLOSED', 'the client is closed', {
    class: inDoubt ? 'indeterminate' : 'rejected',
  });
}

/** The error for a reply whose type does not match the request. */
export function mismatch(asked: string, answered: string): RaftdError {
  return new RaftdError('MALFORMED_FRAME', `expected a ${asked} reply, got ${answered}`);
}

/** Limits the search, in case the chain of causes is circular. */
const DEPTH_MAX = 16;

/**
 * Whether the error or one of its causes has this `code`. Codes are compared instead of classes,
 * because the fencing guards have their own error class.
 */
export function hasCode(error: unknown, code: string): boolean {
  return someCause(error, (link) => 'code' in link && link.code === code);
}

/** Whether the error or one of its causes passes the test. */
export function someCause(error: unknown, test: (link: object) => boolean): boolean {
  let link = error;
  for (let depth = 0; depth < DEPTH_MAX && typeof link === 'object' && link !== null; depth += 1) {
    if (test(link)) return true;
    link = 'cause' in link ? link.cause : undefined;
  }
  return false;
}
