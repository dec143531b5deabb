// An error of a function that the user passes must show exactly once: at a caller, in `onError`, in
// a process warning or as an unhandled rejection.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';

import { connect } from '@raftd/client';
import { fenceHandler, fenceHeaders } from '@raftd/fencing/http';
import { createFence } from '@raftd/fencing/memory';
import { allocatePorts } from '@raftd/scripts';
import { withTestCluster } from '@raftd/testing';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';

import { SharedCluster } from '../../src/index.js';
import { A, B } from '../../suites/fencing/guard.js';

/** The process of an embedded node needs the built code. */
const NODE = new URL('../../../packages/node/dist/index.js', import.meta.url).href;
const shared = new SharedCluster(1);
const cron = '@every 1s';
const wait = ({ signal }) => (signal.aborted ? undefined : once(signal, 'abort'));
const decline = () => Promise.reject(new Error('declined'));

let count = 0;
let name = '';
/** Each error that showed, as `PLACE: TEXT`. */
let shown: string[] = [];
const show = (place: string) => (error) => void shown.push(`${place}: ${error}`);
const placesOf = (text: string) =>
  shown.filter((it) => it.includes(text)).map((it) => it.split(':')[0]);

beforeEach(() => {
  [name, shown] = [`errors-${(count += 1)}`, []];
  const spy = vi.spyOn(process, 'emitWarning');
  spy.mockImplementation((text, options) => show('warning')(`${text} ${options?.detail}`));
  const onRejection = show('rejection');
  process.on('unhandledRejection', onRejection);
  return () => void (spy.mockRestore(), process.off('unhandledRejection', onRejection));
});

async function evict(held) {
  await shared.client.election(held.election).evict({ expectToken: held.token });
  await wait(held);
}

async function behindHolder(start) {
  const held = await shared.client.lock(name).acquire();
  onTestFinished(() => held.release());
  await start();
}

async function request(...handlers) {
  const server = createServer(fenceHandler(createFence(new Map()), ...handlers)).listen(
    0,
    '127.0.0.1',
  );
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, 'listening');
  await fetch(`http://127.0.0.1:${server.address().port}`, { headers: fenceHeaders(A) });
}

const RUNS = {
  election: (client) => client.election(name),
  lock: (client) => client.lock(name),
  locks: (client) => client.locks([name, `${name}b`]),
  semaphore: (client) => client.semaphore(name, { permits: 2 }),
};

