import type { ElectionView, Leadership, Subscription } from '../../src/index.js';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const TTL_MS = 10_000;

async function next<T>(items: AsyncIterator<T, unknown>): Promise<T> {
  const item = await items.next();
  if (item.done === true) throw new Error('the stream has ended');
  return item.value;
}

async function describeNext(views: Subscription<ElectionView>): Promise<string> {
  const { election, leader } = await next(views);
  return `${election} ${leader?.candidate ?? 'vacant'}`;
}

test('one observer yields the leaders and changes of all elections under a prefix', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const lead = (name: string, candidate: string): Promise<Leadership> =>
      client.election(name).campaign({ candidate, ttlMs: TTL_MS });
    await lead('other', 'x');
    const first = await lead('shard/1', 'a');
    await lead('shard/2', 'b');
    const views = client.observeElections({ prefix: 'shard/' });
    expect([await describeNext(views), await describeNext(views)]).toEqual([
      'shard/1 a',
      'shard/2 b',
    ]);
    await first.resign();
    await lead('shard/3', 'c');
    expect([await describeNext(views), await describeNext(views)]).toEqual([
      'shard/1 vacant',
      'shard/3 c',
    ]);
    await views.return();
  }));

test('an observer of more elections than one page holds misses none of them', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const names = Array.from({ length: 1_050 }, (_, at) => `task/${at}`);
    const campaigns = names.map((name) =>
      client.election(name).campaign({ candidate: 'a', ttlMs: TTL_MS }),
    );
    await Promise.all(campaigns);
    const views = client.observeElections();
    const seen = new Set<string>();
    while (seen.size < names.length) seen.add((await next(views)).election);
    expect([...seen].sort()).toEqual([...names].sort());
    await views.return();
  }));

test('a reconnected observer yields only what changed', () =>
  withTestCluster({}, async (cluster) => {
    const [observer, worker] = [await cluster.connect(), await cluster.connect()];
    const first = await worker.election('a').campaign({ candidate: 'w1', ttlMs: TTL_MS });
    await worker.election('b').campaign({ candidate: 'w1', ttlMs: TTL_MS });
    const views = observer.observeElections();
    expect([await describeNext(views), await describeNext(views)]).toEqual(['a w1', 'b w1']);
    cluster.freeze(observer);
    await first.resign();
    await worker.election('a').campaign({ candidate: 'w2', ttlMs: TTL_MS });
    cluster.thaw(observer);
    expect([await describeNext(views), await describeNext(views)]).toEqual(['a vacant', 'a w2']);
    await views.return();
  }));

test('K-039: every matching watch receives an event exactly once', () =>
  withTestCluster({}, async (cluster) => {
    const [client, other] = [await cluster.connect(), await cluster.connect()];
    const scopes = [{ key: 'jobs/1' }, { prefix: 'jobs/' }, { prefix: 'jobs/' }, { prefix: '' }];
    const watches = scopes.map((scope, at) => (at % 2 === 0 ? client : other).watch(scope));
    await cluster.advance(100);
    await client.put('jobs/1', 'a');
    const operations = ['b', 'c'].map((value) => ({ type: 'put', key: 'jobs/1', value }) as const);
    await client.txn({ then: operations });
    await client.delete('jobs/1');
    await client.put('jobs/1', 'last');
    for (const events of watches) {
      const seen: string[] = [];
      while (seen.at(-1) !== '4 last') {
        const event = await next(events);
        seen.push(`${event.revision} ${event.type === 'put' ? event.record.valueText : 'gone'}`);
      }
      expect(seen).toEqual(['1 a', '2 b', '2 c', '3 gone', '4 last']);
      await events.return();
    }
  }));

test('a watch yields only matching changes, and reports progress for others', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await client.put('jobs/1', 'old');
    const options = { only: 'put', previous: true, progress: true } as const;
    const events = client.watch({ prefix: 'jobs/' }, options);
    const plain = client.watch({ prefix: 'jobs/' });
    await cluster.advance(100);
    await client.put('jobs/1', 'new');
    await client.delete('jobs/1');
    await client.put('elsewhere', '1');
    const put = await next(events);
    if (put.type !== 'put') throw new Error(put.type);
    expect([put.previous?.valueText, put.record.valueText]).toEqual(['old', 'new']);
    expect(await next(plain)).toMatchObject({ type: 'put', previous: undefined });
    expect(await next(plain)).toMatchObject({ type: 'delete', previous: undefined });
    const { revision } = await client.put('elsewhere', '2');
    for (;;) {
      const event = await next(events);
      expect(event.type).toBe('progress');
      if (event.revision >= revision) break;
    }
    await Promise.all([events.return(), plain.return()]);
  }));
