// What a job's leader stores when space is short, and when others write its keys at the same time.

import { RaftdError } from '../../src/index.js';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { historyOf, HOUR, untilAborted } from './worker.js';

const ONE_NODE = { nodes: 1, startTime: '2026-01-01T00:30:00Z' };
const KEY = 'schedule/job';

/** A worker of an hourly job. `before` sees each write of its leader, and may refuse it. */
async function leader(cluster, before, job = (_) => undefined, options = {}) {
  const client = await cluster.connect();
  const election = client.election('job');
  const run = election.run.bind(election);
  client.election = () => election;
  election.run = (given, body) =>
    run(given, (leadership) => {
      const { txn } = leadership.guard;
      leadership.guard.txn = async (asked) => (await before(asked), txn(asked));
      return body(leadership);
    });
  const [hours, notices] = [[], []];
  const controller = new AbortController();
  const quiet = { onError: Date, onNotice: (it) => notices.push(it), signal: controller.signal };
  const work = (tick) => (hours.push(tick.scheduledAt.getUTCHours()), job(tick));
  const done = client.schedule('job', { cron: '@hourly', ...quiet, ...options }, work);
  await cluster.advance(500);
  const logged = (event) => notices.filter((it) => it.event === event).map((it) => it.message);
  return { hours, logged, stop: () => (controller.abort(), done) };
}

/** Refuses a write that `state.isFull` has no room for, given the keys that it makes larger. */
function quota(client, details = {}) {
  const state = { isFull: (_) => false };
  const check = async ({ then }) => {
    const grown = [];
    for (const { key, value = '' } of then) {
      const stored = await client.get(key);
      if (Buffer.byteLength(value) > (stored?.value.length ?? 0)) grown.push(key);
    }
    if (state.isFull(grown)) throw new RaftdError('QUOTA_EXCEEDED', 'no room', { details });
  };
  return Object.assign(state, { check });
}

const IF_GROWS = (grown) => grown.length > 0;
const outcomesOf = async (client) =>
  (await client.job('job').ticks()).toReversed().map(({ outcome }) => outcome);
const failsAtOddHours = ({ scheduledAt }) =>
  scheduledAt.getUTCHours() % 2 === 1 && Promise.reject(new Error('x'.repeat(2_000)));

async function hours(cluster, count) {
  for (let hour = 0; hour < count; hour += 1) await cluster.jump(HOUR);
}

test('at the quota a job runs and stores its outcomes, and warns once each time', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    const space = quota(client);
    const worker = await leader(cluster, space.check, failsAtOddHours);
    for (const isFull of [IF_GROWS, () => false, IF_GROWS]) {
      space.isFull = isFull;
      await hours(cluster, 2);
    }
    expect(worker.hours).toEqual([1, 2, 3, 4, 5, 6]);
    expect(await outcomesOf(client)).toEqual(Array(3).fill(['failed', 'succeeded']).flat());
    const recorded = (await historyOf(client)).map((line) => line.slice(6, 8));
    // The record has a copy of the last run.
    expect(recorded).toEqual(['03', '04', '06']);
    const warning = "job 'job': runs are left out of the history, and a new job waits for space";
    expect(worker.logged('job_quota_reached')).toEqual(Array(2).fill(`${warning}: no room`));
  }));

test('outcomes that did not fit are stored with the next write that has room', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    const space = quota(client);
    let hangs = false;
    const job = (tick) => (hangs ? untilAborted(tick) : failsAtOddHours(tick));
    const worker = await leader(cluster, space.check, job);
    space.isFull = IF_GROWS;
    await hours(cluster, 20);
    expect(await outcomesOf(client)).toContain('unknown');
    expect((await client.listJobs()).jobs).toMatchObject([{ unrepaired: 10, completed: 10 }]);
    [space.isFull, hangs] = [() => false, true];
    await hours(cluster, 1);
    const ended = Array(10).fill(['failed', 'succeeded']).flat();
    expect([worker.hours.length, await outcomesOf(client)]).toEqual([21, [...ended, 'running']]);
  }));

test('a record with only its totals keeps counting at the quota, and is completed later', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    await client.put(KEY, JSON.stringify({ tick: cluster.date }).padEnd(110));
    const space = Object.assign(quota(client), { isFull: IF_GROWS });
    const worker = await leader(cluster, space.check);
    await hours(cluster, 2);
    const totals = { attempt: 0, completed: 2, failed: 0, duplicateAttempts: 0 };
    expect((await client.get(KEY)).json()).toEqual({ tick: '2026-01-01T02:00:00.000Z', ...totals });
    space.isFull = () => false;
    await hours(cluster, 1);
    expect(await outcomesOf(client)).toEqual(Array(3).fill('succeeded'));
    expect((await client.job('job').show()).schedules).toHaveLength(1);
    // A complete record never goes back to the totals.
    space.isFull = () => true;
    await hours(cluster, 1);
    expect(worker.hours).toEqual([1, 2, 3]);
  }));

