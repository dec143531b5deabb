import { nextTicks } from '../../src/index.js';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

test.each([
  ['0 3 * * *', 'BST', 'if you mean Asia/Dhaka, write that'],
  ['CRON_TZ=pst 0 3 * * *', undefined, 'if you mean America/Los_Angeles, write that'],
  ['0 0 12 ? * 2', 'UTC', 'write the weekdays as names'],
  ['0 0 12 ? * 6#3', 'UTC', 'write the weekdays as names'],
])('%j in %s is refused, and stores nothing', (cron, timezone, advice) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    expect(() => nextTicks(cron, { timezone })).toThrow(advice);
    await expect(client.schedule('job', { cron, timezone }, () => 0)).rejects.toThrow(advice);
    expect(await client.listJobs()).toEqual({ jobs: [] });
  }),
);

test.each([
  ['0 0 12 ? * MON', 'UTC', '2026-01-05T12:00Z'],
  ['0 0 12 ? * FRI#3', 'GMT', '2026-01-16T12:00Z'],
  ['0 0 12 2 * ?', 'CET', '2026-01-02T11:00Z'],
  ['0 12 * * 1', 'Asia/Dhaka', '2026-01-05T06:00Z'],
])('%j in %s is accepted', (cron, timezone, first) => {
  expect(nextTicks(cron, { timezone, from: '2026-01-01', count: 1 })).toEqual([new Date(first)]);
});
