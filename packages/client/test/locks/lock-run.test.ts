import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import type { HeldLock, LockRunOptions } from '../../src/locks/lock.js';
import { FakeCluster } from '../harness/cluster.js';
import { TTL } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;
let client: Client;
let stop: AbortController;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
  stop = new AbortController();
});

const holder = () => cluster.state.election('nightly')?.leader;

function run<T>(body: (lock: HeldLock) => Promise<T> | T, options: LockRunOptions = {}) {
  const all = { ttlMs: TTL, signal: stop.signal, ...options };
  return watchOutcome(client.lock('nightly').run(all, body));
}

/** A job that takes `ms` to stop after its signal aborts. */
function stopsWithin(ms: number, { signal }: HeldLock): Promise<void> {
  return new Promise((resolve) => {
    signal.addEventListener('abort', () => world.after(ms, resolve), { once: true });
  });
}

/**
 * Evicts the lock's holder as an operator would. The next holder must wait until the evicted one
 * has stopped.
 */
function evict(): void {
  cluster.state.evict('nightly');
  cluster.publish();
}

describe('a job run under a lock', () => {
  it('resolves with its value after releasing the lock', async () => {
    const running = run((lock) => (holder()?.holder === lock.holder ? 'charged' : 'not mine'));
    await world.advance(20);
    expect(valueOf(running)).toBe('charged');
    expect(holder()).toBeUndefined();
  });

  it('rejects after a loss and is not restarted', async () => {
    let jobs = 0;
    const running = run((lock) => {
      jobs += 1;
      return stopsWithin(0, lock);
    });
    await world.advance(20);
    evict();
    await world.advance(1_000);
    expect(errorOf(running)).toMatchObject({ code: 'LEADERSHIP_LOST', reason: 'revoked' });
    expect(jobs).toBe(1);
  });

  it('does not settle or release the lock before the body stops', async () => {
    const running = run((lock) => stopsWithin(5_000, lock));
    await world.advance(20);
    evict();
    await world.advance(4_900);
    expect(running.now.state).toBe('pending');
    expect(cluster.commands('withdraw')).toHaveLength(0);
    await world.advance(200);
    expect(running.now.state).toBe('rejected');
    expect(cluster.commands('withdraw')).toHaveLength(1);
  });

  it('keeps the lock after an abort until it stops, then rejects with the reason', async () => {
    const running = run((lock) => stopsWithin(2 * TTL, lock));
    await world.advance(20);
    const lease = holder()?.lease;
    stop.abort(new Error('SIGTERM'));
    await world.advance(2 * TTL - 100);
    expect(holder()?.lease).toBe(lease);
    expect(cluster.commands('lease-renew').length).toBeGreaterThan(4);
    await world.advance(200);
    expect(running.now).toEqual({ state: 'rejected', error: stop.signal.reason });
    expect(holder()).toBeUndefined();
  });

  it.each(['throwIfAborted', 'assertHeld', 'AbortError'])(
    'that ends by %s after an abort has no error of its own',
    async (how) => {
      const running = run(async (lock) => {
        await stopsWithin(0, lock);
        if (how === 'AbortError') throw new Error('aborted', { cause: lock.signal.reason });
        if (how === 'assertHeld') lock.assertHeld();
        lock.signal.throwIfAborted();
      });
      await world.advance(20);
      stop.abort(new Error('SIGTERM'));
      await world.advance(20);
      expect(running.now).toEqual({ state: 'rejected', error: stop.signal.reason });
    },
  );

  it('rejects with its own error, unmasked, also after a loss', async () => {
    const own = new Error('the ledger is gone');
    const failing = run(() => Promise.reject(own));
    await world.advance(20);
    expect(failing.now).toEqual({ state: 'rejected', error: own });
    expect(holder()).toBeUndefined();
    const losing = run(async (lock) => {
      await stopsWithin(0, lock);
      throw own;
    });
    await world.advance(20);
    evict();
    await world.advance(60);
    expect(losing.now).toEqual({ state: 'rejected', error: own });
  });

  it('that ignores the abort leaves the lock to expire instead of releasing it', async () => {
    const running = run(() => new Promise(() => undefined), { stuckAfterMs: 5_000 });
    await world.advance(20);
    stop.abort();
    await world.advance(5_100);
    expect(errorOf(running)).toMatchObject({ code: 'LEADERSHIP_LOST', reason: 'stuck' });
    await world.advance(10_000);
    expect(cluster.commands('withdraw')).toHaveLength(0);
  });

  it('does not start if the lock was not acquired in time', async () => {
    run((lock) => stopsWithin(0, lock));
    await world.advance(20);
    let started = false;
    const trying = run(() => (started = true), { waitMs: 0 });
    await world.advance(20);
    expect(errorOf(trying).code).toBe('TIMEOUT');
    expect(started).toBe(false);
  });

  it('settles before its client closes, and frees the lock', async () => {
    const running = run((lock) => stopsWithin(1_000, lock));
    await world.advance(20);
    const closed = watchOutcome(client.close());
    await world.advance(900);
    expect(closed.now.state).toBe('pending');
    await world.advance(200);
    valueOf(closed);
    expect(holder()).toBeUndefined();
    expect(errorOf(running)).toMatchObject({ code: 'LEADERSHIP_LOST', reason: 'closed' });
  });
});
