import { expect, it } from 'vitest';
import { FakeCluster } from '../harness/cluster.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

async function start() {
  const world = new World();
  const cluster = new FakeCluster(world, 3);
  const [client, other] = [await cluster.connect({ to: [1] }), await cluster.connect({ to: [1] })];
  const finish = async (promise, ms = 1_000) => {
    const done = watchOutcome(promise);
    await world.advance(ms);
    return valueOf(done);
  };
  /** Runs `work`, and returns the commands and queries that it sent. */
  const sentBy = async (work) => {
    const from = cluster.received.length;
    await finish(work());
    const requests = cluster.received.slice(from).map(({ request }) => request);
    return requests.flatMap((it) => it.logged?.command.type ?? it.query?.type ?? []);
  };
  const answer = (type, reply) => {
    cluster.node(1).script = (request, usual) =>
      request.logged?.command.type === type ? reply(usual) : usual();
  };
  return { world, cluster, client, other, finish, sentBy, answer };
}

const namesOf = (count) => Array.from({ length: count }, (_, at) => `l${1000 + at}`);
const error = (code) => ({ type: 'error', error: { code, message: code, details: {} } });

it.each([2, 100])('%i free locks need one lease and two commands', async (count) => {
  const { cluster, client, sentBy } = await start();
  const locks = client.locks(namesOf(count));
  const run = () => locks.run(() => expect(cluster.state.leases.size).toBe(1));
  expect(await sentBy(run)).toEqual(['acquire-all', 'release']);
  const acquire = async () => (await locks.acquire()).release();
  expect(await sentBy(acquire)).toEqual(['acquire-all', 'release']);
  expect(cluster.state.leases.size).toBe(0);
  const ends = cluster.state.history.flatMap(({ events }) => events.map(({ reason }) => reason));
  expect(ends.filter(Boolean)).toEqual(Array(2 * count).fill('user'));
});

it('a guard confirms all of them with one query, which notices an eviction', async () => {
  const { cluster, client, other, finish, sentBy } = await start();
  const locks = await finish(client.locks([...'abc']).acquire());
  const confirm = () =>
    Promise.all([...locks].map((lock) => lock[Symbol.for('raftd.standing')].successor()));
  expect(await sentBy(confirm)).toEqual(['lease-show']);
  cluster.state.silently(() => cluster.state.evict('b', { now: true }));
  const { token } = await finish(other.lock('b').acquire(), 100);
  expect((await finish(confirm())).map((it) => it?.token)).toEqual([undefined, token, undefined]);
});

it('the first command queues at a busy lock, ahead of a later call', async () => {
  const { cluster, client, other, finish } = await start();
  const busy = await finish(other.lock('b').acquire());
  const served = [];
  const calls = [
    client.locks([...'abc']).run(() => served.push('set')),
    client.lock('b').run(() => served.push('single')),
  ];
  await finish(Promise.resolve());
  expect(cluster.state.election('b').queue).toHaveLength(2);
  expect(cluster.state.election('c')).toBeUndefined();
  await finish(Promise.all([busy.release(), ...calls]));
  expect(served).toEqual(['set', 'single']);
  expect(cluster.state.leases.size).toBe(0);
});

it('one lock is released alone, and the others stay taken until the body ends', async () => {
  const { world, cluster, client, finish } = await start();
  let end;
  const body = (locks) => new Promise((resolve) => ((end = resolve), locks.get('a').release()));
  const running = client.locks([...'abc']).run({ ttlMs: 3_000 }, body);
  const holders = () => [...'abc'].map((name) => cluster.state.election(name).holders.length);
  await world.advance(10_000);
  cluster.state.expire();
  expect(holders()).toEqual([0, 1, 1]);
  end();
  await finish(running.catch(() => undefined));
  expect([holders(), cluster.state.leases.size]).toEqual([[0, 0, 0], 0]);
});

it('below feature level 10, locks are taken one by one for a while', async () => {
  const { world, cluster, client, sentBy, answer } = await start();
  const run = () => client.locks([...'ab']).run(() => undefined);
  const oneByOne = ['acquire', 'acquire', 'release', 'release'];
  answer('acquire-all', () => error('FEATURE_UNAVAILABLE'));
  expect(await sentBy(run)).toEqual(['acquire-all', ...oneByOne]);
  cluster.node(1).script = (_, usual) => usual();
  expect(await sentBy(run)).toEqual(oneByOne);
  await world.advance(30_000);
  expect(await sentBy(run)).toEqual(['acquire-all', 'release']);
});

it('a dropped reply leaves nothing behind, and the call goes on', async () => {
  const { cluster, client, finish, answer } = await start();
  answer('acquire-all', (usual) => (usual(), error('REPLY_DROPPED')));
  expect(await finish(client.locks([...'ab']).run(({ held }) => held))).toBe(true);
  expect(cluster.state.leases.size).toBe(0);
});

it.each(['signal', 'waitSignal'])('%s leaves nothing, whenever it aborts', async (option) => {
  for (let microtasks = 0; microtasks < 30; microtasks += 1) {
    const { cluster, client, other, finish } = await start();
    await finish(other.lock('c').acquire());
    const stop = new AbortController();
    const abortSoon = (left) => (left ? queueMicrotask(() => abortSoon(left - 1)) : stop.abort());
    // Both replies arrive in one frame.
    void client.lock('clock').run(() => abortSoon(microtasks));
    const waiting = client.locks([...'abc']).acquire({ [option]: stop.signal });
    expect(await finish(waiting.catch((reason) => reason))).toBe(stop.signal.reason);
    expect(cluster.state.leases.size).toBe(1);
  }
});
