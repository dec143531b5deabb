import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { DAY, HOUR, historyOf, short, stateOf, untilAborted, worker } from './worker.js';

const DAILY = { cron: '0 2 * * *' };
const declined = () => Promise.reject(Object.assign(new Error('declined'), { exitCode: 3 }));

test('the history names the worker and error of each run, after another worker took over', () =>
  withTestCluster({}, async (cluster) => {
    const a = await worker(cluster, declined, { ...DAILY, candidate: 'host-a', retries: 1 });
    const job = a.client.job('job');
    await cluster.advance(500);
    expect(await job.show()).toMatchObject({ state: 'idle', lastRun: undefined });
    const { token } = (await a.client.election('job').show()).leader;
    await cluster.jump(2 * HOUR);
    await cluster.advance(2_000);
    await a.stop();
    await worker(cluster, declined, { ...DAILY, candidate: 'host-b' });
    await cluster.advance(500);
    const run = { worker: 'host-a', token: String(token), result: 'failed', error: 'declined' };
    expect(await job.runs()).toMatchObject(
      [2, 1].map((attempt) => ({ ...run, attempt, exitCode: 3 })),
    );
    const { jobs } = await a.client.listJobs();
    expect(jobs).toMatchObject([{ name: 'job', state: 'failing', worker: 'host-b', lastRun: run }]);
  }));

test('the history keeps 100 entries with shortened errors, and can be bound to the leader', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await client.election('job').bind('schedule/job#history/');
    await client.put('schedule/job', '{"tick":"2025-12-31T22:00:00Z"}');
    let calls = 0;
    const job = () => Promise.reject(new Error(`${(calls += 1)} ${'😀'.repeat(9_000)}`));
    await worker(cluster, job, { cron: '* * * * *', missed: 'all' });
    await cluster.until(() => calls === 120);
    await cluster.advance(100);
    const { records } = await client.rangeAll({ prefix: 'schedule/' });
    expect(records).toHaveLength(103);
    expect(Math.max(...records.map(({ value }) => value.length))).toBeLessThan(1_400);
    expect(records[0].value).toHaveLength(1_024);
    const runs = await client.job('job').runs();
    expect([runs[0].error, runs[99].error].map((error) => parseInt(error))).toEqual([120, 21]);
    const forged = client.put('schedule/job#history/00', '{}');
    await expect(forged).rejects.toMatchObject({ code: 'GUARD_REQUIRED' });
  }));

test('a retry has the same idempotency key, and a tick that succeeded cannot be retried', () =>
  withTestCluster({}, async (cluster) => {
    const calls: string[] = [];
    const body = (tick) => calls.push(`${tick.idempotencyKey} ${tick.attempt}`) > 1 || declined();
    const job = (await worker(cluster, body, DAILY)).client.job('job');
    await cluster.advance(500);
    await expect(job.retry()).rejects.toThrow('has no failed run');
    await cluster.jump(3 * HOUR);
    await Promise.all([job.retry({ reason: 'fixed' }), job.retry().catch(() => undefined)]);
    await cluster.advance(1_000);
    expect(calls).toEqual([1, 2].map((attempt) => `job@2026-01-01T02:00:00.000Z ${attempt}`));
    expect(await job.show()).toMatchObject({ state: 'idle', requests: [] });
    expect((await job.runs())[0]).toMatchObject({ cause: 'retry', result: 'succeeded' });
    await expect(job.retry({ tick: calls[0].split(' ')[0] })).rejects.toThrow('has succeeded');
  }));

test('a failed tick that only the totals show to have succeeded cannot be retried', () =>
  withTestCluster({}, async (cluster) => {
    const { client, stop } = await worker(cluster, declined, { ...DAILY, retries: 1 });
    await cluster.jump(3 * HOUR);
    await stop();
    const record = { ...(await stateOf(client)), attempt: 0, completed: 1 };
    await client.put('schedule/job', JSON.stringify(record));
    expect(await client.job('job').show()).toMatchObject({ lastResult: 'succeeded' });
    await expect(client.job('job').retry()).rejects.toThrow('has no failed run');
    await client.put('schedule/job', JSON.stringify({ ...record, failed: 1 }));
    await expect(client.job('job').retry()).rejects.toThrow('may have succeeded');
  }));

