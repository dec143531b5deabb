import { beforeEach, describe, expect, it } from 'vitest';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;

beforeEach(() => {
  world = new World();
  cluster = new FakeCluster(world);
});

describe('a client', () => {
  it('that reaches no node rejects with the addresses it tried', async () => {
    for (const node of cluster.nodes) node.down = true;
    const connecting = watchOutcome(cluster.connect({ timeoutMs: 3_000 }));
    await world.advance(3_000);
    await world.advance(3_000);
    const error = errorOf(connecting);
    expect(error.code).toBe('UNAVAILABLE');
    expect(new Set(error.attempts.map(({ address }) => address)).size).toBe(3);
  });

  it('settles every call when it closes, and refuses those that come later', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).freeze();
    const sent = watchOutcome(client.put('k', 'v'));
    const read = watchOutcome(client.get('k'));
    await world.settle();
    const closed = watchOutcome(client.close());
    await world.advance(5_000);
    valueOf(closed);
    expect(errorOf(sent)).toMatchObject({ code: 'CLIENT_CLOSED', class: 'indeterminate' });
    expect(errorOf(read)).toMatchObject({ code: 'CLIENT_CLOSED', class: 'rejected' });
    const late = watchOutcome(client.put('k', 'v'));
    await world.settle();
    expect(errorOf(late)).toMatchObject({ code: 'CLIENT_CLOSED', class: 'rejected' });
    const done = watchOutcome(client.closed);
    await world.settle();
    expect(done.now.state).toBe('resolved');
  });

  it('does not talk to another cluster that took over an address', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.clusterId = 'another';
    cluster.node(1).dropConnections();
    await world.advance(5);
    const put = watchOutcome(client.put('k', 'v', { timeoutMs: 1_000 }));
    await world.advance(1_000);
    const error = errorOf(put);
    expect(error.code).toBe('UNAVAILABLE');
    expect(error.attempts.some(({ code }) => code === 'WRONG_CLUSTER')).toBe(true);
    expect(cluster.state.applied).toHaveLength(0);
  });

  it('skips leftover nodes of a leaderless cluster', async () => {
    const [one, two] = [cluster.node(1), cluster.node(2)];
    one.formerCluster = 'before';
    two.formerCluster = 'before';
    cluster.elect(3);
    const left = { reachable: false, error: { code: 'WRONG_CLUSTER' } };
    for (let round = 0; round < 8; round += 1) {
      const client = await cluster.connect();
      const put = watchOutcome(client.put('k', 'v', { timeoutMs: 2_000 }));
      const status = watchOutcome(client.status());
      await world.advance(2_000);
      valueOf(put);
      expect(valueOf(status)).toMatchObject({
        cluster: 'cluster',
        leader: 'n3',
        nodes: [left, left, { id: 'n3', reachable: true }],
      });
      const closed = watchOutcome(client.close());
      await world.advance(2_000);
      valueOf(closed);
    }
    expect(cluster.received.filter(({ request }) => request.type === 'command')).not.toContainEqual(
      expect.objectContaining({ node: one }),
    );
  });

  it('reports its current connection state, each change and its closing', async () => {
    const client = await cluster.connect({ to: [1] });
    const states = client.states();
    const told: (string | undefined)[] = [];
    const reading = watchOutcome(
      (async () => {
        for await (const state of states) told.push(state);
      })(),
    );
    await world.advance(100);
    expect(told).toEqual(['ready']);
    for (const node of cluster.nodes) node.kill();
    await world.advance(5_000);
    expect(told).toEqual(['ready', 'reconnecting']);
    // The client reconnects even without a pending call.
    for (const node of cluster.nodes) node.down = false;
    await world.advance(5_000);
    expect(told).toEqual(['ready', 'reconnecting', 'ready']);
    const closed = watchOutcome(client.close());
    await world.advance(1_000);
    valueOf(closed);
    valueOf(reading);
    expect(told).toEqual(['ready', 'reconnecting', 'ready', 'closed']);
    expect(() => client.states()).toThrow('closed');
  });

  it('that was unref()ed and waits for a node has no timer that keeps the process alive', async () => {
    const client = await cluster.connect({ to: [1] });
    const watching = client.watch({ prefix: 'k' });
    await world.advance(100);
    client.unref();
    for (const node of cluster.nodes) node.kill();
    await world.advance(10_000);
    expect(world.liveTimers.ref).toBe(0);
    expect(world.liveTimers.all).toBeGreaterThan(0);
    await watching.return();
  });

  it('that was unref()ed has no observer that keeps the process alive in an outage', async () => {
    const client = await cluster.connect({ to: [1] });
    client.unref();
    for (const node of cluster.nodes) node.kill();
    /**
     * Returns the lowest number of timers that keep the process alive over the next 10 ms. It takes
     * the lowest because a frame in flight also counts as a timer until it arrives.
     */
    const refTimers = async (): Promise<number> => {
      let least = Number.POSITIVE_INFINITY;
      for (let step = 0; step < 10; step += 1) {
        await world.advance(1);
        least = Math.min(least, world.liveTimers.ref);
      }
      return least;
    };
    const observing = [
      client.observeElections(),
      client.election('e').observe(),
      client.group('g').observe(),
    ].map((observed) => watchOutcome<unknown>(observed.next()));
    expect(await refTimers()).toBe(0);
    // A pending call keeps the process alive until it settles.
    const put = watchOutcome(client.put('k', 'v', { timeoutMs: 1_000 }));
    expect(await refTimers()).toBe(1);
    await world.advance(1_000);
    expect(errorOf(put).code).toBe('UNAVAILABLE');
    expect(await refTimers()).toBe(0);
    for (const node of cluster.nodes) node.down = false;
    await world.advance(5_000);
    // No election exists, so the observer of all elections has nothing to yield.
    expect(observing.map(({ now }) => now.state)).toEqual(['pending', 'resolved', 'resolved']);
  });

  it('asks every node for its status, also those that do not answer', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(3).freeze();
    const status = watchOutcome(client.status());
    await world.advance(2_000);
    const { cluster: id, leader, nodes } = valueOf(status);
    expect(id).toBe('cluster');
    expect(leader).toBe('n1');
    expect(nodes.map((node) => [node.id, node.reachable])).toEqual([
      ['n1', true],
      ['n2', true],
      ['n3', false],
    ]);
  });
});
