// What the history, the log and the limit on crashes make of each way in which an attempt ends.

import { coreOf } from '../../src/internal.js';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { historyOf, HOUR, untilAborted, worker } from './worker.js';

const ONE_NODE = { nodes: 1, startTime: '2026-01-01T00:30:00Z' };
const HOURLY = { cron: '@hourly', timezone: 'UTC' };
const TICK = '2026-01-01T01:00:00Z';
const DIED = 'the worker died, froze or lost the cluster';
const GIVEN_UP = 'in 1 attempts in a row, so the tick has failed';
const forever = () => new Promise(() => undefined);

/** Does what the client does when its process exits, and then kills it. */
async function exit(cluster, client, code) {
  coreOf(client).holdings.stop(code);
  await cluster.advance(50);
  cluster.stop(client);
}

/** Each stops the first worker, whose job never ends unless it is `untilAborted`. */
const ENDS = {
  'is killed': [({ cluster, client }) => cluster.stop(client), DIED, true],
  'is stopped': [({ stop }) => stop(), 'the worker was stopped', false, untilAborted],
  'is killed while it stops': [
    async ({ cluster, client, stop }) => {
      void stop();
      await cluster.advance(100);
      cluster.stop(client);
    },
    'the worker was stopped',
    false,
  ],
  'exits with 0': [
    ({ cluster, client }) => exit(cluster, client, 0),
    'the worker exited without shutdown()',
    false,
  ],
  'exits with 1': [({ cluster, client }) => exit(cluster, client, 1), DIED, true],
  'exits from within the job': [
    Date,
    DIED,
    true,
    (_, it) => exit(it.cluster, it.client, 0).then(forever),
  ],
  'exits with 1 while it stops': [
    async ({ cluster, client, stop }) => {
      void stop();
      await cluster.advance(100);
      await exit(cluster, client, 1);
    },
    'the worker was stopped',
    false,
  ],
  'is evicted': [
    ({ operator, token }) => operator.election('job').evict({ expectToken: token, now: true }),
    'the worker lost its leadership: evicted',
    false,
  ],
  'loses its lease': [
    ({ operator, lease }) => operator.revokeLease(lease),
    expect.stringMatching(/^the worker lost its leadership: [a-z-]+$/),
    true,
    untilAborted,
  ],
  resigns: [
    Date,
    expect.stringContaining('lost its leadership: resigned (as after a blocked event loop'),
    true,
    ({ leadership }) => leadership.resign(),
  ],
};

test.for(Object.entries(ENDS))('the history says why a worker that %s has no result', ([, end]) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const [act, error, isCrash, job = forever] = end;
    const operator = await cluster.connect();
    const facts = { cluster, operator };
    const hang = (tick) => {
      if (tick.attempt > 1) return undefined;
      Object.assign(facts, { token: tick.token, lease: tick.leadership.lease });
      return job(tick, facts);
    };
    const first = await worker(cluster, hang, { ...HOURLY, maxCrashes: 2 });
    Object.assign(facts, first);
    await cluster.advance(500);
    const stored = [];
    const look = async () => stored.push((await operator.get('schedule/job')).json().unfinished);
    await worker(cluster, look, { ...HOURLY, maxCrashes: 2 });
    await cluster.jump(HOUR);
    await act(facts);
    await cluster.advance(10_000);
    const [second, interrupted, ...others] = await operator.job('job').runs();
    expect([second.result, interrupted.error, others]).toEqual(['succeeded', error, []]);
    expect(interrupted.endedAtMs).toBeGreaterThanOrEqual(interrupted.startedAtMs);
    expect(interrupted.endedAtMs).toBeLessThanOrEqual(second.startedAtMs);
    expect(stored).toMatchObject([{ crashes: Number(isCrash), interruptions: 1 }]);
    expect(await operator.job('job').show()).toMatchObject({ duplicateAttempts: 1, completed: 1 });
  }),
);

test('an exit between two attempts leaves no note for the next leader', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { client } = await worker(cluster, Date, HOURLY);
    await cluster.jump(HOUR);
    await exit(cluster, client, 1);
    const next = await worker(cluster, Date, HOURLY);
    await cluster.advance(5_000);
    expect(await historyOf(next.client)).toEqual(['01-01T01:00 1 succeeded']);
  }));

/** Collects all notices and errors of the workers that it starts. */
function log(cluster) {
  const lines = [];
  const onNotice = ({ level, event, message }) =>
    !['job_scheduled', 'job_overdue'].includes(event) &&
    lines.push(`${level} ${event} ${message.slice("job 'job': ".length)}`);
  const onError = (error, { attempt }) => lines.push(`error ${attempt} ${error.message}`);
  const start = async (job, options = {}) => {
    const started = await worker(cluster, job, {
      ...HOURLY,
      candidate: 'w',
      onNotice,
      onError,
      ...options,
    });
    await cluster.advance(500);
    return { ...started, job: started.client.job('job') };
  };
  return { lines, start };
}

test.each([
  [2, `info job_interrupted attempt 1 of ${TICK} on w was interrupted: ${DIED}`],
  [1, `warn job_crashed attempt 1 of ${TICK} on w: ${DIED} ${GIVEN_UP}`],
])('with maxCrashes: %i, a new leader logs the attempt that it finds', (maxCrashes, line) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { lines, start } = log(cluster);
    const { client } = await start(forever);
    await cluster.jump(HOUR);
    cluster.stop(client);
    const { job } = await start(Date, { maxCrashes });
    await cluster.advance(4_000);
    expect(lines).toEqual([line]);
    const totals = { failed: 2 - maxCrashes, completed: maxCrashes - 1 };
    expect(await job.show()).toMatchObject({ ...totals, lastRun: { attempt: maxCrashes } });
    expect(await job.runs()).toHaveLength(maxCrashes);
  }),
);

