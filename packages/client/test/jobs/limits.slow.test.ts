import { once } from 'node:events';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { DAY, HOUR, historyOf, stateOf, untilAborted, worker } from './worker.js';

const DAILY = { cron: '0 2 * * *', ttlMs: 1_000 };
const never = () => new Promise(() => undefined);

/** Starts workers one after the other, and ends each while it runs the first tick. */
async function interrupt(cluster, times: number, end: (worker) => unknown, options = {}) {
  for (let count = 0; count < times; count += 1) {
    let hasStarted = false;
    const job = () => {
      hasStarted = true;
      return never();
    };
    const doomed = await worker(cluster, job, { ...DAILY, ...options });
    if (count === 0) await cluster.jump(3 * HOUR);
    await cluster.until(() => hasStarted);
    await end(doomed);
  }
  const last = await worker(cluster, () => undefined, { ...DAILY, ...options });
  await cluster.advance(3_000);
  return last;
}

test('an earlier failed tick does not hide that a run was interrupted', () =>
  withTestCluster({}, async (cluster) => {
    let runs = 0;
    const job = () => (++runs === 1 ? Promise.reject(new Error('a bug')) : never());
    const { client } = await worker(cluster, job, DAILY);
    await cluster.jump(3 * HOUR);
    await cluster.until(() => runs === 1);
    await client.job('job').trigger();
    await cluster.until(() => runs === 2);
    cluster.stop(client);
    const observed = (await cluster.connect()).job('job');
    const named = async () => (await observed.show()).problem.match(/interrupted|job retry/g);
    await cluster.advance(3_000);
    expect(await named()).toEqual(['interrupted', 'job retry']);
    await cluster.jump(DAY);
    await worker(cluster, job, DAILY);
    await cluster.until(() => runs === 3);
    expect(await named()).toEqual(['interrupted', 'job retry']);
  }));

test('a tick that kills its worker 10 times fails, and the next tick runs', () =>
  withTestCluster({}, async (cluster) => {
    const { client, logged } = await interrupt(cluster, 10, (it) => cluster.stop(it.client));
    const { problem } = await client.job('job').show();
    expect(problem).toMatch(/attempt 10 .* failed: the worker died.* 10 attempts in a row/);
    expect(logged('job_crashed')).toHaveLength(1);
    await cluster.jump(DAY);
    expect((await historyOf(client)).slice(-3)).toEqual([
      '01-01T02:00 9 interrupted',
      '01-01T02:00 10 failed',
      '01-02T02:00 1 succeeded',
    ]);
    expect(await stateOf(client)).toMatchObject({ completed: 1, failed: 1 });
  }));

test('retries: Infinity lifts the limit on crashes', () =>
  withTestCluster({}, async (cluster) => {
    const kill = (it) => cluster.stop(it.client);
    const { client } = await interrupt(cluster, 11, kill, { retries: Infinity });
    expect((await historyOf(client)).at(-1)).toBe('01-01T02:00 12 succeeded');
  }));

test.each(['stop', 'close', 'evict'])(
  'after %s, a killed worker does not count as a crash',
  (how) =>
    withTestCluster({}, async (cluster) => {
      const operator = (await cluster.connect()).election('job');
      const end = async ({ client, stop, done }) => {
        done.catch(() => undefined);
        if (how === 'stop') void stop();
        if (how === 'close') void client.close();
        if (how === 'evict')
          await operator.evict({ expectToken: (await operator.show()).leader.token });
        await cluster.advance(100);
        cluster.stop(client);
      };
      const { client } = await interrupt(cluster, 2, end, { maxCrashes: 1 });
      expect((await historyOf(client)).at(-1)).toBe('01-01T02:00 3 succeeded');
    }),
);

test('failures count towards retries across workers', () =>
  withTestCluster({}, async (cluster) => {
    const start = () => worker(cluster, () => Promise.reject('no'), { ...DAILY, retries: 1 });
    const first = await start();
    await cluster.jump(3 * HOUR);
    await first.stop();
    await start();
    await cluster.advance(5_000);
    expect(await historyOf(first.client)).toEqual(['01-01T02:00 1 failed', '01-01T02:00 2 failed']);
  }));

