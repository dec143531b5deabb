import type { Refusal, RefusalCode } from '@raftd/coordinator';
import { assertNever } from '../assert.js';
import { denialMessage } from './denial-message.js';
import { capacityMessage, limitMessage } from './limit-messages.js';

/** What an error says about the outcome of a request. */
export type ErrorClass =
  /** The request had no effect. */
  | 'rejected'
  /** The request may have been applied. Retry with the same request id, at any node. */
  | 'indeterminate'
  /** The request cannot succeed unless it is changed. */
  | 'invalid';

/**
 * Error codes that come from Raft, the server, the protocol or the client, rather than from the
 * state machine.
 */
export type SystemErrorCode =
  | 'NOT_LEADER'
  | 'UNAVAILABLE'
  | 'OVERLOADED'
  | 'OUTCOME_UNKNOWN'
  | 'TIMEOUT'
  | 'COMPACTED'
  | 'WATCH_INTERRUPTED'
  | 'SLOW_CONSUMER'
  | 'CURSOR_EXPIRED'
  | 'MALFORMED_FRAME'
  | 'FRAME_TOO_LARGE'
  | 'UNKNOWN_REQUEST'
  | 'UNSUPPORTED_VERSION'
  | 'WRONG_CLUSTER'
  | 'WRONG_NODE'
  | 'TLS_FAILED'
  | 'TOO_MANY_REQUESTS'
  | 'TOO_MANY_WATCHES'
  | 'TOO_MANY_CONNECTIONS'
  | 'SHUTTING_DOWN'
  | 'CHANGE_PENDING'
  | 'MEMBER_EXISTS'
  | 'MEMBER_UNKNOWN'
  | 'NOT_CAUGHT_UP'
  | 'QUORUM_AT_RISK'
  | 'REMOVED'
  | 'TRANSFER_FAILED'
  | 'QUOTA_EXCEEDED'
  | 'SNAPSHOT_GONE'
  | 'LEADERSHIP_LOST'
  | 'LEADERSHIP_SUSPECT'
  | 'LEASE_LOST'
  | 'CHECKPOINT_MOVED'
  | 'CLIENT_CLOSED';

export type ErrorCode = RefusalCode | SystemErrorCode;

/** The description of one error code in the `ERRORS` table. */
export interface ErrorRow {
  readonly class: ErrorClass;
  /** Whether a retry can succeed. */
  readonly retryable: boolean;
  /** What the error means and what to do about it. */
  readonly says: string;
}

/** An error as sent on the wire. `details` holds its machine-readable values. */
export interface ErrorBody {
  readonly code: ErrorCode;
  /** A lowercase, human-readable description. Its wording may change. */
  readonly message: string;
  readonly details: ErrorDetails;
}

export type ErrorDetails = Readonly<Record<string, string | number | boolean>>;

export type { Refusal };

export function errorBody(code: ErrorCode, message: string, details: ErrorDetails = {}): ErrorBody {
  return { code, message, details };
}

/** Formats the code, message and details on one line. */
export function describeError(error: ErrorBody): string {
  const details = Object.entries(error.details).map(([name, value]) => `${name}=${value}`);
  return [`${error.code}: ${error.message}`, ...details].join(' ');
}

