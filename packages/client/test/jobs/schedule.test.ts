import { once } from 'node:events';
import type { Tick } from '../../src/index.js';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { secondOf, stateOf, worker } from './worker.js';

test('each tick runs once and on time, with skewed clocks, lost replies and a Raft failover', () =>
  withTestCluster({}, async (cluster) => {
    const runs: number[][] = [];
    const job = (tick) => runs.push([secondOf(tick), Math.floor(cluster.nowMs / 5_000) * 5]);
    const workers = [];
    for (const days of [400, -400, 0]) {
      workers.push(await worker(cluster, job, { missed: 'all' }));
      cluster.stepClock(workers.at(-1).client, days * 86_400_000);
      cluster.loseReplies(workers.at(-1).client, 0.3);
      await cluster.advance(1_000);
    }
    for (const [at, { stop }] of workers.entries()) {
      await cluster.until(() => runs.length === 2 * at + 2);
      if (at === 0) cluster.stop(await cluster.leader());
      await stop();
    }
    expect(runs).toEqual([5, 10, 15, 20, 25, 30].map((second) => [second, second]));
  }));

test.each(['freeze', 'kill', 'stop'])(
  'the next leader retries a tick that a %s interrupted',
  (how) =>
    withTestCluster({}, async (cluster) => {
      const ticks: Tick[] = [];
      const first = await worker(cluster, async (tick) => {
        ticks.push(tick);
        await once(tick.signal, 'abort');
        if (how === 'stop') tick.signal.throwIfAborted();
      });
      await cluster.until(() => ticks.length === 1);
      const { client } = await worker(cluster, (tick) => ticks.push(tick), { missed: 'skip' });
      if (how === 'stop') await first.stop();
      else cluster[how === 'kill' ? 'stop' : how](first.client);
      await cluster.until(() => ticks.length === 3);
      if (how === 'freeze') cluster.thaw(first.client);
      await cluster.advance(1_000);
      expect(ticks.map(({ idempotencyKey, attempt }) => [idempotencyKey, attempt])).toEqual([
        ['job@2026-01-01T00:00:05.000Z', 1],
        ['job@2026-01-01T00:00:05.000Z', 2],
        ['job@2026-01-01T00:00:10.000Z', 1],
      ]);
      expect(ticks[1].token).toBeGreaterThan(ticks[0].token);
      expect(await stateOf(client)).toMatchObject({
        attempt: 0,
        completed: 2,
        duplicateAttempts: 1,
      });
      expect(client.metrics().duplicateJobAttempts).toBe(1);
    }),
);

test.each([
  ['skip', [5, 25]],
  ['latest', [5, 20, 25]],
  ['all', [5, 10, 15, 20, 25]],
])('after an outage, missed: %s runs the ticks %j', (missed, expected) =>
  withTestCluster({}, async (cluster) => {
    const seconds: number[] = [];
    const start = () =>
      worker(cluster, (tick) => seconds.push(secondOf(tick)), { missed, lateMs: 1_000 });
    const first = await start();
    await cluster.until(() => seconds.length === 1);
    await first.stop();
    await cluster.advance(17_000);
    await start();
    await cluster.until(() => seconds.includes(25));
    expect(seconds).toEqual(expected);
  }),
);

test('a backfill across the end of daylight-saving time bills each day once', () =>
  withTestCluster({}, async (cluster) => {
    await (await cluster.connect()).put('schedule/job', '{"tick":"2025-10-25T00:00:00Z"}');
    const times: string[] = [];
    const options = { cron: '30 2 25-27 10 *', timezone: 'Europe/Berlin', missed: 'all' };
    await worker(
      cluster,
      (tick) => times.push(tick.scheduledAt.toISOString().slice(8, 16)),
      options,
    );
    await cluster.advance(5_000);
    expect(times).toEqual(['25T00:30', '26T00:30', '27T01:30']);
  }));

test('a job that throws is reported and retried, and then the schedule moves on', () =>
  withTestCluster({}, async (cluster) => {
    const errors: string[] = [];
    const onError = (error, tick) =>
      errors.push(`${secondOf(tick)}/${tick.attempt} ${error.message}`);
    const job = () => Promise.reject(new Error('declined'));
    const { client } = await worker(cluster, job, { retries: 1, onError });
    await cluster.until(() => errors.length === 3);
    expect(errors).toEqual(['5/1 declined', '5/2 declined', '10/1 declined']);
    expect(await stateOf(client)).toMatchObject({ completed: 0, failed: 1 });
  }));