test('a run that hangs is reported by every worker once the next tick is overdue', () =>
  withTestCluster({}, async (cluster) => {
    const workers = [await worker(cluster, never), await worker(cluster, never)];
    await cluster.advance(45_000);
    const stuck = /tick \S+:10Z is 3\d s overdue: attempt 1 of \S+ on client has been running/;
    for (const { logged } of workers)
      expect(logged('job_overdue')).toEqual([expect.stringMatching(stuck)]);
    expect((await workers[0].client.job('job').show()).state).toBe('stuck');
  }));

test.each([
  ['throws', untilAborted],
  ['returns', ({ signal }) => once(signal, 'abort')],
])('a run that %s after its time limit has timed out, and is retried', (_, job) =>
  withTestCluster({}, async (cluster) => {
    const errors: string[] = [];
    const onError = (error) => errors.push(error.code);
    const options = { ...DAILY, runTimeoutMs: 2_000, retries: 1, onError };
    const { client } = await worker(cluster, job, options);
    await cluster.jump(3 * HOUR);
    await cluster.advance(8_000);
    const runs = await client.job('job').runs();
    expect(runs.map((run) => [run.result, run.endedAtMs - run.startedAtMs < 2_100])).toEqual(
      Array(2).fill(['timed-out', true]),
    );
    expect(errors).toEqual(['TIMEOUT', 'TIMEOUT']);
    expect(await stateOf(client)).toMatchObject({ attempt: 0, failed: 1 });
  }),
);

test('a run that ignores its time limit loses its token, and the next tick runs', () =>
  withTestCluster({}, async (cluster) => {
    const ticks = [];
    const job = (tick) => (ticks.push(tick) === 1 ? never() : undefined);
    const options = { ...DAILY, runTimeoutMs: 500, stuckAfterMs: 500 };
    const { client, logged } = await worker(cluster, job, options);
    await cluster.jump(3 * HOUR);
    await cluster.advance(2_000);
    await cluster.jump(DAY);
    expect(await historyOf(client)).toEqual(['01-01T02:00 1 timed-out', '01-02T02:00 1 succeeded']);
    const guard = { election: 'job', token: ticks[0].token };
    await expect(client.put('late', '', { guard })).rejects.toMatchObject({ code: 'FENCED' });
    expect(logged('job_run_abandoned')).toHaveLength(1);
  }));

test("with onStuck: 'exit', a run that ignores its time limit ends the process", () =>
  withTestCluster({}, async (cluster) => {
    await worker(cluster, never, {
      ...DAILY,
      runTimeoutMs: 500,
      stuckAfterMs: 1_500,
      onStuck: 'exit',
    });
    await cluster.jump(3 * HOUR);
    await cluster.advance(5_000);
    const status = await (await cluster.connect()).job('job').show();
    expect(status).toMatchObject({ state: 'no-worker', lastResult: 'timed-out' });
  }));

test('a tick that is retried forever shows as failing and overdue', () =>
  withTestCluster({}, async (cluster) => {
    const job = () => Promise.reject(new Error('declined', { cause: new Error('no funds') }));
    const { client, logged } = await worker(cluster, job, { retries: Infinity });
    await cluster.advance(40_000);
    const status = await client.job('job').show();
    expect(status).toMatchObject({ state: 'failing', failing: true, failed: 0 });
    expect(status.overdueMs).toBeGreaterThan(30_000);
    expect(logged('job_overdue')[0]).toMatch(/overdue: attempt \d .* failed: declined: no funds$/);
  }));

test.each([
  ['is paused', (election) => election.pause(), 'the job is paused'],
  ['another program leads', (election) => election.campaign({ candidate: 'x' }), 'the election'],
])('a worker says why a job that %s has never run', (_, block, reason) =>
  withTestCluster({}, async (cluster) => {
    await block((await cluster.connect()).election('job'));
    const { logged } = await worker(cluster, never);
    await cluster.advance(40_000);
    expect(logged('job_overdue')).toEqual([expect.stringContaining(`overdue: ${reason}`)]);
  }),
);

test('the leader and a candidate say that they lost the cluster, and that it is back', () =>
  withTestCluster({}, async (cluster) => {
    const start = () => worker(cluster, () => undefined, DAILY);
    const workers = [await start(), await start()];
    await cluster.advance(1_000);
    for (const node of cluster.nodes) cluster.stop(node);
    await cluster.advance(5_000);
    expect(workers.flatMap(({ logged }) => logged('job_leadership_lost'))).toEqual([
      expect.stringMatching(/the cluster did not answer.*helps only in the last case/),
    ]);
    for (const { logged } of workers) expect(logged('job_cluster_unreachable')[0]).toMatch(/down/);
    for (const node of cluster.nodes) cluster.start(node);
    await cluster.advance(15_000);
    for (const { logged } of workers) expect(logged('job_cluster_reachable')).toHaveLength(1);
  }));

