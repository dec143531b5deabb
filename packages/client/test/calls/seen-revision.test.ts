import { beforeEach, expect, it } from 'vitest';
import { SeenRevision } from '../../src/calls/seen-revision.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world;
let cluster;
let client;
let seen;

async function outcomeOf(call) {
  const outcome = watchOutcome(call);
  await world.advance(20);
  return outcome;
}

function answerWith(revision) {
  cluster.node(1).script = (_, usual) => {
    const reply = usual();
    return { ...reply, result: { ...reply.result, revision } };
  };
}

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world, 1);
  client = await cluster.connect();
  await outcomeOf(client.put('a', ''));
  seen = valueOf(await outcomeOf(client.put('b', ''))).revision;
});

it.each([
  ['a write', () => client.put('a', '')],
  ['a read', () => client.rangeAll({ prefix: '' })],
])('%s at a revision below an earlier one closes the client', async (_, call) => {
  answerWith(seen - 1);
  expect(errorOf(await outcomeOf(call()))).toMatchObject({
    code: 'WRONG_CLUSTER',
    details: { seen, revision: seen - 1 },
  });
  cluster.node(1).script = undefined;
  expect(errorOf(await outcomeOf(client.get('a'))).code).toBe('WRONG_CLUSTER');
});

it('a read at the same revision succeeds', async () => {
  expect(valueOf(await outcomeOf(client.rangeAll({ prefix: '' }))).revision).toBe(seen);
});

it('a stale read may be older', async () => {
  answerWith(seen - 1);
  const reading = client.rangeAll({ prefix: '' }, { consistency: 'stale' });
  expect(valueOf(await outcomeOf(reading)).revision).toBe(seen - 1);
});

it.each([
  ['a later page', 'range-next', 'range'],
  ["a result of etcd's API", 'etcd-read', 'etcd-result'],
])('%s may be older', (_, asked, type) => {
  const call = { seenRevision: 5, body: { type: 'query', query: { type: asked } } };
  expect(new SeenRevision().check(call, { type, revision: 4 })).toBeUndefined();
});

it('a call may be older than the answer to a later one, which still counts', async () => {
  cluster.node(1).answerDelayMs = 50;
  const reading = await outcomeOf(client.rangeAll({ prefix: '' }));
  cluster.node(1).answerDelayMs = 0;
  valueOf(await outcomeOf(client.put('c', '')));
  await world.advance(50);
  expect(valueOf(reading).revision).toBe(seen);
  answerWith(seen);
  expect(errorOf(await outcomeOf(client.rangeAll({ prefix: '' }))).code).toBe('WRONG_CLUSTER');
});
