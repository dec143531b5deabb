import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead, TTL } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

const MINUTE = 60_000;

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect();
});

/** Puts a new cluster at the same addresses, as a restore does. */
function replace(): void {
  cluster.clusterId = 'anew';
  for (const node of cluster.nodes) node.dropConnections();
}

/** Stops the cluster and gives one of its addresses to another cluster. */
function loseAllButOne(): void {
  cluster.node(1).formerCluster = 'another';
  cluster.node(1).dropConnections();
  cluster.node(2).kill();
  cluster.node(3).kill();
}

describe('the client of a cluster that was replaced', () => {
  it('rejects pending calls with WRONG_CLUSTER and advice', async () => {
    const rival = await cluster.connect();
    await lead(world, rival);
    const options = { candidate: 'b', ttlMs: 2 * MINUTE };
    const waiting = {
      run: client.election('e').run(options, () => undefined),
      campaign: client.election('e').campaign(options),
      lock: client.lock('e').acquire(),
      barrier: client.barrier('b', { parties: 2 }).enter({ ttlMs: 2 * MINUTE }),
      watch: client.watch({ prefix: 'a' }).next(),
    };
    const observed = [
      client.election('other').observe(),
      client.observeElections({ prefix: 'none/' }),
      client.group('g').observe(),
    ];
    const outcomes = Object.entries(waiting).map(([name, promise]) => {
      return { name, outcome: watchOutcome<unknown>(promise) };
    });
    await world.advance(100);
    for (const observing of observed) {
      // Read in a loop, because some iterators yield the current state before they wait.
      const reading = async (): Promise<void> => {
        for await (const view of observing) void view;
      };
      outcomes.push({ name: 'observer', outcome: watchOutcome<unknown>(reading()) });
    }
    await world.advance(100);
    expect(outcomes.map(({ outcome }) => outcome.now.state)).not.toContain('rejected');
    replace();
    await world.advance(10);
    const call = watchOutcome(client.put('a', 'c'));
    await world.advance(10_000);
    for (const { name, outcome } of [...outcomes, { name: 'call', outcome: call }]) {
      const { code, message } = errorOf<unknown>(outcome);
      expect({ name, code }).toEqual({ name, code: 'WRONG_CLUSTER' });
      expect(message).toMatch(/started without its data.*restart/);
      expect(message).toContain('restart this process, or create a new client');
    }
    expect(errorOf(call).class).toBe('invalid');
  });

  it('loses its grants, stops their work and stops campaigning', async () => {
    const ttlMs = 10 * MINUTE;
    const leadership = await lead(world, client, { ttlMs });
    const leasing = watchOutcome(client.lease({ ttlMs }));
    let stopped: AbortSignal | undefined;
    const running = watchOutcome(
      client.election('other').run({ candidate: 'a', ttlMs }, async ({ signal }) => {
        await new Promise((resolve) => signal.addEventListener('abort', resolve));
        stopped = signal;
      }),
    );
    await world.advance(100);
    const lease = valueOf(leasing);
    replace();
    await world.advance(10_000);
    expect(leadership.state).toBe('lost');
    expect(leadership.signal.reason).toMatchObject({ cause: { code: 'WRONG_CLUSTER' } });
    expect(lease.held).toBe(false);
    expect(lease.signal.reason).toMatchObject({ cause: { code: 'WRONG_CLUSTER' } });
    expect(stopped?.aborted).toBe(true);
    expect(errorOf(running).code).toBe('WRONG_CLUSTER');
  });

  it('rejects later calls and closes itself completely', async () => {
    replace();
    const first = watchOutcome(client.get('a'));
    await world.advance(10_000);
    expect(errorOf(first).code).toBe('WRONG_CLUSTER');
    const later = [
      client.get('a'),
      client.lease(),
      client.status(),
      client.election('e').run({ candidate: 'a', ttlMs: TTL }, () => undefined),
    ].map((promise) => watchOutcome<unknown>(promise));
    await world.settle();
    for (const outcome of later) expect(errorOf(outcome).code).toBe('WRONG_CLUSTER');
    expect(() => client.watch({ key: 'a' })).toThrow('restart this process');
    const closed = watchOutcome(client.closed);
    await world.advance(TTL);
    valueOf(closed);
    expect(world.liveTimers.all).toBe(0);
  });

  it('reports a write that may have reached the old cluster as indeterminate', async () => {
    for (const node of cluster.nodes) node.script = () => undefined;
    const put = watchOutcome(client.put('a', 'b', { timeoutMs: MINUTE }));
    await world.advance(10);
    replace();
    await world.advance(10_000);
    expect(errorOf(put)).toMatchObject({ code: 'WRONG_CLUSTER', class: 'indeterminate' });
  });

  it('does not wait for a leftover node of the old cluster that has no leader', async () => {
    cluster.node(3).formerCluster = cluster.clusterId;
    replace();
    const running = watchOutcome(
      client.election('e').run({ candidate: 'a', ttlMs: TTL }, () => undefined),
    );
    await world.advance(20_000);
    expect(errorOf(running).code).toBe('WRONG_CLUSTER');
  });

  it('detects the replacement from a single node once the others stay unreachable', async () => {
    loseAllButOne();
    const watching = watchOutcome(client.watch({ key: 'a' }).next());
    await world.advance(9 * MINUTE);
    expect(watching.now.state).toBe('pending');
    await world.advance(2 * MINUTE);
    expect(errorOf(watching).code).toBe('WRONG_CLUSTER');
  });
});

describe('the client of an unreachable cluster', () => {
  it('waits for it, though one endpoint belongs to another cluster meanwhile', async () => {
    const watching = watchOutcome(client.watch({ key: 'a' }).next());
    await world.advance(100);
    loseAllButOne();
    await world.advance(5 * MINUTE);
    for (const number of [2, 3]) cluster.node(number).down = false;
    cluster.elect(2);
    const put = watchOutcome(client.put('a', 'b'));
    await world.advance(10_000);
    valueOf(put);
    expect(valueOf(watching).value).toMatchObject({ type: 'put' });
  });

  it('waits indefinitely if the other cluster is unrelated', async () => {
    cluster.memberIds = ['n2', 'n3'];
    cluster.node(1).formerCluster = 'another';
    cluster.elect(2);
    const other = await cluster.connect();
    const warm = watchOutcome(other.put('a', 'b'));
    await world.advance(1_000);
    valueOf(warm);
    loseAllButOne();
    const watching = watchOutcome(other.watch({ key: 'a' }).next());
    await world.advance(30 * MINUTE);
    expect(watching.now.state).toBe('pending');
  });
});
