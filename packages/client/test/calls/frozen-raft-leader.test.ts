import { beforeEach, describe, expect, it } from 'vitest';
import { FakeCluster } from '../harness/cluster.js';
import { lead, TTL } from '../harness/lead.js';
import { MainThread } from '../harness/main-thread.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;

beforeEach(() => {
  world = new World();
  cluster = new FakeCluster(world);
});

const otherDials = () => cluster.node(2).dials + cluster.node(3).dials;

async function replaceLeader(afterMs: number) {
  await world.advance(afterMs);
  cluster.elect(2);
}

describe('a client whose leader freezes', () => {
  it.each([350, 600, 1_000])('follows a leader that is elected after %i ms', async (afterMs) => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).freeze();
    const put = watchOutcome(client.put('k', 'v'));
    await replaceLeader(afterMs);
    await world.advance(afterMs / 4 + 20);
    expect(valueOf(put).version).toBe(1);
    cluster.node(1).thaw();
    await world.advance(100);
    expect(cluster.state.applied).toHaveLength(1);
  });

  it.each(['kill', 'freeze'] as const)(
    'asks a third node if the second has had a %s',
    async (how) => {
      for (const failed of [2, 3]) {
        cluster = new FakeCluster(world);
        const client = await cluster.connect({ to: [1] });
        cluster.node(1).freeze();
        cluster.node(failed)[how]();
        cluster.elect(5 - failed);
        const put = watchOutcome(client.put('k', 'v'));
        await world.advance(700);
        expect(valueOf(put).version).toBe(1);
      }
    },
  );

  it.each([
    ['its next call', 0],
    ['its next ping', 5_000],
  ])('moves its watches with %s', async (_, waitMs) => {
    const client = await cluster.connect({ to: [1] });
    const event = watchOutcome(client.watch({ key: 'k' }).next());
    await world.advance(10);
    cluster.node(1).freeze();
    cluster.elect(2);
    void (await cluster.connect({ to: [2] })).put('k', 'v');
    if (waitMs === 0) void client.get('other');
    await world.advance(waitMs + 500);
    expect(valueOf(event).value).toMatchObject({ type: 'put' });
  });

  it('renews from the keep-alive thread at the new leader', async () => {
    await lead(world, await new MainThread(cluster).connect());
    await world.advance(TTL);
    const sent = () => cluster.commands('lease-renew').length;
    // The leader freezes when the next renewal arrives.
    cluster.node(1).script = (request, usual) => {
      if (request.type !== 'command') return usual();
      cluster.node(1).freeze();
      cluster.elect(2);
      return undefined;
    };
    while (cluster.term === 1) await world.advance(1);
    const before = sent();
    await world.advance(450);
    expect(sent()).toBe(before + 1);
    expect(cluster.received.at(-1)?.node.id).toBe('n2');
  });

  it('opens no connection after it was closed', async () => {
    const client = await cluster.connect({ to: [1], releaseTimeoutMs: 1 });
    for (const node of cluster.nodes) node.freeze();
    watchOutcome(client.get('k'));
    while (otherDials() === 0) await world.advance(1);
    void client.close();
    await world.advance(5_000);
    expect(otherDials()).toBe(1);
  });
});

describe('a client whose leader is only slow', () => {
  it('opens no connection while the leader answers pings, until silenceMs', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).script = (request, usual) => (request.type === 'status' ? usual() : undefined);
    watchOutcome(client.put('k', 'v'));
    await world.advance(1_490);
    expect(otherDials()).toBe(0);
    cluster.elect(2);
    await world.advance(100);
    expect(cluster.state.applied).toHaveLength(1);
  });

  it('opens no connection while the replies slow down gradually', async () => {
    const client = await cluster.connect({ to: [1] });
    for (const delayMs of [100, 250, 600, 1_200, 1_200]) {
      cluster.node(1).answerDelayMs = delayMs;
      const put = watchOutcome(client.put('k', 'v'));
      await world.advance(delayMs + 20);
      expect(put.now.state).not.toBe('pending');
    }
    expect(otherDials()).toBe(0);
  });

  it('opens one connection in all, asks a few times, and sends no command twice', async () => {
    const client = await cluster.connect({ to: [1] });
    const stalls = 5;
    for (let stall = 0; stall < stalls; stall += 1) {
      for (let count = 0; count < 30; count += 1) {
        void client.get('k');
        await world.advance(10);
      }
      cluster.node(1).freeze();
      void client.put('k', 'v');
      await world.advance(1_000);
      cluster.node(1).thaw();
      await world.advance(10);
    }
    expect(otherDials()).toBe(1);
    const asked = cluster.received.filter(({ node }) => node.id !== 'n1').length;
    expect(asked).toBeGreaterThan(stalls);
    expect(asked).toBeLessThanOrEqual(11 * stalls);
    expect(cluster.commands('put')).toHaveLength(stalls);
  });
});

describe('a leadership whose renewal takes longer than silenceMs', () => {
  /** Delays the answers to commands, as a disk does. Pings are answered at once. */
  function delayCommands(delayMs: number) {
    cluster.node(1).script = (request, usual, connection) => {
      if (request.type !== 'command') return usual();
      const reply = () => connection.reply(request.requestId, usual());
      world.after(delayMs, reply);
      return undefined;
    };
  }

  it.each([0, 1_000])('is not suspect if pings work, after answers in %i ms', async (usualMs) => {
    const client = await cluster.connect({ to: [1] });
    const leadership = await lead(world, client, { ttlMs: 2 * TTL, onSuspect: 'abort' });
    for (const delayMs of [usualMs, 2_000]) {
      delayCommands(delayMs);
      await world.advance(2 * TTL);
    }
    expect(leadership.state).toBe('leading');
    expect(world.messages.join()).toContain('raise silenceMs');
  });

  it.each([
    ['kill', 50],
    ['freeze', 4_000],
  ] as const)('is suspect if the slow node then has a %s', async (how, afterMs) => {
    const client = await cluster.connect({ to: [1] });
    const leadership = await lead(world, client, { ttlMs: 6 * TTL });
    delayCommands(TTL);
    watchOutcome(client.put('k', 'v'));
    await world.advance(4_000);
    expect(leadership.state).toBe('leading');
    cluster.node(1)[how]();
    await world.advance(afterMs);
    expect(leadership.state).toBe('suspect');
  });

  it.each([
    ['answers only pings', TTL / 2, () => delayCommands(TTL)],
    ['answers nothing', 4_300, () => cluster.node(1).freeze()],
  ])('is suspect if the node %s for %i ms', async (_, afterMs, fault) => {
    const leadership = await lead(world, await cluster.connect({ to: [1] }));
    fault();
    await world.advance(afterMs);
    expect(leadership.state).toBe('suspect');
  });
});
