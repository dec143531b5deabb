import { Scheduler } from '@raftd/testing/internal';
import { expect, test } from 'vitest';
import { stamp } from './test-client.js';
import { TestCluster } from './test-cluster.js';

const IDS = ['n1', 'n2', 'n3'];

/** Sends a put as soon as a leader is elected, and returns the level at which it is accepted. */
function firstServedLevel(time: Scheduler, cluster: TestCluster, ids = IDS): number {
  const elected = () =>
    ids.map((id) => cluster.node(id)).find(({ server }) => server.status().role === 'leader');
  time.until('a leader is elected', () => elected() !== undefined);
  const { machine } = elected();
  const levels = [];
  const unavailable = machine.unavailable.bind(machine);
  machine.unavailable = (command) => {
    levels.push(machine.featureLevel);
    return unavailable(command);
  };
  const client = cluster.client(elected());
  const put = client.put('key', stamp(1));
  time.until('the put is answered', () => client.replyTo(put) !== undefined);
  expect(client.replyTo(put)).toMatchObject({ result: { type: 'put' } });
  return levels[0];
}

test('a cluster that loses a founder before its first election serves at level 9', () => {
  const time = new Scheduler(1_000);
  const cluster = new TestCluster(time, 3);
  for (const id of IDS) cluster.startNode(id);
  cluster.introduceAll();
  time.until('the cluster has formed', () => IDS.every((id) => cluster.node(id).disk.identity));
  expect(IDS.flatMap((id) => cluster.node(id).disk.entries)).toEqual([]);
  cluster.kill('n3');
  for (const id of ['n1', 'n2']) cluster.restart(id);
  cluster.introduceAll();
  expect(firstServedLevel(time, cluster, ['n1', 'n2'])).toBe(9);
});

test.each([
  [[10, 10, 10], 10],
  [[10, 9, 10], 9],
])('founders with the levels %j first serve at %i', (levels, expected) => {
  const time = new Scheduler(1_000);
  const cluster = new TestCluster(time, 3);
  for (const [at, id] of IDS.entries()) cluster.startNode(id, { featureLevel: levels[at] });
  cluster.introduceAll();
  expect(firstServedLevel(time, cluster)).toBe(expected);
});

test.each([1, 8])('without a member, data of level %i rises to 9 and no further', (level) => {
  const time = new Scheduler(1_000);
  const cluster = new TestCluster(time, 3);
  for (const id of IDS) cluster.startNode(id, { featureLevel: level, firstLevel: level });
  cluster.introduceAll();
  expect(cluster.awaitLeader().machine.featureLevel).toBe(level);
  for (const id of IDS) cluster.kill(id);
  for (const id of ['n1', 'n2']) cluster.restart(id, { featureLevel: 10 });
  cluster.introduceAll();
  expect(firstServedLevel(time, cluster, ['n1', 'n2'])).toBe(9);
  time.advance(5_000);
  expect(cluster.node('n1').machine.featureLevel).toBe(9);

  cluster.restart('n3', { featureLevel: 10 });
  cluster.introduceAll();
  time.advance(1_000);
  expect(IDS.map((id) => cluster.node(id).machine.featureLevel)).toEqual([10, 10, 10]);
});