test('a trigger waits for a resume, survives a crash and leaves the schedule alone', () =>
  withTestCluster({}, async (cluster) => {
    const job = (await cluster.connect()).job('job');
    await expect(job.trigger()).rejects.toThrow("job 'job' does not exist");
    await expect(job.pause()).rejects.toThrow("job 'job' does not exist");
    const first = await worker(cluster, untilAborted, DAILY);
    await cluster.advance(500);
    await job.pause();
    const { warning, ticksMs } = await job.trigger({ reason: 'test' });
    expect([warning, (await job.show()).state]).toEqual([
      expect.stringMatching(/paused/),
      'paused',
    ]);
    await job.resume();
    await cluster.advance(1_000);
    expect((await job.show()).running).toMatchObject({ scheduledAtMs: ticksMs[0], reason: 'test' });
    cluster.stop(first.client);
    const { client } = await worker(cluster, () => undefined, DAILY);
    await cluster.advance(5_000);
    await cluster.jump(2 * HOUR);
    expect(await historyOf(client)).toEqual([
      '01-01T00:00 1 interrupted',
      '01-01T00:00 2 succeeded',
      '01-01T02:00 1 succeeded',
    ]);
  }));

test('skip ends a running tick and one that is being retried, and drops a future one', () =>
  withTestCluster({}, async (cluster) => {
    const bodies = [untilAborted, declined];
    const body = (tick) => bodies.shift()?.(tick);
    const { client } = await worker(cluster, body, { ...DAILY, retries: Infinity });
    const job = client.job('job');
    await cluster.jump(3 * HOUR);
    await job.skip({ reason: 'hangs' });
    await cluster.jump(DAY);
    await job.skip();
    await cluster.advance(100);
    await job.skip();
    await expect(job.skip()).rejects.toThrow('already going to be skipped');
    await expect(job.skip({ tick: '2026-01-05T02:01:00Z' })).rejects.toThrow('is not a time of');
    await expect(job.skip({ tick: '2026-01-01T02:00:00Z' })).rejects.toThrow('already over');
    await job.cancel((await job.skip({ tick: '2026-01-04T02:00:00Z' })).id);
    await cluster.jump(DAY);
    await cluster.jump(DAY);
    expect(await historyOf(client)).toEqual([
      '01-01T02:00 1 skipped',
      '01-02T02:00 1 failed',
      '01-02T02:00 1 skipped',
      '01-03T02:00 0 skipped',
      '01-04T02:00 1 succeeded',
    ]);
    expect((await job.runs()).at(-1).reason).toBe('hangs');
    const { records } = await client.rangeAll({ prefix: 'schedule/job#request/' });
    expect(records.map((it) => it.keyText)).toEqual(['schedule/job#request/triggers']);
  }));

test('a backfill follows the schedule of each day, and leaves out ticks that succeeded', () =>
  withTestCluster({}, async (cluster) => {
    const ticks: string[] = [];
    const body = (tick) => ticks.push(short(tick.scheduledAt));
    const old = await worker(cluster, body, DAILY);
    await cluster.jump(12 * HOUR);
    await old.stop();
    const job = (await worker(cluster, body, { cron: '0 3 * * *' })).client.job('job');
    await cluster.jump(2 * DAY);
    await job.backfill({
      from: '2025-12-31T00:00:00Z',
      to: '2027-01-01T00:00:00Z',
      allowRepeat: true,
    });
    await cluster.advance(1_000);
    expect(ticks).toEqual(['01-01T02:00', '01-03T03:00', '12-31T02:00', '01-02T03:00']);
    await expect(job.backfill({ from: '2026-01-01T00:00:00Z' })).rejects.toThrow('only succeeded');
    await expect(job.backfill({ from: 0 })).rejects.toThrow('limit of 1000 ticks');
    await expect(job.backfill({ from: '01/01/2026' })).rejects.toThrow('from must be a time with');
  }));

