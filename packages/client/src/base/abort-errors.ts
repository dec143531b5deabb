import { isTransient } from './error-classes.js';
import { RaftdError, someCause } from './errors.js';

/** The fields by which libraries describe an error. Classes differ between realms, as in Jest. */
interface Described {
  readonly name?: unknown;
  readonly code?: unknown;
  /** The request of axios, which does not give the signal's reason as a cause. */
  readonly config?: { readonly signal?: Partial<AbortSignal> };
}

/** The codes, names and class names with which work ends once it is told to stop. */
const STOPPED: readonly unknown[] = [
  ...['AbortError', 'ABORT_ERR', 'ERR_CANCELED', 'APIUserAbortError'],
  ...['CLIENT_CLOSED', 'FENCED', 'LEADERSHIP_LOST', 'LEADERSHIP_SUSPECT', 'LEASE_LOST'],
];
const LEASE_ENDED: readonly unknown[] = ['expired', 'suspect', 'revoked'];

/**
 * Whether work threw this because its signal aborted. `reason` is the signal's, and so is undefined
 * unless that has aborted.
 */
export function isCausedByAbort(error: unknown, reason: unknown): boolean {
  if (reason === undefined) return false;
  const { cause = reason } = Object(reason) as Error;
  const isReason = (it: unknown): boolean => it === reason || it === cause;
  if (isReason(error) || someCause(error, isReason)) return true;
  // A request that passed a time limit of its own has failed, whatever else has aborted.
  const timedOut = (it: Described): boolean =>
    [it, it.config?.signal?.reason].some((one) => one?.name === 'TimeoutError' && !isReason(one));
  if (someCause(error, timedOut)) return false;
  const isStop = (it: Described): boolean =>
    [it.code, it.name, it.constructor?.name].some((word) => STOPPED.includes(word));
  // An outage that ends a lease or a time limit also fails the calls under it. A shutdown does not.
  const mayBeOutage =
    reason instanceof RaftdError &&
    (reason.code === 'TIMEOUT' || LEASE_ENDED.includes(reason.details['reason']));
  const isFailedCall = (it: Described): boolean => isTransient(it) || it.code === 'LEASE_NOT_FOUND';
  return someCause(error, isStop) || (mayBeOutage && someCause(error, isFailedCall));
}