test('bad options are refused by name before any campaign', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const crons = [undefined, '', '61 * * * *', '0 0 30 2 *', '12:30'].map((cron) => ({ cron }));
    const others = [{ timezone: 'Mars/Base' }, { tz: 'UTC' }, { missed: 'some' }, { retries: -1 }];
    const limits = [{ runTimeoutMs: 0 }, { runTimeout: 5 }, { maxCrashes: 0 }, { onNotice: 1 }];
    for (const bad of [...crons, ...others, ...limits]) {
      const running = client.schedule('job', { cron: '@daily', ...bad }, () => undefined);
      await expect(running).rejects.toMatchObject({ details: { field: Object.keys(bad)[0] } });
    }
    expect(await client.election('job').show()).toBeUndefined();
  }));

test('a worker that reaches only a node with a wrong clock runs no tick early', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const leader = await cluster.leader();
    const wrong = cluster.nodes.find((id) => id !== leader);
    const status = client.status.bind(client);
    const skew = (node) => (node.id === wrong ? { ...node, wallMs: node.wallMs + 30e8 } : node);
    client.status = async (options) => ({ nodes: (await status(options)).nodes.map(skew) });
    const ticks = [];
    const options = { cron: '0 3 * * *', ttlMs: 30_000, onNotice: () => undefined };
    void client.schedule('j', options, (tick) => ticks.push(tick));
    await cluster.advance(59_000);
    cluster.partition([client, wrong]);
    await cluster.advance(9_000);
    cluster.heal();
    await cluster.advance(20_000);
    expect(ticks).toHaveLength(0);
    expect((await client.get('schedule/j')).json().tick).toMatch(/^2026-01-01T00:00/);
  }));

const coded = (code: string, more = {}) => Object.assign(new Error(code), { code }, more);

test('a busy fence is reported, and the tick is tried again without using up retries', () =>
  withTestCluster({}, async (cluster) => {
    const keys: string[] = [];
    const errors: string[] = [];
    const job = (tick) => {
      if (keys.push(tick.idempotencyKey) <= 3)
        throw new Error('wrapped', { cause: coded('FENCE_BUSY') });
    };
    const onError = (error) => errors.push(error.cause.code);
    const { client } = await worker(cluster, job, { cron: '5 0 * * * *', onError });
    await cluster.advance(30_000);
    expect(keys).toEqual(Array(4).fill('job@2026-01-01T00:00:05.000Z'));
    expect(errors).toEqual(Array(3).fill('FENCE_BUSY'));
    expect(await stateOf(client)).toMatchObject({ attempt: 0, completed: 1, failed: 0 });
  }));

test('a run that is fenced before its worker notices the loss is repeated and does not fail', () =>
  withTestCluster({}, async (cluster) => {
    const operator = await cluster.connect();
    const attempts: number[] = [];
    const errors: unknown[] = [];
    const job = async (tick) => {
      if (attempts.push(tick.attempt) > 1) return;
      cluster.partition([first.client]);
      await operator.election('job').evict({ expectToken: tick.token, now: true });
      expect(tick.leadership.held).toBe(true);
      throw coded('FENCED');
    };
    const options = { cron: '5 0 * * * *', onError: (error) => errors.push(error) };
    const first = await worker(cluster, job, options);
    await cluster.advance(6_000);
    cluster.heal();
    await cluster.advance(10_000);
    expect({ attempts, errors }).toEqual({ attempts: [1, 2], errors: [] });
    expect(await stateOf(operator)).toMatchObject({ completed: 1, failed: 0 });
  }));

test('a token from another cluster in the store is an ordinary failure', () =>
  withTestCluster({}, async (cluster) => {
    const errors: unknown[] = [];
    const error = coded('FENCED', { foreignToken: true });
    const options = { cron: '5 0 * * * *', onError: (it) => errors.push(it) };
    const { client } = await worker(cluster, () => Promise.reject(error), options);
    await cluster.advance(10_000);
    expect(errors).toEqual([error]);
    expect(await stateOf(client)).toMatchObject({ attempt: 0, completed: 0, failed: 1 });
  }));

test('a retry of a date with many ticks suggests those that were skipped', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const { client } = await worker(cluster, Date, { cron: '0 * * * *' });
    for (const hour of ['01', '02', '07']) await cluster.jumpTo(`2026-01-01T${hour}:00:00Z`);
    const job = client.job('job');
    const { message } = await job.retry({ tick: '2026-01-01' }).catch((error) => error);
    expect(message).toMatch(/the skipped tick \S+T03:00\S+ or \S+T06:00\S+$/);
    expect((await job.retry({ tick: message.split(' ').at(-1) })).ticksMs).toHaveLength(1);
  }));

test('in virtual time, a failure is reported without a wait for a signal', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const delaysMs = [];
    const onError = ({ cause }) => delaysMs.push(cluster.nowMs - cause);
    await worker(
      cluster,
      () => Promise.reject(Object.assign(new Error(), { cause: cluster.nowMs, signal: 'SIGTERM' })),
      {
        onError,
      },
    );
    await cluster.until(() => delaysMs.length > 0);
    expect(delaysMs).toEqual([0]);
  }));
