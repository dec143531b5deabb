import { beforeEach, describe, expect, test } from 'vitest';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

let world: World;
let cluster: FakeCluster;
let client;

const lock = (options) => client.lock('x').acquire(options);

describe.each([
  ['a lock', lock],
  ['several locks', (options) => client.locks(['x', 'y']).acquire(options)],
  ['a permit', (options) => client.semaphore('x', { permits: 1 }).acquire(options)],
  [
    'a campaign',
    ({ waitMs, ...options }) => client.election('x').campaign({ ...options, timeoutMs: waitMs }),
  ],
])('%s', (_, ask) => {
  beforeEach(async () => {
    world = new World();
    cluster = new FakeCluster(world, 1);
    client = await cluster.connect();
  });

  async function askDuringFreeze(options, freezeMs: number) {
    cluster.node(1).freeze();
    const outcome = watchOutcome(ask(options));
    await world.advance(freezeMs);
    cluster.node(1).thaw();
    await world.advance(3_000);
    return outcome;
  }

  test.each([
    { waitMs: 30_000, ttlMs: 2_000 },
    { waitMs: 30_000, graceMs: 2_000 },
    { waitMs: 0, ttlMs: 2_000 },
  ])('is granted after a stall that outlasts its first lease: %j', async (options) => {
    expect(valueOf(await askDuringFreeze(options, 2_500)).held).toBe(true);
  });

  test.each([0, 500, 30_000])('reports a long stall with waitMs %s', async (waitMs) => {
    const { code, details } = errorOf(await askDuringFreeze({ waitMs }, 11_000));
    expect(['UNAVAILABLE', 'TIMEOUT']).toContain(code);
    expect(details.reason).toBe('unavailable');
    expect(valueOf(await askDuringFreeze({ waitMs: 0 }, 0)).held).toBe(true);
  });

  test.each([
    ['is down', () => cluster.node(1).kill()],
    ['always answers after the TTL', () => (cluster.node(1).answerDelayMs = 700)],
  ])('gives up if the cluster %s', async (_fault, harm) => {
    harm();
    const outcome = watchOutcome(ask({ ttlMs: 500 }));
    await world.advance(15_000);
    expect(errorOf(outcome)).toMatchObject({
      code: 'UNAVAILABLE',
      retryable: true,
      details: { election: 'x', reason: 'unavailable' },
    });
  });
});

test.each([1, 2, 20, 100])(
  '%i free locks take one round trip, and one more to release',
  async (count) => {
    world = new World();
    cluster = new FakeCluster(world, 1);
    client = await cluster.connect();
    watchOutcome(client.lock('opens the session').run(() => {}));
    await world.advance(1_000);
    cluster.node(1).answerDelayMs = 100;
    const names = Array.from({ length: count }, (_, at) => `account/${at}`);
    const outcome = watchOutcome(client.locks(names).run((locks) => [...locks].length));
    await world.advance(250);
    expect(valueOf(outcome)).toBe(count);
  },
);
