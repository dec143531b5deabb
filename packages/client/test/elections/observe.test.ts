import { beforeEach, describe, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import type { ElectionView } from '../../src/elections/observe.js';
import type { Subscription } from '../../src/watches/subscription.js';
import { FakeCluster } from '../harness/cluster.js';
import { lead } from '../harness/lead.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;
let client: Client;
let other: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], silenceMs: 1_000 });
  other = await cluster.connect({ to: [1], silenceMs: 1_000 });
});

async function next(views: Subscription<ElectionView>): Promise<string> {
  const outcome = watchOutcome(views.next());
  await world.advance(1_000);
  const view = valueOf(outcome).value;
  return view === undefined ? 'done' : `${view.leader?.candidate ?? 'vacant'} ${view.token ?? '-'}`;
}

const end = (lease: string): void => {
  cluster.state.endLease(lease, 'lease-expired');
  cluster.publish();
};

describe('an observer', () => {
  it('K-035: immediately yields a vacant election', async () => {
    expect(await next(client.election('e').observe())).toBe('vacant -');
  });

  it('immediately yields the current leader', async () => {
    await lead(world, other);
    expect(await next(client.election('e').observe())).toBe('a 101');
  });

  it('K-035, K-042: yields every leader change and vacancy in token order', async () => {
    const views = client.election('e').observe();
    const first = await lead(world, other);
    const waiting = watchOutcome(other.election('e').campaign({ candidate: 'b' }));
    await world.advance(20);
    end(first.lease);
    await world.advance(20);
    end(valueOf(waiting).lease);
    expect([await next(views), await next(views), await next(views), await next(views)]).toEqual([
      'vacant -',
      'a 101',
      'b 102',
      'vacant -',
    ]);
  });

  it('K-034: yields missed changes in order after a reconnect', async () => {
    const views = client.election('e').observe();
    expect(await next(views)).toBe('vacant -');
    cluster.node(1).connections[0]?.break('cut');
    const first = await lead(world, other, { candidate: 'x' });
    end(first.lease);
    await world.advance(5);
    await lead(world, other, { candidate: 'y' });
    expect([await next(views), await next(views), await next(views)]).toEqual([
      'x 101',
      'vacant -',
      'y 102',
    ]);
  });

  it('K-041: takes a fresh snapshot after compaction', async () => {
    const views = client.election('e').observe();
    expect(await next(views)).toBe('vacant -');
    await lead(world, other);
    expect(await next(views)).toBe('a 101');
    cluster.node(1).connections[0]?.break('cut');
    const [lease] = [...cluster.state.leases.keys()];
    cluster.state.endLease(lease ?? '', 'lease-expired');
    cluster.state.compactedBelow = 1_000;
    expect(await next(views)).toBe('vacant -');
  });

  it('waits for watch capacity, also after a fresh snapshot', async () => {
    const views = client.election('e').observe();
    expect(await next(views)).toBe('vacant -');
    cluster.node(1).connections[0]?.break('cut');
    await lead(world, other);
    cluster.state.compactedBelow = 1_000;
    let isFull = false;
    cluster.node(1).script = (request, usual) => {
      if (request.type !== 'watch') return usual();
      const code = isFull ? 'TOO_MANY_WATCHES' : 'COMPACTED';
      isFull = true;
      return { type: 'error', error: { code, message: code, details: {} } };
    };
    expect(await next(views)).toBe('a 101');
    const waiting = watchOutcome(views.next());
    await world.advance(60_000);
    expect(waiting.now.state).toBe('pending');
    cluster.node(1).script = undefined;
    cluster.state.compactedBelow = 1;
    await world.advance(10_000);
    cluster.state.evict('e');
    cluster.publish();
    await world.advance(10);
    expect(valueOf(waiting).value?.leader?.ending).toBe(true);
  });

  it('reports that a grant is ending', async () => {
    await lead(world, other);
    const views = client.election('e').observe();
    await next(views);
    cluster.state.evict('e');
    cluster.publish();
    const outcome = watchOutcome(views.next());
    await world.advance(10);
    expect(valueOf(outcome).value?.leader?.ending).toBe(true);
  });

  it('ends with its signal', async () => {
    const stop = new AbortController();
    const views = client.election('e').observe({ signal: stop.signal });
    await next(views);
    const waiting = watchOutcome(views.next());
    stop.abort();
    await world.settle();
    expect(waiting.now).toEqual({ state: 'rejected', error: stop.signal.reason });
  });

  it('fails if it cannot get a snapshot', async () => {
    cluster.leader = undefined;
    const views = client.election('e').observe();
    const outcome = watchOutcome(views.next());
    await world.advance(10_100);
    expect(errorOf(outcome).code).toBe('UNAVAILABLE');
  });
});
