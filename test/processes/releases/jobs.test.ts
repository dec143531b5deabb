// Continues the jobs that each release stored, in virtual time from the moment they were saved.

import { withTestCluster } from '@raftd/testing';
import { expect, test } from 'vitest';

import { FIXTURES } from '../../src/fixtures/archive.js';
import { isSince, releasesSince } from '../../src/releases.js';
import { openFixture } from '../../suites/fixtures.js';

const DAY_MS = 86_400_000;
const DAILY = '0 0 * * *';

async function putAtTheirRevisions(client, keys) {
  const last = Math.max(...keys.map(({ createRevision }) => createRevision));
  for (let revision = 1; revision <= last; revision += 1) {
    const created = keys.filter(({ createRevision }) => createRevision === revision);
    const puts = [{ key: 'other', value: '' }, ...created];
    const then = puts.map(({ key, value }) => ({ type: 'put', key, value }));
    expect(await client.txn({ then })).toMatchObject({ revision });
  }
}

async function withJobs(release, kind, body) {
  const { facts } = await openFixture(release, kind);
  const options = { nodes: 1, startTime: facts.savedAt, limitMs: 600_000 };
  await withTestCluster(options, async (cluster) => {
    const client = await cluster.connect();
    await putAtTheirRevisions(client, facts.keys);
    /** Starts a worker, and returns the list of its ticks. */
    const work = async (name, cron) => {
      const ticks = [];
      const quiet = { timezone: 'UTC', missed: 'all', onNotice: Date };
      client.schedule(name, { cron, ...quiet }, (tick) => ticks.push(tick)).catch(Date);
      await cluster.advance(10_000);
      return ticks;
    };
    const dayOf = ({ scheduledAt }) => (scheduledAt - facts.startMs) / DAY_MS;
    const outcomes = async (name, days) => {
      const period = { from: facts.startMs + 1, to: facts.startMs + days * DAY_MS };
      return (await client.job(name).ticks(period)).map(({ outcome }) => outcome).reverse();
    };
    await body({ ...facts, cluster, client, work, dayOf, outcomes });
  });
}

test.for(FIXTURES.jobs)('a job of %s keeps its results, and repeats no finished tick', (release) =>
  withJobs(release, 'jobs', async ({ cluster, client, work, dayOf, outcomes, ...facts }) => {
    const job = client.job('daily');
    // 0.1.0 stored only the counts.
    const hasRuns = isSince(release, '0.2.0');
    const finished = hasRuns ? ['succeeded', 'failed', 'succeeded'] : Array(3).fill('unknown');
    expect(await job.show()).toMatchObject({ completed: 2, failed: 1 });
    const runs = await job.runs();
    expect(runs).toMatchObject(facts.runs ?? []);
    if (hasRuns) expect(await outcomes('daily', 3)).toEqual(finished);
    if (isSince(release, '0.8.0'))
      expect(runs.find(({ result }) => result === 'failed')).toMatchObject({
        frame: expect.stringContaining('/app/billing.js:7:9'),
        workerId: expect.any(String),
      });

    const ticks = await work('daily', DAILY);
    const scheduled = ticks.filter(({ cause }) => cause === 'schedule');
    expect(scheduled.map((tick) => [dayOf(tick), tick.attempt])).toEqual([
      [4, 2],
      ...[5, 6, 7, 8, 9, 10].map((day) => [day, 1]),
    ]);
    const requested = ticks.filter((tick) => !scheduled.includes(tick));
    expect(requested.map((it) => +it.scheduledAt)).toEqual(hasRuns ? [facts.triggeredMs] : []);
    expect(await outcomes('daily', 4)).toEqual([...finished, 'succeeded']);
    expect(await job.show()).toMatchObject({ completed: 2 + ticks.length, failed: 1 });
    if (!hasRuns) return;
    ticks.length = 0;
    await job.retry({ allFailed: true });
    await cluster.advance(10_000);
    expect(ticks.map(dayOf)).toEqual([2]);
  }),
);

test.for(releasesSince('0.4.0'))('a missing date of %s can be run once', (release) =>
  withJobs(release, 'jobs', async ({ cluster, client, work }) => {
    const job = client.job('yearly');
    const ticks = await work('yearly', '30 0 2 1 *');
    expect((await job.show()).missingDates).toEqual(['2024-01-02']);
    await job.retry({ tick: '2024-01-02' });
    await cluster.advance(10_000);
    expect((await job.show()).missingDates).toEqual([]);
    expect(ticks.map(({ date }) => date).filter((date) => date < '2027')).toEqual(['2024-01-02']);
  }),
);

test.for(releasesSince('1.2.0'))('a job that %s advanced runs only the later ticks', (release) =>
  withJobs(release, 'jobs', async ({ client, work, dayOf, outcomes }) => {
    const isOpen = isSince(release, '2.0.0');
    expect((await work('advanced', DAILY)).map(dayOf)).toEqual([8, 9, 10]);
    const passed = Array(4).fill(isOpen ? 'unconfirmed' : 'unknown');
    const expected = ['succeeded', 'failed', 'succeeded', ...passed, 'succeeded'];
    expect(await outcomes('advanced', 8)).toEqual(expected);
    const { unrepaired, problem } = await client.job('advanced').show();
    expect([unrepaired, /nothing shows/.test(problem)]).toEqual([isOpen ? 5 : 1, isOpen]);
  }),
);

test.for(releasesSince('2.0.0'))('the ticks that %s dropped stay open until a retry', (release) =>
  withJobs(release, 'jobs', async ({ cluster, client, work, dayOf, outcomes }) => {
    const job = client.job('dropped');
    const ticks = await work('dropped', DAILY);
    expect(await outcomes('dropped', 10)).toEqual([...Array(9).fill('dropped'), 'succeeded']);
    expect([ticks, await job.show()]).toMatchObject([[], { state: 'failing', unrepaired: 9 }]);
    await job.retry({ allFailed: true });
    await cluster.advance(10_000);
    expect(ticks.map(dayOf)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
    expect(await job.show()).toMatchObject({ state: 'idle', unrepaired: 0 });
  }),
);

test.for(FIXTURES['blocked-job'])('a job of %s keeps waiting for blocked attempts', (release) =>
  withJobs(release, 'blocked-job', async ({ cluster, client, work }) => {
    const job = client.job('blocked');
    // A worker would store `waitsAfter` again, so this leader is none.
    const leader = await client.election('blocked').campaign({ candidate: 'd' });
    expect((await job.show()).problem).toMatch(/waits another [45] min/);
    await leader.resign();
    const ticks = await work('blocked', '0 0 29 2 *');
    await cluster.advance(300_000);
    expect([ticks, (await job.show()).lastResult]).toEqual([[], 'failed']);
  }),
);
