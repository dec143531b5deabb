import { once } from 'node:events';
import type { Client } from '@raftd/client';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { describe, expect, test } from 'vitest';
import { withTestCluster } from '../src/index.js';

captureWarnings('RAFTD_CONNECT_DELAYED', 'RAFTD_IGNORED_OPTION');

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
      const run = (name: string, body) => client[kind](name, { permits: 1 }).run(body);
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
