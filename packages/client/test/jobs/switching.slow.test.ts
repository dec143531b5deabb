// What a service needs when it moves its jobs from another scheduler.

import { nextTicks } from '../../src/index.js';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { worker } from './worker.js';

afterEach(() => void vi.unstubAllEnvs());

test.each([
  ['America/New_York', { cron: '0 3 * * *' }, true],
  ['America/New_York', { cron: '@daily' }, true],
  ['America/New_York', { cron: '*/5 9-17 * * *' }, true],
  ['America/New_York', { cron: '* * * * 1-5' }, true],
  ['America/New_York', { cron: '0 */2 * * *' }, true],
  ['Europe/London', { cron: '0 3 * * *' }, true],
  ['Asia/Kolkata', { cron: '0 * * * *' }, true],
  ['Asia/Kolkata', { cron: '*/15 * * * *' }, false],
  ['America/New_York', { cron: '@hourly' }, false],
  ['America/New_York', { cron: '*/10 * * * * *' }, false],
  ['America/New_York', { cron: '@every 1d' }, false],
  ['America/New_York', { cron: '0 3 * * *', timezone: 'UTC' }, false],
  ['America/New_York', { cron: ' CRON_TZ=UTC\t0 3 * * *' }, false],
  ['Africa/Abidjan', { cron: '0 3 * * *' }, false],
])('in %s, the job %j warns that it follows UTC: %s', (zone, options, warns) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    vi.stubEnv('TZ', zone);
    const { logged, client } = await worker(cluster, Date, options);
    const warning = expect.stringMatching(/follows UTC .* to \w+\/\w+ for local time/);
    expect(logged('job_ambiguous')).toEqual(warns ? [warning] : []);
    await cluster.advance(500);
    expect((await client.job('job').show()).timezone).toBe('UTC');
  }),
);

describe('after a failed tick', () => {
  /** The job runs every 5 s, and fails while `state.isDown`. */
  async function failOnce(cluster, options) {
    const state = { isDown: true };
    const sync = () => (state.isDown ? Promise.reject(new Error('down')) : undefined);
    const { client, stop } = await worker(cluster, sync, options);
    const job = client.job('job');
    await cluster.advance(6_000);
    expect(await job.show()).toMatchObject({ state: 'failing', unrepaired: 1 });
    state.isDown = false;
    await cluster.advance(5_000);
    return { client, job, state, stop };
  }

  test('a later success leaves the job failing', () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const { job, stop } = await failOnce(cluster, {});
      expect(await job.show()).toMatchObject({ state: 'failing', unrepaired: 1 });
      await stop();
      await worker(cluster, Date, { clearOnSuccess: true });
      await cluster.advance(5_000);
      expect(await job.show()).toMatchObject({ state: 'idle' });
    }));

  test('with clearOnSuccess, it ends that, and the tick can still be retried', () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const { client, job } = await failOnce(cluster, { clearOnSuccess: true });
      const healthy = { state: 'idle', failing: false, unrepaired: 0, problem: undefined };
      expect([await job.show(), ...(await client.listJobs()).jobs]).toMatchObject([
        healthy,
        healthy,
      ]);
      const outcomes = async () => (await job.ticks()).map(({ outcome }) => outcome);
      expect(await outcomes()).toEqual(['succeeded', 'failed']);
      await job.retry();
      await cluster.advance(1_000);
      expect(await outcomes()).toEqual(['succeeded', 'succeeded']);
    }));

  test('with clearOnSuccess, a new failure counts, even after an older tick succeeds', () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const { job, state } = await failOnce(cluster, { clearOnSuccess: true });
      state.isDown = true;
      await cluster.advance(5_000);
      state.isDown = false;
      await job.retry({ tick: '2026-01-01T00:00:05Z' });
      await cluster.advance(1_000);
      const failing = { state: 'failing', unrepaired: 1, lastResult: 'succeeded' };
      expect(await job.show()).toMatchObject(failing);
    }));

  test('with clearOnSuccess, a retry of all failed ticks leaves out the cleared ones', () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const { job, state } = await failOnce(cluster, { clearOnSuccess: true });
      await expect(job.retry({ allFailed: true })).rejects.toThrow('clearOnSuccess has cleared');
      state.isDown = true;
      await cluster.advance(5_000);
      const { ticksMs } = await job.retry({ allFailed: true, dryRun: true });
      expect(ticksMs).toEqual([Date.parse('2026-01-01T00:00:15Z')]);
    }));
});

test("a failed attempt records the first frame of the program's own code", () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { client } = await worker(cluster, () => new URL('no address'));
    await cluster.advance(6_000);
    const [{ frame }] = await client.job('job').runs();
    expect(frame).toMatch(/switching\.slow\.test\.ts:\d+:\d+\)?$/);
  }));

test.each([
  ['had passed', '0 0 0 1 1 * 2020', true],
  ['was still to come', '3 0 0 1 1 * 2026', false],
])('a job whose only time %s says whether it has run', (_, cron, neverRan) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { client, done, logged } = await worker(cluster, Date, { cron });
    await done;
    const { state, warning = '' } = await client.job('job').show();
    const said = [warning, ...logged('job_finished')].map((text) => text.includes('never run'));
    expect([state, ...said]).toEqual(['finished', neverRan, neverRan]);
  }),
);

describe('nextTicks', () => {
  test.each([
    [
      '0 3 * * *',
      { from: '2026-03-07', count: 2, timezone: 'America/New_York' },
      ['03-07T08', '03-08T07'],
    ],
    ['0 3 * * *', { from: new Date('2026-01-01T03:00:00Z'), count: 1 }, ['01-02T03']],
    ['0 0 3 1 1,2 * 2026', { from: 0 }, ['01-01T03', '02-01T03']],
    ['0 0 3 1 1 * 2020', undefined, []],
  ])('of %s with %j', (cron, options, expected) => {
    const times = expected.map((time) => new Date(`2026-${time}:00:00Z`));
    expect(nextTicks(cron, options)).toEqual(times);
  });

  test('starts now, and returns five', () => {
    const nowMs = Date.now();
    expect(nextTicks('@hourly').map((tick) => tick > nowMs)).toEqual(Array(5).fill(true));
  });

  test.each([
    ['every minute', undefined],
    ['0 0 30 2 *', undefined],
    [undefined, undefined],
    ['@daily', 'Mars/Olympus'],
    ['@daily', 3],
  ])('throws what schedule() rejects with, for %s in %s', (cron, timezone) =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const client = await cluster.connect();
      const error = await client.schedule('job', { cron, timezone }, Date).catch((it) => it);
      expect(error.code).toBe('INVALID_ARGUMENT');
      expect(() => nextTicks(cron, { timezone })).toThrow(error);
    }),
  );

  test.each([
    [{ count: 0 }, 'count must be a whole number from 1 to 1000'],
    [{ timeZone: 'Europe/Berlin' }, 'did you mean timezone?'],
    [{ tz: 'Europe/Berlin' }, 'did you mean timezone?'],
    [{ until: '2030-01-01' }, 'until is not supported'],
    [{ from: 'tomorrow' }, 'from must be'],
    ['Europe/Berlin', 'options must be an object'],
  ])('refuses the options %j', (options, message) => {
    expect(() => nextTicks('@daily', options)).toThrow(message);
  });
});