test('a requested tick that crashes too often ends, and its request goes on', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { start } = log(cluster);
    const first = await start(forever);
    await first.job.backfill({ from: '2025-12-31T23:00:00Z', force: true });
    await cluster.advance(500);
    cluster.stop(first.client);
    const { client } = await start(Date, { maxCrashes: 1 });
    await cluster.advance(4_000);
    expect(await historyOf(client)).toEqual(['12-31T23:00 1 failed', '01-01T00:00 1 succeeded']);
  }));

const TWO = '2026-01-01T02:00:00Z';

test.each([
  [{}, 1, []],
  [{}, 2, [`info job_skipped skipped ${TICK}: a later tick was due`]],
  [{}, 3, [`info job_skipped skipped ${TICK} to ${TWO}: a later tick was due`]],
  [{ missed: 'skip' }, 2, [`warn job_skipped skipped ${TICK} to ${TWO}: more than 30000 ms late`]],
  [{ missed: 'all' }, 1, []],
  [
    { missed: 'all' },
    2,
    [expect.stringContaining(`warn job_catching_up running every tick since ${TICK}`)],
  ],
  [
    { cron: '@daily', missed: 'skip' },
    0,
    ["info job_schedule_changed the schedule changed from '@hourly' (UTC) to '@daily' (UTC)"],
  ],
])('a worker with %j that starts %i hours later logs what it does', (options, hours, expected) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { lines, start } = log(cluster);
    await (await start(Date)).stop();
    await cluster.jump(hours * HOUR);
    await start(Date, options);
    expect(lines).toEqual(expected);
  }),
);

test('a skip is logged once with its reason, whatever its tick was doing', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { lines, start } = log(cluster);
    const jobs = [() => Promise.reject(new Error('down')), untilAborted];
    const { job } = await start((tick) => jobs.shift()(tick));
    await cluster.jump(HOUR);
    await cluster.jump(HOUR);
    for (const hour of [2, 1, 3]) {
      await job.skip({ tick: `2026-01-01T0${hour}:00:00Z`, reason: `why ${hour}` });
      await cluster.advance(500);
    }
    await cluster.jump(HOUR);
    const skipped = [2, 1, 3].map(
      (hour) => `info job_skipped an operator skipped 2026-01-01T0${hour}:00:00Z`,
    );
    expect(lines).toEqual(['error 1 down', ...skipped]);
    expect((await job.runs()).map(({ reason }) => reason)).toEqual([
      'why 3',
      'why 1',
      'why 2',
      undefined,
    ]);
    expect(await job.show()).toMatchObject({ requests: [], completed: 0, failed: 1 });
  }));

test('retries wait twice as long each time, and the next tick starts again with a second', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { lines, start } = log(cluster);
    const fail = () => cluster.advance(250).then(() => Promise.reject(new Error('down')));
    const { job, client } = await start(fail, { retries: 3 });
    const gaps = async () => {
      await cluster.advance(10_000);
      const runs = (await job.runs()).slice(0, 4).toReversed();
      for (const run of runs) expect(Math.round((run.endedAtMs - run.startedAtMs) / 250)).toBe(1);
      return runs
        .slice(1)
        .map((run, at) => Math.round((run.startedAtMs - runs[at].endedAtMs) / 1_000));
    };
    await cluster.jump(HOUR);
    expect(await gaps()).toEqual([1, 2, 4]);
    await job.retry();
    expect(await gaps()).toEqual([1, 2, 4]);
    expect(lines).toEqual([1, 2, 3, 4, 5, 6, 7, 8].map((attempt) => `error ${attempt} down`));
    expect(await job.show()).toMatchObject({
      duplicateAttempts: 7,
      failed: 2,
      lastSuccessAtMs: undefined,
    });
    expect(client.metrics().duplicateJobAttempts).toBe(7);
  }));

test('two requests whose ticks keep failing take turns, and a canceled one is forgotten', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { start } = log(cluster);
    const order = [];
    const fail = async ({ cause }) => {
      order.push(cause);
      await cluster.advance(5_000);
      throw new Error('down');
    };
    const { job, client } = await start(fail, { retries: Infinity });
    const requests = [
      await job.trigger(),
      await job.backfill({ from: '2026-01-01', allowRepeat: true }),
    ];
    await cluster.until(() => order.length === 4);
    expect(order).toEqual(['trigger', 'backfill', 'trigger', 'backfill']);
    for (const { id } of requests) await job.cancel(id);
    await cluster.advance(20_000);
    expect([order.length, (await client.get('schedule/job')).json().unfinished]).toEqual([
      4,
      undefined,
    ]);
  }));

test('a time limit ends with its attempt, and is not reported after the leadership', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { lines, start } = log(cluster);
    const signals = [];
    const work = ({ signal }) => cluster.advance([900, 900, 2_000][signals.push(signal) - 1]);
    const { job, stop } = await start(work, { runTimeoutMs: 1_000 });
    for (let count = 0; count < 3; count += 1) await job.trigger();
    await cluster.until(() => signals.length === 3);
    await stop();
    expect(signals.map(({ aborted }) => aborted)).toEqual([false, false, true]);
    const results = (await job.runs()).map(({ result }) => result);
    expect([results, lines]).toEqual([['interrupted', 'succeeded', 'succeeded'], []]);
  }));
