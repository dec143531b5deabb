import { expect, test } from 'vitest';
import { jobsTable } from '../../src/raftctl/jobs/job-tables.js';

test('job list has a column for missing dates while there are any', () => {
  const whole = { name: 'whole', missingDates: [] };
  const moved = { name: 'moved', missingDates: ['2026-03-01', '2026-05-01'] };
  expect(jobsTable([whole]).headings).not.toContain('MISSING');
  const { headings, rows } = jobsTable([whole, moved]);
  const column = [headings, ...rows].map((cells) => cells.at(-1));
  expect(column).toEqual(['MISSING', undefined, '2026-03-01,2026-05-01']);
});
