import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import type { Leadership } from '../../src/elections/leadership.js';
import type { RunBody, RunOptions } from '../../src/elections/run-election.js';
import { FakeCluster } from '../harness/cluster.js';
import { TTL } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings('RAFTD_UNHANDLED_ERROR');

let world: World;
let cluster: FakeCluster;
let client: Client;
let stop: AbortController;
let log: string[];

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
  stop = new AbortController();
  log = [];
});

const leader = () => cluster.state.election('e')?.leader;

function run(body: RunBody, options: Partial<RunOptions> = {}) {
  const all = { candidate: 'a', ttlMs: TTL, signal: stop.signal, ...options };
  return watchOutcome(client.election('e').run(all, body));
}

/** Runs until aborted, and logs its start and stop with the token. */
const work: RunBody = async (leadership) => {
  log.push(`start ${leadership.token}`);
  await aborted(leadership);
  log.push(`stop ${leadership.token}`);
};

function aborted({ signal }: Leadership): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener('abort', () => resolve(), { once: true });
  });
}

function evict(): void {
  const record = leader();
  if (record !== undefined) cluster.state.endLease(record.lease, 'lease-revoked');
  cluster.publish();
}

describe('run', () => {
  it('campaigns again after a loss, with a new token, until its signal aborts', async () => {
    const running = run(work);
    await world.advance(20);
    evict();
    await world.advance(100);
    expect(log).toEqual(['start 101', 'stop 101', 'start 102']);
    stop.abort();
    await world.advance(50);
    valueOf(running);
    expect(log).toEqual(['start 101', 'stop 101', 'start 102', 'stop 102']);
    expect(leader()).toBeUndefined();
  });

  it('keeps campaigning through an outage of the whole cluster', async () => {
    const running = run(work);
    await world.advance(20);
    for (const node of cluster.nodes) node.kill();
    await world.advance(60_000);
    expect(running.now.state).toBe('pending');
    expect(log).toEqual(['start 101', 'stop 101']);
    for (const lease of [...cluster.state.leases.keys()])
      cluster.state.endLease(lease, 'lease-expired');
    for (const node of cluster.nodes) node.down = false;
    await world.advance(15_000);
    expect(log.at(-1)).toMatch(/^start/);
  });

  it('K-071: a candidate that never led starts nothing and stops nothing', async () => {
    const other = await cluster.connect({ to: [1] });
    const campaigning = watchOutcome(
      other.election('e').campaign({ candidate: 'other', ttlMs: TTL }),
    );
    await world.advance(20);
    valueOf(campaigning);
    const running = run(work);
    await world.advance(1_000);
    stop.abort();
    await world.advance(20);
    valueOf(running);
    expect(log).toEqual([]);
    expect(cluster.state.election('e')?.queue).toEqual([]);
  });

  it('on a loss, updates the state, aborts, awaits the body and then releases', async () => {
    run(async (leadership) => {
      await new Promise<void>((resolve) => {
        leadership.signal.addEventListener('abort', () => {
          log.push(`signal, state ${leadership.state}`);
          world.after(500, () => {
            log.push(`body ends, withdrawn ${cluster.commands('withdraw').length}`);
            resolve();
          });
        });
      });
    });
    await world.advance(20);
    cluster.state.evict('e');
    cluster.publish();
    await world.advance(400);
    // The client must not withdraw while the callback still runs, because the withdrawal would let
    // the successor lead before the lease expires.
    expect(cluster.commands('withdraw')).toHaveLength(0);
    await world.advance(200);
    expect(log.slice(0, 2)).toEqual(['signal, state lost', 'body ends, withdrawn 0']);
    expect(cluster.commands('withdraw')).toHaveLength(1);
  });

  it('keeps the lease while the body settles after an abort, and releases only then', async () => {
    const running = run(async (leadership) => {
      await aborted(leadership);
      log.push(leadership.state);
      await new Promise<void>((resolve) => world.after(15_000, resolve));
      log.push(`still ours: ${leader()?.holder === leadership.holder}`);
    });
    await world.advance(20);
    stop.abort();
    await world.advance(14_000);
    expect(cluster.commands('lease-renew').length).toBeGreaterThan(4);
    expect(leader()).toBeDefined();
    await world.advance(2_000);
    valueOf(running);
    expect(log).toEqual(['resigning', 'still ours: true']);
    expect(leader()).toBeUndefined();
  });

  it('allows guarded writes from a stopping body until its grant ends', async () => {
    const written: string[] = [];
    run(async (leadership) => {
      await aborted(leadership);
      expect(() => leadership.assertHeld()).toThrow('the leadership or lock e is lost: aborted');
      for (let cursor = 1; ; cursor += 1) {
        await leadership.guard.put('cursor', String(cursor));
        written.push(`${cursor}`);
        await new Promise<void>((resolve) => world.after(100, resolve));
      }
    });
    await world.advance(20);
    stop.abort();
    await world.advance(250);
    expect(written).toEqual(['1', '2', '3']);
    cluster.state.evict('e');
    cluster.publish();
    await world.advance(200);
    expect(written).toEqual(['1', '2', '3']);
    expect(cluster.commands('put')).toHaveLength(3);
  });

  it("K-052: rejects with the body's own error, unmasked, after resigning", async () => {
    const own = new Error('the ledger is gone');
    const running = run(() => Promise.reject(own));
    await world.advance(50);
    expect(running.now).toEqual({ state: 'rejected', error: own });
    expect(leader()).toBeUndefined();
  });

  it("logs the body's own error and campaigns again if leadership was lost meanwhile", async () => {
    const own = new Error('the ledger is gone');
    const running = run(async (leadership) => {
      await aborted(leadership);
      throw own;
    });
    await world.advance(20);
    evict();
    await world.advance(50);
    expect([running.now.state, leader()?.token]).toEqual(['pending', 102n]);
    expect(world.logged).toEqual([{ level: 'warn', event: 'unhandled_error' }]);
  });

  it.each(['assertHeld', 'throwIfAborted', 'AbortError'])(
    'treats a body that ends by %s after a loss as stopped by the loss',
    async (how) => {
      run(async (leadership) => {
        log.push(`start ${leadership.token}`);
        await aborted(leadership);
        if (how === 'assertHeld') leadership.assertHeld();
        leadership.signal.throwIfAborted();
      });
      await world.advance(20);
      evict();
      await world.advance(100);
      expect(log).toEqual(['start 101', 'start 102']);
    },
  );

  it('logs how long it waits after an error that onError took', async () => {
    watchOutcome(client.election('e').run({ onError: Date }, () => Promise.reject(new Error('x'))));
    await world.advance(2_000);
    expect(world.messages.join()).toMatch(/campaigning again in 1\.0 s.*again in (1\.\d|2\.0) s/);
  });

  it('campaigns again if the body stopped because the leadership was suspect', async () => {
    let bodies = 0;
    run(async (leadership) => {
      bodies += 1;
      if (bodies > 1) return aborted(leadership);
      cluster.node(1).script = (request, usual) =>
        request.type === 'command' ? undefined : usual();
      await new Promise<void>((resolve) => world.after(TTL / 2, resolve));
      cluster.node(1).script = undefined;
      leadership.assertHeld();
    });
    await world.advance(30_000);
    expect(bodies).toBe(2);
  });

  it.each<[string, RunBody]>([
    // 8,601 ms is less than the TTL, but more than the leadership has left when the body starts, so
    // `assertHeld` throws.
    ['asks for nearly all of its TTL', (leadership) => leadership.assertHeld(8_601)],
    [
      'is evicted as soon as it begins',
      (leadership) => {
        evict();
        return aborted(leadership);
      },
    ],
  ])('does not campaign without a pause for a body that %s', async (_why, body) => {
    let bodies = 0;
    run((leadership) => {
      bodies += 1;
      return body(leadership);
    });
    await world.advance(1_000);
    expect(bodies).toBeGreaterThan(2);
    expect(cluster.commands('campaign').length).toBeLessThan(20);
    await world.advance(60_000);
    expect(cluster.commands('campaign').length).toBeLessThan(60);
  });

  it('rejects if the body asks for more time than the TTL allows', async () => {
    const running = run((leadership) => leadership.assertHeld(9_000));
    await world.advance(50);
    const refusal = { code: 'INVALID_ARGUMENT', details: { field: 'minRemainingMs' } };
    expect(errorOf(running)).toMatchObject(refusal);
    expect(cluster.commands('campaign')).toHaveLength(1);
  });

  it('resolves if the body returns while it leads', async () => {
    const running = run(() => undefined);
    await world.advance(50);
    valueOf(running);
    expect(leader()).toBeUndefined();
  });

  it('leaves the leadership to expire and reports it if the body ignores the abort', async () => {
    const running = run(() => new Promise(() => undefined), { stuckAfterMs: 5_000 });
    await world.advance(20);
    cluster.state.evict('e');
    cluster.publish();
    await world.advance(4_900);
    expect(running.now.state).toBe('pending');
    await world.advance(200);
    expect(errorOf(running)).toMatchObject({ code: 'LEADERSHIP_LOST', reason: 'stuck' });
    await world.advance(10_000);
    expect(cluster.commands('withdraw')).toHaveLength(0);
  });

  it('K-074: releases with a separate deadline, whichever signal was aborted', async () => {
    run(work);
    await world.advance(20);
    stop.abort(new Error('SIGTERM'));
    await world.advance(20);
    expect(cluster.commands('withdraw')).toHaveLength(1);
    expect(leader()).toBeUndefined();
  });

  it('ends with its client: the body settles, leadership is released, then it closes', async () => {
    const running = run(async (leadership) => {
      await aborted(leadership);
      await new Promise<void>((resolve) => world.after(1_000, resolve));
      await leadership.guard.put('cursor', 'the last one');
      log.push('settled');
    });
    await world.advance(20);
    const closed = watchOutcome(client.close());
    await world.advance(900);
    expect(closed.now.state).toBe('pending');
    await world.advance(200);
    valueOf(closed);
    expect(log).toEqual(['settled']);
    expect(leader()).toBeUndefined();
    expect(errorOf(running).code).toBe('CLIENT_CLOSED');
  });

  it('rejects invalid options immediately', async () => {
    const running = run(work, { candidate: '' });
    await world.settle();
    expect(errorOf(running).class).toBe('invalid');
  });
});
