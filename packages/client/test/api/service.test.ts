import { once } from 'node:events';
import type { Client } from '../../src/index.js';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { describe, expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

captureWarnings('RAFTD_CONNECT_DELAYED');

type Work = (signal: AbortSignal) => Promise<void>;

const ttlMs = 2_000;

/** Each call that runs until it is stopped, and the election that it holds. */
const LOOPS: readonly (readonly [string, string | undefined, (c: Client, w: Work) => unknown])[] = [
  ['an election', 'e', (c, work) => c.election('e').run({ ttlMs }, ({ signal }) => work(signal))],
  [
    'a schedule',
    'e',
    (c, work) =>
      c.schedule('e', { cron: '* * * * * *', ttlMs, onNotice() {} }, ({ signal }) => work(signal)),
  ],
  ['shards', 'e/0', (c, work) => c.shards('e', { count: 1, ttlMs }, (_, it) => work(it.signal))],
  ['a group', undefined, (c, work) => c.group('g').run({ ttlMs }, (_, signal) => work(signal))],
];

describe('connect({ background: true })', () => {
  test.each(LOOPS)('%s starts when the cluster comes up', (_, __, start) =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const [node] = cluster.nodes;
      cluster.stop(node);
      const client = await cluster.connect({ background: true });
      let isWorking = false;
      const running = start(client, async (signal) => {
        isWorking = true;
        await once(signal, 'abort');
      });
      await expect(client.get('k')).rejects.toMatchObject({ code: 'UNAVAILABLE' });
      await cluster.advance(25_000);
      cluster.start(node);
      await cluster.until(() => isWorking);
      await Promise.all([client.shutdown(), running]);
    }),
  );

  test.each(LOOPS)('%s stops although the cluster never came up', (_, __, start) =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      cluster.stop(cluster.nodes[0]);
      const client = await cluster.connect({ background: true });
      const running = start(client, () => Promise.reject(new Error('must not run')));
      await cluster.advance(1_000);
      const startMs = cluster.nowMs;
      await Promise.all([client.shutdown(), running]);
      expect(cluster.nowMs - startMs).toBeLessThan(5_000);
    }),
  );
});

