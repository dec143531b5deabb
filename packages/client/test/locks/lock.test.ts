import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import type { HeldLock, LockOptions } from '../../src/locks/lock.js';
import { FakeCluster } from '../harness/cluster.js';
import { does } from '../harness/coordinator.js';
import { TTL } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

const BECAUSE = 'because it is held, paused or changing holders: the request was withdrawn';

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000, label: 'host-a' });
});

const queue = () => cluster.state.election('nightly')?.queue ?? [];
const holder = () => cluster.state.election('nightly')?.leader;
const acquire = (options: LockOptions = {}) =>
  watchOutcome(client.lock('nightly').acquire({ ttlMs: TTL, ...options }));

/** Acquires a free lock. */
async function held(options: LockOptions = {}): Promise<HeldLock> {
  const acquiring = acquire(options);
  await world.advance(20);
  return valueOf(acquiring);
}

async function release(lock: HeldLock): Promise<void> {
  const releasing = watchOutcome(lock.release());
  await world.advance(20);
  valueOf(releasing);
}

describe('a lock', () => {
  it('shares its token, queue and guard with the election of the same name', async () => {
    const lock = await held();
    expect(lock.token).toBe(holder()?.token);
    expect(lock.holder).toBe(holder()?.holder);
    expect(lock.held).toBe(true);
    expect(lock.signal.aborted).toBe(false);
    expect(lock.remainingMs).toBeGreaterThan(0.8 * TTL);
    const put = watchOutcome(lock.guard.put('cursor', '1'));
    const campaigning = client.election('nightly').campaign({ candidate: 'b' });
    const leading = watchOutcome(campaigning);
    await world.advance(20);
    expect(valueOf(put).version).toBe(1);
    expect(leading.now.state).toBe('pending');
    expect(queue()).toHaveLength(1);
  });

  it('has one holder even within one client, and passes on with a higher token', async () => {
    const first = await held();
    const second = acquire();
    await world.advance(600_000);
    expect(first.held).toBe(true);
    expect(second.now.state).toBe('pending');
    await release(first);
    expect(first.held).toBe(false);
    expect(valueOf(second).held).toBe(true);
    expect(valueOf(second).token).toBeGreaterThan(first.token);
  });

  it("shows its holder as the client's label or the one passed to acquire", async () => {
    await held();
    expect(holder()?.candidate).toBe('host-a');
    acquire({ candidate: 'job 7' });
    await world.advance(20);
    expect(queue()[0]?.candidate).toBe('job 7');
  });

  it('is released at the end of an `await using` block, also of one that throws', async () => {
    const own = new Error('the ledger is gone');
    const job = async (): Promise<void> => {
      await using lock = await client.lock('nightly').acquire({ ttlMs: TTL });
      expect(holder()?.holder).toBe(lock.holder);
      throw own;
    };
    const working = watchOutcome(job());
    await world.advance(20);
    expect(working.now).toEqual({ state: 'rejected', error: own });
    expect(holder()).toBeUndefined();
  });

  it('K-054: is released, not returned, if acquiring took longer than its usable time', async () => {
    cluster.node(1).answerDelayMs = 2_000;
    const acquiring = acquire({ ttlMs: 1_000 });
    await world.advance(20_000);
    expect(errorOf(acquiring)).toMatchObject({ code: 'UNAVAILABLE', class: 'rejected' });
    expect(holder()).toBeUndefined();
    expect(cluster.state.leases.size).toBe(0);
  });

  it('K-069, K-070: is free only after a confirmed release, which can be repeated', async () => {
    const lock = await held();
    cluster.leader = undefined;
    const failing = watchOutcome(lock.release());
    expect(lock.held).toBe(false);
    await world.advance(3_100);
    expect(errorOf(failing).code).toMatch(/UNAVAILABLE|OUTCOME_UNKNOWN/);
    expect(holder()?.holder).toBe(lock.holder);
    cluster.elect(2);
    const again = watchOutcome(lock.release());
    await world.advance(2_000);
    valueOf(again);
    expect(holder()).toBeUndefined();
    await release(lock);
    const next = await held();
    await release(lock);
    expect(next.held).toBe(true);
  });

  it('K-072: released as soon as it was acquired, is never renewed and leaves no timer', async () => {
    await release(await held());
    await world.advance(60_000);
    expect(cluster.commands('lease-renew')).toHaveLength(0);
    expect(cluster.state.leases.size).toBe(0);
    expect(world.liveTimers.ref).toBe(0);
  });

  it('K-076: reports a loss with a typed error and can still be released', async () => {
    const lock = await held();
    world.block(TTL);
    expect(() => lock.assertHeld()).toThrow('the leadership or lock nightly is lost: expired');
    expect(lock.signal.reason).toMatchObject({ code: 'LEADERSHIP_LOST', reason: 'expired' });
    const releasing = watchOutcome(lock.release());
    await world.settle();
    expect(releasing.now.state).toBe('resolved');
  });
});

