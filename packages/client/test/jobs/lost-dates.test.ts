// Without the option `missed`, a date on which no tick ran is open.

import { withTestCluster } from '@raftd/testing';
import { expect, test } from 'vitest';
import { short, worker } from './worker.js';

/** Runs a job until `from`, has no worker until `to`, and then starts one. */
async function afterOutage(cluster, options, from, to, during = (_job) => undefined) {
  const runs = [];
  const run = ({ scheduledAt }) => runs.push(short(scheduledAt));
  const first = await worker(cluster, run, options);
  await cluster.advance(500);
  await cluster.jumpTo(`2026-${from}:00Z`);
  await cluster.advance(1_000);
  await first.stop();
  await during(first.client.job('job'));
  await cluster.jumpTo(`2026-${to}:00Z`);
  runs.length = 0;
  const second = await worker(cluster, run, options);
  await cluster.advance(900);
  const job = second.client.job('job');
  const open = async () => (await job.retry({ allFailed: true, dryRun: true })).ticksMs.map(short);
  return { job, runs, open, logged: second.logged };
}

test('three weeks without a worker leave one open tick for each date', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const options = { cron: '0 6,18 * * *' };
    const { job, runs, logged } = await afterOutage(cluster, options, '01-01T07:00', '01-23T19:00');
    expect(await job.show()).toMatchObject({ state: 'failing', unrepaired: 21 });
    expect(runs.splice(0)).toEqual(['01-23T18:00']);
    expect(logged('job_skipped').filter((it) => it.includes('dropped'))).toHaveLength(1);
    const ticks = await job.ticks({ from: '2026-01-01', to: '2026-01-02' });
    expect(ticks.map((it) => it.outcome)).toEqual(['dropped', 'skipped', 'skipped', 'succeeded']);
    await job.retry({ tick: '2026-01-10' });
    await job.retry({ allFailed: true });
    await cluster.advance(5_000);
    expect([runs[0], new Set(runs).size, runs.length]).toEqual(['01-10T18:00', 21, 21]);
    expect(await job.show()).toMatchObject({ state: 'idle' });
  }));

test.each([
  ['0 6,18 * * *', '01-01T05:00', '01-03T07:00', ['01-01T18:00', '01-02T18:00']],
  ['0 6,18 * * MON', '01-05T07:00', '01-19T07:00', ['01-12T18:00']],
  ['@every 5m', '01-01T00:07', '01-03T00:01', ['01-02T23:55']],
  ['* * 12 * * *', '01-01T00:07', '01-03T13:00', ['01-01T12:59', '01-02T12:59']],
  ['CRON_TZ=Asia/Tokyo 0 * * * *', '01-01T01:30', '01-02T15:30', ['01-02T14:00']],
])('%s, without a worker from %s to %s, has the open ticks %j', (cron, from, to, expected) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { open, runs } = await afterOutage(cluster, { cron }, from, to);
    expect([await open(), runs.length]).toEqual([expected, 1]);
  }),
);

test.each([
  [{}, '01-02T19:00'],
  [{ missed: 'latest' }, '01-09T19:00'],
])('with %j and no worker until %s, nothing is open', (options, to) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const cron = '0 6,18 * * *';
    const { job, runs } = await afterOutage(cluster, { cron, ...options }, '01-01T07:00', to);
    expect([(await job.show()).state, runs.length]).toEqual(['idle', 1]);
  }),
);

test('a skip gives up only the tick that it names', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const skip = async (job) => {
      for (const tick of ['02T18', '03T06', '04T06', '04T18', '05T18'])
        await job.skip({ tick: `2026-01-${tick}:00:00Z` });
    };
    const options = { cron: '0 6,18 * * *' };
    const { job, open } = await afterOutage(cluster, options, '01-01T07:00', '01-05T19:00', skip);
    expect(await open()).toEqual(['01-02T06:00', '01-03T18:00', '01-05T06:00']);
    expect((await job.show()).requests).toEqual([]);
  }));
