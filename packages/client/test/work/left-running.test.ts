// Work that goes on outside its grant: a body that ignores its signal, or leaves a timer behind.

import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

captureWarnings('RAFTD_UNHANDLED_ERROR', 'RAFTD_HELD_TOO_LONG');

const ONE_NODE = { nodes: 1, limitMs: 600_000 };
const never = () => new Promise(() => undefined);
const job = { cron: '@every 1s', onNotice: () => undefined };

/** The unhandled rejections, each of which would end the process. */
let fatal: unknown[] = [];
beforeEach(() => {
  fatal = [];
  const note = (error) => fatal.push(error.reason ?? error);
  process.on('unhandledRejection', note);
  return () => void process.off('unhandledRejection', note);
});

const LASTING = {
  election: (client, body) => client.election('x').run(({ signal }) => body(signal)),
  shards: (client, body) => client.shards('x', { count: 1 }, (_, { signal }) => body(signal)),
  group: (client, body) => client.group('x').run({ id: 'a' }, (_, signal) => body(signal)),
};
const CALLS = {
  ...LASTING,
  job: (client, body) => client.schedule('x', job, ({ signal }) => body(signal)),
  lock: (client, body) => client.lock('x').run(({ signal }) => body(signal)),
  locks: (client, body) => client.locks(['x', 'y']).run(({ signal }) => body(signal)),
  semaphore: (client, body) => client.semaphore('x', { permits: 1 }).run(() => body()),
};
const untilAborted = (signal) => new Promise((end) => signal?.addEventListener('abort', end));

async function freeze(cluster, client) {
  cluster.freeze(client);
  await cluster.advance(15_000);
  cluster.thaw(client);
}

describe.each(Object.entries(CALLS))('%s that nothing awaits', (kind, start) => {
  /** Starts a worker with this body, and replaces it with another. */
  async function replaced(cluster, body) {
    const [old, next] = [await cluster.connect(), await cluster.connect()];
    void start(old, body);
    await cluster.advance(2_000);
    start(next, untilAborted).catch(() => undefined);
    await freeze(cluster, old);
    return old;
  }

  // An attempt is finite work, and its worker may serve other things than the job.
  test('ends the process if it was replaced and ignores its signal, unless it is a job', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      await replaced(cluster, never);
      await cluster.advance(29_000);
      expect(fatal).toEqual([]);
      await cluster.advance(3_000);
      expect(fatal).toEqual(kind === 'job' ? [] : ['stuck']);
    }));

  test('is not stuck if it only stops slowly, though a lock rejects for the loss', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      await replaced(cluster, () => cluster.advance(40_000));
      await cluster.advance(60_000);
      expect(fatal).toEqual(kind in LASTING || kind === 'job' ? [] : ['expired']);
    }));

  test('does not if it holds its grant for long', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      void start(await cluster.connect(), never);
      await cluster.advance(120_000);
      expect(fatal).toEqual([]);
    }));

  test('does not if it stops slowly during a shutdown', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const client = await cluster.connect();
      void start(client, () => cluster.advance(60_000));
      await cluster.advance(2_000);
      await client.shutdown({ timeoutMs: 120_000 });
      await cluster.advance(60_000);
      expect(fatal).toEqual([]);
    }));

  test('is still stuck if a shutdown follows the loss, unless it is a group or job', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const old = await replaced(cluster, () => cluster.advance(60_000));
      await cluster.advance(1_000);
      await old.shutdown({ timeoutMs: 120_000 });
      await cluster.advance(60_000);
      expect(fatal).toEqual(kind === 'group' || kind === 'job' ? [] : ['stuck']);
    }));
});

test('a lock that is held beyond maxHoldMs and ignores its signal is stuck', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    void (await cluster.connect()).lock('x').run({ maxHoldMs: 1_000 }, never);
    await cluster.advance(30_000);
    expect(fatal).toEqual([]);
    await cluster.advance(2_000);
    expect(fatal).toEqual(['stuck']);
  }));

