import { once } from 'node:events';
import { Calendar } from '@raftd/jobs';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { DAY, HOUR, worker } from './worker.js';

const LATE = { cron: '30 23 * * *', missed: 'all' };
const EARLY = { cron: '30 0 * * *', missed: 'all' };
const NIGHTLY = { cron: '0 3 * * *', timezone: 'Asia/Tokyo', missed: 'all' };

const listed = async (job, options = {}) =>
  (await job.ticks(options)).toReversed().map((it) => `${it.localTime} ${it.outcome}`);

/** Runs with one schedule, changes it at `changeAt`, and lets `days` pass. */
async function change(cluster, from, changeAt, to, days = 2) {
  const dates: string[] = [];
  const bill = ({ date, attempt }) => dates.push(attempt === 1 ? date : `${date} again`);
  const old = await worker(cluster, bill, from);
  await cluster.jumpTo(changeAt);
  await old.stop();
  const next = await worker(cluster, bill, to);
  await cluster.jump(days * DAY);
  return { ...next, dates, job: next.client.job('job') };
}

test.each([
  ['an earlier time', EARLY],
  ['an eastern zone', { ...LATE, timezone: 'Asia/Tokyo' }],
])('a date that %s leaves without a tick is reported and can be run', (_, changed) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { job, client, dates, logged } = await change(
      cluster,
      LATE,
      '2026-01-02T16:00:00Z',
      changed,
    );
    expect(dates).toEqual(['2026-01-01', '2026-01-03', '2026-01-04']);
    expect(logged('job_date_missing')).toEqual([expect.stringContaining('retry job 2026-01-02')]);
    expect((await listed(job))[1]).toBe('2026-01-02 missing');
    expect((await client.listJobs()).jobs).toMatchObject([
      { state: 'failing', unrepaired: 1, missingDates: ['2026-01-02'] },
    ]);
    await Promise.allSettled([1, 2].map(() => job.retry({ tick: '2026-01-02' })));
    await cluster.advance(1_000);
    expect(dates.slice(3)).toEqual(['2026-01-02']);
    expect((await job.ticks()).at(-2)).toMatchObject({ outcome: 'succeeded', triggered: false });
    expect((await client.listJobs()).jobs[0].missingDates).toEqual([]);
    await expect(job.retry({ tick: '2026-01-02' })).rejects.toThrow('2026-01-02 has succeeded');
  }),
);

test('a missing date can be given up, and a backfill of that date runs it after all', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { job, dates } = await change(cluster, LATE, '2026-01-02T16:00:00Z', EARLY);
    await job.skip({ tick: '2026-01-02' });
    await cluster.advance(1_000);
    const day = { from: '2026-01-02', to: '2026-01-02' };
    expect(await listed(job, day)).toEqual(['2026-01-02 skipped']);
    expect(await job.show()).toMatchObject({ missingDates: [], requests: [] });
    await job.backfill({ ...day, allowRepeat: true });
    await cluster.advance(1_000);
    expect(dates.slice(3)).toEqual(['2026-01-02']);
  }));

test.each(['applied', 'waiting'])(
  'a missing date whose skip is %s stays skipped after a rollback',
  (state) =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const { job, stop } = await change(cluster, LATE, '2026-01-02T16:00:00Z', EARLY, 0);
      expect((await job.retry({ dryRun: true })).ticksMs).toEqual([Date.UTC(2026, 0, 2) + 2]);
      expect((await job.skip({ dryRun: true })).warning).toContain(
        'not of the open tick 2026-01-02',
      );
      if (state === 'waiting') await stop();
      await job.skip({ tick: '2026-01-02' });
      await cluster.advance(500);
      await stop();
      const dates: string[] = [];
      await worker(cluster, ({ date }) => dates.push(date), LATE);
      await cluster.jump(2 * DAY);
      expect(dates).toEqual(['2026-01-03']);
    }),
);

const [WEST, EAST] = ['Pacific/Pago_Pago', 'Pacific/Kiritimati'];