/** Converts a state machine refusal to an error. Tokens become decimal strings. */
export function refusalBody(refusal: Refusal): ErrorBody {
  switch (refusal.code) {
    case 'FENCED':
      return fenced(refusal.election, refusal.current);
    case 'LEASE_NOT_FOUND':
    case 'LEASE_EXISTS':
    case 'LEASE_ENDING':
      return errorBody(refusal.code, `lease ${refusal.lease} ${LEASE_MESSAGES[refusal.code]}`, {
        lease: refusal.lease,
      });
    case 'CAMPAIGN_WITHDRAWN':
    case 'CAMPAIGN_EXISTS':
      return errorBody(
        refusal.code,
        `campaign ${refusal.campaignId} ${campaignMessage(refusal.code)}`,
        {
          campaignId: refusal.campaignId,
        },
      );
    case 'GUARD_REQUIRED': {
      const { code, election } = refusal;
      const message = `writes to these keys require the fencing token of election ${election}`;
      return errorBody(code, message, { election });
    }
    case 'NOT_EXCLUSIVE': {
      const { code, election } = refusal;
      return errorBody(code, `${election} is held as a shared lock, but must be held exclusively`, {
        election,
      });
    }
    case 'CANDIDATE_NOT_FOUND': {
      const { code, election, candidate } = refusal;
      const message = `candidate ${candidate} is not waiting in ${election}`;
      return errorBody(code, message, { election, candidate });
    }
    case 'UNAUTHENTICATED':
      return errorBody(refusal.code, 'the credentials are missing or no longer valid');
    case 'PERMISSION_DENIED': {
      const { code, user, lacking, name } = refusal;
      return errorBody(code, denialMessage(refusal), { user, lacking, name });
    }
    case 'SESSION_EXPIRED':
      return errorBody(refusal.code, 'the session is unknown or has expired');
    case 'REPLY_DROPPED':
      return errorBody(
        refusal.code,
        `request ${refusal.sequence} was applied, but its reply is no longer available`,
        {
          sequence: refusal.sequence,
        },
      );
    case 'STALE_REQUEST':
    case 'SESSION_WINDOW_FULL':
    case 'LIMIT_EXCEEDED':
    case 'CAPACITY_REACHED':
    case 'INVALID_ARGUMENT':
    case 'FEATURE_UNAVAILABLE':
      return boundBody(refusal);
    default:
      return assertNever(refusal);
  }
}

type BoundRefusal = Extract<
  Refusal,
  {
    code:
      | 'STALE_REQUEST'
      | 'SESSION_WINDOW_FULL'
      | 'LIMIT_EXCEEDED'
      | 'CAPACITY_REACHED'
      | 'INVALID_ARGUMENT'
      | 'FEATURE_UNAVAILABLE';
  }
>;

function boundBody(refusal: BoundRefusal): ErrorBody {
  switch (refusal.code) {
    case 'STALE_REQUEST': {
      const { code, sequence, mark } = refusal;
      return errorBody(
        code,
        `request ${sequence} is older than the oldest pending request, ${mark}`,
        {
          sequence,
          mark,
        },
      );
    }
    case 'SESSION_WINDOW_FULL': {
      const { code, sequence, limit } = refusal;
      const message = `request ${sequence} is ${limit} or more ahead of the oldest unanswered one`;
      return errorBody(code, message, { sequence, limit });
    }
    case 'LIMIT_EXCEEDED': {
      const { code, field, limit } = refusal;
      return errorBody(code, limitMessage(field, limit), { field, limit });
    }
    case 'CAPACITY_REACHED': {
      const { code, what, limit } = refusal;
      return errorBody(code, capacityMessage(what, limit), { what, limit });
    }
    case 'INVALID_ARGUMENT': {
      const { code, field, reason } = refusal;
      return errorBody(code, `${field} ${reason}`, { field, reason });
    }
    case 'FEATURE_UNAVAILABLE': {
      const { code, required, level } = refusal;
      const message =
        `the request needs feature level ${required}, but the cluster has ${level}: ` +
        'upgrade all nodes, and start them without --feature-level';
      return errorBody(code, message, { required, level });
    }
    default:
      return assertNever(refusal);
  }
}

const LEASE_MESSAGES = {
  LEASE_NOT_FOUND: 'does not exist or has ended',
  LEASE_EXISTS: 'already exists, created by another request',
  LEASE_ENDING: 'was revoked by another session',
} as const;

function campaignMessage(code: 'CAMPAIGN_WITHDRAWN' | 'CAMPAIGN_EXISTS'): string {
  return code === 'CAMPAIGN_WITHDRAWN' ? 'was withdrawn' : 'already exists';
}

function fenced(election: string, current: bigint | undefined): ErrorBody {
  const message =
    current === undefined
      ? `the token is not current: ${election} has no leader`
      : `the token was refused: the current token of ${election} is ${current}`;
  const details = current === undefined ? { election } : { election, current: current.toString() };
  return errorBody('FENCED', message, details);
}