test('a worker gives each reason for an outage once', () =>
  withTestCluster({}, async (cluster) => {
    const { logged } = await worker(cluster, () => undefined, DAILY);
    // The worker's check after 5 s is sent, and then loses its connection.
    await cluster.advance(4_900);
    for (const node of cluster.nodes) cluster.freeze(node);
    await cluster.advance(300);
    for (const node of cluster.nodes) cluster.stop(node);
    await cluster.advance(10_000);
    const reasons = logged('job_cluster_unreachable')[0].split(/; (?:last attempt: )?/);
    expect(reasons).toEqual([...new Set(reasons)]);
    expect(reasons.length).toBeGreaterThan(1);
  }));

test('a worker logs its schedule in words, and says when no run is left', () =>
  withTestCluster({}, async (cluster) => {
    const ended = await worker(cluster, never, { cron: '0 0 0 1 1 * 2020' });
    await ended.done;
    expect(ended.logged('job_finished')).toEqual([expect.stringContaining('no future run')]);
    expect(await ended.client.job('job').show()).toMatchObject({ state: 'finished' });
    const { logged } = await worker(cluster, never, { cron: '0 3 * * *', timezone: 'Asia/Tokyo' });
    await cluster.advance(500);
    expect(logged('job_scheduled')).toEqual([
      "job 'job': At 03:00, every day (Asia/Tokyo); next run at 2026-01-02T03:00:00+09:00",
    ]);
  }));

test("missed: 'skip' repeats an interrupted run days later, and records the ticks it skips", () =>
  withTestCluster({}, async (cluster) => {
    const options = { ...DAILY, missed: 'skip', lateMs: 5_000 };
    const first = await worker(cluster, untilAborted, options);
    await cluster.jump(2 * HOUR);
    await first.stop();
    await cluster.jump(3 * DAY + HOUR);
    const { client, logged } = await worker(cluster, () => undefined, options);
    await cluster.advance(1_000);
    expect(await historyOf(client)).toEqual([
      '01-01T02:00 1 interrupted',
      '01-01T02:00 2 succeeded',
      '01-04T02:00 0 skipped',
    ]);
    expect(logged('job_skipped')[0]).toMatch(/01-02T02:00.* to .*01-04T02:00/);
  }));

const DEFAULT_TTL = { ...DAILY, ttlMs: 10_000 };

test.each([
  ['blocks until it gives up its lease', ({ block }) => block(9_300)],
  ['blocks until its lease expires', ({ block }) => block(15_000)],
  ['blocks and then doubts its lease', (it) => it.block(6_000, () => it.leadership.assertHeld())],
  ['is cut off alone', (it) => it.cutOff(15_000)],
  ['fails the health check', (it) => it.sicken()],
  ['resigns', ({ leadership }) => leadership.resign()],
  ['has its lease revoked', (it) => it.operator.revokeLease(it.leadership.lease)],
  ['finds its store blocked', () => Promise.reject({ code: 'FENCE_BUSY' })],
])('a job that %s runs maxCrashes times', (_, act) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const operator = await cluster.connect();
    let isHealthy = true;
    const faults = {
      async block(ms, after?) {
        cluster.freeze(client);
        await cluster.advance(ms);
        cluster.thaw(client);
        after?.();
      },
      async cutOff(ms) {
        cluster.partition([client]);
        await cluster.advance(ms);
        cluster.heal();
      },
      async sicken() {
        isHealthy = false;
        await cluster.advance(3_000);
        isHealthy = true;
      },
    };
    const job = async ({ leadership }) => {
      // After a renewal, the lease has its whole TTL left.
      await cluster.until(() => leadership.remainingMs > 8_500);
      await act({ ...faults, operator, leadership });
    };
    const options = { ...DEFAULT_TTL, maxCrashes: 2, health: () => isHealthy };
    const { client, logged } = await worker(cluster, job, options);
    await cluster.jump(3 * HOUR);
    await cluster.advance(70_000);
    expect(await historyOf(operator)).toEqual([
      '01-01T02:00 1 interrupted',
      '01-01T02:00 2 failed',
    ]);
    expect(logged('job_crashed')).toHaveLength(1);
  }),
);