test.each([
  // 2026-01-05 is a Monday.
  ['weekly', { cron: '30 23 * * MON' }, '01-05T16:00', { cron: '30 0 * * MON' }, ['01-05']],
  ['daily to weekdays', LATE, '01-03T16:00', { cron: '30 0 * * 1-5' }, []],
  ['monthly to daily', { cron: '0 0 1 * *' }, '01-09T16:00', EARLY, []],
  ['to a later time', EARLY, '01-02T16:00', LATE, []],
  ['to every other day', LATE, '01-02T16:00', { cron: '@every 48h' }, []],
  [
    'over a whole date',
    { ...EARLY, timezone: WEST },
    '01-03T10:45',
    { ...EARLY, timezone: EAST },
    ['01-03', '01-04'],
  ],
])('a change misses only dates that both schedules name: %s', (_, from, at, to, expected) =>
  withTestCluster({ nodes: 1, startTime: '2025-12-28T12:00:00Z' }, async (cluster) => {
    const { job, dates } = await change(cluster, from, `2026-${at}:00Z`, to, 15);
    const missing = (await job.ticks()).filter(({ outcome }) => outcome === 'missing').reverse();
    expect(missing.map(({ date }) => date.slice(5))).toEqual(expected);
    dates.length = 0;
    for (const { date } of missing) await job.retry({ tick: date });
    await cluster.advance(1_000);
    expect(dates.map((date) => date.slice(5))).toEqual(expected);
  }),
);

const at3 = (days: string) => ({ cron: `0 3 ${days}`, missed: 'all' });

test.each([
  // 2026-03-10 is a Tuesday.
  ['15 * *', '1 * *', ['2026-03-01']],
  ['L * *', '5 * *', ['2026-03-05']],
  ['* * FRI', '* * MON', ['2026-03-09']],
  ['L 3,6,9,12 *', '1 2,5,8,11 *', ['2026-02-01']],
  ['1 12 *', '1 3 *', ['2026-03-01']],
  // These are monthly, although their ticks can be more than 31 days apart.
  ['31 * *', '1 * *', ['2026-03-01']],
  ['15 * *', '* * MON#1', ['2026-03-02']],
  // The gap is longer than either schedule has, but each month or week has had its tick.
  ['1 * *', '9 * *', []],
  ['* * MON', '* * TUE', []],
  ['1 * *', '15 * *', []],
  ['15 * *', '12 * *', []],
  ['15 * *', '* * MON', []],
  ['* * FRI', '1 * *', []],
  ['* * *', '1 1 *', []],
])('a change from the days %s to %s on 10 March misses %j', (from, to, missingDates) =>
  withTestCluster({ nodes: 1, startTime: '2026-01-30T12:00:00Z' }, async (cluster) => {
    const changed = await change(cluster, at3(from), '2026-03-10T12:00:00Z', at3(to), 40);
    const { job, client, dates, logged } = changed;
    expect(logged('job_date_missing')).toHaveLength(missingDates.length);
    expect((await client.listJobs()).jobs).toMatchObject([{ missingDates }]);
    const missing = (await job.ticks()).filter(({ outcome }) => outcome === 'missing');
    expect(missing.map(({ date }) => date)).toEqual(missingDates);
    dates.length = 0;
    if (missing.length > 0) await job.backfill({ from: '2026-01-31' });
    await cluster.advance(1_000);
    expect([dates, (await job.show()).missingDates]).toEqual([missingDates, []]);
  }),
);

test('the month before a repaired one is another period, also after the 31st', () =>
  withTestCluster({ nodes: 1, startTime: '2026-10-30T12:00:00Z' }, async (cluster) => {
    const { job, dates } = await change(cluster, at3('31 * *'), '2026-12-30T12:00Z', at3('1 * *'));
    await expect(job.backfill({ from: '2026-11-01', to: '2026-11-30' })).rejects.toThrow(
      '2026-11-01 to 2026-11-30 has no past tick; to run a date',
    );
    const preview = (from) => job.backfill({ from, to: '2026-11-30', dryRun: true });
    expect((await preview('2026-11-01')).warning).toContain('has no past tick; to run a date');
    expect((await preview('2026-10-31')).warning).toBeUndefined();
    for (const tick of ['2026-12-01', '2026-11-30']) await job.retry({ tick });
    await cluster.advance(1_000);
    expect(dates.slice(-2)).toEqual(['2026-12-01', '2026-11-30']);
  }));

