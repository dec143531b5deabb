import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, it } from 'vitest';
import { connectWith } from '../../src/api/connect-with.js';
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
