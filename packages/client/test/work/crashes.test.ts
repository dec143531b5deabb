// How a leader hands over after its body has failed, in a client that hands over at an exit.

import { once } from 'node:events';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { withTestCluster } from '@raftd/testing';
import { expect, test } from 'vitest';
import { isInvoluntary } from '../../src/base/endings.js';
import { coreOf } from '../../src/internal.js';

captureWarnings('RAFTD_RETURNED_AT_ONCE', 'RAFTD_UNHANDLED_ERROR');

const ONE_NODE = { nodes: 1 };
const ttlMs = 10_000;

async function connect(cluster, options = {}) {
  const client = await cluster.connect(options);
  coreOf(client).holdings.endsAtExit = true;
  return client;
}

/** Queues three workers. Returns how the first two have ended, and the second at which C leads. */
function handOvers(
  first,
  second,
  start = (client, body) => client.election('e/0').run({ ttlMs }, body),
) {
  return withTestCluster(ONE_NODE, async (cluster) => {
    const led = Promise.withResolvers();
    const ends = { throws: () => Promise.reject(new Error('bug')), returns: () => undefined };
    const wait = (ms, end) => () => cluster.advance(ms).then(ends[end]);
    for (const [at, body] of [wait(...first), wait(...second)].entries()) {
      const client = await connect(cluster);
      (at === 1 ? start(client, body) : client.election('e/0').run({ ttlMs }, body)).catch(Date);
      await cluster.advance(100);
    }
    const last = await connect(cluster);
    await last.election('e/0').run(() => led.resolve(Math.floor(cluster.nowMs / 1_000)));
    const { handOvers: all } = await last.election('e/0').history();
    return [all[1].cause, all[2].cause, (await led.promise) - first[0] / 1e3 - second[0] / 1e3 > 5];
  });
}

test.for([
  [
    [1_000, 'returns'],
    [1_000, 'returns'],
    ['resigned', 'resigned', false],
  ],
  [
    [1_000, 'returns'],
    [1_000, 'throws'],
    ['resigned', 'lease-revoked', false],
  ],
  [
    [1_000, 'throws'],
    [1_000, 'returns'],
    ['lease-revoked', 'resigned', false],
  ],
  [
    [1_000, 'throws'],
    [1_000, 'throws'],
    ['lease-revoked', 'lease-expired', true],
  ],
  [
    [1_000, 'throws'],
    [9_000, 'throws'],
    ['lease-revoked', 'lease-expired', true],
  ],
  [
    [1_000, 'throws'],
    [11_000, 'throws'],
    ['lease-revoked', 'lease-revoked', false],
  ],
])('after %j, only a second crash within a TTL delays the next', async ([first, second, ends]) =>
  expect(await handOvers(first, second)).toEqual(ends),
);

test.for([
  ['onError', (client, body) => client.election('e/0').run({ ttlMs, onError: Date }, body)],
  [
    'a lease of its own',
    async (client, body) => client.election('e/0').run({ onLease: await client.lease() }, body),
  ],
])('a leader with %s resigns after a second crash', async ([, start]) => {
  const ends = await handOvers([1_000, 'throws'], [1_000, 'throws'], start);
  expect(ends).toEqual(['lease-revoked', 'resigned', false]);
});

test.for([
  [0, false, 'resigned'],
  [1, false, 'lease-revoked'],
  [1, true, undefined],
])('an exit with %i, after a crash: %s, ends a shard as %s', ([code, followsCrash, cause]) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const [client, observer] = [await connect(cluster), await cluster.connect()];
    const election = observer.election('e/0');
    if (followsCrash) await observer.revokeLease((await election.campaign({ ttlMs: 500 })).lease);
    client.shards('e', { count: 1, ttlMs }, () => new Promise(Date)).catch(Date);
    await cluster.advance(2_000);
    const { leader } = await election.show();
    coreOf(client).holdings.stop(code);
    coreOf(client).holdings.release();
    await cluster.advance(100);
    cluster.stop(client);
    const { handOvers: all } = await election.history();
    expect(all.find(({ from }) => from?.token === leader.token)?.cause).toBe(cause);
  }),
);

test('the logged delay after an error grows to 8 s, and starts again after a minute', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const logged = [];
    const info = (line, text) =>
      line.event === 'campaign_delayed' && logged.push({ ...line, text });
    const client = await connect(cluster, {
      logger: { debug: Date, info, warn: Date, error: Date },
    });
    const starts = [];
    const body = async () => {
      if (starts.push(cluster.nowMs) === 7) await cluster.advance(60_000);
      throw new Error('down');
    };
    const running = client.election('e').run({ onError: Date }, body);
    await cluster.until(() => logged.length === 7);
    await Promise.all([client.shutdown(), running]);
    for (const [at, longestMs] of [1_000, 2_000, 4_000, 8_000, 8_000, 8_000, 1_000].entries()) {
      const { delayMs, election, text } = logged[at];
      expect(delayMs).toBeGreaterThanOrEqual(Math.max(1_000, longestMs / 2));
      expect(delayMs).toBeLessThanOrEqual(longestMs);
      expect([election, text]).toEqual([
        'e',
        expect.stringContaining((delayMs / 1_000).toFixed(1)),
      ]);
      if (at < 6) expect(starts[at + 1] - starts[at]).toBeGreaterThanOrEqual(delayMs);
    }
  }));

test.for(['close', 'shutdown', 'abort'])('a body that wins during %s does not start', (how) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const [client, controller] = [await connect(cluster), new AbortController()];
    const core = coreOf(client);
    const { follow } = core.metrics;
    core.metrics.follow = (...args) => {
      void (how === 'abort' ? controller.abort() : client[how]());
      return follow.apply(core.metrics, args);
    };
    let hasStarted = false;
    const body = ({ signal }) => ((hasStarted = true), once(signal, 'abort'));
    await client.election('e').run({ signal: controller.signal }, body).catch(Date);
    const shown = await (await cluster.connect()).election('e').show();
    expect([hasStarted, shown.leader]).toEqual([false, undefined]);
  }),
);

test('only a grant that was not given up counts as lost', () => {
  const stops = [undefined, 'resigned', 'aborted', 'closed', 'expired', 'revoked', 'unhealthy'];
  expect(stops.filter(isInvoluntary)).toEqual(['expired', 'revoked', 'unhealthy']);
});