test('a month is missing once however often deployments flap, and not after a rollback', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { job, stop } = await change(cluster, at3('15 * *'), '2026-03-10T12:00Z', at3('1 * *'));
    await stop();
    for (const day of [15, 2, 15, 1]) {
      const next = await worker(cluster, () => 0, at3(`${day} * *`));
      await cluster.advance(500);
      expect((await job.show()).missingDates).toEqual(day === 15 ? [] : ['2026-03-01']);
      await next.stop();
    }
    await job.skip({ tick: '2026-03-01' });
    await worker(cluster, () => 0, at3('1 * *'));
    await cluster.advance(500);
    expect((await listed(job)).at(-1)).toBe('2026-03-01 skipped');
  }));

const MARCH = [at3('15 * *'), '2026-03-10T12:00Z', at3('1 * *'), 10] as const;
const TODAY = [LATE, '2026-01-02T16:00Z', EARLY, 0] as const;

test.each([
  ['a trigger in its month', MARCH, '2026-03-01', (job) => job.trigger()],
  ['another date of its month', MARCH, '2026-03-01', (job) => job.retry({ tick: '2026-03-15' })],
  ['a trigger on that date', TODAY, '2026-01-02', (job) => job.trigger()],
])('a missing date that %s may have repaired runs only with force', (_, changes, tick, repair) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { job, dates } = await change(cluster, ...changes);
    const expectRefusals = async () => {
      await expect(job.retry({ tick })).rejects.toThrow('option force');
      await expect(job.backfill({ from: tick })).rejects.toThrow('option force');
      await expect(job.retry({ allFailed: true })).rejects.toThrow(/option force|no failed run/);
      const plan = await job.backfill({ from: tick, dryRun: true });
      expect(plan).toMatchObject({ ticksMs: [], warning: expect.stringContaining(tick) });
    };
    await cluster.advance(1_000);
    await job.pause();
    await repair(job);
    await expectRefusals();
    dates.length = 0;
    await job.resume();
    await cluster.until(() => dates.length > 0);
    await cluster.advance(1_000);
    await expectRefusals();
    expect((await job.show()).missingDates).toEqual([tick]);
    await job.skip({ tick });
    await cluster.advance(1_000);
    expect((await job.show()).missingDates).toEqual([]);
    await expectRefusals();
    await job.retry({ tick, force: true });
    await cluster.advance(1_000);
    expect(dates.slice(1)).toEqual([tick]);
  }),
);

test('another date of a repaired month runs only with force', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { job, dates } = await change(cluster, ...MARCH);
    const tick = '2026-03-15';
    const { warning } = await job.retry({ tick, dryRun: true });
    await job.retry({ tick: '2026-02-28' });
    await job.retry({ tick: '2026-03-01' });
    await cluster.advance(1_000);
    await expect(job.retry({ tick })).rejects.toThrow('has the tick 2026-03-01');
    expect(warning).toContain('2026-03-01 stays missing');
    await job.retry({ tick, force: true });
    await cluster.advance(1_000);
    expect(dates.slice(2)).toEqual(['2026-02-28', '2026-03-01', tick]);
  }));

test('a month that a trigger in a later month may have repaired gets a warning', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { job } = await change(cluster, ...MARCH);
    await cluster.jump(20 * DAY);
    await job.trigger();
    await cluster.advance(1_000);
    expect((await job.backfill({ from: '2026-03-01', dryRun: true })).unknownMs).toHaveLength(1);
    await expect(job.retry({ tick: '2026-03-01' })).rejects.toThrow('may have run before');
    expect(await job.retry({ tick: '2026-03-01', allowRepeat: true })).toMatchObject({
      ambiguous: true,
    });
  }));

test('any past date runs once, unless a trigger has run it', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const monthly = { ...at3('15 * *'), timezone: 'Asia/Tokyo' };
    const { job, dates } = await change(cluster, monthly, '2026-01-20T00:00:00Z', monthly, 0);
    const tick = '2026-01-07';
    expect(await job.retry({ tick, dryRun: true })).toMatchObject({
      ambiguous: true,
      warning: expect.stringContaining('no tick on 2026-01-07'),
    });
    await Promise.allSettled([job.retry({ tick }), job.retry({ tick })]);
    await job.trigger();
    await cluster.advance(1_000);
    expect(dates).toEqual(['2026-01-15', tick, '2026-01-20']);
    expect((await listed(job))[0]).toBe('2026-01-07 succeeded');
    for (const date of dates)
      await expect(job.retry({ tick: date })).rejects.toThrow('has succeeded');
    await expect(job.retry({ tick: '2026-01-21' })).rejects.toThrow('has not begun');
    await expect(job.skip({ tick: '2026-01-08' })).rejects.toThrow('has no tick');
  }));

