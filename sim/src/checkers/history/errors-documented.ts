import { type ErrorCode, ERRORS, isErrorCode } from '@raftd/protocol';
import type { OperationReturned } from '../../harnesses/storm/events.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';

type Failed = Extract<OperationReturned['outcome'], { readonly type: 'failed' }>;

/**
 * Error codes that the client may report as `rejected` (the call had no effect), although the
 * protocol's `ERRORS` table gives them another class. The client knows that there was no effect if
 * the session had expired before a call's only attempt, or if a campaign timed out and was
 * withdrawn.
 */
const SURELY_NOT: ReadonlySet<ErrorCode> = new Set(['SESSION_EXPIRED', 'TIMEOUT']);

/** Codes that may be indeterminate: a call during `close()`, or a checkpoint on a lost grant. */
const MAYBE: ReadonlySet<ErrorCode> = new Set(['CLIENT_CLOSED', 'LEADERSHIP_LOST']);

/** The workload sends only valid requests, but a watch may fall behind the event window. */
const INVALID_ALLOWED: ReadonlySet<ErrorCode> = new Set(['COMPACTED']);

/** With tight limits, a transaction may be too large for one entry. */
const TOO_MUCH = 'LIMIT_EXCEEDED';

/** Codes for abandoned requests, which a pending call must never get. */
const NEVER_TOLD: ReadonlySet<ErrorCode> = new Set(['STALE_REQUEST']);

/** An abort rejects with the caller's own reason, which is not in the error table. */
const ABORTED = 'ABORTED';

/** C20: every failed call has a documented error code and a class allowed for that code. */
export function errorsDocumented({ broken, profile }: HistoryContext): StormChecker {
  const hasSmallEntries = profile.tight?.settings.keysPerEntryMax !== undefined;
  const isWrong = (code: ErrorCode): boolean =>
    !INVALID_ALLOWED.has(code) && !(code === TOO_MUCH && hasSmallEntries);

  const onFailed = ({ client, operation }: OperationReturned, failed: Failed): void => {
    const { code } = failed;
    const what = `operation ${operation} of ${client} failed as ${failed.class} with ${code}`;
    if (code === ABORTED && failed.class === 'indeterminate') return;
    if (!isErrorCode(code)) broken('C20', `${what}, which is not a documented error code`);
    else if (NEVER_TOLD.has(code))
      broken('C20', `${what}: the client was still waiting for its first response`);
    else if (failed.class === 'invalid' && isWrong(code)) {
      broken('C20', `${what}: the workload sends no invalid requests`);
    } else if (!isAllowed(code, failed.class)) {
      broken('C20', `${what}; the documented class is ${ERRORS[code].class}`);
    }
  };

  return {
    ids: ['C20'],
    wants: ['operation-returned'],
    observe: (event) => {
      if (event.type !== 'operation-returned' || event.outcome.type !== 'failed') return;
      onFailed(event, event.outcome);
    },
    finish: nothingLeft,
  };
}

function isAllowed(code: ErrorCode, given: Failed['class']): boolean {
  const row = ERRORS[code];
  if (given === row.class) return true;
  if (given === 'rejected') return SURELY_NOT.has(code);
  // A single attempt that failed with a retryable code may still have been applied.
  return (
    given === 'indeterminate' && row.class === 'rejected' && (row.retryable || MAYBE.has(code))
  );
}