describe('shutdown()', () => {
  test.each(LOOPS)('%s is held until its callback ends, and then released', (_, name, start) =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const [client, other] = [await cluster.connect(), await cluster.connect()];
      const isHeld = async () =>
        name === undefined
          ? (await other.group('g').members()).length === 1
          : (await other.election(name).show())?.leader !== undefined;
      const events: unknown[] = [];
      const running = start(client, async (signal) => {
        events.push('started');
        await once(signal, 'abort');
        // This is longer than the TTL, and than `close()` waits.
        await cluster.advance(8_000);
        await client.put('saved', 'yes');
        events.push(await isHeld());
      });
      await cluster.until(() => events.length > 0);
      await Promise.all([client.shutdown(), client.shutdown(), running]);
      expect([...events, await isHeld()]).toEqual(['started', true, false]);
      await client.closed;
      await expect(start(client, async () => {})).rejects.toMatchObject({ code: 'CLIENT_CLOSED' });
    }),
  );

  const NESTED = [
    ['holds a lock', (c) => c.lock('x').run(({ signal }) => once(signal, 'abort'))],
    ['waits for a lock', (c) => c.lock('taken').run(() => {})],
    ['campaigns', (c) => c.election('taken').campaign()],
  ];

  test.for(
    LOOPS.flatMap(([loop, , start]) => NESTED.map(([what, use]) => [loop, what, start, use])),
  )('%s resolves although its callback %s', ([, , start, use]) =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const [client, other] = [await cluster.connect(), await cluster.connect()];
      await other.lock('taken').acquire();
      let failure: unknown;
      const running = start(client, (signal) =>
        use(client, signal).catch((error) => Promise.reject((failure = error))),
      );
      await cluster.advance(3_000);
      await Promise.all([client.shutdown(), running]);
      expect(failure).toMatchObject({ code: 'CLIENT_CLOSED' });
    }),
  );

  test('it stops the callback of a lock, and withdraws waiting calls', () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const [client, other] = [await cluster.connect(), await cluster.connect()];
      await other.lock('taken').acquire();
      const outcomes = Promise.allSettled([
        client.lock('free').run(({ signal }) => once(signal, 'abort')),
        client.lock('taken').run(() => expect.unreachable()),
        client.lock('taken').acquire(),
        client.election('taken').run(() => expect.unreachable()),
      ]);
      await cluster.advance(500);
      await client.shutdown();
      const closed = { reason: { code: 'CLIENT_CLOSED' } };
      expect(await outcomes).toMatchObject([closed, closed, closed, { status: 'fulfilled' }]);
      await other.lock('free').acquire({ waitMs: 0 });
      expect((await other.election('taken').show())?.queue).toEqual([]);
    }));

  test.for(['lock', 'semaphore'])('the error of a %s tells how far its body got', (kind) =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const [client, other] = [await cluster.connect(), await cluster.connect()];
      await other.lock('taken').acquire();
      const options = kind === 'lock' ? undefined : { permits: 1 };
      const run = (name: string, body) => client[kind](name, options).run(body);
      const outcomes = [
        run('a', ({ signal }) => once(signal, 'abort')),
        run('b', ({ signal }) => once(signal, 'abort').then(() => signal.throwIfAborted())),
        run('c', () => run('d', ({ signal }) => once(signal, 'abort'))),
        run('taken', () => expect.unreachable()),
      ].map((running) => running.catch((error) => error));
      await cluster.advance(500);
      const closing = client.shutdown();
      outcomes.push(run('during', () => expect.unreachable()).catch((error) => error));
      await closing;
      outcomes.push(run('after', () => expect.unreachable()).catch((error) => error));
      const bodies = ['returned', 'threw', 'threw', 'not-started', 'not-started', 'not-started'];
      expect(await Promise.all(outcomes)).toMatchObject(
        bodies.map((body) => ({
          code: 'CLIENT_CLOSED',
          class: body === 'not-started' ? 'rejected' : 'indeterminate',
          details: { body },
        })),
      );
    }),
  );

  test('it rejects, and releases nothing, if a callback ignores its signal', () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const [client, other] = [await cluster.connect(), await cluster.connect()];
      void client.election('e').run(() => new Promise(() => {}));
      await cluster.advance(500);
      await expect(client.shutdown({ timeoutMs: 1_000 })).rejects.toMatchObject({
        code: 'TIMEOUT',
      });
      await client.closed;
      expect((await other.election('e').show())?.leader).toBeDefined();
    }));
});

describe('a shutdown that may take two minutes', () => {
  const LOCK = ['a lock', 'e', (c, work) => c.lock('e').run({ ttlMs }, (it) => work(it.signal))];

  test.each([...LOOPS.slice(0, 3), LOCK])('keeps %s for a body of 50 s', (_, name, start) =>
    withTestCluster({ nodes: 1, limitMs: 200_000 }, async (cluster) => {
      const [client, other] = [await cluster.connect(), await cluster.connect()];
      let finish;
      const running = start(client, () => new Promise((resolve) => (finish = resolve)));
      const ended = running.catch(({ details }) => details.body);
      await cluster.until(() => finish !== undefined);
      const stopping = client.shutdown({ timeoutMs: 120_000 });
      await cluster.advance(50_000);
      expect((await other.election(name).show()).holders).toHaveLength(1);
      finish();
      await stopping;
      expect(await ended).toBe(start === LOCK[2] ? 'returned' : undefined);
      expect((await other.election(name).show()).holders).toEqual([]);
    }),
  );

  test.each([
    ['its own limit', {}, false, 120],
    ['stuckAfterMs', { stuckAfterMs: 30_000 }, false, 30],
    ['a lost grant', {}, true, 40],
  ])('gives up on a body after %s', (_, options, isCutOff, seconds) =>
    withTestCluster({ nodes: 1, limitMs: 200_000 }, async (cluster) => {
      const client = await cluster.connect();
      let reason;
      const running = client.election('e').run({ ttlMs, ...options }, () => new Promise(Date));
      running.catch((error) => (reason = error.reason));
      await cluster.advance(1_000);
      const stopping = client.shutdown({ timeoutMs: 120_000 }).catch(({ code }) => code);
      await cluster.advance((seconds - 1) * 1_000);
      expect(reason).toBeUndefined();
      if (isCutOff) cluster.partition([client]);
      await cluster.advance(6_000);
      expect([reason, await stopping]).toEqual(['stuck', 'TIMEOUT']);
    }),
  );
});

