import { getEventListeners, once } from 'node:events';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import type { LockOptions } from '../../src/locks/lock.js';
import { FakeCluster } from '../harness/cluster.js';
import { TTL } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings('RAFTD_HELD_TOO_LONG');

let world: World;
let cluster: FakeCluster;
let client: Client;
let stop: AbortController;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1] });
  stop = new AbortController();
});

async function expireLeases() {
  cluster.state.expire();
  cluster.publish();
  await world.advance(20);
}

const logged = (event: string) => world.logged.filter((line) => line.event === event);

describe.each(['lock', 'semaphore'])('a %s', (kind) => {
  const handle = () => (kind === 'lock' ? client.lock('x') : client.semaphore('x', { permits: 1 }));
  async function acquire(options: LockOptions = {}) {
    const outcome = watchOutcome(handle().acquire(options));
    await world.advance(20);
    return outcome;
  }

  it('stops waiting and leaves the queue when waitSignal aborts', async () => {
    await acquire();
    const waiting = await acquire({ waitSignal: stop.signal });
    expect(cluster.state.election('x')?.queue).toHaveLength(1);
    stop.abort();
    await world.advance(20);
    expect(waiting.now).toEqual({ state: 'rejected', error: stop.signal.reason });
    expect(cluster.state.election('x')?.queue).toEqual([]);
  });

  it('sends nothing if waitSignal has aborted', async () => {
    stop.abort();
    const sent = cluster.received.length;
    const waiting = await acquire({ waitSignal: stop.signal });
    expect(waiting.now).toEqual({ state: 'rejected', error: stop.signal.reason });
    expect(cluster.received).toHaveLength(sent);
  });

  it('stays held when waitSignal aborts', async () => {
    const lock = valueOf(await acquire({ waitSignal: stop.signal }));
    expect(getEventListeners(stop.signal, 'abort')).toEqual([]);
    stop.abort();
    await world.advance(3 * TTL);
    expect(lock.held).toBe(true);
  });

  it('that is forgotten ends after maxHoldMs, and expires', async () => {
    const forgotten = valueOf(await acquire({ maxHoldMs: 3 * TTL }));
    const { signal } = forgotten;
    const next = await acquire({ maxHoldMs: 2 * TTL });
    await world.advance(3 * TTL - 100);
    expect(signal.aborted).toBe(false);
    expect(forgotten.remainingMs).toBeLessThan(100);
    await world.advance(200);
    expect(signal.reason).toMatchObject({ code: 'LEADERSHIP_LOST', reason: 'held-too-long' });
    expect(logged('held_too_long')).toHaveLength(1);
    await expireLeases();
    expect(next.now.state).toBe('pending');
    await world.advance(TTL + 1_000);
    await expireLeases();
    // Its own limit does not count the wait.
    expect(valueOf(next).held).toBe(true);
  });

  it('sees maxHoldMs pass while the event loop is blocked', async () => {
    const lock = valueOf(await acquire({ maxHoldMs: 500 }));
    world.block(600);
    expect(() => lock.assertHeld()).toThrow('held-too-long');
    await expect(lock.guard.put('k', 'v')).rejects.toThrow('held-too-long');
  });

  it('that is released in time causes no warning', async () => {
    void valueOf(await acquire({ maxHoldMs: 500 })).release();
    await world.advance(1_000);
    expect(logged('held_too_long')).toEqual([]);
  });

  it('stops the body of run() after maxHoldMs, and is released at once', async () => {
    const body = ({ signal }) => once(signal, 'abort');
    const running = watchOutcome(handle().run({ maxHoldMs: 500 }, body));
    await world.advance(20);
    const next = await acquire();
    await world.advance(600);
    expect(errorOf(running)).toMatchObject({ code: 'LEADERSHIP_LOST', reason: 'held-too-long' });
    expect(valueOf(next).held).toBe(true);
  });

  it('is not renewed past maxHoldMs for a body that is slow to stop', async () => {
    const options = { maxHoldMs: 500, signal: stop.signal, stuckAfterMs: 10 * TTL };
    watchOutcome(handle().run(options, () => new Promise(() => undefined)));
    await world.advance(20);
    const next = await acquire();
    stop.abort();
    await world.advance(TTL + 2_000);
    await expireLeases();
    expect(valueOf(next).held).toBe(true);
  });

  it('refuses timeoutMs, and names the limits', async () => {
    const waiting = await acquire({ timeoutMs: 100 } as LockOptions);
    expect(errorOf(waiting).message).toMatch(/^timeoutMs .* use waitMs .* maxHoldMs/);
  });

  it('refuses invalid limits', async () => {
    const leasing = watchOutcome(client.lease());
    await world.advance(20);
    const messageOf = async (options) => errorOf(await acquire(options)).message;
    expect(await messageOf({ maxHoldMs: 0 })).toMatch(/^maxHoldMs must be .* from 1 to/);
    expect(await messageOf({ waitSignal: 5 })).toBe('waitSignal must be an AbortSignal');
    const onLease = valueOf(leasing);
    expect(await messageOf({ maxHoldMs: 1, onLease })).toMatch(/^maxHoldMs .* onLease/);
  });
});
