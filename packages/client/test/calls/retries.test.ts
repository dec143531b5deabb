// What a refusal, a timeout or a close does to the client's other calls, sessions and connections.

import { beforeEach, expect, it } from 'vitest';
import { coreOf } from '../../src/api/client.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world, cluster, client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], releaseTimeoutMs: 50 });
});

async function after(ms, call) {
  const outcome = watchOutcome(call);
  await world.advance(ms);
  return outcome;
}

const sessionsOf = (...types) =>
  cluster.received
    .filter(({ request }) => types.includes(request.logged?.command.type))
    .map(({ request }) => request.logged.stamp.session);

it('a redirect is followed without a back-off', async () => {
  cluster.elect(3);
  expect(valueOf(await after(8, client.put('k', 'v'))).version).toBe(1);
});

it('a linearizable read waits for a leader, and keeps the process alive meanwhile', async () => {
  cluster.leader = undefined;
  client.unref();
  const read = await after(300, client.get('k'));
  expect(cluster.received.filter(({ request }) => request.type === 'query')).toHaveLength(1);
  expect(world.scheduler.events.some(({ tag }) => tag === 'timer')).toBe(true);
  cluster.elect(1);
  await world.advance(500);
  expect(read.now.state).toBe('resolved');
});

it('an ordinary refusal does not replace the session', async () => {
  expect(errorOf(await after(5, client.put('k', '', { lease: 'none' }))).code).toBe(
    'LEASE_NOT_FOUND',
  );
  valueOf(await after(5, client.put('k', '')));
  expect(new Set(sessionsOf('put')).size).toBe(1);
});

it("another node's failure neither fails nor repeats a call at the leader", async () => {
  cluster.node(1).answerDelayMs = 50;
  const put = await after(5, client.put('k', 'v'));
  const { requests, router } = coreOf(client);
  const error = { code: 'UNAUTHENTICATED', message: 'unknown user', details: {} };
  requests.connectionFailed(router.connectionTo(cluster.node(2).address), error);
  await world.advance(100);
  expect([valueOf(put).version, cluster.commands('put').length]).toEqual([1, 1]);
});

it('a read that is aborted during its back-off is not sent again', async () => {
  const error = { code: 'OVERLOADED', message: 'busy', details: {} };
  cluster.node(1).script = () => ({ type: 'error', error });
  const stop = new AbortController();
  await after(5, client.get('k', { signal: stop.signal }));
  stop.abort();
  await world.advance(200);
  expect(cluster.received).toHaveLength(1);
});

it('a release that outlives its caller has a whole timeout after the write before it', async () => {
  const lock = valueOf(await after(5, client.lock('l').acquire()));
  cluster.leader = undefined;
  await after(5, client.put('k', 'v', { timeoutMs: 100 }));
  expect(errorOf(await after(300, lock.release())).code).toBe('OUTCOME_UNKNOWN');
  cluster.elect(1);
  await world.advance(500);
  expect(cluster.commands('release')).toHaveLength(1);
});

it("a release after an outage uses its lease's session, although the client replaces that", async () => {
  let end;
  await after(
    5,
    client.lock('l').run(() => new Promise((resolve) => (end = resolve))),
  );
  for (const node of cluster.nodes) node.kill();
  await world.advance(5);
  end();
  await world.advance(300);
  world.suspend(550_000);
  for (const node of cluster.nodes) node.down = false;
  await world.advance(2_000);
  expect(sessionsOf('release')).toEqual(sessionsOf('acquire'));
});

it('after its requests are closed, a call fails at once', async () => {
  const { requests } = coreOf(client);
  requests.close();
  const failure = errorOf(await after(5, client.put('k', 'v')));
  expect([failure.code, failure.class, cluster.received]).toEqual([
    'CLIENT_CLOSED',
    'rejected',
    [],
  ]);
});
