import { once } from 'node:events';
import type { Client, Leadership } from '../../src/index.js';
import { expect, test } from 'vitest';
import { type TestCluster, withTestCluster } from '@raftd/testing';
import { randomStream } from '@raftd/testing/internal';

const TTL_MS = 10_000;

interface Turn {
  readonly candidate: string;
  readonly token: bigint;
}

/**
 * A candidate whose `run()` callback waits until its signal aborts and returns 50 ms later. The
 * callback asserts that its previous invocation has returned.
 */
class Worker {
  readonly #cluster: TestCluster;
  readonly #turns: Turn[];
  #atWork = 0;

  constructor(cluster: TestCluster, turns: Turn[]) {
    this.#cluster = cluster;
    this.#turns = turns;
  }

  start(client: Client, candidate: string, reclaim: boolean): void {
    const options = { candidate, ttlMs: TTL_MS, reclaim };
    void client.election('job').run(options, async ({ signal, token }) => {
      this.#atWork += 1;
      expect(this.#atWork).toBe(1);
      this.#turns.push({ candidate, token });
      while (!signal.aborted) await this.#cluster.advance(10);
      await this.#cluster.advance(50);
      this.#atWork -= 1;
    });
  }
}

/** Freezes worker `a`, which leads the election, for `ms` while worker `b` waits in the queue. */
function freezeFor(ms: number, { reclaim }: { readonly reclaim: boolean }): Promise<Turn[]> {
  return withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const turns: Turn[] = [];
    new Worker(cluster, turns).start(a, 'a', reclaim);
    await cluster.until(() => turns.length === 1);
    // Freeze `a` before it first renews its lease, so that the lease expires about one TTL from
    // now.
    cluster.freeze(a);
    new Worker(cluster, turns).start(b, 'b', reclaim);
    await cluster.advance(ms);
    cluster.thaw(a);
    await cluster.advance(TTL_MS);
    return turns;
  });
}

const candidates = (turns: readonly Turn[]): string[] => turns.map(({ candidate }) => candidate);

test('a worker that wakes before its lease expires reclaims with a higher token', async () => {
  const turns = await freezeFor(0.9 * TTL_MS, { reclaim: true });
  expect(candidates(turns)).toEqual(['a', 'a']);
  const [before, after] = turns;
  // Consecutive tokens show that nobody else became leader in between.
  expect(after?.token).toBe((before?.token ?? 0n) + 1n);
});

test('without reclaim the worker goes to the end of the queue', async () => {
  expect(candidates(await freezeFor(0.9 * TTL_MS, { reclaim: false }))).toEqual(['a', 'b']);
});

test('a worker whose lease has expired goes to the end of the queue', async () => {
  expect(candidates(await freezeFor(1.5 * TTL_MS, { reclaim: true }))).toEqual(['a', 'b']);
});

test('after an outage of the whole cluster, the previous leader reclaims its grant', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const turns: Turn[] = [];
    new Worker(cluster, turns).start(a, 'a', true);
    await cluster.until(() => turns.length === 1);
    new Worker(cluster, turns).start(b, 'b', true);
    await cluster.advance(1_000);
    for (const node of cluster.nodes) cluster.stop(node);
    await cluster.advance(2 * TTL_MS);
    for (const node of cluster.nodes) cluster.start(node);
    await cluster.advance(2 * TTL_MS);
    expect(candidates(turns)).toEqual(['a', 'a']);
  }));

test('however long a leader is frozen or partitioned, two workers never lead at once', async () => {
  let reclaimed = 0;
  for (let seed = 1; seed <= 5; seed += 1) {
    const turns = await withTestCluster({ seed, limitMs: 3_600_000 }, async (cluster) => {
      const workers = [await cluster.connect(), await cluster.connect(), await cluster.connect()];
      const held: { readonly worker: number; readonly leadership: Leadership }[] = [];
      for (const [worker, client] of workers.entries()) {
        const options = { candidate: `${worker}`, ttlMs: TTL_MS, reclaim: true };
        void client.election('job').run(options, async (leadership) => {
          held.push({ worker, leadership });
          if (!leadership.signal.aborted) await once(leadership.signal, 'abort');
        });
      }
      const draw = randomStream(seed, 'pauses');
      for (let pause = 0; pause < 6; pause += 1) {
        await cluster.until(() => held.at(-1)?.leadership.held === true);
        const client = workers[held.at(-1)?.worker ?? 0];
        if (client === undefined) throw new Error('somebody leads');
        const isFrozen = draw() < 0.5;
        if (isFrozen) cluster.freeze(client);
        else cluster.partition([client]);
        // End the fault at a random time shortly before or after the lease expires.
        const backMs = cluster.nowMs + (0.7 + 0.5 * draw()) * TTL_MS;
        await cluster.until(() => {
          const holders = held.filter(({ leadership }) => leadership.held);
          // An `expect` after each event would take most of the test's time.
          if (holders.length > 1) throw new Error('two workers lead');
          return cluster.nowMs >= backMs;
        });
        if (isFrozen) cluster.thaw(client);
        else cluster.heal();
        await cluster.advance(100);
        expect(held.filter(({ leadership }) => leadership.held).length).toBeLessThan(2);
      }
      return held;
    });
    const tokens = turns.map(({ leadership }) => leadership.token);
    expect(tokens).toEqual(tokens.toSorted((one, other) => Number(one - other)));
    reclaimed += turns.filter(({ worker }, at) => turns[at - 1]?.worker === worker).length;
  }
  expect(reclaimed).toBeGreaterThan(3);
});

test('a worker that is stopped while suspect withdraws immediately', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const stop = new AbortController();
    const options = { candidate: 'a', ttlMs: TTL_MS, reclaim: true, signal: stop.signal };
    const running = a.election('job').run(options, async ({ signal }) => {
      while (!signal.aborted) await cluster.advance(10);
      stop.abort();
    });
    await cluster.until(() => a.metrics().leaderships.length === 1);
    cluster.freeze(a);
    const waiting = b.election('job').campaign({ candidate: 'b', ttlMs: TTL_MS });
    const frozenMs = cluster.nowMs;
    await cluster.advance(0.9 * TTL_MS);
    cluster.thaw(a);
    await running;
    await waiting;
    expect(cluster.nowMs - frozenMs).toBeLessThan(0.95 * TTL_MS);
  }));
