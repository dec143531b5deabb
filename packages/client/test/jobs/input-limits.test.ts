import { withTestCluster } from '@raftd/testing';
import { expect, test } from 'vitest';
import { nextTicks } from '../../src/index.js';
import { worker } from './worker.js';

const LONG = `${'1,'.repeat(1_000)}1 3 * * *`;

test.each([
  ['cron', 2_000, { cron: LONG }],
  ['timezone', 100, { cron: '0 3 * * *', timezone: 'x'.repeat(101) }],
])('%s has at most %i characters', (field, limit, { cron, timezone }) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const error = { code: 'LIMIT_EXCEEDED', details: { field, limit } };
    expect(() => nextTicks(cron, { timezone })).toThrow(expect.objectContaining(error));
    const { done } = await worker(cluster, () => undefined, { cron, timezone });
    await expect(done).rejects.toMatchObject(error);
  }),
);

test('a longer expression that is stored stays readable', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const schedules = [{ cron: LONG, timezone: 'UTC' }];
    await client.put('schedule/job', JSON.stringify({ tick: '2026-01-01T00:00:00Z', schedules }));
    const { ticksMs } = await client.job('job').skip();
    expect(ticksMs).toEqual([Date.UTC(2026, 0, 1, 3, 1)]);
  }));

test.each([
  ['triggers', (job) => job.trigger()],
  ['skips and triggers', (job, at) => (at % 2 ? job.trigger() : job.skip({ tick: dayAt(at) }))],
])('concurrent %s fill the limit of requests, and do not pass it', (_, request) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { client, stop } = await worker(cluster, () => undefined, { cron: '0 3 * * *' });
    await cluster.advance(500);
    await stop();
    const job = client.job('job');
    const calls = Array.from({ length: 110 }, (_, at) => request(job, at));
    const refusals = (await Promise.allSettled(calls)).flatMap((it) => it.reason?.code ?? []);
    expect(refusals).toEqual(Array(10).fill('LIMIT_EXCEEDED'));
    const { requests } = await job.show();
    expect(requests).toHaveLength(100);
    await job.cancel(requests[0].id);
    expect((await job.trigger()).repeated).toBe(false);
  }),
);

const dayAt = (at: number) => Date.UTC(2026, 1, at, 3);
