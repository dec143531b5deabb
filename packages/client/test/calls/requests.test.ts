import type { ReplyBody } from '@raftd/protocol';
import { beforeEach, describe, expect, it } from 'vitest';
import { FakeCluster } from '../harness/cluster.js';
import { lead } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;

beforeEach(() => {
  world = new World();
  cluster = new FakeCluster(world);
});

const refusal = (code: string): ReplyBody =>
  ({ type: 'error', error: { code, message: code, details: {} } }) as ReplyBody;

describe('a call', () => {
  it('goes to the leader, whichever node was asked first', async () => {
    const client = await cluster.connect({ to: [3] });
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(20);
    expect(valueOf(put)).toEqual({ revision: 1, version: 1 });
    expect(cluster.received.every(({ node }) => node.id === 'n1')).toBe(true);
  });

  it('shares one frame with the other calls of its event loop turn', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.frames = 0;
    const puts = Array.from({ length: 100 }, (_, n) => watchOutcome(client.put(`k${n}`, 'v')));
    await world.advance(5);
    expect(puts.every(({ now }) => now.state === 'resolved')).toBe(true);
    expect(cluster.frames).toBe(1);
  });

  it('K-024, K-027: is retried with identical bytes and applied once', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).script = (_request, usual) => {
      usual();
      cluster.elect(2);
      cluster.node(1).kill();
      return undefined;
    };
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(1_000);
    expect(valueOf(put)).toEqual({ revision: 1, version: 1 });
    const sent = cluster.commands('put');
    expect(sent.length).toBeGreaterThan(1);
    for (const { payload } of sent) expect(payload).toEqual(sent[0]?.payload);
    expect(cluster.state.applied).toHaveLength(1);
  });

  it.each([
    ['put', (client) => client.put('k', 'v')],
    ['get', (client) => client.get('k')],
    ['lock', (client) => client.lock('l').acquire()],
  ])('of %s says why the leader refused it, whenever its time ends', async (_name, call) => {
    const client = await cluster.connect({ to: [1] });
    const error = { code: 'UNAVAILABLE', message: 'a disk hangs', details: {} };
    cluster.node(1).script = (request, usual) =>
      request.type === 'status' ? usual() : { type: 'error', error };
    for (let round = 0; round < 5; round += 1) {
      const outcome = watchOutcome(call(client));
      await world.advance(11_000);
      expect(errorOf(outcome).message).toContain('a disk hangs');
    }
  });

  it('K-077: follows no redirect to the leader of an older term', async () => {
    cluster.term = 9;
    const client = await cluster.connect({ to: [1] });
    await world.advance(20);
    const stale = cluster.node(3);
    stale.hint = { term: 8 as never, id: cluster.node(2).id, address: cluster.node(2).address };
    cluster.node(1).dropConnections();
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(1_000);
    expect(valueOf(put).version).toBe(1);
    // The client may probe other nodes, but ignores a redirect from an older term.
    const commands = cluster.received.filter(({ request }) => request.type === 'command');
    expect(new Set(commands.map(({ node }) => node.id))).toEqual(new Set(['n1']));
  });

  it('finds the new leader after the old one was killed, in well under a second', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).kill();
    cluster.leader = undefined;
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(300);
    expect(put.now.state).toBe('pending');
    cluster.elect(3);
    await world.advance(700);
    expect(valueOf(put).version).toBe(1);
  });

  it('K-065: moves from a silent node to another one over a new connection', async () => {
    const client = await cluster.connect({ to: [1], silenceMs: 1_000 });
    cluster.node(1).freeze();
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(500);
    cluster.elect(2);
    await world.advance(1_000);
    expect(valueOf(put).version).toBe(1);
    cluster.node(1).thaw();
    await world.advance(100);
    expect(cluster.state.applied).toHaveLength(1);
  });

  it('that was not sent in time is rejected with UNAVAILABLE and the nodes tried', async () => {
    const client = await cluster.connect({ to: [1] });
    for (const node of cluster.nodes) node.kill();
    await world.advance(5);
    const put = watchOutcome(client.put('k', 'v', { timeoutMs: 2_000 }));
    await world.advance(2_000);
    const error = errorOf(put);
    expect(error).toMatchObject({ code: 'UNAVAILABLE', class: 'rejected', retryable: true });
    expect(error.attempts.length).toBeGreaterThan(0);
    expect(error.attempts[0]).toMatchObject({ code: 'UNAVAILABLE' });
  });

  it('that gets no reply is indeterminate with OUTCOME_UNKNOWN', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).script = () => undefined;
    cluster.node(2).down = true;
    cluster.node(3).down = true;
    const put = watchOutcome(client.put('k', 'v', { timeoutMs: 2_000 }));
    await world.advance(2_000);
    expect(errorOf(put)).toMatchObject({ code: 'OUTCOME_UNKNOWN', class: 'indeterminate' });
  });

  it('is indeterminate if refused while an earlier attempt may still apply', async () => {
    const client = await cluster.connect({ to: [1] });
    let runFirstCopy: (() => ReplyBody) | undefined;
    cluster.node(1).script = (_request, usual) => {
      runFirstCopy = usual;
      // The retry is refused although the first attempt may still apply, because the leader checks
      // the quota before the state machine can detect a duplicate.
      cluster.node(1).script = () => refusal('QUOTA_EXCEEDED');
      cluster.node(1).dropConnections();
      return undefined;
    };
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(1_000);
    const inDoubt = { code: 'QUOTA_EXCEEDED', class: 'indeterminate', retryable: false };
    expect(errorOf(put)).toMatchObject(inDoubt);
    runFirstCopy?.();
    expect(cluster.state.keys.get('k')?.version).toBe(1);
  });

  it('is rejected if its first attempt is refused', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).script = () => refusal('QUOTA_EXCEEDED');
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(10);
    const rejected = { code: 'QUOTA_EXCEEDED', class: 'rejected', retryable: true };
    expect(errorOf(put)).toMatchObject(rejected);
  });

  it('that only reads is never indeterminate', async () => {
    const client = await cluster.connect({ to: [1] });
    for (const node of cluster.nodes) node.freeze();
    const get = watchOutcome(client.get('k', { timeoutMs: 3_000 }));
    await world.advance(3_000);
    expect(errorOf(get)).toMatchObject({ code: 'UNAVAILABLE', class: 'rejected' });
  });

  it('has a default deadline', async () => {
    const client = await cluster.connect({ to: [1] });
    for (const node of cluster.nodes) node.kill();
    await world.advance(5);
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(9_000);
    expect(put.now.state).toBe('pending');
    await world.advance(1_001);
    expect(errorOf(put).code).toBe('UNAVAILABLE');
  });

  it('ends with the reason of its signal, at once, and its late answer is dropped', async () => {
    const client = await cluster.connect({ to: [1] });
    const stop = new AbortController();
    const reason = new Error('enough');
    const put = watchOutcome(client.put('k', 'v', { signal: stop.signal }));
    stop.abort(reason);
    await world.settle();
    expect(put.now).toEqual({ state: 'rejected', error: reason });
    await world.advance(100);
    const again = watchOutcome(client.put('k', 'v', { signal: stop.signal }));
    await world.settle();
    expect(again.now).toEqual({ state: 'rejected', error: reason });
  });

  it('is retried at an overloaded leader', async () => {
    const client = await cluster.connect({ to: [1] });
    let refusals = 2;
    cluster.node(1).script = (_request, usual) => {
      refusals -= 1;
      return refusals >= 0 ? refusal('OVERLOADED') : usual();
    };
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(200);
    expect(valueOf(put).version).toBe(1);
    expect(cluster.commands('put')).toHaveLength(3);
  });

  it('reports the overload as the cause at its deadline', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).script = () => refusal('OVERLOADED');
    const put = watchOutcome(client.put('k', 'v', { timeoutMs: 1_000 }));
    await world.advance(1_000);
    expect(errorOf(put)).toMatchObject({ code: 'OVERLOADED', class: 'rejected' });
  });

  it('with a definitive error is not tried again', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).script = () => refusal('LIMIT_EXCEEDED');
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(10);
    expect(errorOf(put)).toMatchObject({ code: 'LIMIT_EXCEEDED', class: 'invalid' });
    expect(cluster.commands('put')).toHaveLength(1);
  });

  it('too big for the wire is refused before it is sent', async () => {
    const client = await cluster.connect({ to: [1] });
    const put = watchOutcome(client.put('k'.repeat(5_000), 'v'));
    const other = watchOutcome(client.put('k', Buffer.alloc(1_048_577)));
    await world.settle();
    expect(errorOf(put)).toMatchObject({ code: 'LIMIT_EXCEEDED', class: 'invalid' });
    expect(errorOf(other)).toMatchObject({ code: 'LIMIT_EXCEEDED', class: 'invalid' });
  });

  it('waits in a bounded queue while the session window is full', async () => {
    const client = await cluster.connect({ to: [1], waitingMax: 10 });
    cluster.node(1).freeze();
    const puts = Array.from({ length: 1_035 }, () => watchOutcome(client.put('k', 'v')));
    await world.advance(5);
    expect(errorOf(puts[1_034] ?? { now: { state: 'pending' } }).code).toBe('TOO_MANY_REQUESTS');
    expect(puts.slice(0, 1_034).every(({ now }) => now.state === 'pending')).toBe(true);
    cluster.node(1).thaw();
    await world.advance(20);
    expect(puts.slice(0, 1_034).every(({ now }) => now.state === 'resolved')).toBe(true);
  });

  it('is refused if too many bytes are pending, unless it maintains a lease', async () => {
    const client = await cluster.connect({ to: [1], pendingBytesMax: 1_000, waitingMax: 2 });
    cluster.node(1).freeze();
    const puts = Array.from({ length: 3 }, () => watchOutcome(client.put('k', 'v'.repeat(400))));
    await world.settle();
    expect(errorOf(puts[2] ?? { now: { state: 'pending' } }).code).toBe('TOO_MANY_REQUESTS');
    const lease = watchOutcome(client.lease());
    await world.settle();
    expect(lease.now.state).toBe('pending');
    cluster.node(1).thaw();
    await world.advance(20);
    valueOf(lease);
    const again = watchOutcome(client.put('k', 'v'.repeat(400)));
    await world.advance(5);
    valueOf(again);
  });

  it('is subject to a queue limit, whatever its type', async () => {
    const client = await cluster.connect({ to: [1], waitingMax: 3 });
    cluster.leader = undefined;
    for (const node of cluster.nodes) node.dropConnections();
    await world.advance(5);
    const calls = [
      client.lease({ timeoutMs: 1_000 }),
      client.election('e').campaign({ candidate: 'a', ttlMs: 5_000 }),
      client.fenceAdvance('r', 'e', 1n),
      client.grantLease({ ttlMs: 5_000 }),
      client.revokeLease('l'),
      client.renewLease('l'),
      client.election('e').withdraw('l', 'c'),
      client.put('k', 'v'),
    ].map((call) => watchOutcome<unknown>(call));
    await world.settle();
    const codes = calls.map(({ now }) =>
      now.state === 'rejected' ? errorOf({ now }).code : now.state,
    );
    expect(codes.slice(0, 3)).toEqual(['pending', 'pending', 'pending']);
    expect(new Set(codes.slice(3))).toEqual(new Set(['TOO_MANY_REQUESTS']));
  });

  it('that renews or releases bypasses the queue limit, and a renewal goes first', async () => {
    const client = await cluster.connect({ to: [1], waitingMax: 3, callTimeoutMs: 60_000 });
    const granting = watchOutcome(client.lease({ ttlMs: 30_000 }));
    const other = watchOutcome(client.lease({ ttlMs: 30_000 }));
    await world.advance(5);
    const lease = valueOf(granting);
    cluster.leader = undefined;
    for (const node of cluster.nodes) node.dropConnections();
    await world.advance(5);
    const grants = [1, 2, 3, 4].map(() => watchOutcome(client.grantLease({ ttlMs: 5_000 })));
    const revoking = watchOutcome(lease.revoke());
    await world.settle();
    expect(errorOf(grants[3] ?? other).code).toBe('TOO_MANY_REQUESTS');
    expect(revoking.now.state).toBe('pending');
    const { length } = cluster.state.applied;
    cluster.elect(1);
    await world.advance(1_000);
    valueOf(revoking);
    expect(valueOf(other).held).toBe(true);
    const types = cluster.state.applied.slice(length).map(({ type }) => type);
    expect(types).toEqual(['lease-renew', 'lease-grant', 'lease-grant', 'lease-revoke']);
  });

  it('for a lease that was aborted before it was sent causes no revocation', async () => {
    cluster.leader = undefined;
    const client = await cluster.connect({ to: [1] });
    const stop = new AbortController();
    const leases = [1, 2, 3].map(() => watchOutcome(client.lease({ signal: stop.signal })));
    await world.advance(5);
    stop.abort();
    await world.settle();
    expect(leases.every(({ now }) => now.state === 'rejected')).toBe(true);
    cluster.elect(1);
    await world.advance(2_000);
    expect(cluster.commands('lease-revoke')).toHaveLength(0);
  });

  it('reads from a follower if a stale read is allowed', async () => {
    cluster.leader = undefined;
    const client = await cluster.connect({ to: [2] });
    const get = watchOutcome(client.get('none', { consistency: 'stale' }));
    await world.advance(50);
    expect(valueOf(get)).toBeUndefined();
  });
});