test('a tick that daylight saving moves past midnight leaves a missing date', () =>
  withTestCluster({ nodes: 1, startTime: '2026-03-27T12:00:00Z' }, async (cluster) => {
    const { client, logged } = await worker(cluster, () => 0, {
      ...LATE,
      timezone: 'America/Nuuk',
    });
    await cluster.jump(3 * DAY);
    expect((await listed(client.job('job'))).slice(0, 2)).toEqual([
      '2026-03-27T23:30:00-02:00 succeeded',
      '2026-03-28 missing',
    ]);
    expect(logged('job_date_missing')).toHaveLength(1);
  }));

test('flapping deployments and a repair of the record erase no outcome', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const changed = await change(
      cluster,
      { cron: '0 2 * * *', missed: 'all' },
      '2026-01-03T16:00:00Z',
      NIGHTLY,
    );
    const { job, client } = changed;
    const before = await listed(job);
    expect(before).toHaveLength(5);
    await changed.stop();
    for (const cron of ['0 4 * * *', '0 3 * * *', '0 4 * * *', '0 3 * * *', '0 4 * * *']) {
      const { stop } = await worker(cluster, () => 0, { ...NIGHTLY, cron });
      await cluster.advance(500);
      await stop();
    }
    expect(await listed(job)).toEqual(before);
    await client.put('schedule/job', JSON.stringify({ tick: cluster.date }));
    expect(await listed(job)).toEqual(before);
    await worker(cluster, () => 0, NIGHTLY);
    await cluster.advance(500);
    expect(await listed(job)).toEqual(before);
    await expect(job.backfill({ from: '2026-01-01' })).rejects.toThrow('has only succeeded');
    expect((await client.get('schedule/job')).json().schedules).toHaveLength(4);
  }));

test('two thousand changes back and forth fit beside the first schedule', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { job, client, stop } = await change(cluster, LATE, '2026-01-02T16:00:00Z', EARLY);
    await stop();
    const before = await listed(job);
    const { schedules } = await job.show();
    const flaps = Array.from({ length: 2_000 }, (_, at) => ({
      cron: [LATE, EARLY][at % 2].cron,
      timezone: 'UTC',
      sinceMs: +cluster.date - 2_000 + at,
    }));
    await client.put('schedule/job#history/schedules', JSON.stringify([...schedules, ...flaps]));
    await client.put('schedule/job', JSON.stringify({ tick: cluster.date }));
    await worker(cluster, () => 0, LATE);
    await cluster.advance(500);
    expect((await job.show()).schedules).toHaveLength(3);
    expect(await listed(job)).toEqual(before);
  }));

/** Three nights in Tokyo, from 2 January, of which the given ones fail. */
async function threeNights(cluster, ...failing: string[]) {
  const bill = ({ date }) => failing.includes(date) && Promise.reject(new Error('declined'));
  const { client } = await worker(cluster, bill, NIGHTLY);
  await cluster.jump(3 * DAY);
  return { client, job: client.job('job') };
}

test('a skip or retry without a tick says what it chose and what it left', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { job } = await threeNights(cluster, '2026-01-03', '2026-01-04');
    expect(await job.retry({ dryRun: true })).toMatchObject({
      ambiguous: true,
      warning: expect.stringMatching(/2026-01-04T03:00:00\+09:00, and not of the open tick before/),
    });
    expect((await job.skip({ tick: '2026-01-03' })).warning).toBeUndefined();
    expect((await job.skip()).warning).toContain(
      'the next tick, 2026-01-05T03:00:00+09:00, and not of the open tick 2026-01-04T03:00',
    );
    expect(await job.retry()).not.toHaveProperty('ambiguous');
  }));

test('the next run leaves out ticks that are to be skipped', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { client, job } = await threeNights(cluster);
    const { nextRunAtMs } = await job.show();
    const { id } = await job.skip();
    await job.skip({ tick: '2026-01-06' });
    const next = async () =>
      [await job.show(), ...(await client.listJobs()).jobs].map((it) => it.nextRunAtMs);
    expect(await next()).toEqual([nextRunAtMs + 2 * DAY, nextRunAtMs + 2 * DAY]);
    await job.cancel(id);
    expect(await next()).toEqual([nextRunAtMs, nextRunAtMs]);
  }));

