// A change of the schedule that gives a day, week or month a second tick.

import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { DAY, HOUR, worker } from './worker.js';

/** 2026-03-10 is a Tuesday. */
const OPTIONS = { nodes: 1, startTime: '2026-02-28T23:45:00Z' };
const MOVED_AT = '2026-03-10T16:00:00Z';

/** A job whose workers are replaced one after the other. */
function service(cluster) {
  const state = { dates: [], isBroken: false, worker: undefined, job: undefined };
  const bill = ({ date }) => {
    if (state.isBroken) throw new Error('down');
    state.dates.push(date.slice(5));
  };
  state.deploy = async (cron, until, options = {}) => {
    await state.worker?.stop();
    state.worker = await worker(cluster, bill, { cron, missed: 'all', ...options });
    state.job = state.worker.client.job('job');
    await cluster.advance(500);
    if (until !== undefined) await cluster.jumpTo(until);
    await cluster.advance(1_000);
  };
  return state;
}

test.each([
  ['0 2 * * *', '30 23 * * *', '03-11', ['03-11']],
  ['0 2 * * 1-5', '30 23 * * *', '03-11', ['03-11']],
  ['0 2 * * *', '30 23 10 * *', '04-10', ['04-10']],
  ['0 2 * * MON', '0 2 * * SUN', '03-22', ['03-22']],
  ['0 2 1 * *', '0 2 15 * *', '04-15', ['04-15']],
  ['0 2 1 * *', '0 2 L * *', '04-30', ['04-30']],
  ['0 2 1 3,6,9,12 *', '0 2 15 * *', '04-15', ['04-15']],
  ['0 2 1 3 *', '0 2 15 6 *', '06-15', []],
  ['0 2 * * *', 'CRON_TZ=Pacific/Pago_Pago 0 12 * * *', '03-11', ['03-11']],
  // The next tick is in another period, or the period is meant to have several.
  ['0 2 * * SUN', '0 2 * * WED', '03-11', ['03-11']],
  ['0 2 1 * *', '0 2 9 * *', '04-09', ['04-09']],
  ['0 2 * * *', '0 2,23 * * *', '03-10', ['03-10']],
  ['0 2,3 * * *', '0 23 * * *', '03-10', ['03-10']],
  ['0 2 * * *', '0 3 * * *', '03-11', ['03-11']],
  ['0 2 1 * *', '0 2 1,15 * *', '03-15', ['03-15']],
  ['0 2 1,2 * *', '0 2 15 * *', '03-15', ['03-15']],
  ['0 2 * * MON,TUE', '0 2 * * FRI', '03-13', ['03-13']],
  ['0 2 * * MON', '0 2 15 * *', '03-15', ['03-15']],
  ['0 2 1 * *', '0 2 * * FRI', '03-13', ['03-13']],
  ['0 2 * * *', '0 0 23 10 3 * 2026', '03-10', ['03-10']],
  ['0 0 2 10 3 * 2026', '0 23 * * *', '03-10', ['03-10']],
])('after a move from %s to %s, the runs up to %s are %j', (from, to, last, expected) =>
  withTestCluster(OPTIONS, async (cluster) => {
    const billing = service(cluster);
    await billing.deploy(from, MOVED_AT);
    billing.dates.length = 0;
    await billing.deploy(to, `2026-${last}T23:50:00Z`);
    expect(billing.dates).toEqual(expected);
    expect((await billing.job.show()).problem).toBeUndefined();
  }),
);

test('the history shows the tick that was left out, which runs only with force', () =>
  withTestCluster(OPTIONS, async (cluster) => {
    const billing = service(cluster);
    await billing.deploy('0 2 1 * *', MOVED_AT);
    await billing.deploy('0 2 15 * *', '2026-03-16T00:00:00Z');
    const { job, dates } = billing;
    const reason = expect.stringContaining('already has the tick 2026-03-01T02:00:00Z');
    const scheduledAtMs = Date.UTC(2026, 2, 15, 2);
    expect((await job.runs())[0]).toMatchObject({ scheduledAtMs, result: 'skipped', reason });
    const command = '"raftctl job retry job 2026-03-15T02:00:00Z --force"';
    expect(billing.worker.logged('job_skipped')).toEqual([expect.stringContaining(command)]);
    const tick = '2026-03-15T02:00:00Z';
    await expect(job.retry({ tick })).rejects.toThrow('option force');
    await expect(job.backfill({ from: '2026-03-01' })).rejects.toThrow('option force');
    await job.retry({ tick, force: true });
    await cluster.advance(1_000);
    expect(dates).toEqual(['03-01', '03-15']);
    await expect(job.retry({ tick })).rejects.toThrow('has succeeded');
  }));

test.each([
  ['0 9 5 3 *', '0 9 20 9 *', '2026-09-20T09', '2027-09-20T09'],
  ['0 2 1 * *', '0 2 15 * *', '2026-03-15T02', '2026-04-15T02'],
  ['0 2 * * *', '0 23 * * *', '2026-03-10T23', '2026-03-11T23'],
])('after a move from %s to %s, the status says that %s is left out', (from, to, second, next) =>
  withTestCluster(OPTIONS, async (cluster) => {
    const billing = service(cluster);
    await billing.deploy(from, MOVED_AT);
    await billing.deploy(to);
    const nextRunAtMs = Date.parse(`${next}:00:00Z`);
    const status = { nextRunAtMs, warning: expect.stringContaining(`${second}:00:00Z will be`) };
    expect(await billing.job.show()).toMatchObject(status);
    expect((await billing.worker.client.listJobs()).jobs).toMatchObject([status]);
    expect((await billing.job.skip({ dryRun: true })).ticksMs).toEqual([nextRunAtMs]);
    await cluster.jumpTo(`${second}:30:00Z`);
    await cluster.advance(1_000);
    expect(await billing.job.show()).toMatchObject({ nextRunAtMs, warning: undefined });
  }),
);