/** Each passes `fail` to the library. The test handles the promise that it returns. */
const FUNCTIONS: Record<string, (client, fail) => unknown> = {
  ...Object.fromEntries(
    Object.entries(RUNS).flatMap(([kind, of]) => [
      [`the body of ${kind}`, (client, fail) => of(client).run(fail)],
      [`the unhandled body of ${kind}`, (client, fail) => void of(client).run(fail)],
      [`health of ${kind}`, (client, health) => of(client).run({ health }, wait)],
      [
        `onQueued of ${kind}`,
        (client, onQueued) => behindHolder(() => of(client).run({ onQueued }, wait)),
      ],
      [
        `the stuck body of ${kind}`,
        (client, fail) => {
          const stop = new AbortController();
          const options = { signal: stop.signal, stuckAfterMs: 1 };
          const running = of(client).run(options, () => (stop.abort(), running.catch(fail)));
        },
      ],
    ]),
  ),
  'a guarded body after an eviction': (client, fail) =>
    client.election(name).run(async (it) => {
      await createFence(new Map()).raise(it);
      await evict(it).then(fail);
    }),
  'the body of an election with onError': (client, fail) =>
    void client.election(name).run({ onError: show('onError') }, fail),
  'onError of an election': (client, onError) => client.election(name).run({ onError }, decline),
  'the body of a group': (client, fail) => client.group(name).run({}, fail),
  'the body of a shard': (client, fail) => client.shards(name, { count: 1 }, fail),
  'the body of a shard with onError': (client, fail) =>
    client.shards(name, { count: 1, onError: show('onError') }, fail),
  'the body of an evicted shard': (client, fail) =>
    client.shards(name, { count: 1 }, (_, it) => evict(it).then(fail)),
  'the second of two failing shards'(client, fail) {
    let failFirst;
    return client.shards(name, { count: 2 }, () => {
      if (!failFirst) return new Promise((resolve) => (failFirst = resolve)).then(decline);
      failFirst();
      return setImmediate().then(fail);
    });
  },
  'onError of shards': (client, onError) => client.shards(name, { count: 1, onError }, decline),
  'a job': (client, fail) => client.schedule(name, { cron }, fail),
  'a job with onError': (client, fail) =>
    client.schedule(name, { cron, onError: show('onError') }, fail),
  'a job that has timed out': (client, fail) =>
    client.schedule(name, { cron, runTimeoutMs: 1 }, async (it) => (await wait(it), fail())),
  'onError of a job': (client, onError) => client.schedule(name, { cron, onError }, decline),
  onNotice: (client, onNotice) => client.schedule(name, { cron, onNotice }, wait),
  'health of a lease': (client, health) => client.lease({ health }),
  'health of a leader': (client, fail) => {
    const health = vi.fn(fail).mockReturnValueOnce(true);
    return client.election(name).run({ health }, wait);
  },
  onOpened: (client, onOpened) => client.watch({ key: name }, { onOpened }).next(),
  ...Object.fromEntries(
    [['on', 'state'], ['on', 'lost'], ['onChange']].map(([method, ...event]) => [
      `a listener of ${method}(${event})`,
      async (client, fail) => {
        const held = await client.election(name).campaign();
        held[method](...event, fail);
        await evict(held);
      },
    ]),
  ),
  async 'the logger'(_, warn) {
    const logger = { debug: Date, info: Date, warn, error: Date };
    await using client = await connect(shared.cluster.endpoints, { logger });
    // The short TTL is logged.
    await client.lock(name).run({ ttlMs: 2_999 }, Date);
  },
  "a guard's work": (client, fail) =>
    client.lock(name).run((it) => createFence(new Map()).write(it, fail)),
  async onRefused(_, onRefused) {
    const fence = createFence(new Map(), { onRefused });
    await fence.raise(B);
    await fence.raise(A);
  },
  'a guarded HTTP handler': (_, fail) => request(fail, show('onError')),
  'onError of an HTTP handler': (_, fail) => request(decline, fail),
  async 'onError of an embedded node'(_, onError) {
    const { startNode } = await import(NODE);
    const listen = `127.0.0.1:${await allocatePorts(1)}`;
    const dataDir = join(shared.cluster.directory, name);
    process.kill((await startNode({ listen, dataDir, onError, logLevel: 'silent' })).pid, 9);
  },
  'the test of a test cluster': (_, fail) => withTestCluster({ nodes: 1 }, fail),
  // A condition that returns a promise is refused with an error of its own.
  'the condition of until()': (_, fail) =>
    withTestCluster({ nodes: 1 }, (it) => it.until(() => (fail(), true))),
};

describe.each([
  ['throws', 'while running'],
  ['rejects', 'while running'],
  ['throws', 'during a shutdown'],
  ['rejects', 'during a shutdown'],
])('a function that %s %s', (how, when) => {
  test.each(Object.keys(FUNCTIONS))('%s', async (row) => {
    await using client = await connect(shared.cluster.endpoints, { timeoutMs: 60_000 });
    const error = new Error(`the bug of ${name}.`);
    let hasFailed = false;
    const failOnce = () => {
      if (hasFailed) return undefined;
      hasFailed = true;
      if (when !== 'while running') void client.shutdown();
      if (how === 'throws') throw error;
      return setImmediate().then(() => Promise.reject(error));
    };
    const called = Promise.resolve(FUNCTIONS[row](client, failOnce)).catch(show('caller'));
    await expect.poll(() => placesOf(error.message)).not.toEqual([]);
    await client.shutdown();
    await called;
    await setImmediate();
    const places = placesOf(error.message);
    expect(places).toHaveLength(1);
    if (row.includes('unhandled')) expect(places).toEqual(['rejection']);
    // The error that `onError` was given is not lost either.
    if (/^onError of (shards|a job|an election)/.test(row))
      expect(placesOf('declined')).toContain('warning');
  });
});