test('a backfill takes turns with the schedule, and stops when it is canceled', () =>
  withTestCluster({}, async (cluster) => {
    const { client } = await worker(cluster, () => cluster.advance(1_500), { cron: '@every 1s' });
    const job = client.job('job');
    await cluster.advance(500);
    const { id } = await job.backfill({ from: '2025-12-31T23:59:00Z', allowRepeat: true });
    await cluster.advance(7_000);
    expect(await job.cancel(id)).toBe(true);
    await cluster.advance(7_000);
    const runs = (await job.runs()).filter(({ result }) => result === 'succeeded').toReversed();
    expect(runs.map(({ cause }) => cause[0]).join('')).toMatch(/^s?(bs){2,3}s{2,}$/);
    expect(await job.cancel(id)).toBe(false);
  }));

test('a job can be removed once its workers have stopped', () =>
  withTestCluster({}, async (cluster) => {
    const { client, stop } = await worker(cluster, () => undefined, DAILY);
    await client.put('schedule/job2', '{"tick":"2026-01-01T00:00:00Z"}');
    await cluster.jump(DAY);
    await expect(client.job('job').remove()).rejects.toThrow('still has workers');
    await stop();
    await client.job('job').trigger();
    await client.job('job').remove();
    const { records } = await client.rangeAll({ prefix: 'schedule/' });
    expect(records.map(({ keyText }) => keyText)).toEqual(['schedule/job2']);
    expect(await client.job('job').show()).toBeUndefined();
  }));

test('a paused job cannot be removed, because the pause would block the next job of its name', () =>
  withTestCluster({}, async (cluster) => {
    const { client, stop, logged } = await worker(cluster, () => undefined, DAILY);
    const job = client.job('job');
    await cluster.advance(500);
    await job.pause();
    await cluster.advance(500);
    expect(logged('job_leadership_lost')).toEqual([expect.stringContaining('by a pause')]);
    await stop();
    await expect(job.remove()).rejects.toThrow('is paused; resume it first');
    await job.resume();
    await job.remove();
    expect(await job.show()).toBeUndefined();
  }));

test('a retry finds the failed tick behind one that succeeded at its second attempt', () =>
  withTestCluster({}, async (cluster) => {
    let calls = 0;
    const body = () => (calls += 1) > 3 || declined();
    const job = (await worker(cluster, body, { ...DAILY, retries: 1 })).client.job('job');
    for (const ms of [3 * HOUR, DAY]) {
      await cluster.jump(ms);
      await cluster.advance(2_000);
    }
    expect((await job.retry()).ticksMs.map(short)).toEqual(['01-01T02:00']);
    await cluster.advance(500);
    await expect(job.retry()).rejects.toThrow('has no failed run');
  }));

test('a backfill that is longer than the history is not repeated', () =>
  withTestCluster({}, async (cluster) => {
    let calls = 0;
    // The backfill pauses after its first ticks have left the history of 100 entries.
    const [ticks, pauseAt] = [110, 105];
    const body = () => (calls += 1) === pauseAt && cluster.advance(1_000);
    const job = (await worker(cluster, body, DAILY)).client.job('job');
    await cluster.advance(500);
    const period = { from: Date.UTC(2026, 0, 1) - ticks * DAY };
    await job.backfill({ ...period, allowRepeat: true });
    await cluster.until(() => calls === pauseAt);
    await expect(job.backfill(period)).rejects.toThrow('only succeeded or waiting');
    await cluster.advance(2_000);
    expect(calls).toBe(ticks);
    await expect(job.backfill(period)).rejects.toThrow('only succeeded or waiting');
  }));

test('a backfill warns of ticks that have no stored outcome', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await client.put('schedule/job', '{"tick":"2025-12-31T02:00:00Z","completed":2}');
    await worker(cluster, () => undefined, DAILY);
    await cluster.advance(500);
    const { warning } = await client
      .job('job')
      .backfill({ from: '2025-12-30T00:00:00Z', allowRepeat: true });
    expect(warning).toMatch('2 of these ticks may have run');
  }));
