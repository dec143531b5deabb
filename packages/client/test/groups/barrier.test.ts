import { beforeEach, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1] });
});

const enter = (party: Client) => watchOutcome(party.barrier('b', { parties: 2 }).enter());

/** Disconnects the client and compacts the history, so that its watch cannot resume. */
async function cutOff(): Promise<void> {
  cluster.state.compactedBelow = 1_000;
  cluster.node(1).dropConnections();
  await world.advance(1_000);
}

it('a party that missed barrier events fails instead of waiting forever', async () => {
  const entering = enter(client);
  await world.advance(100);
  expect([entering.now.state, cluster.state.keys.size]).toEqual(['pending', 1]);
  await cutOff();
  expect(errorOf(entering)).toMatchObject({ code: 'OUTCOME_UNKNOWN', class: 'indeterminate' });
  // The failed party also leaves the barrier.
  await world.advance(1_000);
  expect(cluster.state.leases.size).toBe(0);
});

it('a party that reconnects enters if all others are present', async () => {
  const entering = enter(client);
  await world.advance(100);
  const [own] = cluster.state.keys.values();
  cluster.state.silently(() => cluster.state.put('b/other', own.lease));
  await world.advance(1_000);
  expect(entering.now.state).toBe('pending');
  await cutOff();
  valueOf(entering);
});