describe('election.run({ onError })', () => {
  test('four replicas outlast an outage of 3 s, and one leads within 5 s of its end', () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const [failed, working] = [new Set(), []];
      let isDown = true;
      for (const candidate of ['a', 'b', 'c', 'd']) {
        const options = { candidate, onError: () => failed.add(candidate) };
        void (await cluster.connect()).election('e').run(options, async ({ signal }) => {
          if (isDown) throw new Error('the database is down');
          working.push(candidate);
          await once(signal, 'abort');
        });
      }
      await cluster.advance(3_000);
      isDown = false;
      await cluster.advance(5_000);
      const { queue } = await (await cluster.connect()).election('e').show();
      expect([failed.size, working.length, queue.length]).toEqual([4, 1, 3]);
    }));

  test('the delay doubles, starts again after a minute of work, and ends at a shutdown', () =>
    withTestCluster({ nodes: 1, limitMs: 300_000 }, async (cluster) => {
      const client = await cluster.connect();
      const [delays, limits] = [[], [0, 1, 2, 4, 8, 8, 8, 8, 8, 1]];
      let failedAtMs = cluster.nowMs;
      const running = client.election('e').run({ onError: Date }, async () => {
        if (delays.push((cluster.nowMs - failedAtMs) / 1_000) === 9) await cluster.advance(60_000);
        failedAtMs = cluster.nowMs;
        throw new Error('no');
      });
      while (delays.length < limits.length) await cluster.advance(500);
      await Promise.all([client.shutdown(), running]);
      expect(delays).toHaveLength(limits.length);
      for (const [at, limit] of limits.entries()) {
        expect(delays[at]).toBeGreaterThanOrEqual(limit > 1 ? limit / 2 : limit);
        expect(delays[at]).toBeLessThan(limit + 0.2);
      }
    }));

  test('replicas that fail together try at different times during a long outage', () =>
    withTestCluster({ nodes: 1, limitMs: 700_000 }, async (cluster) => {
      const starts = [];
      for (const candidate of ['a', 'b', 'c']) {
        void (await cluster.connect()).election('e').run({ candidate, onError: Date }, () => {
          starts.push(cluster.nowMs);
          throw new Error('the database is down');
        });
      }
      await cluster.advance(600_000);
      // For each second in which the outage could have ended: the wait for the next attempt.
      const ends = Array.from({ length: 400 }, (_, second) => starts[0] + (120 + second) * 1_000);
      const waits = ends.map((end) => starts.find((start) => start >= end) - end);
      expect(waits.reduce((sum, wait) => sum + wait) / waits.length).toBeLessThan(3_000);
      expect(Math.max(...waits)).toBeLessThan(10_000);
    }));
});

test('run() takes undefined options, and shutdown() the arguments of a signal listener', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    for (const handle of [client.election('e'), client.lock('e'), client.group('g')])
      await handle.run(undefined, () => client.put('runs', ''));
    expect((await client.get('runs')).version).toBe(3);
    await client.shutdown('SIGTERM', 15);
    await client.closed;
  }));
