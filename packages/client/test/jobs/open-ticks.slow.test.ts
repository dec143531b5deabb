// Ticks that did not run: after nights without a worker, and in any number.

import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { DAY, HOUR, worker } from './worker.js';

const NIGHTLY = { cron: '0 3 * * *', timezone: 'UTC' };
const ONE_NODE = { nodes: 1, startTime: '2026-01-01T12:00:00Z', limitMs: HOUR };

const outcomesOf = async (job) => (await job.ticks()).toReversed().map((it) => it.outcome);

/** Starts a job, leaves it without a worker for `awayMs`, and starts a worker again. */
async function afterOutage(cluster, options, awayMs, meanwhile = (_) => undefined) {
  const calls = [];
  const bill = ({ date, attempt }) => calls.push(attempt === 1 ? date : `${date} again`);
  const first = await worker(cluster, bill, options);
  await cluster.advance(500);
  await first.stop();
  const job = first.client.job('job');
  await cluster.jump(awayMs);
  await meanwhile(job);
  const next = await worker(cluster, bill, options);
  await cluster.advance(2_000);
  return { ...next, job, calls };
}

test('nights without a worker stay open, until one command runs them', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { job, client, calls, logged } = await afterOutage(cluster, NIGHTLY, 3 * DAY);
    expect(calls).toEqual(['2026-01-04']);
    const commands =
      'run "raftctl job retry job --all-failed", or "raftctl job skip job --all-failed"';
    const problem = `2 ticks up to 2026-01-03T03:00:00Z are open: ${commands} to give them up`;
    const open = { state: 'failing', failing: true, unrepaired: 2, failed: 0, problem };
    expect([await job.show(), ...(await client.listJobs()).jobs]).toMatchObject([open, open]);
    expect(logged('job_skipped')).toEqual([expect.stringContaining(commands)]);
    expect(await outcomesOf(job)).toEqual(['dropped', 'dropped', 'succeeded']);
    await cluster.jump(DAY);
    expect(await job.show()).toMatchObject(open);

    await job.retry({ allFailed: true });
    await cluster.advance(1_000);
    expect(calls.slice(2)).toEqual(['2026-01-02', '2026-01-03']);
    expect(await job.show()).toMatchObject({ state: 'idle', unrepaired: 0, requests: [] });
  }));

test('one dropped tick is named in its commands, and can be given up by its date', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { job, calls, logged } = await afterOutage(cluster, NIGHTLY, 2 * DAY);
    const command = '"raftctl job retry job 2026-01-02T03:00:00Z"';
    for (const text of [(await job.show()).problem, ...logged('job_skipped')])
      expect(text).toContain(command);
    expect((await job.retry({ dryRun: true })).ticksMs).toEqual([Date.UTC(2026, 0, 2, 3)]);
    await job.skip({ tick: '2026-01-02' });
    await cluster.advance(1_000);
    expect([calls, await outcomesOf(job)]).toEqual([['2026-01-03'], ['skipped', 'succeeded']]);
    expect(await job.show()).toMatchObject({ state: 'idle', requests: [] });
  }));

test.each([
  [{ cron: '0 3 * * MON' }, 21, 2],
  [{ cron: '0 3 1 * *' }, 95, 2],
  [{ cron: '@every 24h' }, 3, 2],
  [{ cron: '0 0 * * *' }, 3, 2],
  [NIGHTLY, 1, 0],
  [{ cron: '0 0,12 * * *' }, 3, 2],
  [{ cron: '0 3,4 * * MON' }, 21, 2],
  [{ cron: '@every 12h' }, 3, 2],
  [{ cron: '* * * * *' }, 400, 400],
  [{ ...NIGHTLY, missed: 'latest' }, 3, 0],
  [{ ...NIGHTLY, missed: 'skip', lateMs: DAY }, 3, 0],
  [{ ...NIGHTLY, clearOnSuccess: true }, 3, 0],
])('a job with %j has, after %i days without a worker, %i open ticks', (options, days, open) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { job, calls } = await afterOutage(cluster, options, days * DAY);
    expect(calls).toHaveLength(1);
    expect(await job.show()).toMatchObject({ unrepaired: open, state: open ? 'failing' : 'idle' });
  }),
);

test('the ticks of a pause stay open too', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { job } = await afterOutage(cluster, NIGHTLY, 1_000);
    await job.pause();
    await cluster.jump(3 * DAY);
    await job.resume();
    await cluster.advance(10_000);
    expect(await outcomesOf(job)).toEqual(['dropped', 'dropped', 'succeeded']);
  }));

test.each([
  ['2026-01-02', ['skipped', 'dropped', 'dropped', 'succeeded']],
  ['2026-01-03', ['dropped', 'skipped', 'dropped', 'succeeded']],
])('an operator who skips %s during the outage is not warned of it', (tick, outcomes) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const skipTick = (handle) => handle.skip({ tick });
    const { job, logged } = await afterOutage(cluster, NIGHTLY, 4 * DAY, skipTick);
    expect(await outcomesOf(job)).toEqual(outcomes);
    const warnings = logged('job_skipped').filter((text) => text.includes('dropped'));
    expect(warnings.join()).not.toContain(tick);
    expect((await job.runs()).filter((it) => it.isOpen)).toHaveLength(tick < '2026-01-03' ? 1 : 2);
  }),
);

