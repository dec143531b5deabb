import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { describeCounts, readCounts } from '../src/test/counts.js';

test('the last lines list the failures and the totals of all runs', () => {
  const told = describeCounts([
    { passed: 3, failed: 0, failures: [] },
    { passed: 4, failed: 1, failures: ['a.test.ts: a lease ends: expected 1 to be 2'] },
  ]);
  expect(told).toBe('✗ a.test.ts: a lease ends: expected 1 to be 2\n7 passed, 1 failed');
});

const failedTest = { status: 'failed', fullName: 'a lease ends', failureMessages: ['no\n  at x'] };

test.each([
  ['passes', { status: 'passed' }, 0, []],
  ['has a failed test', { assertionResults: [failedTest] }, 1, ['a.test.ts: a lease ends: no']],
  ['cannot load a file', { message: 'bad import' }, 1, ['a.test.ts: bad import']],
  ['fails outside its tests', { status: 'passed' }, 1, [expect.stringContaining('code 1')]],
  ['is killed', undefined, null, [expect.stringContaining('code null')]],
])('the failures of a run that %s', (_, file, code, failures) => {
  const directory = mkdtempSync(join(tmpdir(), 'raftd-counts-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const report = join(directory, 'report.json');
  const testResults = [{ name: 'a.test.ts', status: 'failed', assertionResults: [], ...file }];
  if (file) writeFileSync(report, JSON.stringify({ numPassedTests: 1, testResults }));
  expect(readCounts(report, code)).toMatchObject({ failed: failures.length, failures });
});
