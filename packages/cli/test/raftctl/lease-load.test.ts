import { expect, test } from 'vitest';
import { leaseLoadFindings } from '../../src/raftctl/doctor/lease-load.js';

test.each([
  ['leader', 0.5, ['ok']],
  ['leader', 0.6, ['warning']],
  ['leader', 1.1, ['failed']],
  ['follower', 1.1, ['warning']],
])('a %s with a lease load of %s is reported as %j', (role, renewalLoadRatio, results) => {
  const probe = { type: 'status', status: { role, renewalLoadRatio } };
  const findings = leaseLoadFindings([{ node: { id: 'n1' }, probe }]);
  expect(findings.map(({ result }) => result)).toEqual(results);
});