test('an outage drops one tick of each date, whatever its schedule is', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { job, client, stop } = await afterOutage(cluster, NIGHTLY, 1_000);
    await stop();
    // A worker stored its schedule and was killed before it had looked at any tick.
    const schedules = [
      NIGHTLY,
      { ...NIGHTLY, cron: '0 5,6 * * *', sinceMs: Date.UTC(2026, 0, 3) },
      { ...NIGHTLY, sinceMs: Date.UTC(2026, 0, 4) },
    ];
    const record = (await client.get('schedule/job')).json();
    await client.put('schedule/job', JSON.stringify({ ...record, schedules }));
    await cluster.jump(4 * DAY);
    await worker(cluster, Date, NIGHTLY);
    await cluster.advance(1_000);
    expect(await outcomesOf(job)).toEqual([
      'dropped',
      'skipped',
      'dropped',
      'dropped',
      'succeeded',
    ]);
  }));

test('a date that the clocks leave out in an outage is open too, but not before it begins', () =>
  withTestCluster({ ...ONE_NODE, startTime: '2026-03-25T12:00:00Z' }, async (cluster) => {
    const nuuk = { cron: '30 23 * * *', timezone: 'America/Nuuk' };
    const { job, stop } = await afterOutage(cluster, nuuk, 2 * DAY + 13.75 * HOUR);
    expect(await job.show()).toMatchObject({ unrepaired: 2, missingDates: [] });
    expect((await job.retry({ allFailed: true, dryRun: true })).ticksMs).toHaveLength(2);
    await stop();
    await cluster.jumpTo('2027-03-31T12:00:00Z');
    await worker(cluster, Date, nuuk);
    await cluster.advance(2_000);
    expect((await job.show()).missingDates).toEqual(['2026-03-28', '2027-03-27']);
  }));

test('failed ticks, dropped ticks and any number of missing dates are open alike', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const billed = [];
    let isBroken = true;
    const bill = ({ date }) => (isBroken ? Promise.reject(new Error('down')) : billed.push(date));
    const deploy = async (cron, ms) => {
      const { stop } = await worker(cluster, bill, { cron });
      await cluster.advance(500);
      await cluster.jump(ms);
      await stop();
    };
    // Each round leaves its first date without a tick, and its second one fails.
    await deploy('0 23 * * *', HOUR);
    for (let round = 0; round < 7; round += 1) {
      await deploy('0 3 * * *', DAY);
      await deploy('0 23 * * *', DAY);
    }
    await cluster.jump(3 * DAY);
    isBroken = false;
    const { client } = await worker(cluster, bill, { cron: '0 23 * * *' });
    await cluster.advance(1_000);
    const job = client.job('job');
    const { unrepaired, missingDates, problem } = await job.show();
    expect([unrepaired, missingDates.length]).toEqual([16, 5]);
    expect(problem).toMatch(/no tick on .*2026-01-13, because.*; 16 ticks up to 2026-01-16T23/);
    await job.retry({ allFailed: true });
    await cluster.advance(2_000);
    const dates = Array.from(
      { length: 16 },
      (_, at) => `2026-01-${String(at + 1).padStart(2, '0')}`,
    );
    expect(billed).toEqual(['2026-01-17', ...dates]);
    expect(await job.show()).toMatchObject({ state: 'idle', missingDates: [] });
  }));

test.each([
  ['retry', 'succeeded', false],
  ['retry', 'succeeded', true],
  ['skip', 'skipped', false],
])('one %s takes more open ticks than a request can list: %s', (action, outcome, isSecond) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { job, calls, stop } = await afterOutage(cluster, NIGHTLY, 1_011 * DAY);
    // The history has one entry for many dropped ticks.
    expect((await job.runs()).length).toBeLessThan(10);
    await stop();
    // The record follows only the oldest request. The others are rewritten after each tick.
    const fails = ({ cause }) => cause === 'trigger' && Promise.reject(new Error('down'));
    const other = isSecond && (await job.trigger());
    const { ticksMs, openThroughMs } = await job[action]({ allFailed: true });
    expect([ticksMs.length, openThroughMs]).toEqual([1_000, Date.UTC(2026, 0, 1_011, 3)]);
    await expect(job[action]({ allFailed: true })).rejects.toThrow('already waiting');
    const bill = (tick) => fails(tick) || calls.push(tick.date);
    await worker(cluster, bill, { ...NIGHTLY, retries: Infinity });
    do await cluster.advance(2_000);
    while ((await job.show()).requests.some(({ id }) => id !== other.id));
    const ticks = (await job.ticks({ limit: 2_000 })).filter(({ triggered }) => !triggered);
    expect(ticks.slice(1).map((it) => it.outcome)).toEqual(Array(1_010).fill(outcome));
    expect(calls).toHaveLength(action === 'retry' ? 1_011 : 1);
  }),
);

test('a rewrite of the record keeps a missing date open', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const first = await afterOutage(cluster, { cron: '0 23 * * *' }, DAY);
    await first.stop();
    const second = await worker(cluster, Date, NIGHTLY);
    await cluster.jump(3 * DAY);
    await second.stop();
    await first.client.put('schedule/job', JSON.stringify({ tick: cluster.date }));
    await worker(cluster, Date, NIGHTLY);
    await cluster.advance(500);
    expect((await first.job.show()).missingDates).toEqual(['2026-01-02']);
  }));
