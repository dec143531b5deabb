import { readFileSync } from 'node:fs';
import { compileFunction } from 'node:vm';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { DAY, HOUR, historyOf, short, untilAborted, worker } from './worker.js';

const DAILY = { cron: '0 2 * * *' };
const ONE_NODE = { nodes: 1, limitMs: HOUR };
const START = Date.UTC(2026, 0, 1);
const night = (day: number) => Date.UTC(2026, 0, day, 2);
const declined = () => Promise.reject(new Error('declined'));

/** A job that fails for the ticks in `broken`, and the ticks for which it has succeeded. */
function billing(...brokenMs: number[]) {
  const broken = new Set(brokenMs);
  const billed: string[] = [];
  const bill = ({ scheduledAt }) =>
    broken.has(+scheduledAt) ? declined() : billed.push(short(scheduledAt));
  return { broken, billed, bill };
}

const outcomesOf = async (job, options?) =>
  (await job.ticks(options)).toReversed().map(({ outcome }) => outcome);

test("the manual's example charges once a day through a trigger, a rename and a rollback", () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const manual = readFileSync(
      new URL('../../../../docs/guides/tutorial.md', import.meta.url),
      'utf8',
    );
    const code = /```js\n(.*?)```/s.exec(manual)[1].replace(/^import .*/gm, '');
    const charges: string[] = [];
    const due = (day) => ({ rows: charges.includes(day) ? [] : [{ name: 'ada' }] });
    const transaction = {
      query: (sql, values) => (/^\s*INSERT/.test(sql) ? charges.push(values[1]) : due(values[0])),
    };
    class Pool {
      on = () => this;
      end = () => undefined;
    }
    const client = await cluster.connect();
    const deploy = (name: string) => {
      const end = new AbortController();
      const scope = {
        connect: () => ({
          schedule: (_, options, job) =>
            client.schedule(name, { ...options, signal: end.signal, onNotice: () => 0 }, job),
        }),
        process: { on: () => undefined, env: {} },
        console: { log: () => undefined },
        pg: { Pool },
        createFence: () => ({ protect() {}, raise() {}, write: (_, write) => write(transaction) }),
      };
      const example = compileFunction(`return (async () => {${code}})()`, Object.keys(scope));
      const done = example(...Object.values(scope));
      return () => Promise.all([end.abort(), done]);
    };
    let stop = deploy('billing');
    await cluster.jump(12 * HOUR);
    await client.job('billing').trigger();
    await cluster.advance(500);
    expect(charges).toHaveLength(1);
    for (const name of ['invoicing', 'billing']) {
      await stop();
      stop = deploy(name);
      await cluster.jump(3 * DAY);
    }
    await client.job('billing').backfill({ from: START, force: true });
    await cluster.advance(500);
    expect(charges).toEqual([1, 2, 3, 4, 5, 6, 7].map((day) => `2026-01-0${day}`));
  }));

test.each(['skip', 'latest', 'all'])(
  'a backfill runs the ticks of a pause once, with missed: %s',
  (missed) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const { broken, billed, bill } = billing(night(1));
      const job = (await worker(cluster, bill, { ...DAILY, missed })).client.job('job');
      await cluster.jump(3 * HOUR);
      await job.pause();
      await cluster.jump(4 * DAY);
      broken.clear();
      await job.backfill({ from: night(1) });
      await job.resume();
      await cluster.advance(3_000);
      expect(billed.toSorted()).toEqual([1, 2, 3, 4, 5].map(night).map(short));
      expect(await outcomesOf(job)).toEqual(Array(5).fill('succeeded'));
    }),
);

test('a failed tick stays visible and can be retried after a backfill replaced the history', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { broken, billed, bill } = billing(night(1));
    const { client } = await worker(cluster, bill, DAILY);
    const job = client.job('job');
    await cluster.jump(3 * HOUR);
    await job.backfill({ from: START - 110 * DAY, to: START, allowRepeat: true });
    await cluster.until(() => billed.length === 110);
    await cluster.advance(100);
    expect((await client.listJobs()).jobs).toMatchObject([
      {
        state: 'failing',
        unrepaired: 1,
        problem: expect.stringMatching(/01-01T02:00.* is open/),
      },
    ]);
    broken.clear();
    expect((await job.retry()).ticksMs).toEqual([night(1)]);
    await cluster.advance(500);
    expect(await job.show()).toMatchObject({
      state: 'idle',
      unrepaired: 0,
      lastRun: { attempt: 2 },
    });
  }));

