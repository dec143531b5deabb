import { once } from 'node:events';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { FakeCluster } from '../harness/cluster.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings('RAFTD_JOB_CLUSTER_UNREACHABLE', 'RAFTD_LOCK_ORDER', 'RAFTD_WAITS_FOR_ITSELF');

let world: World;
let cluster: FakeCluster;
let client: Client;
let second: Client;

beforeEach(async () => {
  world = new World();
  world.process = {};
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1] });
  second = await cluster.connect({ to: [1] });
});

const sleep = (ms: number) => new Promise<void>((resolve) => world.after(ms, resolve));
const untilStopped = async ({ signal }) => void (await once(signal, 'abort'));
const warnings = () => world.logged.filter(({ event }) => event === 'waits_for_itself').length;

async function warningsAfter(...calls: Promise<unknown>[]): Promise<number> {
  for (const call of calls) watchOutcome(call);
  await world.advance(5_000);
  return warnings();
}

function connectElsewhere(): Promise<Client> {
  const other = new FakeCluster(world);
  other.clusterId = 'another';
  return other.connect({ to: [1] });
}

describe('a call inside a body', () => {
  const lock = (name = 'x') => client.lock(name);
  const permit = (permits: number) => client.semaphore('x', { permits });

  it.each([
    ['a lock', () => lock().run(() => lock().run(() => {}))],
    ['acquire()', () => lock().run(() => lock().acquire())],
    ['a second client', () => lock().run(() => second.lock('x').acquire())],
    ['an outer body', () => lock().run(() => lock('y').run(() => lock().acquire()))],
    ['a read lock', () => lock().run({ shared: true }, () => lock().acquire())],
    ['the last permit', () => permit(1).run(() => permit(1).acquire())],
    ['a leadership', () => client.election('x').run(() => lock().run(() => {}))],
    ['a campaign', () => lock().run(() => client.election('x').campaign())],
  ])('warns: %s', async (_, start) => {
    expect(await warningsAfter(start())).toBe(1);
  });

  it.each([
    ['another name', () => lock().run(() => lock('y').run(() => sleep(2_000)))],
    ['a free permit', () => permit(2).run(() => permit(2).run(() => sleep(2_000)))],
    ['an attempt', () => lock().run(() => Promise.allSettled([lock().acquire({ waitMs: 0 })]))],
    ['a follow-up', () => lock().run(() => void lock().run(() => sleep(2_000)))],
    ['independent tasks', () => Promise.all([1, 2].map(() => lock().run(() => sleep(2_000))))],
  ])('does not warn: %s', async (_, start) => {
    const running = watchOutcome(start());
    expect(await warningsAfter()).toBe(0);
    valueOf(running);
  });

  it('does not warn once the body has ended', async () => {
    const later = lock().run(() => void sleep(100).then(() => lock().acquire()));
    expect(await warningsAfter(later, second.lock('x').acquire())).toBe(0);
    expect(cluster.state.election('x')?.queue).toHaveLength(1);
  });

  it('does not warn about the same name in another cluster', async () => {
    const elsewhere = (await connectElsewhere()).lock('x');
    const nested = lock().run(() => elsewhere.acquire());
    expect(await warningsAfter(elsewhere.acquire(), nested)).toBe(0);
  });
});

describe.each([
  ['schedule', (c, options) => c.schedule('x', { cron: '@daily', ...options }, () => {})],
  ['an election', (c, options) => c.election('x').run({ ...options }, untilStopped)],
  ['shards', (c, options) => c.shards('x', { count: 1, ...options }, () => {})],
  ['named shards', (c, options) => c.shards('x', { count: 1, id: 'a', ...options }, () => {})],
  [
    'a group',
    (c, options) => c.group('x').run({ id: 'a', ...options }, (_, signal) => once(signal, 'abort')),
  ],
])('a second call of %s', (_, start) => {
  it('warns once', async () => {
    expect(await warningsAfter(start(client), start(second))).toBe(1);
  });

  it('warns through a client that has not connected yet', async () => {
    cluster.node(1).kill();
    const late = await cluster.connect({ to: [1], background: true });
    expect(await warningsAfter(start(client), start(late))).toBe(1);
  });

  it('does not warn after the first was told to stop', async () => {
    const stop = new AbortController();
    await warningsAfter(start(client, { signal: stop.signal }));
    stop.abort();
    await warningsAfter(start(client));
    expect(await warningsAfter(client.shutdown(), start(second))).toBe(0);
  });

  it('does not warn in another cluster or process', async () => {
    const elsewhere = await connectElsewhere();
    world.process = undefined;
    const apart = await cluster.connect({ to: [1] });
    expect(await warningsAfter(start(client), start(elsewhere), start(apart))).toBe(0);
  });
});

it('does not warn about workers with different names, except those of a job', async () => {
  const both = (start) => warningsAfter(start('a'), start('b'));
  await both((candidate) => client.election('e').run({ candidate }, untilStopped));
  await both(() => client.group('g').run({}, untilStopped));
  expect(await both((id) => client.shards('s', { count: 2, id }, () => {}))).toBe(0);
  const schedule = (candidate) =>
    (candidate === 'a' ? client : second).schedule('j', { cron: '@daily', candidate }, () => {});
  expect(await both(schedule)).toBe(1);
});

it('forgets a call that has ended', async () => {
  await warningsAfter(client.election('x').run(() => {}));
  await warningsAfter(client.schedule('x', { cron: 'invalid' }, () => {}));
  expect(Reflect.get(world.process, Symbol.for('raftd.loops')).size).toBe(0);
});

describe('locks in opposite orders', () => {
  const nested = (outer: string, inner: string, options = {}, by = client) =>
    by.lock(outer).run(() => by.lock(inner).run(options, () => {}));
  async function warningsOf(...calls: (() => Promise<unknown>)[]) {
    for (const call of calls) await warningsAfter(call());
    return world.logged.filter(({ event }) => event === 'lock_order').length;
  }

  it.each([
    ['two locks', 1, () => nested('b', 'a')],
    ['another client', 1, () => nested('b', 'a', {}, second)],
    ['a cycle of three', 1, () => nested('b', 'c').then(() => nested('c', 'a'))],
    ['one call for both', 0, () => client.locks(['b', 'a']).run(() => {})],
    ['the same order', 0, () => nested('a', 'b')],
    ['a single try', 0, () => nested('b', 'a', { waitMs: 0 })],
    ['another cluster', 0, async () => nested('b', 'a', {}, elsewhere)],
  ])('%s: %i warnings', async (_, count, later) => {
    elsewhere = await connectElsewhere();
    expect(await warningsOf(() => nested('a', 'b'), later)).toBe(count);
  });
  let elsewhere: Client;

  it('warns if nested calls contradict the order of locks()', async () => {
    const both = () => client.locks(['b', 'a']).run(() => {});
    expect(await warningsOf(both, () => nested('b', 'a'))).toBe(1);
  });
});
