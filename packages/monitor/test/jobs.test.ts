import { expect, test } from 'vitest';
import { jobMetrics } from '../src/metrics/jobs.js';
import { jobDetail, listJobs } from '../src/views/jobs.js';
import { observed } from './support.js';

const HOUR = 3_600_000;

/** Returns a function that stores a job whose last run ended with `result`. */
function jobs() {
  const node = observed();
  const put = (key, json) => {
    const value = Buffer.from(JSON.stringify(json));
    node.run({ type: 'put', key: Buffer.from(key).toString('latin1'), value, guards: [] });
  };
  const add = (name: string, result: string, { runs = 1, ...changes } = {}) => {
    const atMs = Date.now() - 2 * HOUR;
    const times = { scheduledAtMs: atMs, startedAtMs: atMs, endedAtMs: atMs + 123_456 };
    const last = {
      type: 'run',
      ...times,
      attempt: 1,
      worker: 'a',
      token: '1',
      cause: 'schedule',
      result,
    };
    for (let id = 0; id < runs; id += 1)
      put(`schedule/${name}#history/${String(id).padStart(2, '0')}`, { ...last, id });
    const next = { nextMs: atMs + 24 * HOUR, nextId: runs, succeededAtMs: atMs };
    put(`schedule/${name}`, {
      tick: new Date(atMs),
      ...next,
      last: { ...last, id: 0 },
      ...changes,
    });
  };
  return { ...node, add, metrics: () => jobMetrics(node.query.state, node.query.viewer) };
}

test('metrics and views show a job that is overdue without a worker', async () => {
  const { add, metrics, query } = jobs();
  add('日本', 'failed', { runs: 100, nextMs: Date.now() - HOUR });
  add('日本#later', 'succeeded');
  const text = await metrics();
  expect(text).toMatch(/^raftd_job_overdue_seconds{name="日本"} 36\d\d/m);
  expect(text).toContain('raftd_job_last_result{name="日本",result="failed"} 1\n');
  for (const series of [
    'failing{name="日本"} 1',
    'workers{name="日本"} 0',
    'last_duration_seconds{name="日本"} 123.456',
  ])
    expect(text).toContain(`raftd_job_${series}\n`);
  const { rows } = await listJobs(query, true);
  expect(rows.map(({ name, recent }) => [name, recent.length])).toEqual([
    ['日本', 14],
    ['日本#later', 1],
  ]);
  expect(rows[0].problem).toMatch(
    /60 min overdue: no worker is connected and able to campaign, and attempt 1 .* on a failed/,
  );
  expect((await jobDetail(query, '日本')).history).toHaveLength(100);
});

test('a gauge counts the missing dates', async () => {
  const { add, metrics } = jobs();
  add('whole', 'succeeded');
  add('moved', 'succeeded', { missingMs: [1, 86_400_002] });
  expect((await metrics()).match(/^raftd_job_missing_dates.*/gm)).toEqual([
    'raftd_job_missing_dates{name="moved"} 2',
    'raftd_job_missing_dates{name="whole"} 0',
  ]);
});

test('fields of the wrong type in a record are ignored', async () => {
  const { add, metrics, query } = jobs();
  add('job', 'failed', {
    nextMs: 1e99,
    last: { result: 'x' },
    running: 5,
    schedules: [null],
    nextId: -1,
  });
  expect(await jobDetail(query, 'job')).toMatchObject({
    nextRunAtMs: undefined,
    lastRun: undefined,
  });
  expect(await metrics()).toContain('raftd_job_failing{name="job"} 0\n');
});

test.each([
  ['tenant/000000/billing', 0],
  ['"語'.repeat(120), 1],
])(
  'the series of 1,000 jobs stay under 920 kB, and include a failing one (%#)',
  async (name, isCut) => {
    const { add, campaign, metrics } = jobs();
    for (let at = 0; at < 1_000; at += 1) {
      add(`${name}${at}`, at === 999 ? 'failed' : 'succeeded');
      campaign(`${name}${at}`, 'a');
    }
    const text = await metrics();
    expect(Buffer.byteLength(text)).toBeLessThan(920_000);
    expect(text).toContain(`raftd_job_series_truncated ${isCut}\n`);
    expect(text).toMatch(/^raftd_job_failing{.*999"} 1$/m);
  },
);
