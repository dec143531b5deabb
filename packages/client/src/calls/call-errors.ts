import {
  DEFAULT_WIRE_LIMITS,
  type ErrorBody,
  isRefusalCode,
  type LeaderHint,
} from '@raftd/protocol';
import { isCongestion } from '../base/error-classes.js';
import { type Attempt, fromBody, invalidArgument, RaftdError } from '../base/errors.js';
import { TIMER_MAX_MS } from '../base/ports.js';
import { foreignField } from './call-body.js';
import type { Call } from './call.js';
import type { NodeId, Term } from './endpoints.js';

/** The leader hint in a NOT_LEADER error, if any. */
export function leaderHintOf({ details }: ErrorBody): LeaderHint | undefined {
  const { term, id, address } = details;
  if (typeof term !== 'number' || typeof id !== 'string' || typeof address !== 'string') {
    return undefined;
  }
  return { term: term as Term, id: id as NodeId, address };
}

/**
 * Whether the error rejects only this attempt of a command, so that another attempt may still be
 * applied. Other state machine errors reject all attempts, because the session stores the error and
 * returns it for every duplicate.
 */
function rejectsOnlyThisAttempt({ code, details }: ErrorBody): boolean {
  if (code === 'SESSION_EXPIRED') return true;
  if (code === 'UNAUTHENTICATED' || details['lacking'] === 'session') return true;
  if (code === 'CAPACITY_REACHED') return details['what'] === 'sessionsMax';
  return !isRefusalCode(code);
}

/** Converts an error that is not retried into the call's error, after `call.refuse`. */
export function finalError(call: Call, body: ErrorBody): RaftdError {
  const { attempts } = call;
  if (rejectsOnlyThisAttempt(body) && call.mayBeApplied) {
    return fromBody(body, { attempts, class: 'indeterminate', retryable: false });
  }
  // If another attempt might have been applied, the branch above has returned. So here
  // SESSION_EXPIRED means that the command had no effect.
  const isUnapplied = body.code === 'SESSION_EXPIRED';
  return fromBody(body, { attempts, ...(isUnapplied && { class: 'rejected', retryable: true }) });
}

/** The error for a failed single-attempt call. */
export function attemptError(call: Call, body: ErrorBody): RaftdError {
  if (!call.mayBeApplied) return fromBody(body, { attempts: call.attempts });
  return fromBody(body, { attempts: call.attempts, class: 'indeterminate' });
}

/** The error for a call that timed out. It is indeterminate if a write may have been applied. */
export function timeoutError(
  call: Call,
  connectionErrors: readonly Attempt[],
  hasLeader: boolean,
  connectionLimit?: string,
): RaftdError {
  const waitedMs = Math.round(call.timeoutMs);
  const attempts = call.attempts.length > 0 ? call.attempts : connectionErrors;
  const details = { timeoutMs: waitedMs, attempts: attempts.length };
  const last = call.attempts.at(-1);
  // Include the last UNAVAILABLE message, in which a leader that cannot commit gives the reason.
  const why = last?.code === 'UNAVAILABLE' ? `; last attempt: ${last.message}` : '';
  if (call.mayBeApplied) {
    const message = `no answer within ${waitedMs} ms: the command may have been applied${why}`;
    return new RaftdError('OUTCOME_UNKNOWN', message, { details, attempts });
  }
  if (call.delayedFor !== undefined)
    return new RaftdError('OVERLOADED', call.delayedFor, { details, attempts });
  if (last !== undefined && isCongestion(last.code)) {
    return new RaftdError(last.code, last.message, { details, attempts });
  }
  if (connectionLimit !== undefined)
    return new RaftdError('TOO_MANY_CONNECTIONS', connectionLimit, { details, attempts });
  const message =
    hasLeader && call.request === undefined
      ? `not sent within ${waitedMs} ms: the leader has not answered this client's earlier calls`
      : `no leader answered within ${waitedMs} ms`;
  return new RaftdError('UNAVAILABLE', message + why, { details, attempts });
}

/**
 * Returns an error if a command of `actual` bytes exceeds the size limit. The client checks this
 * itself, because a node may close the connection that sends such a command.
 */
export function sizeError(actual: number): RaftdError | undefined {
  const limit = DEFAULT_WIRE_LIMITS.txnBytesMax;
  if (actual <= limit) return undefined;
  const message = `command has ${actual} bytes, above its limit of ${limit}`;
  return new RaftdError('LIMIT_EXCEEDED', message, {
    details: { field: 'command', limit, actual },
  });
}

/** Why a new call is invalid, if it is. */
export function argumentError(call: Call, timeoutMs: number): RaftdError | undefined {
  if (!(typeof timeoutMs === 'number' && timeoutMs > 0 && timeoutMs <= TIMER_MAX_MS))
    return invalidArgument('timeoutMs', `must be from 1 to ${TIMER_MAX_MS}`);
  const foreign = foreignField(call.body);
  if (foreign !== undefined) return invalidArgument(foreign, 'must be a string, number or boolean');
  return sizeError(call.bytes);
}

export function cursorLost({ address }: { readonly address: string }): RaftdError {
  const message = `lost the connection to ${address} during a range read; repeat the read`;
  return new RaftdError('CURSOR_EXPIRED', message);
}

export function tooMany(what: string, limit: number): RaftdError {
  const message = `the client has reached its limit of ${limit} ${what}`;
  return new RaftdError('TOO_MANY_REQUESTS', message, { details: { limit } });
}