const EXPIRED = { code: 'SESSION_EXPIRED' } as const;

const refusedFor = (what: string): ReplyBody => ({
  type: 'command',
  result: { type: 'refused', refusal: { code: 'CAPACITY_REACHED', what, limit: 1 } },
});
const NO_ROOM = refusedFor('sessionsMax');

/** Returns `openedAtMs` of the session that sent the last command of this type. */
function openedAt(type: string): number | undefined {
  const commands = cluster.received.flatMap(({ request }) =>
    request.type === 'command' && request.logged.command.type === type ? [request] : [],
  );
  return commands.at(-1)?.logged.stamp?.openedAtMs;
}

describe('a session', () => {
  it('that expired before the only attempt rejects the call, and the next reopens', async () => {
    const client = await cluster.connect({ to: [1] });
    const first = watchOutcome(client.put('k', 'v'));
    await world.advance(10);
    valueOf(first);
    cluster.state.expireSessions();
    const refused = watchOutcome(client.put('k', 'w'));
    await world.advance(10);
    expect(errorOf(refused)).toMatchObject({
      code: 'SESSION_EXPIRED',
      class: 'rejected',
      retryable: true,
    });
    const next = watchOutcome(client.put('k', 'w'));
    await world.advance(10);
    expect(valueOf(next).version).toBe(2);
    expect(cluster.state.applied).toHaveLength(2);
  });

  it('that expired during a retry leaves the call indeterminate, never rerun', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).script = (_request, usual) => {
      usual();
      cluster.state.expireSessions();
      cluster.node(1).script = undefined;
      cluster.node(1).dropConnections();
      return undefined;
    };
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(1_000);
    expect(errorOf(put)).toMatchObject({ code: 'SESSION_EXPIRED', class: 'indeterminate' });
    expect(cluster.state.applied).toHaveLength(1);
  });

  it('refused for capacity on the first attempt: rejected and retryable', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).script = () => NO_ROOM;
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(10);
    const rejected = { code: 'CAPACITY_REACHED', class: 'rejected', retryable: true };
    expect(errorOf(put)).toMatchObject(rejected);
  });

  it('refused for capacity while an earlier attempt may still apply: indeterminate', async () => {
    const client = await cluster.connect({ to: [1] });
    let runFirstCopy: (() => ReplyBody) | undefined;
    cluster.node(1).script = (_request, usual) => {
      // Hold back the first attempt, as if it were in a partitioned leader's log and committed much
      // later.
      runFirstCopy = usual;
      cluster.node(1).script = () => NO_ROOM;
      cluster.node(1).dropConnections();
      return undefined;
    };
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(1_000);
    expect(errorOf(put)).toMatchObject({
      code: 'CAPACITY_REACHED',
      class: 'indeterminate',
      retryable: false,
    });
    runFirstCopy?.();
    expect(cluster.state.keys.get('k')?.version).toBe(1);
  });

  it('caches other capacity refusals, so they are rejected even after retries', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).script = () => {
      cluster.node(1).script = () => refusedFor('keysPerLeaseMax');
      cluster.node(1).dropConnections();
      return undefined;
    };
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(1_000);
    expect(errorOf(put)).toMatchObject({ code: 'CAPACITY_REACHED', class: 'rejected' });
  });

  it('is kept alive while idle, but only once it has been opened', async () => {
    const client = await cluster.connect({ to: [1] });
    await world.advance(400_000);
    expect(cluster.commands('session-touch')).toHaveLength(0);
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(20);
    valueOf(put);
    await world.advance(600_000);
    expect(cluster.commands('session-touch').length).toBe(3);
  });

  it('reconnects an old connection to open with a fresh cluster time', async () => {
    const client = await cluster.connect({ to: [1] });
    await world.advance(300_000);
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(20);
    valueOf(put);
    const [sent] = cluster.received.filter(({ request }) => request.type === 'command');
    const stamp = sent?.request.type === 'command' ? sent.request.logged.stamp : undefined;
    expect(stamp?.openedAtMs).toBeGreaterThan(300_000);
    expect(cluster.node(1).dials).toBe(2);
  });

  it("opens with another node's time while the leader has not caught up", async () => {
    cluster.node(1).clusterTime = () => undefined;
    const client = await cluster.connect({ to: [1] });
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(20);
    valueOf(put);
    expect(cluster.nodes.map(({ dials }) => dials)).toEqual([1, 1, 0]);
    expect(openedAt('put')).toBeGreaterThan(1_020);
  });

  it('waits for a node that has caught up, with back-off and within the deadline', async () => {
    for (const node of cluster.nodes) node.clusterTime = () => undefined;
    const client = await cluster.connect({ to: [1] });
    const late = watchOutcome(client.put('k', 'v', { timeoutMs: 4_000 }));
    const put = watchOutcome(client.put('k', 'w', { timeoutMs: 8_000 }));
    await world.advance(4_001);
    expect(errorOf(late)).toMatchObject({ code: 'UNAVAILABLE', class: 'rejected' });
    const dials = cluster.nodes.map((node) => node.dials);
    expect(Math.min(...dials)).toBeGreaterThan(1);
    expect(Math.max(...dials)).toBeLessThan(15);
    const { nowMs } = world;
    cluster.node(1).clusterTime = () => 5_000;
    await world.advance(2_000);
    expect(valueOf(put).version).toBe(1);
    expect(openedAt('put')).toBe(5_000);
    expect(cluster.commands('put')[0]?.atMs).toBeGreaterThan(nowMs);
    // The client kept dialing because it needed the cluster's time to open a session. The session
    // is now open, so the dialing must stop.
    const after = cluster.nodes.map((node) => node.dials);
    await world.advance(60_000);
    expect(cluster.nodes.map((node) => node.dials)).toEqual(after);
  });

  it('is not needed for reads, which proceed while writes wait', async () => {
    for (const node of cluster.nodes) node.clusterTime = () => undefined;
    const client = await cluster.connect({ to: [1] });
    const put = watchOutcome(client.put('k', 'v'));
    const get = watchOutcome(client.get('k'));
    await world.advance(200);
    expect(valueOf(get)).toBeUndefined();
    expect(put.now.state).toBe('pending');
  });

  it('does not reuse an open time that was refused as expired', async () => {
    // Start shortly before the cluster's clock reaches 60,000 ms. The nodes below refuse sessions
    // that were opened before that time.
    await world.advance(58_000);
    const client = await cluster.connect({ to: [1] });
    for (const node of cluster.nodes) {
      node.clusterTime = () => 1_000;
      node.script = (request, usual) => {
        const stamp = request.type === 'command' ? request.logged.stamp : undefined;
        if ((stamp?.openedAtMs ?? 60_000) >= 60_000) return usual();
        return { type: 'command', result: { type: 'refused', refusal: EXPIRED } };
      };
    }
    const refused = watchOutcome(client.put('k', 'v'));
    await world.advance(10);
    expect(errorOf(refused)).toMatchObject({ code: 'SESSION_EXPIRED', class: 'rejected' });
    const next = watchOutcome(client.put('k', 'v'));
    await world.advance(3_000);
    expect(next.now.state).toBe('pending');
    expect(cluster.commands('put')).toHaveLength(1);
    cluster.node(3).clusterTime = () => 60_000;
    await world.advance(3_000);
    expect(valueOf(next).version).toBe(1);
    expect(openedAt('put')).toBe(60_000);
  });

  it('is not opened or kept alive by renewals alone', async () => {
    const client = await cluster.connect({ to: [1] });
    const granting = watchOutcome(client.lease({ ttlMs: 60_000 }));
    await world.advance(10);
    valueOf(granting);
    const opened = openedAt('lease-grant') ?? 0;
    cluster.state.expireSessions();
    const refused = watchOutcome(client.fenceAdvance('r', 'e', 1n));
    await world.advance(10);
    expect(errorOf(refused).code).toBe('SESSION_EXPIRED');
    await world.advance(20 * 60_000);
    const { token } = await lead(world, await cluster.connect({ to: [1] }));
    const again = watchOutcome(client.fenceAdvance('r', 'e', token));
    await world.advance(20);
    valueOf(again);
    // The new session must carry a recent creation time, because the cluster refuses to open a
    // session that was created ten or more minutes ago.
    expect((openedAt('fence-advance') ?? 0) - opened).toBeGreaterThan(11 * 60_000);
  });

  it('ends with the client', async () => {
    const client = await cluster.connect({ to: [1] });
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(10);
    valueOf(put);
    const closed = watchOutcome(client.close());
    await world.advance(10);
    valueOf(closed);
    expect(cluster.commands('session-close')).toHaveLength(1);
    expect(cluster.nodes.every(({ connections }) => connections.length === 0)).toBe(true);
    expect(world.liveTimers.ref).toBe(0);
  });
});

