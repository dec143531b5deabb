// A tick that may have run is run again only if the caller says so.

import { Advances, NO_COUNTS, outcomesKey, parseOutcomes } from '@raftd/jobs';
import { withTestCluster } from '@raftd/testing';
import { expect, test } from 'vitest';
import { DAY, HOUR, worker } from './worker.js';

const REFUSED = { code: 'INVALID_ARGUMENT', message: expect.stringMatching(/allowRepeat.*--yes/) };

/** A daily job whose ticks of 29 to 31 December are unconfirmed. */
async function advancedJob(cluster) {
  const client = await cluster.connect();
  const schedules = [{ cron: '0 3 * * *', timezone: 'UTC' }];
  const record = { tick: '2025-12-28T03:00:00Z', ...NO_COUNTS, schedules };
  const keys = { record, outcomes: undefined, history: [], requests: [] };
  const plan = new Advances().plan(keys, Date.parse('2025-12-31T12:00:00Z'));
  await client.put('schedule/job', plan.record);
  await client.put(outcomesKey('job'), plan.outcomes);
  return client.job('job');
}

test.each([
  ['retry', {}],
  ['retry', { allFailed: true }],
  ['retry', { tick: '2025-12-30' }],
  ['backfill', { from: '2025-12-30', to: '2025-12-30' }],
  ['backfill', { from: '2025-11-01', to: '2025-11-01' }],
])('%s(%j) of a tick that may have run needs allowRepeat', (action, options) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const job = await advancedJob(cluster);
    await expect(job[action](options)).rejects.toMatchObject(REFUSED);
    const { unknownMs } = await job[action]({ ...options, dryRun: true });
    expect((await job.show()).requests).toEqual([]);
    await job[action]({ ...options, allowRepeat: true });
    expect((await job.show()).requests).toMatchObject([{ ticksMs: unknownMs }]);
  }),
);

const NIGHTLY = { cron: '0 3 * * *', timezone: 'UTC' };

/** Both calls that can run the tick of a date. */
const callsFor = (job, date, options = {}) => [
  () => job.retry({ tick: date, ...options }),
  () => job.backfill({ from: date, to: date, ...options }),
];

async function expectRefused(job, date) {
  for (const call of callsFor(job, date)) await expect(call()).rejects.toMatchObject(REFUSED);
  expect(await job.retry({ tick: date, allowRepeat: true })).toMatchObject({ action: 'retry' });
}

async function expectAccepted(job, date) {
  for (const call of callsFor(job, date)) await job.cancel((await call()).id);
}

test('an unconfirmed tick that an operator has skipped needs allowRepeat', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const job = await advancedJob(cluster);
    await job.skip({ allFailed: true });
    await worker(cluster, Date, NIGHTLY);
    await cluster.advance(2_000);
    expect(await job.show()).toMatchObject({ unrepaired: 0 });
    await expectRefused(job, '2025-12-30');
  }));

test('a failed tick needs allowRepeat once an operator has asked to skip it', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { client } = await worker(cluster, () => Promise.reject(new Error('no')), NIGHTLY);
    const job = client.job('job');
    await cluster.jump(4 * HOUR);
    await cluster.advance(5_000);
    await job.pause();
    await expectAccepted(job, '2026-01-01');
    await job.skip({ tick: '2026-01-01' });
    await expectRefused(job, '2026-01-01');
  }));

test('a tick that the option missed has skipped needs allowRepeat only after a recovery', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const options = { ...NIGHTLY, cron: '0 3 * * 1-5', missed: 'skip' };
    const { client } = await worker(cluster, Date, options);
    const job = client.job('job');
    await cluster.advance(1_000);
    await job.pause();
    await cluster.jump(5 * DAY);
    await job.resume();
    await cluster.advance(5_000);
    await job.pause();
    await expectAccepted(job, '2026-01-02');
    const saturday = { tick: '2026-01-03' };
    await job.cancel((await job.retry(saturday)).id);

    const record = (await client.get('schedule/job')).json();
    const outcomes = parseOutcomes((await client.get(outcomesKey('job'))).value);
    const [dataMs, nowMs] = [Date.UTC(2026, 0, 5, 12), Date.UTC(2026, 0, 6)];
    const plan = new Advances(dataMs).plan({ record, outcomes, history: [], requests: [] }, nowMs);
    await client.put('schedule/job', plan.record);
    await expectRefused(job, '2026-01-02');
    await expect(job.retry(saturday)).rejects.toMatchObject(REFUSED);
  }));