test.each([
  ['stop', 9_500, {}],
  ['stop', 60_000, {}],
  ['stop', 20_000, { graceMs: 2_000 }],
  ['stop', 3_000, { onSuspect: 'abort' }],
  ['freeze', 20_000, {}],
  ['freeze', 20_000, { reclaim: true }],
])('an outage is no crash: %s the nodes for %i ms, with %j', (fault, ms, options) =>
  withTestCluster({ limitMs: 300_000 }, async (cluster) => {
    const jobs = [
      untilAborted,
      // This one finishes, but cannot record that.
      ({ signal }) => once(signal, 'abort'),
      async ({ leadership }) => {
        for (;;) await cluster.advance(100).then(() => leadership.assertHeld());
      },
    ];
    const ticks = [];
    const job = (tick) => jobs[ticks.push(tick) - 1]?.(tick);
    const start = () => worker(cluster, job, { ...DEFAULT_TTL, maxCrashes: 1, ...options });
    const workers = [await start(), await start()];
    const hasFailed = () => workers.some(({ logged }) => logged('job_crashed').length > 0);
    await cluster.advance(1_000);
    await workers[0].client.job('job').trigger();
    for (const attempt of [1, 2, 3]) {
      await cluster.until(() => ticks.length === attempt || hasFailed());
      const nodes = ['n1', 'n2', 'n3'];
      for (const node of nodes) cluster[fault](node);
      await cluster.advance(ms);
      for (const node of nodes) cluster[fault === 'stop' ? 'start' : 'thaw'](node);
    }
    await cluster.advance(30_000);
    const runs = await workers[0].client.job('job').runs();
    expect(runs.map(({ result }) => result)).toEqual([
      'succeeded',
      ...Array(3).fill('interrupted'),
    ]);
  }),
);

test('a short outage is no crash, even if it ends while the job cleans up', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const job = async ({ attempt, leadership }) => {
      if (attempt > 1) return;
      cluster.stop('n1');
      try {
        await cluster.until(() => leadership.assertHeld());
      } finally {
        cluster.start('n1');
        await leadership.untilHeld();
      }
    };
    const { client } = await worker(cluster, job, { ...DEFAULT_TTL, maxCrashes: 1 });
    await cluster.advance(1_000);
    await client.job('job').trigger();
    await cluster.advance(15_000);
    const runs = await client.job('job').runs();
    expect(runs.map(({ result }) => result)).toEqual(['succeeded', 'interrupted']);
  }));

const resultsOf = async (client, name = 'job') =>
  (await client.job(name).runs()).map(({ result }) => result);

test.each([
  ['stop', 2_200],
  ['stop', 4_000],
  ['freeze', 2_200],
])('an outage (%s) is no crash of a job that blocks for %i ms at a time', (fault, ms) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const job = async ({ attempt, signal }) => {
      if (attempt > 1) return;
      cluster[fault]('n1');
      for (; ; signal.throwIfAborted()) {
        cluster.freeze(client);
        await cluster.advance(ms);
        cluster.thaw(client);
        await cluster.advance(5);
      }
    };
    const { client } = await worker(cluster, job, { ...DEFAULT_TTL, maxCrashes: 1 });
    await cluster.advance(1_000);
    await client.job('job').trigger();
    await cluster.advance(20_000);
    cluster[fault === 'stop' ? 'start' : 'thaw']('n1');
    await cluster.advance(20_000);
    expect(await resultsOf(client)).toEqual(['succeeded', 'interrupted']);
  }),
);

test.each([
  ['in an outage is repeated', ['n1', 'n2'], ['succeeded', 'interrupted']],
  ['on a healthy cluster has failed', [], ['failed']],
])('with a long TTL, a job whose call times out %s', (_, stopped, results) =>
  withTestCluster({}, async (cluster) => {
    const job = async ({ attempt }) => {
      if (attempt > 1) return;
      for (const node of stopped) cluster.stop(node);
      await client.get('key');
      await client.lock('taken').acquire({ waitMs: 1_000 });
    };
    await (await cluster.connect()).lock('taken').acquire();
    const { client } = await worker(cluster, job, { ...DAILY, ttlMs: 30_000, maxCrashes: 1 });
    await cluster.advance(1_000);
    await client.job('job').trigger();
    await cluster.advance(15_000);
    for (const node of stopped) cluster.start(node);
    await cluster.advance(10_000);
    expect(await resultsOf(client)).toEqual(results);
  }),
);

