import { beforeEach, expect, it } from 'vitest';
import { FakeCluster } from '../harness/cluster.js';
import { lead } from '../harness/lead.js';
import { watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;

beforeEach(() => {
  world = new World();
});

it('a status reply adds the members that have joined since the handshake', async () => {
  const cluster = new FakeCluster(world);
  cluster.memberIds = [cluster.node(1).id];
  const client = await cluster.connect({ to: [1] });
  expect(client.members.known).toHaveLength(1);
  cluster.memberIds = undefined;
  watchOutcome(client.status());
  await world.advance(100);
  expect(client.members.known).toEqual(cluster.members);
});

it('a client with a short lease dials often during an outage', async () => {
  const cluster = new FakeCluster(world, 1);
  await lead(world, await cluster.connect(), { ttlMs: 500 });
  const node = cluster.node(1);
  node.kill();
  const { dials } = node;
  await world.advance(280);
  expect(node.dials - dials).toBeGreaterThanOrEqual(10);
});