it('an address whose dial has failed does not delay the next search for the leader', async () => {
  const client = await cluster.connect({ to: [1, 2, 3], connectTimeoutMs: 5_000 });
  watchOutcome(client.put('k', 'v'));
  await world.advance(20);
  // The node refuses a dial while the others still name it, and is unreachable from then on.
  cluster.node(1).kill();
  watchOutcome(client.put('k', 'v'));
  await world.advance(1_000);
  cluster.node(1).freeze();
  await world.advance(1_000);
  cluster.elect(2);
  const put = watchOutcome(client.put('k', 'v'));
  await world.advance(1_000);
  expect(put.now.state).toBe('resolved');
});

it('a full lease is not reported as retryable, unlike a full cluster', async () => {
  const client = await cluster.connect({ to: [1] });
  const refuse = async (what) => {
    const refusal = { code: 'CAPACITY_REACHED', what, limit: 1 };
    cluster.node(1).script = () => ({ type: 'command', result: { type: 'refused', refusal } });
    const put = watchOutcome(client.put('k', 'v'));
    await world.advance(20);
    return errorOf(put).retryable;
  };
  expect(await refuse('keysPerLeaseMax')).toBe(false);
  expect(await refuse('withdrawalsPerLeaseMax')).toBe(false);
  expect(await refuse('leasesMax')).toBe(true);
});
