import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { holdMs, stopBudgetMs } from '../../src/leases/deadline.js';
import { LeadershipLostError, RaftdError } from '../../src/base/errors.js';
import type { Leadership } from '../../src/elections/leadership.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead, TTL } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

const STOP = holdMs(TTL) - stopBudgetMs(TTL);

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
});

const leader = () => cluster.state.election('e')?.leader;

function codeOf(call: () => void): string {
  try {
    call();
  } catch (error) {
    if (error instanceof RaftdError) return error.code;
    throw error;
  }
  return 'none';
}

function isolate(): void {
  for (const node of cluster.nodes) node.freeze();
}

async function resign(leadership: Leadership): Promise<void> {
  const resigning = watchOutcome(leadership.resign());
  await world.advance(20);
  valueOf(resigning);
}

describe('a leadership', () => {
  it('stays held as long as it is renewed', async () => {
    const leadership = await lead(world, client);
    await world.advance(120_000);
    expect(leadership.state).toBe('leading');
    leadership.assertHeld(5_000);
    expect(leadership.remainingMs).toBeGreaterThan(5_000);
  });

  it.each([
    [{}, 'must be below 8601, the maximum for a TTL of 10000 ms'],
    [{ graceMs: 1_000 }, 'must be below 860, the maximum for a grace of 1000 ms'],
  ])('rejects a minimum remaining time that it can never have: %j', async (options, limit) => {
    const leadership = await lead(world, client, options);
    const ask = (): void => leadership.assertHeld(9_000);
    expect(codeOf(ask)).toBe('INVALID_ARGUMENT');
    expect(ask).toThrow(`minRemainingMs ${limit}`);
    leadership.assertHeld(800);
  });

  it('K-062: sees the loss synchronously after a blocked event loop', async () => {
    const leadership = await lead(world, client);
    const { signal } = leadership;
    world.block(TTL);
    expect(() => leadership.assertHeld()).toThrow(LeadershipLostError);
    expect(signal.aborted).toBe(true);
    expect(leadership.held).toBe(false);
    expect(leadership.remainingMs).toBe(0);
    expect(leadership.state).toBe('lost');
  });

  it('K-062: reading the signal also detects the loss after a blocked event loop', async () => {
    const leadership = await lead(world, client);
    world.block(TTL);
    expect(leadership.signal.aborted).toBe(true);
  });

  it.each([3_600_000, -3_600_000])(
    'is never extended by a wall clock step of %s ms',
    async (ms) => {
      const leadership = await lead(world, client);
      world.wallOffsetMs += ms;
      isolate();
      await world.advance(STOP + 20);
      expect(leadership.held).toBe(false);
    },
  );

  it('a step back of the wall clock alone does not end it', async () => {
    const leadership = await lead(world, client);
    world.wallOffsetMs -= 3_600_000;
    leadership.assertHeld();
    await world.advance(30_000);
    leadership.assertHeld();
  });

  it('a suspend that only the wall clock counts ends it', async () => {
    const leadership = await lead(world, client);
    world.suspend(3_600_000);
    expect(codeOf(() => leadership.assertHeld())).toBe('LEADERSHIP_LOST');
  });

  it('is not revived by a late renewal or by a reply after the deadline', async () => {
    const leadership = await lead(world, client);
    await world.advance(2_000);
    cluster.node(1).freeze();
    cluster.node(2).down = true;
    cluster.node(3).down = true;
    await world.advance(STOP);
    expect(leadership.state).toBe('lost');
    cluster.node(1).thaw();
    await world.advance(1_000);
    expect(leadership.state).toBe('lost');
    expect(leadership.held).toBe(false);
  });

  it('aborts its signal at the deadline less the stop budget, with a typed reason', async () => {
    const leadership = await lead(world, client);
    isolate();
    const events: string[] = [];
    leadership.signal.addEventListener('abort', () => events.push(leadership.state));
    await world.advance(leadership.remainingMs - 1);
    expect(events).toEqual([]);
    await world.advance(2);
    // The abort listener saw `lost`, because the state changes before listeners run.
    expect(events).toEqual(['lost']);
    expect(leadership.signal.reason).toMatchObject({
      code: 'LEADERSHIP_LOST',
      reason: 'expired',
      details: { election: 'e', token: leadership.token.toString() },
    });
  });

  it('is suspect half a TTL after the last acknowledged send: LEADERSHIP_SUSPECT, retryable', async () => {
    const leadership = await lead(world, client);
    cluster.node(1).script = (request, usual) => (request.type === 'command' ? undefined : usual());
    await world.advance(TTL / 2);
    expect(leadership.state).toBe('suspect');
    expect(leadership.held).toBe(true);
    expect(codeOf(() => leadership.assertHeld())).toBe('LEADERSHIP_SUSPECT');
    try {
      leadership.assertHeld();
    } catch (error) {
      expect(error).toMatchObject({ retryable: true, class: 'rejected' });
    }
    cluster.node(1).script = undefined;
    const recovered = watchOutcome(leadership.untilHeld());
    await world.advance(TTL / 4);
    valueOf(recovered);
    expect(leadership.state).toBe('leading');
    leadership.assertHeld();
  });

  it('is suspect at once when its connection is lost, until a renewal is acknowledged', async () => {
    const leadership = await lead(world, client);
    cluster.node(1).kill();
    cluster.leader = undefined;
    await world.advance(5);
    expect(leadership.state).toBe('suspect');
    cluster.elect(2);
    await world.advance(1_000);
    expect(leadership.state).toBe('leading');
  });

  it('onSuspect continue-fenced: assertHeld passes, until the deadline', async () => {
    const leadership = await lead(world, client, { onSuspect: 'continue-fenced' });
    isolate();
    await world.advance(TTL * 0.7);
    expect(leadership.state).toBe('suspect');
    leadership.assertHeld();
    const waiting = watchOutcome(leadership.untilHeld({ timeoutMs: 100 }));
    await world.settle();
    valueOf(waiting);
    expect(codeOf(() => leadership.assertHeld(8_000))).toBe('LEADERSHIP_SUSPECT');
    await world.advance(TTL * 0.3);
    expect(codeOf(() => leadership.assertHeld())).toBe('LEADERSHIP_LOST');
  });

  it('onSuspect abort: is lost as soon as it is suspect', async () => {
    const leadership = await lead(world, client, { onSuspect: 'abort' });
    isolate();
    await world.advance(TTL / 2);
    expect(leadership.signal.reason).toMatchObject({ reason: 'suspect' });
    expect(leadership.state).toBe('lost');
  });

  it('ends immediately when the server marks it as ending, and releases the grant', async () => {
    const leadership = await lead(world, client);
    await world.advance(50);
    cluster.state.evict('e');
    cluster.publish();
    await world.advance(5);
    expect(leadership.signal.reason).toMatchObject({ reason: 'revoked' });
    // The cluster still lists this client as the holder until the caller resigns.
    expect(leader()?.holder).toBe(leadership.holder);
    await resign(leadership);
    expect(leader()).toBeUndefined();
  });

  it.each(['ending', 'gone'] as const)(
    'ends when a renewal finds it %s, without any push',
    async (how) => {
      const leadership = await lead(world, client);
      for (const connection of cluster.node(1).connections) connection.watches.clear();
      cluster.state.silently(() => cluster.state.evict('e', { now: how === 'gone' }));
      await world.advance(2_800);
      expect(leadership.signal.reason).toMatchObject({ reason: 'revoked' });
    },
  );

  it('survives a renewal that was applied before the grant and does not list it', async () => {
    const other = await cluster.connect({ to: [1] });
    const first = await lead(world, other, { candidate: 'other' });
    const campaigning = client.election('e').campaign({ candidate: 'b', ttlMs: 6_000 });
    const waiting = watchOutcome(campaigning);
    await world.advance(20);
    // Delay the replies to renewals, so that a renewal is applied while the campaign is queued but
    // its reply arrives after the campaign has won.
    const late: (() => void)[] = [];
    cluster.node(1).script = (request, usual, connection) => {
      const body = usual();
      const renewal = request.type === 'command' && request.logged.command.type === 'lease-renew';
      if (!renewal) return body;
      late.push(() => connection.reply(request.requestId, body));
      return undefined;
    };
    await world.advance(1_700);
    cluster.node(1).script = undefined;
    expect(late.length).toBeGreaterThan(0);
    const resigning = watchOutcome(first.resign());
    await world.advance(10);
    valueOf(resigning);
    const leadership = valueOf(waiting);
    for (const answer of late) answer();
    await world.advance(10);
    expect(leadership.state).toBe('leading');
    await world.advance(20_000);
    expect(leadership.state).toBe('leading');
  });

  it('ends when a renewal built before its grant was known finds it ending', async () => {
    // Only a lease with a command of its own is renewed before the campaign is answered.
    const leasing = watchOutcome(client.lease({ ttlMs: 4_000 }));
    await world.advance(10);
    const late: (() => void)[] = [];
    cluster.node(1).script = (request, usual, connection) => {
      const body = usual();
      const type = request.type === 'command' ? request.logged.command.type : undefined;
      if (type !== 'campaign' && type !== 'lease-renew') return body;
      late.push(() => connection.reply(request.requestId, body));
      return undefined;
    };
    const waiting = watchOutcome(client.election('e').campaign({ onLease: valueOf(leasing) }));
    await world.advance(100);
    cluster.state.silently(() => cluster.state.evict('e'));
    await world.advance(1_050);
    cluster.node(1).script = undefined;
    expect(late.length).toBeGreaterThan(1);
    for (const answer of late) answer();
    await world.advance(10);
    expect(valueOf(waiting).signal.reason).toMatchObject({ reason: 'revoked' });
  });

  it('ends permanently when a guarded write is refused', async () => {
    const leadership = await lead(world, client);
    const put = watchOutcome(leadership.guard.put('cursor', '1'));
    await world.advance(5);
    expect(valueOf(put).version).toBe(1);
    cluster.state.silently(() => cluster.state.evict('e', { now: true }));
    const refused = watchOutcome(leadership.guard.put('cursor', '2'));
    await world.advance(5);
    expect(errorOf(refused)).toMatchObject({ code: 'FENCED', class: 'rejected', retryable: false });
    expect(leadership.signal.reason).toMatchObject({ reason: 'fenced' });
  });

  it('K-068: never regains its guard or token once lost', async () => {
    const leadership = await lead(world, client);
    world.block(TTL);
    const queued = watchOutcome(leadership.guard.put('cursor', '1'));
    await world.advance(10);
    expect(errorOf(queued)).toMatchObject({ code: 'LEADERSHIP_LOST', reason: 'expired' });
    expect(cluster.commands('put')).toHaveLength(0);
    cluster.state.endLease(leadership.lease, 'lease-expired');
    const again = await lead(world, client);
    expect(leadership.held).toBe(false);
    expect(again.token).toBeGreaterThan(leadership.token);
  });

  it('resigns locally at once, in the cluster before it resolves, and idempotently', async () => {
    const leadership = await lead(world, client);
    const resigning = watchOutcome(leadership.resign());
    expect(leadership.held).toBe(false);
    expect(leadership.state).toBe('resigning');
    expect(leadership.signal.reason).toMatchObject({ reason: 'resigned' });
    await world.advance(10);
    valueOf(resigning);
    expect(leadership.state).toBe('resigned');
    expect(leader()).toBeUndefined();
    await resign(leadership);
    expect(cluster.commands('withdraw')).toHaveLength(1);
    await world.advance(10);
    expect(cluster.state.leases.size).toBe(0);
  });

  it('K-069, K-070, K-073: keeps resigning until confirmed, and never leads meanwhile', async () => {
    const leadership = await lead(world, client);
    cluster.leader = undefined;
    const failing = watchOutcome(leadership.resign());
    await world.advance(3_100);
    expect(errorOf(failing).code).toMatch(/UNAVAILABLE|OUTCOME_UNKNOWN/);
    expect(leadership.state).toBe('resigning');
    expect(leadership.held).toBe(false);
    cluster.elect(2);
    const again = watchOutcome(leadership.resign());
    await world.advance(2_000);
    valueOf(again);
    expect(leadership.state).toBe('resigned');
    expect(leader()).toBeUndefined();
  });

  it('K-074, K-075: resigns also when the signal it campaigned with has aborted', async () => {
    const stop = new AbortController();
    const leadership = await lead(world, client, { signal: stop.signal });
    stop.abort(new Error('SIGTERM'));
    expect(leadership.held).toBe(false);
    expect(leadership.signal.reason).toMatchObject({
      reason: 'aborted',
      cause: new Error('SIGTERM'),
    });
    await resign(leadership);
    expect(leader()).toBeUndefined();
  });

  it('untilHeld and resign accept a timeout and a signal', async () => {
    const leadership = await lead(world, client);
    isolate();
    await world.advance(TTL * 0.6);
    const stop = new AbortController();
    const late = watchOutcome(leadership.untilHeld({ timeoutMs: 100 }));
    const stopped = watchOutcome(leadership.untilHeld({ signal: stop.signal }));
    const lost = watchOutcome(leadership.untilHeld());
    stop.abort(new Error('SIGTERM'));
    await world.advance(101);
    expect(errorOf(late)).toMatchObject({ code: 'TIMEOUT', class: 'rejected' });
    expect(stopped.now).toEqual({ state: 'rejected', error: new Error('SIGTERM') });
    const resigning = watchOutcome(leadership.resign({ timeoutMs: 50 }));
    await world.advance(51);
    expect(resigning.now.state).toBe('rejected');
    expect(leadership.state).toBe('resigning');
    expect(errorOf(lost)).toMatchObject({ code: 'LEADERSHIP_LOST', reason: 'resigned' });
  });

  it('K-076: resigning a lost one returns at once and is not an error', async () => {
    const leadership = await lead(world, client);
    isolate();
    await world.advance(TTL);
    const resigning = watchOutcome(leadership.resign());
    await world.settle();
    expect(resigning.now.state).toBe('resolved');
    expect(leadership.state).toBe('lost');
  });

  it('an old owner that resigns after a successor won changes nothing', async () => {
    const leadership = await lead(world, client);
    world.block(TTL);
    expect(leadership.held).toBe(false);
    cluster.state.endLease(leadership.lease, 'lease-expired');
    const other = await cluster.connect({ to: [1] });
    const successor = await lead(world, other, { candidate: 'b' });
    await resign(leadership);
    await world.advance(100);
    expect(leader()?.holder).toBe(successor.holder);
    expect(successor.held).toBe(true);
  });

  it('K-061: is not renewed after a local loss', async () => {
    const leadership = await lead(world, client);
    world.wallOffsetMs += 3_600_000;
    expect(leadership.held).toBe(false);
    await world.advance(30_000);
    expect(cluster.commands('lease-renew')).toHaveLength(0);
  });

  it('is lost and left to expire if its client closes while it is held', async () => {
    const leadership = await lead(world, client);
    const closed = watchOutcome(client.close());
    await world.advance(50);
    valueOf(closed);
    expect(leadership.signal.reason).toMatchObject({ reason: 'closed' });
    expect(leader()?.holder).toBe(leadership.holder);
  });

  it('reports every change of its deadline and state', async () => {
    const leadership = await lead(world, client);
    const seen: string[] = [];
    const stop = leadership.onChange(() => seen.push(leadership.state));
    await world.advance(2_800);
    expect(seen).toEqual(['leading']);
    isolate();
    await world.advance(TTL);
    expect(seen.at(-1)).toBe('lost');
    expect(seen).toContain('suspect');
    stop();
  });

  it('leaves no timer behind', async () => {
    const leadership = await lead(world, client);
    await resign(leadership);
    await world.advance(3_000);
    expect(world.liveTimers.ref).toBe(0);
  });
});
