import { expect, test } from 'vitest';
import {
  describeRequest,
  dryRunTable,
  historyTable,
  jobsTable,
} from '../../src/raftctl/jobs/job-tables.js';

test('job list has a column for open ticks while there are any', () => {
  const lastColumn = (...counts) => {
    const { headings, rows } = jobsTable(counts.map((unrepaired) => ({ unrepaired })));
    return [headings, ...rows].map((row) => row.at(-1));
  };
  expect(lastColumn(0)[0]).toBe('WORKER');
  expect(lastColumn(0, 2)).toEqual(['OPEN', undefined, 2]);
});

test('a request that does not list all its ticks says where it ends', () => {
  const request = {
    action: 'retry',
    ticksMs: [1_000],
    openThroughMs: 9_000,
    unknownMs: [],
    leftOut: [],
  };
  expect(describeRequest(request, [])).toBe(
    'retry all open ticks, 1970-01-01T00:00:01Z to 1970-01-01T00:00:09Z',
  );
  expect(dryRunTable(request, []).rows.at(-1)).toEqual([
    '1970-01-01T00:00:09Z',
    'run, like all open ticks before it',
  ]);
});

test('the history tells dropped ticks from skipped ones', () => {
  const run = { type: 'run', result: 'skipped', scheduledAtMs: 0, startedAtMs: 0, worker: 'w' };
  const { rows } = historyTable([run, { ...run, isOpen: true }], []);
  expect(rows.map((row) => row[2])).toEqual(['skipped', 'dropped']);
});