test('no number of attempts erases a success, and a removed job warns before it repeats one', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { broken, billed, bill } = billing(night(8));
    const options = { ...DAILY, missed: 'all', retries: Infinity };
    let running = await worker(cluster, bill, options);
    const job = running.client.job('job');
    await cluster.jump(7 * DAY + 3 * HOUR);
    // A new leader retries at once, which is quicker than two hours of virtual time.
    for (let attempts = 0; attempts < 105; attempts += 1) {
      await running.stop();
      running = await worker(cluster, bill, options);
      await cluster.advance(100);
    }
    expect((await historyOf(running.client))[0]).toMatch(/^01-08/);
    await expect(job.backfill({ from: START })).rejects.toThrow('only succeeded or waiting');
    expect(await outcomesOf(job)).toEqual([...Array(7).fill('succeeded'), 'owed']);
    await running.stop();
    await job.remove();
    broken.clear();
    await worker(cluster, bill, options);
    await cluster.advance(500);
    const plan = await job.backfill({ from: START, dryRun: true });
    await cluster.advance(500);
    expect(plan).toMatchObject({ id: 0, warning: expect.stringMatching(/8 .* may have run/) });
    expect([plan.unknownMs.length, billed.length]).toEqual([8, 7]);
  }));

test.each(['pause', 'evict'])('a worker outlasts a %s during a call that takes no signal', (how) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const attempts: number[] = [];
    const body = ({ attempt }) => attempts.push(attempt) > 1 || cluster.advance(45_000);
    const { client, done, logged } = await worker(cluster, body, DAILY);
    const election = client.election('job');
    await cluster.jump(3 * HOUR);
    if (how === 'pause') await election.pause();
    else await election.evict({ expectToken: (await election.show()).leader.token });
    await Promise.race([done, cluster.advance(50_000)]);
    if (how === 'pause') await election.resume();
    await cluster.advance(1_000);
    expect([attempts, logged('job_run_abandoned').length]).toEqual([[1, 2], 1]);
  }),
);

test('a timeout aborts only the signal of its own attempt', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const signals: AbortSignal[] = [];
    const body = (tick) => signals.push(tick.signal) < 13 || untilAborted(tick);
    await worker(cluster, body, { cron: '@every 1s', runTimeoutMs: 500 });
    await cluster.until(() => signals[12]?.aborted === true);
    expect(signals.map(({ aborted }) => aborted)).toEqual([...Array(12).fill(false), true]);
  }));

test.each([
  ['holds when its tick moves within the day', '0 4 * * *', ['01-02T04:00'], 0],
  ['is reported as void when the day gets other ticks', '0 4,23 1 * *', ['01-01T23:00'], 1],
])('a skip %s', (_, cron, expected, voids) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { billed, bill } = billing();
    const old = await worker(cluster, bill, { cron: '0 3 * * *' });
    await cluster.advance(500);
    await old.client.job('job').skip();
    await old.stop();
    const { client, logged } = await worker(cluster, bill, { cron });
    if (voids === 0) await cluster.jump(5 * HOUR);
    await cluster.jump(DAY);
    const notes = (await historyOf(client)).filter((line) => line.includes('is void'));
    expect([billed, notes.length, logged('job_skip_void').length]).toEqual([
      expected,
      voids,
      voids,
    ]);
  }),
);

test('a requested tick that always fails blocks neither the schedule nor other requests', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { billed, bill } = billing(START - 5_000);
    const job = (await worker(cluster, bill, { retries: Infinity })).client.job('job');
    await cluster.advance(500);
    const { id } = await job.backfill({
      from: START - 5_000,
      to: START - 5_000,
      allowRepeat: true,
    });
    await cluster.advance(75_000);
    expect(billed).toHaveLength(15);
    await job.backfill({ from: START - 20_000, to: START - 10_000, allowRepeat: true });
    await cluster.advance(500);
    expect(billed).toHaveLength(18);
    await job.cancel(id);
    await cluster.advance(5_000);
    expect(await job.show()).toMatchObject({ requests: [], unrepairedAtMs: START - 5_000 });
  }));

test('a scheduled tick that always fails does not block a backfill, whose ticks run once', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { broken, billed, bill } = billing(night(1));
    const options = { ...DAILY, missed: 'all', retries: Infinity };
    const job = (await worker(cluster, bill, options)).client.job('job');
    await cluster.jump(3 * DAY);
    const { leftOut } = await job.backfill({ from: START });
    await cluster.advance(500);
    expect(leftOut).toEqual([{ scheduledAtMs: night(1), outcome: 'owed' }]);
    broken.clear();
    await cluster.advance(5_000);
    expect(billed).toEqual([2, 3, 1].map(night).map(short));
  }));

