import { beforeEach, describe, expect, it } from 'vitest';
import { holdMs, stopBudgetMs } from '../../src/leases/deadline.js';
import { LeaseLostError } from '../../src/base/errors.js';
import type { Client } from '../../src/api/client.js';
import type { Lease, LeaseOptions } from '../../src/leases/lease.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

const TTL = 10_000;
const STOP = holdMs(TTL) - stopBudgetMs(TTL);

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
});

async function grant(options: LeaseOptions = {}): Promise<Lease> {
  const granting = watchOutcome(client.lease({ ttlMs: TTL, ...options }));
  await world.advance(5);
  return valueOf(granting);
}

/** The leader answers no more handshakes, except relayed ones while `isWelcome` returns true. */
function welcomeOnlyRelays(leader, isWelcome) {
  const dial = cluster.dial.bind(cluster);
  cluster.dial = (options) => {
    const isRelay = options.hello.target !== undefined;
    if (!isRelay && options.address !== leader.address) return dial(options);
    if (isRelay && isWelcome()) return leader.accept(options);
    return leader.accept({ ...options, handlers: { ...options.handlers, onWelcome() {} } });
  };
}

/**
 * The send time of the request (creation or renewal) from which the lease's deadline is counted.
 */
const sentAt = (lease: Lease): number => world.nowMs + lease.remainingMs - STOP;

