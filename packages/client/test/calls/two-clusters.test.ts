import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, it } from 'vitest';
import { connectWith } from '../../src/api/connect-with.js';
import { SecondClusterCheck } from '../../src/calls/second-cluster.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings('RAFTD_CONNECT_FAILED');

let world: World;
/** Two clusters of one node each: n1 of `one`, and n2 of `other`. */
let one: FakeCluster;
let other: FakeCluster;

beforeEach(() => {
  world = new World();
  [one, other] = [new FakeCluster(world, 2), new FakeCluster(world, 2)];
  one.memberIds = ['n1'];
  other.memberIds = ['n2'];
  other.clusterId = 'other';
  other.elect(2);
});

/** Connects to both addresses, of which the client tries `first` first. */
function connect(first: 1 | 2, options = {}) {
  const addresses = [one.node(1).address, other.node(2).address];
  const dial = (asked) => (asked.address === addresses[0] ? one : other).dial(asked);
  const ports = { ...world.ports(dial), random: () => (first - 1) / 2 };
  return connectWith(ports, addresses, options);
}

const REFUSED = { code: 'WRONG_CLUSTER', message: expect.stringContaining('same --peers') };

describe.each([1, 2] as const)('two single nodes, of which node %i answers first', (first) => {
  it('fail connect()', async () => {
    const connecting = watchOutcome(connect(first));
    await world.advance(50);
    expect(errorOf(connecting)).toMatchObject(REFUSED);
    expect([...one.node(1).connections, ...other.node(2).connections]).toEqual([]);
  });

  it('fail connect() before one of them has elected itself', async () => {
    other.leader = undefined;
    const connecting = watchOutcome(connect(first));
    await world.advance(50);
    expect(errorOf(connecting)).toMatchObject(REFUSED);
  });

  it('get no request from a client that connects in the background', async () => {
    const client = await connect(first, { background: true });
    const locking = watchOutcome(client.lock('l').acquire());
    await world.advance(50);
    expect(errorOf(locking)).toMatchObject(REFUSED);
    expect([...one.received, ...other.received]).toEqual([]);
    expect(world.logged.map(({ event }) => event)).toContain('connect_failed');
  });
});

it('another cluster that answers late ends the work of the client', async () => {
  other.node(2).freeze();
  const locking = watchOutcome(connect(1).then((client) => client.lock('l').acquire()));
  await world.advance(1_000);
  expect(valueOf(locking).held).toBe(true);
  other.node(2).thaw();
  await world.advance(50);
  expect(valueOf(locking).signal.reason).toMatchObject({ cause: REFUSED });
});

it.each([
  ['is down', () => other.node(2).kill(), 20],
  ['is frozen', () => other.node(2).freeze(), 250],
  ['is of the same cluster', () => (other.clusterId = one.clusterId), 20],
  [
    'is left over from a cluster without a leader',
    () => Object.assign(other, { memberIds: undefined, leader: undefined }),
    20,
  ],
])('a further endpoint that %s causes no refusal', async (_, prepare, withinMs) => {
  prepare();
  const putting = watchOutcome(connect(1).then((client) => client.put('k', 'v')));
  await world.advance(withinMs);
  valueOf(putting);
  await world.advance(5_000);
  other.node(2).thaw();
  await world.advance(50);
  expect(one.node(1).connections).toHaveLength(1);
  expect(other.node(2).connections).toEqual([]);
});

it('no further node is asked if there are no more endpoints than members', async () => {
  one.memberIds = undefined;
  other.node(2).freeze();
  const connecting = watchOutcome(connect(1));
  await world.advance(10);
  valueOf(connecting);
  expect(other.node(2).dials).toBe(0);
});

it('the refusal names both clusters', async () => {
  const connecting = watchOutcome(connect(1));
  await world.advance(50);
  const address = other.node(2).address;
  expect(errorOf(connecting).details).toEqual({ expected: 'cluster', found: 'other', address });
});

describe('the check', () => {
  const welcome = (ids, fields = {}) => ({
    clusterId: 'own',
    nodeId: 'a',
    leader: { id: 'a' },
    members: [...ids].map((id) => ({ id, address: id })),
    ...fields,
  });

  /** Starts it after a handshake of 30 ms with the first of the seeds. */
  async function start(seeds, own) {
    const asked = new Map();
    const events = [];
    const dial = ({ address, hello, handlers }) => {
      asked.set(address, { hello, ...handlers });
      return { close: () => undefined };
    };
    const check = new SecondClusterCheck(world.ports(dial), [...seeds], 1_000, {
      onPassed: () => events.push('passed'),
      onFound: () => events.push('found'),
    });
    expect(check.isWaiting).toBe(false);
    await world.advance(130);
    check.start({ address: seeds[0], startedAtMs: 100 }, own);
    return { check, asked, events };
  }

  it.each([
    ['axy', 'ab', 'xy'],
    ['xaby', 'ab', 'y'],
    ['xab', 'ab', ''],
    ['xy', 'ab', ''],
    ['xa', 'a', 'a'],
  ])('of the endpoints %s with the members %s asks "%s"', async (seeds, members, expected) => {
    const { check, asked } = await start(seeds, welcome(members));
    expect([...asked.keys()].join('')).toBe(expected);
    expect(check.isWaiting).toBe(expected !== '');
    for (const { hello } of asked.values()) expect(hello).toEqual({ type: 'client-hello' });
  });

  it('asks nobody while its own cluster has no leader', async () => {
    const { asked } = await start('axy', welcome('ab', { leader: undefined }));
    expect(asked.size).toBe(0);
  });

  it('forgets the earlier cluster when it starts again', async () => {
    const { check, asked, events } = await start('ax', welcome('a'));
    const earlier = asked.get('x');
    const restored = welcome('a', { clusterId: 'restored' });
    check.start({ address: 'a', startedAtMs: 100 }, restored);
    for (const handlers of [earlier, asked.get('x')]) handlers.onWelcome(restored);
    expect(events).toEqual(['passed']);
  });

  it('waits for every endpoint', async () => {
    const { asked, events } = await start('axy', welcome('a'));
    asked.get('x').onClose();
    expect(events).toEqual([]);
    asked.get('y').onWelcome(welcome('a'));
    expect(events).toEqual(['passed']);
  });

  it('passes once, 200 ms later than the first handshake, and holds up no exit', async () => {
    const { events } = await start('ax', welcome('a'));
    expect(world.liveTimers.ref).toBe(0);
    await world.advance(229);
    expect(events).toEqual([]);
    await world.advance(2);
    expect(events).toEqual(['passed']);
    await world.advance(1_000);
    expect(events).toEqual(['passed']);
  });

  it('reports nothing after it was stopped', async () => {
    const { check, asked, events } = await start('axy', welcome('a'));
    check.stop();
    asked.get('x').onWelcome(welcome('a', { clusterId: 'other' }));
    expect(events).toEqual([]);
  });

  it.each([
    ['has a leader', welcome('ab'), 'found'],
    ['is one of two without a leader', welcome('ab', { leader: undefined }), 'passed'],
    ['is not the only member', welcome('b', { leader: undefined }), 'passed'],
    ['knows no member', welcome('', { leader: undefined }), 'passed'],
  ])('judges a node of another cluster that %s', async (_, found, event) => {
    const { asked, events } = await start('ax', welcome('a'));
    asked.get('x').onWelcome({ ...found, clusterId: 'other' });
    expect(events).toEqual([event]);
  });
});