test.each([
  [['billing', 'report'], 6],
  [['report', 'billing'], 6],
  [['report', 'billing'], 14],
])('of %j, only the job that crashes the worker fails, after %i crashes', (names, crashes) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    for (let start = 0; start <= crashes; start += 1) {
      const client = await cluster.connect();
      const jobs = {
        billing: () => cluster.advance(500),
        report: () => cluster.advance(200).then(() => cluster.stop(client)),
      };
      for (const name of names) {
        const options = { ...DAILY, maxCrashes: name === 'report' ? crashes : 6, onNotice: Date };
        client.schedule(name, options, jobs[name]).catch(() => undefined);
      }
      if (start === 0) await cluster.jump(3 * HOUR);
      await cluster.advance(3_000);
    }
    const client = await cluster.connect();
    const after = (count, result) => [result, ...Array(count).fill('interrupted')];
    // Until half of the limit, nothing has kept them apart.
    expect(await resultsOf(client, 'billing')).toEqual(after(3, 'succeeded'));
    expect(await resultsOf(client, 'report')).toEqual(after(crashes - 1, 'failed'));
  }),
);

test('a tick that waits for another job says so, and can be skipped', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const waiting = [];
    const onNotice = ({ event, job }) => event === 'job_isolated' && waiting.push(job);
    const start = async () => {
      const client = await cluster.connect();
      for (const name of ['a', 'b'])
        client.schedule(name, { ...DAILY, maxCrashes: 2, onNotice }, untilAborted).catch(Date);
      return client;
    };
    const first = await start();
    await cluster.jump(3 * HOUR);
    await cluster.advance(1_000);
    cluster.stop(first);
    const client = await start();
    await cluster.until(() => waiting.length > 0);
    await client.job(waiting[0]).skip();
    await cluster.advance(1_000);
    expect(await resultsOf(client, waiting[0])).toEqual(['skipped', 'interrupted']);
  }));

test.each([
  [1_000, 60_000],
  [50_000, 100_000],
])('after a crash that took %i ms, a tick waits about %i ms for an endless job', (ranMs, waitMs) =>
  withTestCluster({ nodes: 1, limitMs: 300_000 }, async (cluster) => {
    const started = [];
    const start = async () => {
      const client = await cluster.connect();
      const job = () => (started.push(cluster.nowMs), never());
      for (const name of ['a', 'b'])
        client.schedule(name, { ...DAILY, maxCrashes: 2, onNotice: Date }, job).catch(Date);
      return client;
    };
    const first = await start();
    for (const name of ['a', 'b']) {
      await cluster.advance(100);
      await first.job(name).trigger();
    }
    await cluster.advance(ranMs);
    cluster.stop(first);
    await start();
    await cluster.advance(waitMs + 10_000);
    expect(started).toHaveLength(4);
    expect(started[3] - started[2]).toBeGreaterThan(waitMs - 1_000);
  }),
);

test.each([
  ['0 3 29 2 *', 0],
  ['0 3 29 1,2 *', 1],
])('the schedule %s gets %i warnings about shorter months', (cron, count) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    expect((await worker(cluster, never, { cron })).logged('job_ambiguous')).toHaveLength(count);
  }),
);

test('a tick with one interruption does not wait for a long one that has had several', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const started = [];
    for (const names of [['long'], ['long', 'short'], ['long', 'short']]) {
      const client = await cluster.connect();
      for (const name of names) {
        const options = { cron: '@every 1s', ttlMs: 1_000, maxCrashes: 4, onNotice: Date };
        client.schedule(name, options, () => (started.push(name), never())).catch(Date);
        await cluster.advance(3_000);
      }
      cluster.stop(client);
    }
    expect(started).toEqual(['long', 'long', 'short', 'long', 'short']);
  }));

test('a frequent job that always crashes fails no tick of a healthy one', () =>
  withTestCluster({ nodes: 1, limitMs: 600_000 }, async (cluster) => {
    const options = { cron: '@every 1s', ttlMs: 1_000, onNotice: Date };
    for (let start = 0; start < 45; start += 1) {
      const client = await cluster.connect();
      const crash = () => cluster.advance(200).then(() => cluster.stop(client));
      client.schedule('report', options, crash).catch(Date);
      client.schedule('job', options, () => cluster.advance(500)).catch(Date);
      await cluster.advance(4_000);
    }
    const results = await resultsOf(await cluster.connect());
    expect(results).toContain('succeeded');
    expect(results).not.toContain('failed');
  }));