test('the status announces a second tick once the first is given up', () =>
  withTestCluster(OPTIONS, async (cluster) => {
    const billing = service(cluster);
    billing.isBroken = true;
    await billing.deploy('0 2 1 * *', MOVED_AT);
    await billing.deploy('0 2 15 * *');
    expect((await billing.job.show()).nextRunAtMs).toBe(Date.UTC(2026, 3, 15, 2));
    await billing.job.skip({ allFailed: true });
    await cluster.advance(1_000);
    expect((await billing.job.show()).nextRunAtMs).toBe(Date.UTC(2026, 2, 15, 2));
  }));

test('a month runs once however often its day moves', () =>
  withTestCluster(OPTIONS, async (cluster) => {
    const billing = service(cluster);
    for (const day of [1, 5, 12, 20, 28]) {
      await billing.deploy(`0 2 ${day} * *`, Date.UTC(2026, 2, day + 2));
      await billing.deploy('0 2 1 * *');
    }
    await billing.deploy('0 2 28 * *', '2026-04-29T00:00:00Z');
    expect(billing.dates).toEqual(['03-01', '04-28']);
  }));

test.each([
  ['stays open', ['03-01']],
  ['is skipped', ['03-15']],
])('if the first tick has failed and %s, the month runs as %j', (what, expected) =>
  withTestCluster(OPTIONS, async (cluster) => {
    const billing = service(cluster);
    billing.isBroken = true;
    await billing.deploy('0 2 1 * *', MOVED_AT);
    billing.isBroken = false;
    if (what === 'is skipped') await billing.job.skip({ allFailed: true });
    await billing.deploy('0 2 15 * *', '2026-03-16T00:00:00Z');
    if (what === 'stays open') await billing.job.retry({ allFailed: true });
    await cluster.advance(1_000);
    expect([billing.dates, (await billing.job.show()).state]).toEqual([expected, 'idle']);
  }),
);

test('a rollback does not repeat a month whose missing date has run', () =>
  withTestCluster({ ...OPTIONS, startTime: '2026-02-01T00:00:00Z' }, async (cluster) => {
    const billing = service(cluster);
    await billing.deploy('0 2 15 * *', MOVED_AT);
    await billing.deploy('0 2 1 * *');
    await billing.job.retry({ allFailed: true });
    await cluster.advance(1_000);
    await billing.deploy('0 2 15 * *', '2026-04-16T00:00:00Z');
    expect(billing.dates).toEqual(['02-15', '03-01', '04-15']);
  }));

test('a waiting retry of a missing date and a rollback run the month once', () =>
  withTestCluster({ ...OPTIONS, startTime: '2026-02-01T00:00:00Z' }, async (cluster) => {
    const billing = service(cluster);
    await billing.deploy('0 2 15 * *', MOVED_AT);
    await billing.deploy('0 2 1 * *');
    const { ticksMs } = await billing.job.retry({ allFailed: true, dryRun: true });
    await billing.deploy('0 2 15 * *');
    await billing.worker.stop();
    await cluster.jump(6 * DAY);
    const request = JSON.stringify({ action: 'retry', ticksMs });
    await billing.worker.client.put('schedule/job#request/a', request);
    await billing.deploy('0 2 15 * *');
    expect(billing.dates).toEqual(['02-15', '03-15']);
    expect(await billing.job.show()).toMatchObject({ state: 'idle', requests: [] });
  }));

test('a trigger or an added date holds back no tick of an unchanged or moved schedule', () =>
  withTestCluster(OPTIONS, async (cluster) => {
    const billing = service(cluster);
    await billing.deploy('0 2 15 * *', MOVED_AT);
    await billing.job.trigger();
    await cluster.advance(1_000);
    await billing.deploy('0 2 20 * *', '2026-04-10T00:00:00Z');
    await billing.job.retry({ tick: '2026-04-05' });
    await cluster.jump(11 * DAY);
    expect(billing.dates).toEqual(['03-10', '03-20', '04-05', '04-20']);
  }));

test('a day whose two ticks both fall into an outage is open once', () =>
  withTestCluster({ ...OPTIONS, startTime: '2026-03-09T12:00:00Z' }, async (cluster) => {
    const billing = service(cluster);
    await billing.deploy('0 2 * * *');
    await billing.worker.stop();
    const { client } = billing.worker;
    const record = (await client.get('schedule/job')).json();
    const moved = { cron: '0 23 * * *', timezone: 'UTC', sinceMs: Date.parse(MOVED_AT) };
    const schedules = [...record.schedules, moved];
    await client.put('schedule/job', JSON.stringify({ ...record, schedules }));
    await cluster.jump(3 * DAY + 12 * HOUR);
    await billing.deploy(moved.cron, undefined, { missed: undefined });
    expect((await billing.job.retry({ allFailed: true })).warning).toBeUndefined();
    await cluster.advance(1_000);
    expect(billing.dates).toEqual(['03-12', '03-10', '03-11']);
    expect((await billing.job.show()).state).toBe('idle');
  }));