test('simultaneous triggers each run once, and those with the same key run once together', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const keys: string[] = [];
    const { client } = await worker(cluster, (tick) => keys.push(tick.idempotencyKey), DAILY);
    const job = client.job('job');
    const times = (count, options?) =>
      Promise.all(Array.from({ length: count }, () => job.trigger(options)));
    await cluster.advance(500);
    await times(20);
    await cluster.advance(2_000);
    expect([keys.length, new Set(keys).size]).toEqual([20, 20]);
    cluster.loseNextReply(client);
    const keyed = await times(5, { key: 'invoice-7' });
    await job.trigger({ key: 'invoice-8' });
    await cluster.jump(HOUR);
    keyed.push(await job.trigger({ key: 'invoice-7' }));
    await cluster.advance(500);
    expect([keys.length, keyed.filter(({ repeated }) => !repeated).length]).toEqual([22, 1]);
    expect(new Set(keyed.map(({ id, ticksMs }) => `${id} ${ticksMs}`)).size).toBe(1);
  }));

const refused = Object.assign(new Error('connect ECONNREFUSED ::1:80'), { code: 'ECONNREFUSED' });
const headers = { authorization: 'Bearer secret' };
const unreadable = () => {
  throw new Error('no access');
};

test.each([
  [
    new AggregateError([refused, new Error('second')]),
    'AggregateError: connect ECONNREFUSED ::1:80',
  ],
  [Object.assign(new Error('duplicate key'), { code: '23505' }), 'duplicate key (23505)'],
  [new Error('fetch failed', { cause: { code: 'EPIPE', headers } }), 'fetch failed: EPIPE'],
  [{ message: 'Forbidden', code: 403, headers }, 'Forbidden (403)'],
  [{ headers }, 'an object without a message was thrown'],
  [
    new Proxy({}, { get: (_, name) => (name === 'message' ? unreadable() : undefined) }),
    'an object without a message was thrown',
  ],
])('the history says what an error is about, and no more (%#)', (thrown, error) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { client } = await worker(cluster, () => Promise.reject(thrown), DAILY);
    await cluster.jump(3 * HOUR);
    expect(await client.job('job').runs()).toMatchObject([{ error }]);
  }),
);

test('a worker warns before it catches up on nights that may have run under another name', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const start = () => worker(cluster, () => undefined, { ...DAILY, missed: 'all' });
    const first = await start();
    await cluster.jump(3 * HOUR);
    await first.stop();
    await cluster.jump(3 * DAY);
    const { logged } = await start();
    await cluster.advance(500);
    expect([...first.logged('job_catching_up'), ...logged('job_catching_up')]).toEqual([
      expect.stringMatching(/since 2026-01-02T02:00.* another name/),
    ]);
  }));

test("a tick has its cause, and its date in the job's zone", () =>
  withTestCluster({ ...ONE_NODE, startTime: '2026-03-28T12:00:00Z' }, async (cluster) => {
    const ticks: string[] = [];
    const options = { cron: '0 1 * * *', timezone: 'Europe/Berlin', missed: 'all' };
    const { client } = await worker(cluster, (it) => ticks.push(`${it.date} ${it.cause}`), options);
    await cluster.jump(2 * DAY);
    await client.job('job').trigger();
    await cluster.advance(500);
    expect(ticks).toEqual(['2026-03-29 schedule', '2026-03-30 schedule', '2026-03-30 trigger']);
  }));

test.each([
  ['BST', expect.stringContaining('read as Asia/Dhaka')],
  ['Europe/London', undefined],
])('the status of a job that is stored with the zone %s', (timezone, warning) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { client, stop } = await worker(cluster, () => undefined, { ...DAILY, timezone: 'GMT' });
    await cluster.advance(500);
    await stop();
    const { valueText } = await client.get('schedule/job');
    await client.put('schedule/job', valueText.replaceAll('"GMT"', `"${timezone}"`));
    expect((await client.job('job').show()).warning).toEqual(warning);
  }),
);

