// A setup file. After a failure, Vitest's `bail` skips the tests of the remaining files but still
// imports them, which takes longer than most mutants' tests. A failed setup prevents the import.

import { afterEach } from 'vitest';

if (process.env['RAFTD_TEST_FAILED']) throw new Error('an earlier test has failed');

afterEach(({ task }) => {
  if (task.result?.state === 'fail' && !task.fails) process.env['RAFTD_TEST_FAILED'] = '1';
});