describe('the wait for a lock', () => {
  it('times out after waitMs and withdraws its queue entry', async () => {
    await held();
    const waiting = acquire({ waitMs: 5_000 });
    await world.advance(4_990);
    expect(waiting.now.state).toBe('pending');
    await world.advance(20);
    expect(errorOf(waiting)).toMatchObject({
      code: 'TIMEOUT',
      class: 'rejected',
      retryable: true,
      message: `nightly was not acquired within 5000 ms ${BECAUSE}`,
    });
    expect(queue()).toEqual([]);
  });

  it('of 0 ms waits for the first reply, however slow, and acquires a free lock', async () => {
    cluster.node(1).answerDelayMs = 500;
    const acquiring = acquire({ waitMs: 0 });
    await world.advance(1_100);
    expect(valueOf(acquiring).held).toBe(true);
  });

  it('of 0 ms fails immediately if the lock is held, and leaves no queue entry', async () => {
    const lock = await held();
    const trying = acquire({ waitMs: 0 });
    await world.advance(20);
    const message = `nightly was not acquired at once ${BECAUSE}`;
    expect(errorOf(trying)).toMatchObject({ code: 'TIMEOUT', class: 'rejected', message });
    expect(queue()).toEqual([]);
    await world.advance(20);
    expect([...cluster.state.leases.keys()]).toEqual([lock.lease]);
    expect(cluster.node(1).connections[0]?.watches.size).toBe(1);
  });

  it('of 0 ms ends even if the outcome of its attempt is unknown', async () => {
    await held();
    cluster.node(1).script = (request, usual) => {
      if (request.type === 'query') return undefined;
      const body = usual();
      if (request.type !== 'command') return body;
      if (!does(request.logged.command, 'campaign')) return body;
      const refusal = { code: 'REPLY_DROPPED', sequence: 2 } as const;
      return { type: 'command', result: { type: 'refused', refusal } };
    };
    const trying = acquire({ waitMs: 0 });
    await world.advance(11_000);
    expect(errorOf(trying)).toMatchObject({ code: 'TIMEOUT', class: 'rejected' });
    expect(queue()).toEqual([]);
  });

  it('K-051, K-053: rejects with the abort reason and leaves no queue entry', async () => {
    await held();
    const stop = new AbortController();
    const waiting = acquire({ signal: stop.signal });
    await world.advance(20);
    expect(queue()).toHaveLength(1);
    stop.abort(new Error('enough'));
    await world.advance(20);
    expect(waiting.now).toEqual({ state: 'rejected', error: stop.signal.reason });
    expect(queue()).toEqual([]);
  });

  it.each([-1, Number.NaN, Number.POSITIVE_INFINITY, 2 ** 31])(
    'of %d ms is refused with the option name before anything is created',
    async (waitMs) => {
      const acquiring = acquire({ waitMs });
      await world.settle();
      expect(errorOf(acquiring)).toMatchObject({ class: 'invalid', details: { field: 'waitMs' } });
      expect(cluster.received).toHaveLength(0);
    },
  );
});