test('all failed ticks can be retried or skipped, and only force repeats a success', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { broken, billed, bill } = billing(...[1, 2, 3, 5].map(night));
    const job = (await worker(cluster, bill, { ...DAILY, missed: 'all' })).client.job('job');
    const after = async (request) => {
      await request;
      await cluster.advance(500);
      return (await outcomesOf(job)).map((outcome) => outcome.slice(0, 2)).join(' ');
    };
    await cluster.jump(5 * DAY);
    expect(await after(job.skip({ tick: night(2) }))).toBe('fa sk fa su fa');
    broken.delete(night(3));
    expect(await after(job.retry({ allFailed: true }))).toBe('fa sk su su fa');
    expect(await after(job.skip({ allFailed: true }))).toBe('sk sk su su sk');
    expect(await job.show()).toMatchObject({ state: 'idle', requests: [] });
    await expect(job.retry({ tick: night(4) })).rejects.toThrow(
      'option force (--force in raftctl)',
    );
    await expect(job.retry({ tick: night(3) + HOUR, force: true })).rejects.toThrow(
      'is not a tick',
    );
    await expect(job.retry({ tick: night(3), allFailed: true })).rejects.toThrow(
      'cannot be combined',
    );
    await after(job.backfill({ from: night(3), to: night(4), force: true }));
    expect(billed).toEqual([4, 3, 3, 4].map(night).map(short));
    const skipped = { from: night(5), to: night(9), allowRepeat: true };
    expect((await job.backfill(skipped)).warning).toMatch(/not due yet/);
  }));

test('a record moved back by hand runs the later ticks again, and keeps earlier outcomes', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { billed, bill } = billing(night(1));
    const first = await worker(cluster, bill, { ...DAILY, missed: 'all' });
    await cluster.jump(3 * DAY);
    await first.stop();
    await first.client.put('schedule/job', JSON.stringify({ tick: new Date(night(2)) }));
    await worker(cluster, bill, { ...DAILY, missed: 'all' });
    await cluster.advance(500);
    expect(billed).toEqual([2, 3, 3].map(night).map(short));
    expect(await outcomesOf(first.client.job('job'))).toEqual(['failed', 'succeeded', 'succeeded']);
  }));

test('a failed tick whose skip is waiting is not retried with the others', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { broken, billed, bill } = billing(...[1, 2, 3].map(night));
    const job = (await worker(cluster, bill, { ...DAILY, missed: 'all' })).client.job('job');
    await cluster.jump(3 * DAY);
    await job.pause();
    broken.clear();
    await job.skip({ tick: night(3) });
    expect((await job.retry()).ticksMs).toEqual([night(2)]);
    expect(await job.retry({ allFailed: true })).toMatchObject({
      ticksMs: [night(1)],
      warning: expect.not.stringContaining('more failed ticks'),
    });
    const waiting = 'each of its open ticks is already waiting to run or to be skipped';
    await expect(job.retry({ allFailed: true })).rejects.toThrow(waiting);
    await expect(job.skip({ allFailed: true })).rejects.toThrow(waiting);
    await job.resume();
    await cluster.until(() => billed.length >= 2);
    await cluster.advance(500);
    expect(await outcomesOf(job)).toEqual(['succeeded', 'succeeded', 'skipped']);
  }));

test.each(['scheduled', 'triggered'])(
  'a failed %s tick stays listed and keeps its date through many changes of the schedule',
  (kind) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const cron = kind === 'scheduled' ? DAILY.cron : '0 23 * * *';
      let running = await worker(cluster, declined, { cron });
      const job = running.client.job('job');
      await cluster.jump(3 * HOUR);
      if (kind === 'triggered') await job.trigger();
      await cluster.advance(500);
      const dates: string[] = [];
      for (const hour of [4, 5, 6, 7, 8]) {
        await running.stop();
        const options = { cron: `0 ${hour} * * *`, timezone: 'America/Los_Angeles' };
        running = await worker(cluster, ({ date }) => dates.push(date), options);
        await cluster.advance(500);
      }
      expect(await outcomesOf(job)).toEqual(['failed']);
      await job.retry();
      await cluster.until(() => dates.length > 0);
      expect(dates).toEqual(['2026-01-01']);
    }),
);

test('a skip that followed its tick is shown with the new time', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const old = await worker(cluster, () => undefined, DAILY);
    const job = old.client.job('job');
    await cluster.advance(500);
    await job.skip();
    await old.stop();
    await worker(cluster, () => undefined, { cron: '0 4 * * *' });
    await cluster.advance(500);
    const movedMs = night(1) + 2 * HOUR;
    expect(await job.show()).toMatchObject({
      nextRunAtMs: movedMs + 24 * HOUR,
      requests: [{ action: 'skip', ticksMs: [movedMs] }],
    });
    await expect(job.skip()).rejects.toThrow('is already going to be skipped');
  }));

test('ticks() refuses a period that ends before it starts', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const job = (await worker(cluster, () => undefined, DAILY)).client.job('job');
    await cluster.advance(500);
    await expect(job.ticks({ from: night(2), to: night(1) })).rejects.toThrow('must not be after');
  }));