test('a tick can be named by its date or in any form that is printed', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { job } = await threeNights(cluster, '2026-01-03', '2026-01-04');
    const named = async (tick) => (await job.retry({ tick, dryRun: true })).ticksMs;
    for (const tick of [
      '2026-01-03',
      ' 2026-01-03T03:00:00+09:00\n',
      '2026-01-03 03:00:00 +09:00',
      'Jan 3, 2026 03:00:00 GMT+9',
      'Jan 2, 2026 23:45:00 GMT+5:45',
      'Jan 2, 2026 18:00:00 UTC',
      'job@2026-01-02T18:00:00.000Z',
    ])
      expect(await named(tick), tick).toEqual([Date.parse('2026-01-02T18:00:00Z')]);
    for (const tick of [
      '2026-02-30',
      'Feb 30, 2026 03:00:00 UTC',
      '03/01/2026',
      '2026-01-03T03:00',
    ])
      await expect(named(tick), tick).rejects.toThrow('or a date, such as');
    // The dashboard shows a trigger's tick without its milliseconds.
    const { ticksMs } = await job.trigger();
    await cluster.advance(1_000);
    expect(await named(ticksMs[0] - (ticksMs[0] % 1_000))).toEqual(ticksMs);
    await expect(named('2026-01-04')).rejects.toThrow('has several ticks; name one, such as');
  }));

test('a trigger whose key belongs to a canceled one says so', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { job } = await threeNights(cluster);
    await job.pause();
    const { id } = await job.trigger({ key: 'a' });
    expect((await job.trigger({ key: 'a' })).warning).toContain("'owed'");
    await job.cancel(id);
    expect((await job.trigger({ key: 'a' })).warning).toMatch(/canceled.*use another key/);
  }));

test('a job whose name an election holds is reported, and starts once that ends', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const other = await cluster.connect();
    const held = await other.election('job').campaign({ candidate: 'web-1' });
    const dates: string[] = [];
    const { logged } = await worker(cluster, ({ date }) => dates.push(date), NIGHTLY);
    await cluster.advance(11_000);
    expect(logged('job_name_taken')).toEqual([expect.stringContaining('held by web-1')]);
    expect((await other.listJobs()).jobs).toMatchObject([
      { state: 'no-worker', problem: expect.stringContaining('another name') },
    ]);
    await cluster.jump(DAY);
    await held.resign();
    await cluster.until(() => dates.length > 0);
    await cluster.advance(500);
    expect([dates, (await other.job('job').show()).state]).toEqual([['2026-01-02'], 'idle']);
  }));

test('workers that wait for a leader of their own job report nothing', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const hang = ({ signal }) => once(signal, 'abort');
    const workers = [await worker(cluster, hang, NIGHTLY), await worker(cluster, hang, NIGHTLY)];
    await cluster.advance(20_000);
    await cluster.jump(20 * HOUR);
    await cluster.advance(20_000);
    expect(workers.flatMap(({ logged }) => logged('job_name_taken'))).toEqual([]);
  }));

test.each([
  ['0 3 * * Monday', '0 3 * * Mon'],
  ['0 3 * January,SEPTEMBER tues - Thursday', '0 3 * Jan,SEP tue-Thu'],
  ['0 3 1, 15 * *', '0 3 1,15 * *'],
  ['0 3 1 , 15 * *', '0 3 1,15 * *'],
  ['@every 1h 30m', '@every 1h 30m'],
  ['TZ=Etc/GMT-5 @monthly', '@monthly'],
])('the expression %j is read as %j', (written, cron) => {
  expect(new Calendar(written).cron).toBe(cron);
});

test('a missing date that gets a tick in a western zone is open again if it loses that tick', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const eastern = { ...EARLY, timezone: 'Asia/Tokyo' };
    let { stop, job } = await change(cluster, LATE, '2026-01-02T12:00:00Z', eastern, 0.25);
    const missingWith = async (schedule) => {
      await stop();
      const next = await worker(cluster, () => undefined, schedule);
      [stop, job] = [next.stop, next.client.job('job')];
      await cluster.advance(1_000);
      return (await job.show()).missingDates;
    };
    expect((await job.ticks())[0]).toMatchObject({ date: '2026-01-03', outcome: 'succeeded' });
    expect(await missingWith(LATE)).toEqual([]);
    expect(await missingWith(eastern)).toEqual(['2026-01-02']);
  }));
