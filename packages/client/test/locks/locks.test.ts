import type { Client, ElectionView } from '../../src/index.js';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const TTL_MS = 2_000;

const holders = async (client: Client, name: string): Promise<readonly string[]> =>
  ((await client.election(name).show())?.holders ?? []).map(({ candidate }) => candidate);

test('readers share a lock and a writer holds it alone, in order of arrival', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const lock = client.lock('ledger');
    const order: string[] = [];
    const take = async (candidate: string, shared: boolean): Promise<void> => {
      await lock.run({ candidate, shared, ttlMs: TTL_MS }, async (held) => {
        order.push(`${candidate} in`);
        await cluster.advance(100);
        held.assertHeld();
        await held.guard.put(`seen/${candidate}`, 'yes');
        order.push(`${candidate} out`);
      });
    };
    const readers = [take('r1', true), take('r2', true)];
    await cluster.until(() => order.length === 2);
    const writer = take('w', false);
    await cluster.advance(20);
    await Promise.all([...readers, writer, take('r3', true)]);
    expect(order.slice(0, 2)).toEqual(['r1 in', 'r2 in']);
    expect(order.slice(4)).toEqual(['w in', 'w out', 'r3 in', 'r3 out']);
  }));

test('a permit whose holder died is free again, also after a restart of all nodes (K-019)', () =>
  withTestCluster({ nodes: 3 }, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    await a.semaphore('exports', { permits: 1 }).acquire({ candidate: 'a', ttlMs: TTL_MS });
    const next = b.semaphore('exports', { permits: 1 }).acquire({ candidate: 'b', ttlMs: TTL_MS });
    cluster.stop(a);
    for (const node of cluster.nodes) cluster.stop(node);
    for (const node of cluster.nodes) cluster.start(node);
    await using permit = await next;
    expect(permit.held).toBe(true);
    expect(await holders(b, 'exports')).toEqual(['b']);
  }));

test('K-022: raising the permits wakes waiters, which know their queue positions', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const places: number[] = [];
    const onQueued = (place: number): void => void places.push(place);
    const semaphore = client.semaphore('exports', { permits: 1 });
    await semaphore.acquire({ candidate: 'a' });
    const waiting = ['b', 'c'].map((candidate) => semaphore.acquire({ candidate, onQueued }));
    await cluster.until(() => places.length === 2);
    expect(places).toEqual([1, 2]);
    await client.election('exports').configure({ permits: 3 });
    await Promise.all(waiting);
    expect(await holders(client, 'exports')).toEqual(['a', 'b', 'c']);
  }));

test('the higher priority wins next, and a lock delay outlasts a frozen holder', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const election = b.election('billing');
    await election.configure({ lockDelayMs: 5_000 });
    await a.election('billing').campaign({ candidate: 'a', ttlMs: TTL_MS });
    const usual = election.campaign({ candidate: 'usual' });
    await cluster.advance(20);
    const urgent = election.campaign({ candidate: 'urgent', priority: 1 });
    await cluster.advance(20);
    const frozenAtMs = cluster.nowMs;
    cluster.freeze(a);
    await using leadership = await urgent;
    expect(leadership.held).toBe(true);
    expect(cluster.nowMs - frozenAtMs).toBeGreaterThan(5_000 + TTL_MS / 2);
    await leadership.resign();
    expect((await usual).candidate).toBe('usual');
  }));

test('an unguarded write to keys bound to an election is refused', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const billing = client.election('billing');
    await billing.bind('paid/');
    const leadership = await billing.campaign({ candidate: 'a', ttlMs: TTL_MS });
    const refusal = { code: 'GUARD_REQUIRED', class: 'rejected', retryable: false };
    await expect(client.put('paid/ada', 'a')).rejects.toMatchObject(refusal);
    await leadership.guard.put('paid/ada', 'a');
    await billing.unbind('paid/');
    await client.put('paid/ada', 'b');
  }));

test('observers see exclusive holders, not shared ones', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const told: string[] = [];
    const watch = async (views: AsyncIterable<ElectionView>): Promise<void> => {
      for await (const { leader } of views) told.push(leader?.candidate ?? 'vacant');
    };
    const views = [client.election('ledger').observe(), client.observeElections()];
    const watching = views.map(watch);
    await cluster.until(() => told.length === 1);
    const reader = await client.lock('ledger').acquire({ candidate: 'reader', shared: true });
    const writing = client.lock('ledger').acquire({ candidate: 'writer' });
    await reader.release();
    await (await writing).release();
    await cluster.until(() => told.length === 5);
    expect(told.toSorted()).toEqual(['vacant', 'vacant', 'vacant', 'writer', 'writer']);
    for (const each of views) await each.return();
    await Promise.all(watching);
  }));

test('options are optional, and records with tokens can be written as JSON', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect({ label: 'host' });
    expect(await client.lock('job').run(() => 7)).toBe(7);
    const { token } = await client.election('job').campaign();
    const { leader } = JSON.parse(JSON.stringify(await client.election('job').show()));
    expect(leader).toMatchObject({ candidate: 'host', token: String(token) });
    expect(JSON.stringify(await client.election('job').history())).toContain(`"${token}"`);
  }));

test('a lock takes two log entries, and leaves no lease', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await cluster.advance(1_000);
    const committed = async () =>
      Math.max(...(await client.status()).nodes.map(({ commitIndex }) => commitIndex));
    const before = await committed();
    for (let at = 0; at < 20; at += 1) await client.lock(`order-${at}`).run(() => undefined);
    expect((await committed()) - before).toBe(40);
    expect((await client.listLeases()).leases).toEqual([]);
  }));