test('shards keep a stuckAfterMs above that of a group', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    void client.shards('x', { count: 1, stuckAfterMs: 90_000 }, never);
    await cluster.advance(1_000);
    await freeze(cluster, client);
    await cluster.advance(89_000);
    expect(fatal).toEqual([]);
    await cluster.advance(2_000);
    expect(fatal).toEqual(['stuck']);
  }));

describe.each(['election', 'group'])('%s with a body that returns at once', (kind) => {
  const start = LASTING[kind];

  /** Starts three replicas, and returns those whose timer runs. */
  async function replicas(cluster, { clears }) {
    const working = new Set();
    for (let count = 0; count < 3; count += 1) {
      const client = await cluster.connect();
      void start(client, (signal) => {
        const timer = setInterval(() => undefined, 60_000);
        onTestFinished(() => clearInterval(timer));
        working.add(client);
        if (clears) signal.addEventListener('abort', () => working.delete(client));
      });
      await cluster.advance(1_000);
    }
    await cluster.advance(5_000);
    return working;
  }

  test('works on one replica if it leaves a timer, and counts as ignoring its signal', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const working = await replicas(cluster, { clears: false });
      expect([working.size, fatal]).toEqual([1, []]);
      await freeze(cluster, [...working][0]);
      await cluster.advance(31_000);
      expect(fatal).toEqual(['stuck']);
    }));

  test('works on one replica at a time if an abort listener stops it', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const working = await replicas(cluster, { clears: true });
      const [first] = working;
      expect(working.size).toBe(1);
      await first.shutdown();
      await cluster.advance(40_000);
      expect([working.size, working.has(first), fatal]).toEqual([1, false, []]);
    }));

  test('shuts down at once if a derived signal clears its interval', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const client = await cluster.connect();
      const globals = [setInterval, clearInterval];
      let derived;
      const running = start(client, (signal) => {
        const timer = setInterval(() => undefined, 60_000);
        derived = AbortSignal.any([signal]);
        derived.addEventListener('abort', () => clearInterval(timer));
      });
      await cluster.advance(5_000);
      expect(derived.aborted).toBe(false);
      await Promise.all([client.shutdown(), running]);
      expect([cluster.nowMs < 6_000, setInterval, clearInterval]).toEqual([true, ...globals]);
    }));

  test.each([
    ['leaves nothing behind', () => undefined],
    ['clears its interval', () => clearInterval(setInterval(Date, 60_000))],
    ['disposes of its interval', () => setInterval(Date, 60_000)[Symbol.dispose]()],
    ['uses a library that flushes later', (_, timers) => timers.push(setTimeout(Date, 60_000))],
    [
      'uses a library with an interval',
      (_, timers) => timers.push(setInterval(Date, 60_000).unref()),
    ],
    ['starts a call with its signal', (signal, _, client) => void client.put('k', 'v', { signal })],
  ])('ends if its one step %s', (_, step) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const [client, timers] = [await cluster.connect(), []];
      const globals = [setInterval, clearInterval];
      await start(client, (signal) => void step(signal, timers, client));
      expect([setInterval, clearInterval]).toEqual(globals);
      for (const timer of timers) clearTimeout(timer);
    }),
  );
});

test('a shard whose body has returned moves at once, whatever that body has started', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const held = [];
    for (const id of ['a', 'b']) {
      void (await cluster.connect()).shards('x', { id, count: 2 }, () => {
        const timer = setInterval(() => undefined, 60_000);
        onTestFinished(() => clearInterval(timer));
        held.push(id);
      });
      await cluster.advance(3_000);
    }
    expect(held).toEqual(['a', 'a', 'b']);
  }));

test.each([
  ['schedule', (client, options) => client.schedule('x', { ...job, ...options }, never)],
  ['shards', (client, options) => client.shards('x', { count: 2, ...options }, () => undefined)],
])('a client refuses a second %s() with the same name', (_, start) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    const stop = new AbortController();
    void start(client, { signal: stop.signal });
    await expect(Promise.race([start(client), cluster.advance(100)])).rejects.toMatchObject({
      code: 'INVALID_ARGUMENT',
      details: { field: 'name' },
    });
    stop.abort();
    await Promise.race([start(client), cluster.advance(100)]);
  }),
);
