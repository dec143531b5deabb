import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { DAY, HOUR, historyOf, short, stateOf, worker } from './worker.js';

const AT_TWO = { cron: '0 2 * * *' };

test.each([
  ['expression', { cron: '0 3 * * *' }],
  ['zone', { cron: '0 2 * * *', timezone: 'Atlantic/Cape_Verde' }],
])('a daily job whose %s changes after its run waits for the next day', (_, changed) =>
  withTestCluster({}, async (cluster) => {
    const ticks: string[] = [];
    const job = (tick) => ticks.push(short(tick.scheduledAt));
    const old = await worker(cluster, job, AT_TWO);
    await cluster.jump(15 * HOUR);
    await old.stop();
    const { client } = await worker(cluster, job, changed);
    await cluster.advance(1_000);
    expect(short((await client.job('job').show()).nextRunAtMs)).toBe('01-02T03:00');
    await cluster.jump(DAY);
    expect(ticks).toEqual(['01-01T02:00', '01-02T03:00']);
    expect((await historyOf(client))[1]).toMatch(/changed from '0 2 \* \* \*' \(UTC\) to '0/);
  }),
);

test.each([
  [{ cron: '0 0 1 * *', timezone: 'America/New_York' }, '03-01T05:00'],
  [{ cron: '@hourly', missed: 'all' }, '02-26T13:00'],
])('a monthly job that changes to %j runs no past tick', (changed, next) =>
  withTestCluster({ startTime: '2026-01-31T00:00:00Z' }, async (cluster) => {
    const ticks: string[] = [];
    const job = (tick) => ticks.push(short(tick.scheduledAt));
    const old = await worker(cluster, job, { cron: '0 0 1 * *' });
    await cluster.jumpTo('2026-02-26T12:30:00Z');
    await old.stop();
    await worker(cluster, job, changed);
    await cluster.jumpTo(`2026-${next}:00Z`);
    expect(ticks).toEqual(['02-01T00:00', next]);
  }),
);

test('ticks that were owed before several changes run under their own schedules', () =>
  withTestCluster({}, async (cluster) => {
    const hours = [1, 2, 3, 4, 5, 6, 7];
    for (const hour of hours) {
      const options = { cron: `0 ${hour} * * *`, missed: 'all', retries: Infinity };
      const failing = await worker(cluster, () => Promise.reject(new Error('down')), options);
      await cluster.jump(DAY);
      await failing.stop();
    }
    const ticks: string[] = [];
    const job = (tick) => ticks.push(short(tick.scheduledAt));
    await worker(cluster, job, { cron: '@yearly', missed: 'all' });
    await cluster.advance(2_000);
    expect(ticks).toEqual(hours.map((hour) => `01-0${hour}T0${hour}:00`));
  }));

test("a record written by hand adopts the worker's schedule and keeps the history", () =>
  withTestCluster({}, async (cluster) => {
    const first = await worker(cluster, () => undefined, AT_TWO);
    await cluster.jump(4 * HOUR);
    await first.stop();
    await first.client.put('schedule/job', '{"tick":"2025-12-31T00:00:00Z"}');
    await worker(cluster, () => undefined, { cron: '0 5 * * *' });
    await cluster.advance(1_000);
    expect(await historyOf(first.client)).toEqual([
      '01-01T02:00 1 succeeded',
      '12-31T05:00 1 succeeded',
    ]);
  }));

test('a tick that 0.1.0 stored under another expression does not make the day run twice', () =>
  withTestCluster({}, async (cluster) => {
    const ticks: string[] = [];
    const job = (tick) => ticks.push(short(tick.scheduledAt));
    const first = await worker(cluster, job, { cron: '0 3 * * *' });
    await cluster.advance(500);
    await first.stop();
    const { client } = first;
    const older = await client.election('job').campaign();
    await cluster.jump(15 * HOUR);
    const record = { ...(await stateOf(client)), tick: '2026-01-01T02:00:00.000Z', completed: 1 };
    await older.guard.put('schedule/job', JSON.stringify(record));
    await older.resign();
    await worker(cluster, job, { cron: '0 3 * * *' });
    await cluster.jump(DAY);
    expect(ticks).toEqual(['01-02T03:00']);
    expect((await historyOf(client))[0]).toMatch(/older workers completed 1 and failed 0/);
  }));

test('30 nightly runs follow daylight saving, each after one jump', () =>
  withTestCluster({ startTime: '2026-03-15T12:00:00Z' }, async (cluster) => {
    const ticks: string[] = [];
    const options = { cron: 'CRON_TZ=Europe/Berlin 0 3 * * *' };
    await worker(cluster, (tick) => ticks.push(short(tick.scheduledAt)), options);
    for (let night = 1; night <= 30; night += 1) {
      await cluster.jump(DAY);
      expect(ticks).toHaveLength(night);
    }
    expect(ticks.slice(12, 14)).toEqual(['03-28T02:00', '03-29T01:00']);
    expect(short(cluster.date)).toBe('04-14T12:00');
  }));

test('a start time or jump that is ambiguous or goes back is refused', async () => {
  for (const startTime of ['2026-03-15T12:00', '2026-02-30T00:00:00Z', Number.NaN])
    await expect(withTestCluster({ startTime }, async () => 0)).rejects.toThrow(/^startTime/);
  await withTestCluster({}, async (cluster) => {
    for (const ms of [-1, Infinity, '5']) await expect(cluster.jump(ms)).rejects.toThrow(/^ms/);
    await expect(cluster.jumpTo('2025-01-01T00:00:00Z')).rejects.toThrow(/^time/);
  });
});