test('a complete record is not replaced by its totals, even if only they would fit', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    await client.put(KEY, JSON.stringify({ tick: cluster.date }));
    let isFull = false;
    const check = ({ then: [{ value }] }) => {
      if (isFull && value.includes('schedules')) throw new RaftdError('QUOTA_EXCEEDED', 'no room');
    };
    for (let leaders = 0; leaders < 2; leaders += 1) {
      const worker = await leader(cluster, check);
      isFull = true;
      await hours(cluster, 1);
      await worker.stop();
      expect([worker.hours, (await client.job('job').show()).cron]).toEqual([[], '@hourly']);
    }
  }));

test('a new job waits for space, and a full disk starts no run but delays no shutdown', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    const space = Object.assign(quota(client, { id: 'n1' }), { isFull: IF_GROWS });
    const worker = await leader(cluster, space.check);
    expect(await client.get(KEY)).toBeUndefined();
    space.isFull = () => false;
    await cluster.advance(1_500);
    await hours(cluster, 1);
    space.isFull = () => true;
    await hours(cluster, 1);
    await worker.stop();
    expect(worker.hours).toEqual([1]);
    expect(worker.logged('job_quota_reached').at(-1)).toContain('no run starts: no room');
  }));

test('a shutdown waits for space to store the result of its attempt', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    const space = quota(client);
    const worker = await leader(cluster, space.check, () => cluster.advance(1_000));
    await hours(cluster, 1);
    space.isFull = () => true;
    const stopped = worker.stop();
    await cluster.advance(5_000);
    space.isFull = () => false;
    await stopped;
    expect(await historyOf(client)).toEqual(['01-01T01:00 1 succeeded']);
  }));

test('a write that is refused for another reason is no lack of space', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const refusals = [];
    const worker = await leader(
      cluster,
      () => refusals[0] && Promise.reject(refusals[0]),
      () => cluster.advance(1_000),
    );
    await hours(cluster, 1);
    refusals.push(new RaftdError('PERMISSION_DENIED', 'not yours'));
    await expect(worker.stop()).rejects.toThrow('not yours');
    expect(worker.logged('job_quota_reached')).toEqual([]);
  }));

test('an idle leader and the start of an attempt write nothing but the record', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const writes = [];
    await leader(cluster, ({ then }) => writes.push(then.map(({ key }) => key.slice(KEY.length))));
    await cluster.advance(70_000);
    await hours(cluster, 1);
    const [outcomes, schedules] = ['#history/outcomes', '#history/schedules'];
    expect(writes).toEqual([['', outcomes, schedules], [''], ['', outcomes, '#history/00']]);
  }));

test('a request that is canceled just before its progress is stored does not come back', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    const job = client.job('job');
    const cancel = ({ compare }) => compare.length > 1 && job.cancel(request.id);
    const worker = await leader(cluster, cancel);
    const request = await job.backfill({ from: '2025-12-31T22:00:00Z', force: true });
    await cluster.advance(1_000);
    expect([worker.hours, (await job.show()).requests]).toEqual([[22], []]);
    expect(await historyOf(client)).toEqual(['12-31T22:00 1 succeeded']);
  }));

test.each([
  ['rewritten', ['01-01T01:00 1 interrupted', '01-01T01:00 2 succeeded']],
  ['deleted', []],
])('a leader whose record is %s during a run reads it again', (how, history) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    const edit = async ({ attempt }) => {
      if (attempt > 1) return;
      const record = { ...(await client.get(KEY)).json(), note: 'mine' };
      await (how === 'deleted' ? client.delete(KEY) : client.put(KEY, JSON.stringify(record)));
    };
    await leader(cluster, Date, edit);
    await hours(cluster, 1);
    expect(await historyOf(client)).toEqual(history);
    const errors = (await client.job('job').runs()).flatMap(({ error }) => error ?? []);
    expect(errors).toEqual(how === 'deleted' ? [] : ['the record was edited during the run']);
    expect((await client.election('job').history()).handOvers).toHaveLength(1);
  }),
);

test('a record that is moved back in place runs its ticks again', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    const first = await leader(cluster, Date);
    await hours(cluster, 3);
    await first.stop();
    const record = { ...(await client.get(KEY)).json(), tick: '2026-01-01T01:00:00Z' };
    await client.put(KEY, JSON.stringify(record));
    const second = await leader(cluster, Date, Date, { missed: 'all' });
    expect(second.hours).toEqual([2, 3]);
  }));

test('a record written by hand without a history starts one', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    await client.put(KEY, JSON.stringify({ tick: '2025-12-31T23:00:00Z' }));
    await leader(cluster, Date);
    expect(await client.job('job').runs()).toMatchObject([{ id: 0, result: 'succeeded' }]);
  }));

test.each([
  ['a'.repeat(998), 'a'.repeat(998)],
  ['a'.repeat(999), `${'a'.repeat(899)}…`],
  [`${'a'.repeat(898)}${'😀'.repeat(51)}`.slice(0, 1_000), `${'a'.repeat(898)}😀…`],
  [`${'a'.repeat(899)}${'😀'.repeat(51)}`, `${'a'.repeat(899)}…`],
])('an error is stored with at most 1,000 bytes and whole characters (%#)', (message, error) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const job = (await cluster.connect()).job('job');
    await leader(cluster, Date, () => Promise.reject(new Error(message)));
    await hours(cluster, 1);
    expect((await job.runs())[0].error).toBe(error);
    expect((await job.show()).lastRun.error.length).toBeLessThanOrEqual(160);
  }),
);
