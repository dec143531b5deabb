import type { ErrorBody } from '@raftd/protocol';
import { beforeEach, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead, TTL } from '../harness/lead.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

const FULL: ErrorBody = { code: 'TOO_MANY_WATCHES', message: 'full', details: { limit: 1 } };

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
});

/** Rejects new watches, as a node at its watch limit does. */
function refuseWatches(): void {
  for (const node of cluster.nodes) {
    node.script = (request, usual) =>
      request.type === 'watch' ? { type: 'error', error: FULL } : usual();
  }
}

/** Counts watch requests, and the queries with which the client polls when a watch is refused. */
function asked(): number {
  return cluster.received.filter(({ request }) => {
    return request.type === 'watch' || request.type === 'query';
  }).length;
}

it('a candidate without a watch polls with backoff, reports its position once and wins', async () => {
  const other = await cluster.connect({ to: [1] });
  const first = await lead(world, other);
  await world.advance(100);
  refuseWatches();
  const places: number[] = [];
  const onQueued = (place: number): void => void places.push(place);
  const options = { candidate: 'b', ttlMs: TTL, onQueued };
  const waiting = watchOutcome(client.election('e').campaign(options));
  const before = asked();
  await world.advance(1_000);
  expect(asked() - before).toBeLessThan(25);
  await world.advance(60_000);
  expect(asked() - before).toBeLessThan(70);
  expect(places).toEqual([1]);
  watchOutcome(first.resign());
  await world.advance(TTL / 3);
  expect(valueOf(waiting).held).toBe(true);
});

it('a leader without a watch retries with backoff until there is capacity', async () => {
  refuseWatches();
  const leadership = await lead(world, client);
  await world.advance(1_000);
  expect(asked()).toBeLessThan(20);
  for (const node of cluster.nodes) node.script = undefined;
  await world.advance(10_000);
  cluster.state.evict('e');
  cluster.publish();
  await world.advance(5);
  expect(leadership.signal.reason).toMatchObject({ reason: 'revoked' });
});
