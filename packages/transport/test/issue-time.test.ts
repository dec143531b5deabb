import { expect, test } from 'vitest';
import { BACKDATED_MS, issuedMsOf, serialNumberAt } from '../src/tls/issue-time.js';

const START = 'Jan  9 11:00:00 2027 GMT';
const ISSUED_MS = Date.parse(START) + BACKDATED_MS + 789;
const NEVER = 'Dec 31 23:59:59 9999 GMT';

test.each([
  ['raftctl cert', { serialNumber: serialNumberAt(ISSUED_MS).toUpperCase() }, ISSUED_MS],
  ['another CA', {}, Date.parse(START)],
  ['another CA, without an end', { valid_to: NEVER }, Date.parse(START)],
  ['another CA, from before 1970', { valid_from: 'Jan  1 00:00:00 1950 GMT' }, 0],
  ['a secret', { valid_to: NEVER, issuer: { CN: 'raftd CA 0a1b2c3d' } }, Number.MAX_SAFE_INTEGER],
])('the date of a certificate from %s', (_, fields, expected) => {
  const usual = { serialNumber: '5F', valid_from: START, valid_to: START, issuer: { CN: 'CA' } };
  expect(issuedMsOf({ ...usual, ...fields })).toBe(expected);
});
