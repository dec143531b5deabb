import { describe, expect, it } from 'vitest';
import { DEFAULT_CORE_OPTIONS } from '../../src/core/core-options.js';
import { LeaseLoad } from '../../src/leases/lease-load.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

/** 52 leases with this TTL reach the limit on the requests of one thread. */
const TTL = 512;
const GRANT = { type: 'lease-grant', ttlMs: TTL };

describe('the load of requested leases', () => {
  function loads() {
    const ports = { ...new World().ports(), process: {} };
    return [0, 1].map(() => new LeaseLoad(ports, DEFAULT_CORE_OPTIONS));
  }

  /** Requests leases until one must wait. Returns the number that did not. */
  function fill(load) {
    let count = 0;
    while (count < 100 && !load.mustWait(count) && load.reserve(count, GRANT)) count += 1;
    return count;
  }

  it("leaves eight requests to a client while another one uses up their thread's limit", () => {
    expect(loads().map(fill)).toEqual([52, 8]);
  });

  it('counts a request once, however often it is sent or ends', () => {
    const [load] = loads();
    const count = fill(load);
    expect([load.mustWait(0), load.reserve(0, GRANT)]).toEqual([false, true]);
    load.unreserve(0);
    load.unreserve(0);
    expect(load.mustWait(count)).toBe(false);
    load.reserve(count, GRANT);
    expect(load.mustWait(count + 1)).toBe(true);
  });

  it('refuses only new leases while the keep-alive thread is too busy', () => {
    const [load] = loads();
    load.reserve(1, GRANT);
    load.remoteRatio = 2 * TTL;
    const accepted = [load.reserve(1, GRANT), load.reserve(2, { type: 'campaign' })];
    expect([...accepted, load.reserve(3, GRANT)]).toEqual([true, true, false]);
  });
});

describe('a request for a lease', () => {
  async function connect() {
    const world = new World();
    const cluster = new FakeCluster(world, 1);
    return { world, cluster, client: await cluster.connect() };
  }

  it('waits in a burst until earlier ones are answered', async () => {
    const { world, cluster, client } = await connect();
    cluster.node(1).answerDelayMs = 50;
    const grants = Array.from({ length: 60 }, () => client.grantLease({ ttlMs: TTL }));
    const all = watchOutcome(Promise.all(grants));
    await world.advance(40);
    expect(cluster.commands('lease-grant')).toHaveLength(52);
    await world.advance(100);
    expect(valueOf(all)).toHaveLength(60);
  });

  it('that a busy leader refuses is not sent in the last tenth of its time', async () => {
    const { world, cluster, client } = await connect();
    const startMs = world.nowMs;
    let lastMs = 0;
    cluster.node(1).script = (request, usual) => {
      if (request.type !== 'command') return usual();
      lastMs = world.nowMs - startMs;
      return { type: 'error', error: { code: 'OVERLOADED', message: 'busy', details: {} } };
    };
    const grant = watchOutcome(client.grantLease({ ttlMs: TTL, timeoutMs: 10_000 }));
    await world.advance(10_100);
    expect(errorOf(grant).code).toBe('OVERLOADED');
    expect(lastMs).toBeGreaterThan(8_000);
    expect(lastMs).toBeLessThan(9_010);
  });
});
