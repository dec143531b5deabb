import { isTransient } from './error-classes.js';
import { RaftdError, someCause } from './errors.js';

/**
 * The fields by which libraries describe an error. They are read instead of using `instanceof`,
 * because error classes differ between JavaScript realms, as in Jest.
 */
interface Described {
  readonly name?: unknown;
  readonly code?: unknown;
  readonly cause?: unknown;
  /** The request options in an axios error, which does not give the abort reason as its `cause`. */
  readonly config?: { readonly signal?: Partial<AbortSignal> };
}

/** The codes, names and class names with which libraries report an aborted signal. */
const ABORTED: readonly unknown[] = [
  'AbortError',
  'ABORT_ERR',
  'ERR_CANCELED',
  'APIUserAbortError',
];
/** The codes with which the client and the guards refuse work that must stop. */
const REFUSED: readonly unknown[] = [
  'CLIENT_CLOSED',
  'FENCED',
  'LEADERSHIP_LOST',
  'LEADERSHIP_SUSPECT',
  'LEASE_LOST',
];
const LOSSES: readonly unknown[] = ['expired', 'suspect', 'revoked', 'fenced', 'unhealthy'];

/**
 * Whether the user's work threw `error` because its signal aborted. `reason` is the signal's abort
 * reason, which is undefined if the signal has not aborted.
 */
export function isCausedByAbort(error: unknown, reason: unknown): boolean {
  if (reason === undefined) return false;
  const { cause = reason } = Object(reason) as Error;
  const isOwn = (it: unknown): boolean =>
    it === reason || it === cause || REFUSED.includes((Object(it) as Described).code);
  // A lost grant or a time limit may be due to an outage, which also fails the work's own calls, so
  // those errors count as caused by the abort. After a requested stop, the work may still make a
  // last write, and the failure of that write must be reported.
  const isLoss =
    reason instanceof RaftdError &&
    (reason.code === 'TIMEOUT' || LOSSES.includes(reason.details['reason']));
  const isEffect = (it: Described): boolean =>
    isLoss
      ? isAbort(it) || isTransient(it) || it.code === 'LEASE_NOT_FOUND'
      : isAbort(it) && isOwn(reasonIn(it) ?? reason);
  return isOwn(error) || someCause(error, (it) => isOwn(it) || isEffect(it));
}

function isAbort(error: Described): boolean {
  return [error.code, error.name, error.constructor?.name].some((it) => ABORTED.includes(it));
}

/** The reason of the signal behind an abort error, if the library reveals it. */
function reasonIn(error: Described): unknown {
  // A DOMException is itself the default reason of a signal.
  return typeof error.code === 'number' ? error : (error.config?.signal?.reason ?? error.cause);
}
