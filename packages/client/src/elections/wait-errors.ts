import { isCongestion, isRetried } from '../base/error-classes.js';
import { RaftdError } from '../base/errors.js';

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
