import { expect, test } from 'vitest';
import { withTestCluster } from '../src/index.js';

const TTL_MS = 10_000;

test('the next candidate leads once the lease of a dead leader has expired, and not before', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const first = await a.election('billing').campaign({ candidate: 'a', ttlMs: TTL_MS });
    const diedMs = cluster.nowMs;
    cluster.stop(a);
    const next = await b.election('billing').campaign({ candidate: 'b', ttlMs: TTL_MS });
    expect(next.token).toBeGreaterThan(first.token);
    expect(cluster.nowMs - diedMs).toBeGreaterThan(TTL_MS / 2);
    expect(cluster.nowMs - diedMs).toBeLessThan(TTL_MS + 1_000);
  }));

test('a frozen leader finds its leadership lost, and the cluster refuses its writes', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const stale = await a.election('billing').campaign({ candidate: 'a', ttlMs: TTL_MS });
    cluster.freeze(a);
    const next = await b.election('billing').campaign({ candidate: 'b', ttlMs: TTL_MS });
    await next.guard.put('cursor', 'b');
    cluster.thaw(a);
    expect(stale.held).toBe(false);
    await expect(stale.guard.put('cursor', 'a')).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' });
    // The cluster also refuses the stale token if a writer bypasses the client's own check.
    const guard = { election: 'billing', token: stale.token };
    await expect(a.put('cursor', 'a', { guard })).rejects.toMatchObject({ code: 'FENCED' });
    expect((await b.get('cursor'))?.valueText).toBe('b');
  }));

test('a frozen client sends nothing and receives its replies after the thaw', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    cluster.freeze(a);
    const put = a.put('key', 'a');
    await cluster.advance(1_000);
    expect(await b.get('key')).toBeUndefined();
    cluster.thaw(a);
    await put;
    expect((await b.get('key'))?.valueText).toBe('a');
  }));
