import { expect, test } from 'vitest';
import * as classes from '../../src/base/error-classes.js';
import { RaftdError } from '../../src/base/errors.js';

const { isRetried, isCongestion, ...ofErrors } = classes;
const QUESTIONS = {
  ...ofErrors,
  isRetried: ({ code }) => isRetried(code),
  isCongestion: ({ code }) => isCongestion(code),
};
const yesFor = (error) => new Set(Object.keys(QUESTIONS).filter((name) => QUESTIONS[name](error)));

const LOOPS = ['mayCampaignLater', 'mayJoinLater', 'mayQueueAgain'];
const TEMPORARY = ['isTransient', ...LOOPS];

test.each([
  ['UNAVAILABLE', '', [...TEMPORARY, 'isRetried', 'isUnanswered']],
  ['TOO_MANY_CONNECTIONS', '', [...TEMPORARY, 'isRetried', 'isUnanswered']],
  ['OUTCOME_UNKNOWN', '', [...TEMPORARY, 'isRetried', 'isUnanswered', 'mayHaveHappened']],
  ['OVERLOADED', '', [...TEMPORARY, 'isRetried', 'isCongestion']],
  ['QUOTA_EXCEEDED', '', TEMPORARY],
  ['LEASE_NOT_FOUND', '', [...LOOPS, 'isGone', 'isLateAnswer', 'isUnanswered']],
  ['LEASE_LOST', 'expired', [...LOOPS, 'isLateAnswer', 'isUnanswered']],
  ['LEASE_LOST', 'revoked', ['mayCampaignLater', 'mayJoinLater']],
  ['LEADERSHIP_LOST', 'stuck', ['mayCampaignLater', 'isStuck']],
  ['CAMPAIGN_WITHDRAWN', '', ['mayCampaignLater', 'isGone']],
  ['MEMBER_EXISTS', '', ['mayCampaignLater', 'mayJoinLater']],
  ['UNKNOWN_REQUEST', '', []],
  ['PERMISSION_DENIED', '', []],
  ['INVALID_ARGUMENT', '', []],
  ['WRONG_CLUSTER', '', []],
  ['CLIENT_CLOSED', '', []],
])('%s %s', (code, reason, expected) => {
  expect(yesFor(new RaftdError(code, '', { details: { reason } }))).toEqual(new Set(expected));
});

test('an error of another library may have had an effect, and is never retried', () => {
  expect(yesFor(new Error('no'))).toEqual(new Set(['mayHaveHappened']));
});
