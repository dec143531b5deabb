import { errorBody, type ErrorBody, type LeaderHint, type SystemErrorCode } from '@raftd/protocol';

/** NOT_LEADER with the leader's address, or UNAVAILABLE if no leader is known. */
export function notLeader(leader: LeaderHint | undefined): ErrorBody {
  if (leader === undefined) return errorBody('UNAVAILABLE', 'this node does not know of a leader');
  const { term, id, address } = leader;
  return errorBody('NOT_LEADER', `${id} is the leader in term ${term}`, { term, id, address });
}

export const SHUTTING_DOWN: ErrorBody = errorBody('SHUTTING_DOWN', 'the node is stopping');

export const OUTCOME_UNKNOWN: ErrorBody = errorBody(
  'OUTCOME_UNKNOWN',
  'leadership ended before the outcome was known; retry with the same request id',
);

export function slowConsumer(bytes: number): ErrorBody {
  return errorBody(
    'SLOW_CONSUMER',
    `the client reads too slowly: ${bytes} bytes are waiting for it`,
    { bytes },
  );
}

export function limitReached(code: SystemErrorCode, field: string, limit: number): ErrorBody {
  return errorBody(code, `${field} is limited to ${limit}`, { field, limit });
}