describe.each(Object.entries(RUNS))('an unhandled run() of %s', (kind, of) => {
  test.each(['close', 'shutdown', 'abort'])('is silent after %s', (how) =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const [client, stop] = [await cluster.connect(), new AbortController()];
      // Some of these hold, and the others wait.
      for (const candidate of ['a', 'b', 'c'])
        void of(client).run({ candidate, signal: stop.signal }, ({ signal }) =>
          cluster.advance(60_000, undefined, { signal }),
        );
      await cluster.advance(500);
      await (how === 'abort' ? stop.abort() : client[how]());
      await cluster.advance(5_000);
      expect(shown).toEqual([]);
    }),
  );

  test('reports a misspelled option', async () => {
    void of(shared.client).run({ ttl: 5_000 }, wait);
    await expect.poll(() => placesOf('did you mean ttlMs')).toEqual(['rejection']);
  });
});

test.each([
  ['a call that times out', (it) => it.guard.put('k', 'v', { timeoutMs: 100 })],
  ['an error of its own', (it) => (it.held ? undefined : decline())],
])('an unhandled election leads again after an outage, despite %s', (_, step) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    let latest;
    void (await cluster.connect()).election(name).run(async (it) => {
      for (latest = it; it.held; await step(it)) await cluster.advance(500);
    });
    await cluster.advance(1_000);
    cluster.stop('n1');
    await cluster.advance(30_000);
    cluster.start('n1');
    await cluster.until(() => latest.held);
    // One warning is for the body's error, and one for the outage.
    expect(placesOf('')).toEqual(['warning', 'warning']);
    expect(placesOf('until the raftd cluster answers')).toEqual(['warning']);
  }),
);

test('with onError, a stuck body is an unhandled rejection', async () => {
  const options = { onError: show('onError'), stuckAfterMs: 1 };
  void shared.client.election(name).run(options, (it) => evict(it).then(() => new Promise(Date)));
  await expect.poll(() => placesOf('stuck')).toEqual(['rejection']);
});

test('warnings are limited for a minute, and then start again', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const failInListener = (account) =>
      client.lock(`account/${account}`).run((lock) => {
        const unlisten = lock.onChange(() => {
          unlisten();
          throw new Error('declined');
        });
      });
    for (let at = 0; at < 60; at += 1) void failInListener(at >> 1);
    await cluster.advance(61_000);
    expect([new Set(shown).size, shown.length]).toEqual([21, 21]);
    expect(shown.at(-1)).toContain('too many errors');
    void failInListener(0);
    await cluster.until(() => shown.length === 22);
  }));

test.each([
  ['event must be one of state, lost', (it) => it.lock(name).run((lock) => lock.on('loss', Date))],
  ['a body goes to run(options, body)', (it) => it.lock(name).acquire(wait)],
  ["such as { cron: '* * * * *' }", (it) => it.schedule(name, '* * * * *', wait)],
  ['such as { count: 4 }', (it) => it.shards(name, 4, wait)],
  ['use client.locks(names)', (it) => it.lock(['a', 'b']).run(wait)],
  ['connect(undefined, options)', () => connect({ background: true })],
  ['waits until its signal aborts', (it) => it.election(name).run({ timeoutMs: 1 }, wait)],
  // The last word stands for the missing stack.
  [
    'returned false, so this worker takes no work undefined',
    (it) => it.election(name).run({ health: () => false }, wait),
  ],
  ['user-errors.test.ts', (it) => it.schedule(name, { cron }, (tick) => tick.no.field)],
  ['is a promise; await it', () => connect(Promise.resolve(shared.cluster.endpoints))],
])('a mistake gives "%s"', async (text, call) => {
  await using client = await connect(shared.cluster.endpoints, { timeoutMs: 60_000 });
  call(client).catch(show('caller'));
  await expect.poll(() => placesOf(text)).not.toEqual([]);
});
