import { RaftdError } from '../base/errors.js';
import { isCongestion, isRetried } from '../calls/outcome.js';

/** Whether a campaign's own lease ran out before the cluster's answer came. */
export function isLateAnswer(error: unknown): boolean {
  if (!(error instanceof RaftdError)) return false;
  const { code, details } = error;
  return code === 'LEASE_NOT_FOUND' || (code === 'LEASE_LOST' && details['reason'] === 'expired');
}

/**
 * Gives every request for a grant that the cluster did not serve in time the reason `unavailable`.
 * Overload keeps its code, and the class still says whether the request may have been applied.
 */
export function asUnavailable(error: unknown, election: string, isLate = false): unknown {
  if (!(error instanceof RaftdError) || !(isLate || isRetried(error.code))) return error;
  const why = isLate ? 'the answers took longer than its ttlMs or graceMs' : error.message;
  const isOverload = isCongestion(error.code) || error.code === 'TOO_MANY_CONNECTIONS';
  const code = isOverload ? error.code : 'UNAVAILABLE';
  return new RaftdError(code, `${election} was not acquired: ${why}`, {
    class: error.class,
    attempts: error.attempts,
    details: { ...error.details, election, reason: 'unavailable' },
    cause: error,
  });
}
