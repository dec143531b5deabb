import type { ErrorBody } from '@raftd/protocol';
import type { Problem } from './problems.js';

/**
 * Matches the names of limits for one user, connection, lease or election: `watchesPerConnection`.
 */
const OF_ONE = /Per[A-Z]/;

/**
 * The cause of the problem that an error shows. Undefined unless the error is about a limit that
 * all callers share.
 */
export function limitCause({ code, details }: ErrorBody): Problem['cause'] | undefined {
  const limit = details['field'] ?? details['what'];
  if (typeof limit === 'string' && OF_ONE.test(limit)) return undefined;
  if (code === 'OVERLOADED') return 'overloaded';
  // An error with an `id` is about a node's disk space, which is monitored separately.
  if (code === 'QUOTA_EXCEEDED') return 'id' in details ? undefined : 'quota_full';
  const isCount =
    code === 'CAPACITY_REACHED' || code === 'TOO_MANY_WATCHES' || code === 'TOO_MANY_CONNECTIONS';
  return isCount && limit !== undefined ? 'limit_reached' : undefined;
}