describe('a lease', () => {
  it('counts from the send of its grant, not from the answer', async () => {
    const before = world.nowMs;
    const lease = await grant();
    expect(sentAt(lease)).toBeCloseTo(before, 6);
    expect(lease.held).toBe(true);
  });

  it('is renewed every quarter of its TTL ± 10 %, each attempt with its own number', async () => {
    const lease = await grant();
    await world.advance(60_000);
    const renewals = cluster.commands('lease-renew');
    const gaps = renewals.slice(1).map(({ atMs }, index) => atMs - (renewals[index]?.atMs ?? 0));
    expect(gaps.length).toBeGreaterThan(20);
    for (const gap of gaps) {
      expect(gap).toBeGreaterThan(2_240);
      expect(gap).toBeLessThan(2_760);
    }
    expect(new Set(gaps.map((gap) => Math.round(gap))).size).toBeGreaterThan(5);
    expect(cluster.state.leases.get(lease.id)?.attempt).toBe(renewals.length);
    expect(lease.held).toBe(true);
  });

  it('K-016: shares one command with all leases of its client', async () => {
    await grant();
    await grant();
    await grant({ ttlMs: 15_000 });
    await world.advance(2_800);
    expect(cluster.commands('lease-renew')).toHaveLength(1);
    expect([...cluster.state.leases.values()].map(({ attempt }) => attempt)).toEqual([1, 1, 1]);
  });

  it('is renewed at its own interval, even if its client has a shorter lease', async () => {
    const long = await grant({ ttlMs: 40_000 });
    const short = await grant({ ttlMs: 1_000 });
    await world.advance(100_000);
    const attempts = ({ id }: Lease): number => cluster.state.leases.get(id)?.attempt ?? 0;
    expect(attempts(short)).toBeGreaterThan(360);
    expect(attempts(long)).toBeGreaterThanOrEqual(10);
    expect(attempts(long)).toBeLessThanOrEqual(11);
  });

  it('K-056, K-060: is lost by the local clock alone, before the TTL has passed', async () => {
    const lease = await grant();
    const sent = sentAt(lease);
    for (const node of cluster.nodes) node.freeze();
    const before = sent + STOP - world.nowMs;
    await world.advance(before - 1);
    expect(lease.held).toBe(true);
    expect(lease.signal.aborted).toBe(false);
    await world.advance(2);
    expect(lease.held).toBe(false);
    expect(lease.signal.reason).toBeInstanceOf(LeaseLostError);
    expect(lease.signal.reason).toMatchObject({ code: 'LEASE_LOST', reason: 'expired' });
  });

  it('K-059: counts from the send of the last acknowledged renewal, not from its failure', async () => {
    const lease = await grant();
    await world.advance(2_800);
    const lastSent = (cluster.commands('lease-renew').at(-1)?.atMs ?? 0) - 1;
    for (const node of cluster.nodes) node.freeze();
    await world.advance(lastSent + STOP - world.nowMs - 1);
    expect(lease.held).toBe(true);
    await world.advance(2);
    expect(lease.held).toBe(false);
  });

  it('counts a late reply from the send time of its own attempt', async () => {
    const lease = await grant();
    cluster.node(1).freeze();
    cluster.node(2).down = true;
    cluster.node(3).down = true;
    await world.advance(2_800);
    // The first renewal is sent 2,250 to 2,750 ms after the request that created the lease. The
    // frozen node answers it at 6,000 ms.
    const grantSent = sentAt(lease);
    await world.advance(6_000 - (world.nowMs - grantSent));
    const calls = cluster.commands('lease-renew').length;
    cluster.node(1).thaw();
    await world.advance(2);
    expect(cluster.commands('lease-renew').length).toBeGreaterThan(calls);
    const counted = sentAt(lease) - grantSent;
    expect(counted).toBeGreaterThan(2_200);
    expect(counted).toBeLessThan(6_000);
  });

  it('K-057, K-065: retries a hanging attempt at another node', async () => {
    const lease = await grant();
    cluster.node(1).freeze();
    cluster.elect(2);
    await world.advance(6_000);
    expect(lease.held).toBe(true);
    expect(cluster.received.some(({ node }) => node.id === 'n2')).toBe(true);
    await world.advance(20_000);
    expect(lease.held).toBe(true);
  });

  it('stays with a slow leader that answers, although new handshakes with it hang', async () => {
    const lease = await grant({ ttlMs: 2_000 });
    const leader = cluster.node(1);
    leader.answerDelayMs = 450;
    const accept = leader.accept.bind(leader);
    leader.accept = (options) =>
      accept({ ...options, handlers: { ...options.handlers, onWelcome: () => undefined } });
    await world.advance(20_000);
    expect(lease.held).toBe(true);
    expect(leader.connections.length).toBeLessThan(3);
  });

  it('stays with a slow leader while its writes wait longer than its renewals', async () => {
    const lease = await grant({ ttlMs: 2_000 });
    const leader = cluster.node(1);
    leader.answerDelayMs = 450;
    leader.script = (request, usual) =>
      request.logged?.command.type === 'put' ? undefined : usual();
    const accept = leader.accept.bind(leader);
    leader.accept = (options) =>
      accept({ ...options, handlers: { ...options.handlers, onWelcome: () => undefined } });
    watchOutcome(client.put('k', 'v'));
    await world.advance(8_000);
    expect(lease.held).toBe(true);
    const puts = cluster.received.filter(({ request }) => request.logged?.command.type === 'put');
    expect(puts).toHaveLength(1);
  });

  it.each([0, 1, 2].flatMap((relays) => [450, 600, 750].map((delayMs) => [relays, delayMs])))(
    'stays with a slow leader that accepts only %i relayed connections and answers in %i ms',
    async (relays, delayMs) => {
      const lease = await grant({ ttlMs: 2_000 });
      const leader = cluster.node(1);
      leader.answerDelayMs = delayMs;
      let relayed = 0;
      welcomeOnlyRelays(leader, () => ++relayed <= relays);
      await world.advance(10_000);
      expect(relayed).toBeGreaterThan(0);
      expect(lease.held).toBe(true);
    },
  );

  it('stays with a slow leader that it reaches only through a relay', async () => {
    const lease = await grant({ ttlMs: 2_000 });
    const leader = cluster.node(1);
    welcomeOnlyRelays(leader, () => leader.answerDelayMs === 0);
    leader.dropConnections();
    await world.advance(3_000);
    expect(lease.held).toBe(true);
    leader.answerDelayMs = 450;
    await world.advance(10_000);
    expect(lease.held).toBe(true);
  });

  it.each([1_200, 1_700])(
    'stays on a fast relay while the direct connection answers in %i ms',
    async (delayMs) => {
      const leader = cluster.node(1);
      const dial = cluster.dial.bind(cluster);
      let isSlow = false;
      let relays = 0;
      cluster.dial = (options) => {
        const { handlers, hello, address } = options;
        if (hello.target !== undefined) relays += 1;
        if (hello.target !== undefined) return leader.accept(options);
        if (address !== leader.address) return dial(options);
        const onWelcome = (welcome) => isSlow || handlers.onWelcome(welcome);
        const onReplies = (replies) =>
          world.after(isSlow ? delayMs : 0, () => handlers.onReplies(replies));
        return leader.accept({ ...options, handlers: { ...handlers, onWelcome, onReplies } });
      };
      client = await cluster.connect({ to: [1] });
      const lease = await grant({ ttlMs: 2_000 });
      isSlow = true;
      for (let n = 0; n < 100; n += 1) {
        watchOutcome(client.put('k', 'v'));
        await world.advance(100);
      }
      expect({ relays, held: lease.held }).toEqual({ relays: 1, held: true });
    },
  );

  it('leaves no old watches on a slow leader that it returns to', async () => {
    await grant({ ttlMs: 2_000 });
    client.watch({ prefix: 'a/' });
    await world.advance(5);
    const leader = cluster.node(1);
    const [connection] = leader.connections;
    const before = [...connection.watches.keys()];
    leader.answerDelayMs = 450;
    const accept = leader.accept.bind(leader);
    leader.accept = (options) =>
      accept({ ...options, handlers: { ...options.handlers, onWelcome: () => undefined } });
    await world.advance(1_500);
    leader.answerDelayMs = 0;
    await world.advance(5_000);
    expect(before).toHaveLength(1);
    expect(connection.watches.has(before[0])).toBe(false);
  });

  it('ignores overtaken renewals and retries with a higher attempt number', async () => {
    const lease = await grant();
    const counted = sentAt(lease);
    cluster.state.renewAll(3);
    cluster.node(1).answerDelayMs = 400;
    while (cluster.commands('lease-renew').length < 2) await world.advance(10);
    const [superseded, above] = cluster.commands('lease-renew').map(({ atMs }) => atMs);
    expect((above ?? 0) - (superseded ?? 0)).toBe(402);
    // The client's first renewal had a lower attempt number than the one that `renewAll` applied,
    // so its reply did not extend the deadline.
    expect(sentAt(lease)).toBeCloseTo(counted, 6);
    expect(cluster.state.leases.get(lease.id)?.attempt).toBe(4);
    await world.advance(410);
    expect(sentAt(lease)).toBeCloseTo((above ?? 0) - 1, 6);
    cluster.node(1).answerDelayMs = 0;
    await world.advance(60_000);
    expect(lease.held).toBe(true);
  });

  it('is lost in time even if another session keeps overtaking its renewals', async () => {
    const lease = await grant();
    const counted = sentAt(lease);
    cluster.node(1).script = (request, usual) => {
      if (request.type === 'command') cluster.state.renewAll(1_000);
      return usual();
    };
    await world.advance(counted + STOP - world.nowMs + 1);
    expect(lease.signal.reason).toMatchObject({ reason: 'expired' });
    // The client backs off between renewal retries, so it sends only a limited number.
    expect(cluster.commands('lease-renew').length).toBeLessThan(60);
  });

  it('is not renewed again when it overtakes its own attempt', async () => {
    const lease = await grant();
    cluster.node(1).answerDelayMs = 2_500;
    await world.advance(30_000);
    const { length } = cluster.commands('lease-renew');
    expect(lease.held).toBe(true);
    expect(length).toBeLessThan(30_000 / (TTL / 6) + 2);
  });

  it('is lost when its attempt numbers are exhausted', async () => {
    const lease = await grant();
    cluster.state.renewAll(Number.MAX_SAFE_INTEGER);
    await world.advance(2_800);
    expect(lease.signal.reason).toMatchObject({ reason: 'revoked' });
  });

  it('K-058: reports its remaining time without counting unread replies', async () => {
    const lease = await grant();
    await world.advance(1_000);
    const before = lease.remainingMs;
    // While the event loop is blocked, no renewal reply is read, so the remaining time keeps
    // falling.
    world.block(3_000);
    expect(lease.remainingMs).toBeCloseTo(before - 3_000, 6);
    world.block(before - 3_000);
    expect([lease.remainingMs, lease.held]).toEqual([0, false]);
    await world.advance(TTL);
    expect([lease.remainingMs, lease.held]).toEqual([0, false]);
  });

  it('K-064: survives a disconnect, a leaderless period and unrelated refusals', async () => {
    const lease = await grant();
    cluster.node(1).dropConnections();
    await world.advance(1_000);
    expect(lease.held).toBe(true);
    cluster.leader = undefined;
    await world.advance(4_000);
    cluster.elect(3);
    await world.advance(20_000);
    expect(lease.held).toBe(true);
    expect(lease.remainingMs).toBeGreaterThan(STOP - 2_800);
  });

  it('is lost at once when the state machine does not know it any more', async () => {
    const lease = await grant();
    cluster.state.endLease(lease.id, 'lease-expired');
    await world.advance(2_800);
    expect(lease.held).toBe(false);
    expect(lease.signal.aborted).toBe(true);
  });

  it('is lost when another session revokes it, before it expires', async () => {
    const lease = await grant();
    cluster.state.editLease(lease.id, { ending: true });
    await world.advance(2_800);
    expect(lease.signal.reason).toMatchObject({ reason: 'revoked' });
  });

  it('K-054: is revoked if the grant took longer than its usable time', async () => {
    cluster.node(1).freeze();
    cluster.node(2).down = true;
    cluster.node(3).down = true;
    const granting = watchOutcome(client.lease({ ttlMs: 2_000, timeoutMs: 20_000 }));
    await world.advance(5_000);
    cluster.node(1).thaw();
    await world.advance(6_000);
    expect(errorOf(granting).code).toBe('LEASE_LOST');
    expect(cluster.state.leases.size).toBe(0);
    expect(cluster.commands('lease-revoke')).toHaveLength(1);
  });

  it('K-055: ends immediately when revoked, despite later replies', async () => {
    const lease = await grant();
    cluster.node(1).freeze();
    await world.advance(2_800);
    const revoking = watchOutcome(lease.revoke());
    expect(lease.held).toBe(false);
    expect(lease.signal.aborted).toBe(true);
    cluster.node(1).thaw();
    await world.advance(2_000);
    valueOf(revoking);
    expect(lease.held).toBe(false);
    expect(cluster.state.leases.size).toBe(0);
  });

  it('K-072: that is revoked immediately is never renewed and leaves no timer', async () => {
    const lease = await grant();
    const revoking = watchOutcome(lease.revoke());
    await world.advance(5);
    valueOf(revoking);
    const before = world.liveTimers.ref;
    await world.advance(60_000);
    expect(cluster.commands('lease-renew')).toHaveLength(0);
    expect(before).toBe(0);
  });

  it('K-061: is not renewed after a local loss', async () => {
    const lease = await grant();
    world.wallOffsetMs += 3_600_000;
    expect(lease.held).toBe(false);
    await world.advance(60_000);
    expect(cluster.commands('lease-renew')).toHaveLength(0);
    world.wallOffsetMs = 0;
    expect(lease.held).toBe(false);
  });

  it('K-070: its revocation can be repeated until the cluster confirms it', async () => {
    const lease = await grant();
    cluster.leader = undefined;
    const failing = watchOutcome(lease.revoke());
    await world.advance(3_100);
    expect(errorOf(failing).retryable).toBe(true);
    cluster.elect(2);
    const again = watchOutcome(lease.revoke());
    await world.advance(2_000);
    valueOf(again);
    expect(cluster.state.leases.size).toBe(0);
  });

  it('K-066: supports a TTL above the longest Node.js timer', async () => {
    const lease = await grant({ ttlMs: 2 ** 33 });
    await world.advance(2 ** 31 * 1.1 + 1_000);
    expect(cluster.commands('lease-renew')).toHaveLength(1);
    expect(cluster.state.leases.get(lease.id)?.attempt).toBe(1);
    expect(lease.held).toBe(true);
  });

  it('K-067: keeps the same handle across renewals', async () => {
    const lease = await grant();
    const { signal } = lease;
    await world.advance(30_000);
    expect(lease.signal).toBe(signal);
    expect(lease.held).toBe(true);
  });

  it.each([0, -1, 1.5, 30, Number.NaN])('is refused with a TTL of %s ms', async (ttlMs) => {
    const granting = watchOutcome(client.lease({ ttlMs }));
    await world.settle();
    expect(errorOf(granting)).toMatchObject({ code: 'INVALID_ARGUMENT', class: 'invalid' });
  });

  it('warns if its TTL may not outlast a Raft failover', async () => {
    await grant({ ttlMs: 2_000 });
    expect(world.logged).toContainEqual({ level: 'warn', event: 'short_ttl' });
  });

  it('is lost when its client closes', async () => {
    const lease = await grant();
    const closed = watchOutcome(client.close());
    await world.advance(20);
    valueOf(closed);
    expect(lease.signal.reason).toMatchObject({ reason: 'closed' });
  });
});

it('a lease is revoked if its grant was applied, but timed out', async () => {
  cluster.node(1).script = ({ logged }, usual) => {
    const reply = usual();
    return logged?.command.type === 'lease-grant' ? undefined : reply;
  };
  const granting = watchOutcome(client.lease({ ttlMs: 60_000, timeoutMs: 100 }));
  await world.advance(50);
  expect(cluster.state.leases.size).toBe(1);
  await world.advance(1_000);
  expect(errorOf(granting).class).toBe('indeterminate');
  expect(cluster.state.leases.size).toBe(0);
});
