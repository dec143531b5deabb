import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, expect, it } from 'vitest';
import { FakeCluster } from '../harness/cluster.js';
import { TTL } from '../harness/lead.js';
import { MainThread } from '../harness/main-thread.js';
import { watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings(
  'RAFTD_JOB_FAILED',
  'RAFTD_JOB_LEADERSHIP_LOST',
  'RAFTD_JOB_OVERDUE',
  'RAFTD_KEEP_ALIVE_ENDED',
);

const HOUR = 3_600_000;

let world: World;
let cluster: FakeCluster;
let main: MainThread;

beforeEach(() => {
  world = new World();
  cluster = new FakeCluster(world);
  main = new MainThread(cluster);
  // Jobs ask the nodes for the time.
  const members = cluster.members.map((member) => ({ ...member, role: 'voter' }));
  for (const node of cluster.nodes)
    node.script = ({ type }, usual) => {
      if (type === 'member-list')
        return { type: 'members', cluster: {}, configuration: { members } };
      const reply = usual();
      return type === 'status' ? { type, status: { ...reply.status, wallMs: world.nowMs } } : reply;
    };
});

const connect = (options = {}) => main.connect({ keepAlive: undefined, ...options });
const events = () => world.logged.map(({ event }) => event);

/** Starts a job whose attempts run until `finish()`, and waits for a moment in the first one. */
async function startJob(client, options = {}, name = 'job', first = (_tick) => undefined) {
  const job = { ticks: [], finish: () => undefined, stop: new AbortController() };
  const all = { cron: '@every 1s', ttlMs: TTL, signal: job.stop.signal, ...options };
  const body = async (tick) => {
    job.ticks.push(tick);
    await first(tick);
    await new Promise((resolve) => (job.finish = resolve));
  };
  watchOutcome(client.schedule(name, all, body));
  await world.advance(1_500);
  return job;
}

async function block(ms: number) {
  main.stall();
  await world.advance(ms);
}

it.each([
  ['an hour', {}, {}, HOUR],
  ['runTimeoutMs', {}, { runTimeoutMs: 5 * TTL }, 5 * TTL],
  ['a runTimeoutMs above an hour', {}, { runTimeoutMs: 2 * HOUR }, 2 * HOUR],
  ['blockedMaxMs', { blockedMaxMs: 5 * TTL }, {}, 5 * TTL],
  ["the default of keepAlive: 'worker'", { keepAlive: 'worker' }, {}, 5_000],
])('a blocked attempt keeps its lease for %s', async (_, connecting, options, limitMs) => {
  const { ticks } = await startJob(await connect(connecting), options);
  await block(limitMs);
  expect(ticks[0].leadership.held).toBe(true);
  await world.advance(TTL);
  expect(ticks[0].leadership.held).toBe(false);
});

it('the hour counts from the start of the block', async () => {
  const { ticks } = await startJob(await connect({ blockedMaxMs: 5 * TTL }));
  await world.advance(10 * TTL);
  await block(4 * TTL);
  expect(ticks[0].leadership.state).toBe('leading');
});

it('the thread sends no renewals while the main thread does', async () => {
  await startJob(await connect());
  await world.advance(10 * TTL);
  expect(cluster.commands('lease-renew').length).toBeLessThan(46);
});

it('jobs share one thread, and a block costs none of their attempts its lease', async () => {
  const client = await connect();
  const jobs = [await startJob(client, {}, 'a'), await startJob(client, {}, 'b')];
  // The block begins before the result of this attempt is stored.
  jobs[1].finish();
  await block(3 * TTL);
  main.resume();
  await world.advance(TTL);
  expect(jobs.map(({ ticks }) => ticks[0].leadership.state)).toEqual(['leading', 'leading']);
  expect(main.threads).toEqual({ started: 1, running: 1 });
});

it('a job that only waits for its next tick loses its lease in a block', async () => {
  const client = await connect();
  const lost = [];
  const onNotice = ({ event, job }) => event === 'job_leadership_lost' && lost.push(job);
  await startJob(client, { cron: '@yearly', onNotice }, 'idle');
  await startJob(client, { onNotice });
  await block(3 * TTL);
  main.resume();
  await world.advance(100);
  expect(lost).toEqual(['idle']);
});

it('a lock is kept if the attempt took it, up to its maxHoldMs', async () => {
  const client = await connect();
  const locks = [];
  await startJob(client, {}, 'job', async () => {
    locks.push(await client.lock('inside').acquire());
    locks.push(await client.lock('limited').acquire({ maxHoldMs: TTL }));
  });
  void client.lock('outside').acquire().then(locks.push.bind(locks));
  await world.advance(100);
  await block(3 * TTL);
  expect(locks.map(({ held }) => held)).toEqual([true, false, false]);
  const { renewals } = cluster.received.at(-1).request.logged.command;
  expect(renewals.map(({ lease }) => lease)).not.toContain(locks[1].lease);
});

it('the locks of one call are kept, until one of them is evicted', async () => {
  const client = await connect();
  let locks;
  await startJob(client, {}, 'job', async () => (locks = await client.locks([...'abc']).acquire()));
  await world.advance(100);
  await block(3 * TTL);
  expect(locks.held).toBe(true);
  cluster.state.evict('b');
  await world.advance(TTL);
  expect(locks.get('b').held).toBe(false);
});

it.each([
  [5 * TTL, true],
  [TTL, false],
])('the locks of one call are kept up to their maxHoldMs of %i', async (maxHoldMs, isKept) => {
  const client = await connect();
  let locks;
  const take = async () => (locks = await client.locks([...'abc']).acquire({ maxHoldMs }));
  await startJob(client, {}, 'job', take);
  await block(3 * TTL);
  const { renewals } = cluster.received.at(-1).request.logged.command;
  expect([...locks].map((lock) => renewals.some(({ lease }) => lease === lock.lease))).toEqual(
    Array(3).fill(isKept),
  );
});

it('an attempt that is evicted during a block is not kept', async () => {
  const { ticks } = await startJob(await connect());
  await block(TTL);
  cluster.state.evict('job');
  await world.advance(TTL);
  expect(ticks[0].leadership.held).toBe(false);
});

it('only a worker that leads a job has a thread', async () => {
  const other = await startJob(await cluster.connect());
  const client = await connect();
  watchOutcome(client.election('other').campaign());
  const own = await startJob(client);
  expect(main.threads).toEqual({ started: 0, running: 0 });
  for (const [job, running] of [
    [other, 1],
    [own, 0],
  ]) {
    job.stop.abort();
    job.finish();
    await world.advance(3_000);
    expect(main.threads).toEqual({ started: 1, running });
  }
});

it.each([
  ["keepAlive: 'main'", { keepAlive: 'main' }, {}],
  ['graceMs', {}, { graceMs: 2_000 }],
])('a job with %s has no thread', async (_, connecting, options) => {
  const { ticks } = await startJob(await connect(connecting), options);
  await block(TTL);
  expect([ticks[0].leadership.held, main.threads.started]).toEqual([false, 0]);
});

it('a job runs if the thread cannot start, which is tried once', async () => {
  main.threadStart = 'fails';
  const job = await startJob(await connect());
  job.finish();
  await world.advance(1_500);
  expect([job.ticks.length, main.threads.started]).toEqual([2, 1]);
  expect(events()).not.toContain('keep_alive_ended');
});

it('the first attempt waits for the thread, but not for ever', async () => {
  main.threadStart = 'hangs';
  const { ticks } = await startJob(await connect());
  expect(ticks).toHaveLength(0);
  expect(events()).not.toContain('keep_alive_unavailable');
  await world.advance(5_000);
  expect(ticks).toHaveLength(1);
  expect(events()).toContain('keep_alive_unavailable');
});

it('the next attempt replaces a thread that has died', async () => {
  const job = await startJob(await connect());
  main.crashKeeper?.();
  await world.advance(2 * TTL);
  job.finish();
  await world.advance(1_500);
  await block(3 * TTL);
  expect(job.ticks.map(({ leadership }) => leadership.held)).toEqual([true, true]);
  expect(events()).toContain('keep_alive_ended');
});
