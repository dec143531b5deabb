import { expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

interface Held {
  readonly held: boolean;
  readonly signal: AbortSignal;
}

const ttlMs = 10_000;

/** Every kind of handle that a client can acquire. */
const ASKED: Readonly<Record<string, (client: Client) => Promise<Held>>> = {
  'a lease': (client) => client.lease({ ttlMs }),
  'a lease with a health check': (client) => client.lease({ ttlMs, health: () => true }),
  'a leadership': (client) => client.election('e').campaign({ candidate: 'a', ttlMs }),
  'a lock': (client) => client.lock('l').acquire({ ttlMs }),
  'a permit': (client) => client.semaphore('s', { permits: 1 }).acquire({ ttlMs }),
  'a membership': (client) => client.group('g').join({ ttlMs }),
};

it.each(Object.entries(ASKED))(
  '%s requested before close() is not held after it',
  async (_, ask) => {
    const ends = new Set<string>();
    // Each request takes 2 ms, so these delays call `close()` during each request and between
    // requests.
    for (let afterMs = 0; afterMs <= 12; afterMs += 0.5) {
      const world = new World();
      const cluster = new FakeCluster(world);
      const client = await cluster.connect({ to: [1] });
      const asking = watchOutcome(ask(client));
      await world.advance(afterMs);
      const closing = watchOutcome(client.close());
      await world.advance(100);
      valueOf(closing);
      ends.add(asking.now.state);
      if (asking.now.state === 'resolved') {
        const { held, signal } = valueOf(asking);
        expect([held, signal.aborted]).toEqual([false, true]);
      } else {
        expect(errorOf(asking).code).toBe('CLIENT_CLOSED');
        // The lease is revoked, not left to expire.
        expect(cluster.state.leases.size).toBe(0);
      }
      expect(world.liveTimers.ref).toBe(0);
    }
    expect([...ends]).toEqual(['rejected', 'resolved']);
  },
);

it.each(Object.entries(ASKED))('%s granted as close() is called is not held', async (_, ask) => {
  const world = new World();
  const client = await new FakeCluster(world).connect({ to: [1] });
  const closing = ask(client).then((got) => {
    const closed = client.close();
    expect([got.held, got.signal.aborted]).toEqual([false, true]);
    return closed;
  });
  const outcome = watchOutcome(closing);
  await world.advance(100);
  valueOf(outcome);
  expect(world.liveTimers.ref).toBe(0);
});

it('calls around close() succeed or reject with CLIENT_CLOSED, though their session ends', async () => {
  const ends = new Set<string>();
  for (let afterMs = 0; afterMs <= 6; afterMs += 0.5) {
    const world = new World();
    const cluster = new FakeCluster(world);
    const client = await cluster.connect({ to: [1] });
    const call = () => {
      const calls = [client.put('k', 'v'), client.get('k'), client.grantLease({ ttlMs })];
      return calls.map((one) => watchOutcome<unknown>(one));
    };
    // Make the client open its two sessions: one for key writes and one for lease commands.
    const first = call();
    await world.advance(10);
    first.forEach(valueOf);
    const before = call();
    await world.advance(afterMs);
    const closing = watchOutcome(client.close());
    const during = call();
    // Keep calling in later microtasks, so that some requests follow `session-close` in the same
    // frame.
    for (let turn = 0; turn < 20; turn += 1) {
      await Promise.resolve();
      during.push(...call());
    }
    await world.advance(100);
    valueOf(closing);
    for (const one of [...before, ...during]) {
      ends.add(one.now.state === 'resolved' ? 'resolved' : errorOf(one).code);
    }
  }
  expect([...ends].sort()).toEqual(['CLIENT_CLOSED', 'resolved']);
});
