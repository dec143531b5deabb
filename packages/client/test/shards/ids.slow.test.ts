import { once } from 'node:events';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { sampleSize } from '@raftd/test/samples';
import { withTestCluster } from '@raftd/testing';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeMetadata } from '../../src/index.js';

captureWarnings('RAFTD_UNHANDLED_ERROR', 'RAFTD_UNHEALTHY');

const ONE_NODE = { nodes: 1, limitMs: 3_600_000 };
const [TTL_MS, REFRESH_MS] = [5_000, 1_000];
const idsUpTo = (count, from = 0): string[] =>
  Array.from({ length: count - from }, (_, at) => `t${from + at}`);
const forever = () => new Promise(() => undefined);

/** Starts workers. Each lists `state.ids`, unless it is given a `list` of its own. */
function fleet(cluster, ids) {
  const state = { ids, starts: [], working: new Set() };
  const untilStopped = async (own, id, leadership) => {
    const work = { id, worker: own.name, leadership };
    state.starts.push(work);
    state.working.add(work);
    await once(leadership.signal, 'abort');
    state.working.delete(work);
  };
  const start = async (name, { list, body = untilStopped, ...options } = {}) => {
    const errors = [];
    const error = ({ err }, what) => errors.push(`${what}: ${err.message ?? err}`);
    const logger = { debug: Date, info: Date, warn: Date, error };
    const own = { name, list, errors, client: await cluster.connect({ logger }) };
    const all = { id: name, ids: () => (own.list ?? (() => state.ids))(), ...options };
    const timing = { ttlMs: TTL_MS, refreshMs: REFRESH_MS };
    own.done = own.client.shards('s', { ...timing, ...all }, (...args) => body(own, ...args));
    return own;
  };
  /** Waits, and returns the worker of each id that is being worked on. */
  const settle = async (ms = 3 * REFRESH_MS) => {
    state.starts = [];
    await cluster.advance(ms);
    const held = [...state.working].filter(({ leadership }) => leadership.held);
    const holders = Object.fromEntries(held.map(({ id, worker }) => [id, worker]));
    expect(Object.keys(holders)).toHaveLength(held.length);
    return holders;
  };
  return Object.assign(state, { start, settle });
}

const idsOf = (holders, worker?): string[] =>
  Object.keys(holders)
    .filter((id) => worker === undefined || holders[id] === worker)
    .sort();

const idsIn = (works) => Array.from(works, ({ id }) => String(id)).sort();

test('only the ids of a worker that comes or goes move, and the list is followed', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const all = fleet(cluster, idsUpTo(300));
    const [a] = [await all.start('a'), await all.start('b')];
    const two = await all.settle();
    await all.start('c');
    const three = await all.settle();
    expect(idsIn(all.starts)).toEqual(idsOf(three, 'c'));
    for (const name of 'abc') expect(idsOf(three, name).length).toBeGreaterThan(70);
    expect([idsOf(two), idsOf(three)]).toEqual(Array(2).fill(idsUpTo(300).sort()));
    void a.client.shutdown();
    await all.settle();
    expect(idsIn(all.starts)).toEqual(idsOf(three, 'a'));
    all.ids = idsUpTo(310, 10);
    expect(idsOf(await all.settle(10 * REFRESH_MS))).toEqual(idsUpTo(310, 10).sort());
    expect([all.starts.length, a.errors]).toEqual([10, []]);
  }));

test.for([{ ids: () => [0, 1] }, { count: 2, ids: undefined, refreshMs: undefined }])(
  "anyone finds a shard's holder and its metadata (%#)",
  (options) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const all = fleet(cluster, []);
      await all.start('a', { ...options, metadata: { url: 'http://a' } });
      await all.settle();
      const { leader } = await (await cluster.connect()).election('s/1').show();
      expect([leader.candidate, decodeMetadata(leader.metadata)]).toEqual([
        'a',
        { url: 'http://a' },
      ]);
    }),
);

test.for([
  ['is stale', () => idsUpTo(30), 'the workers list different ids'],
  ['throws', () => Promise.reject(new Error('no database')), 'no database'],
  ['hangs', forever, 'has not answered within 30000 ms'],
  ['is no list', () => 'abc', 'must return a list'],
  ['has only bad entries', () => [{ id: 1, password: 'x' }], 'or integers, not [Object]'],
  ['is too long', () => idsUpTo(10_001), '10000'],
])(
  'a worker whose list %s keeps its ids and says why, and the others take the new ones',
  ([, list, why]) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const all = fleet(cluster, idsUpTo(30));
      const [a] = [await all.start('a'), await all.start('b'), await all.start('c')];
      const before = await all.settle();
      a.list = list;
      all.ids = idsUpTo(90);
      const after = await all.settle(6 * REFRESH_MS);
      expect([idsOf(after), idsOf(after, 'a')]).toEqual([idsUpTo(90).sort(), idsOf(before, 'a')]);
      expect(all.starts).toHaveLength(60);
      await all.settle(31_000);
      expect([a.errors[0], all.starts]).toEqual([expect.stringContaining(why), []]);
      a.list = undefined;
      expect(idsOf(await all.settle(70_000), 'a').length).toBeGreaterThan(
        idsOf(before, 'a').length,
      );
    }),
);

test('workers with equal lists neither warn nor take the ids of one whose writes are slow', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const all = fleet(cluster, idsUpTo(60));
    const [a, b] = [await all.start('a'), await all.start('b')];
    await all.settle();
    const c = await all.start('c');
    const put = c.client.put.bind(c.client);
    c.client.put = (...args) => cluster.advance(20 * REFRESH_MS).then(() => put(...args));
    const d = await all.start('d');
    await all.settle(10 * REFRESH_MS);
    const early = idsIn(all.starts.filter(({ worker }) => worker === 'd'));
    const holders = await all.settle(20 * REFRESH_MS);
    expect([idsOf(holders), idsOf(holders, 'd')]).toEqual([idsUpTo(60).sort(), early]);
    expect([a, b, c, d].flatMap(({ errors }) => errors)).toEqual([]);
  }));

test('while no worker can list, they take over from each other, but take no id that has left', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const all = fleet(cluster, idsUpTo(60));
    const [a, b, c] = [await all.start('a'), await all.start('b'), await all.start('c')];
    const own = idsOf(await all.settle(), 'a');
    const fail = () => Promise.reject(new Error('no database'));
    a.list = fail;
    all.ids = idsUpTo(30);
    const expected = [...new Set([...own, ...idsUpTo(30)])].sort();
    expect(idsOf(await all.settle(10 * REFRESH_MS))).toEqual(expected);
    [b.list, c.list] = [fail, fail];
    await Promise.all([b.client.shutdown(), c.client.shutdown()]);
    expect(idsOf(await all.settle(10 * REFRESH_MS), 'a')).toEqual(expected);
  }));

test('a worker joins only when it has a list, even one that takes a minute', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const all = fleet(cluster, idsUpTo(30));
    await all.start('a');
    const b = await all.start('b', { list: () => cluster.advance(60_000).then(() => all.ids) });
    expect(idsOf(await all.settle(50_000), 'a')).toHaveLength(30);
    expect(b.errors).toEqual([expect.stringContaining('has no shards yet')]);
    expect(idsOf(await all.settle(12_000), 'b')).not.toHaveLength(0);
  }));

test.for(['shutdown', 'close'])('%s() ends a worker that still waits for its list', (method) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { client, done } = await fleet(cluster, []).start('a', { list: forever });
    const outcome = done.catch(({ code }) => code);
    await client[method]();
    expect(await outcome).toBe(method === 'close' ? 'CLIENT_CLOSED' : undefined);
  }),
);

test('one empty list, a bad entry or another form of an id stops nothing', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const all = fleet(cluster, [1, 2]);
    const a = await all.start('a');
    await all.settle();
    const answers = [[], [1, null, 2, '', 1.5, 'x'.repeat(300)], [], new Set(['1', 2n, 2])];
    a.list = () => answers.shift() ?? [1, 2];
    expect([await all.settle(6 * REFRESH_MS), all.starts]).toEqual([{ 1: 'a', 2: 'a' }, []]);
    expect(a.errors).toEqual([expect.stringContaining('not null')]);
    a.list = () => [];
    expect(await all.settle()).toEqual({});
  }));

test.for([
  [{ ids: () => idsUpTo(10_001) }, /ids.*10000/],
  [{ ids: () => undefined }, 'ids must return a list'],
  [{ ids: ['a'] }, 'ids must be a function'],
  [{ ids: () => [], count: 2 }, 'count cannot be combined with ids'],
  [{}, 'count or ids is required'],
  [{ count: 2, refreshMs: 100 }, 'refreshMs has no effect without ids'],
  [{ ids: () => [], refreshMs: 0 }, 'refreshMs'],
  [{ count: 2, metadata: 'x'.repeat(100_000) }, 'metadata'],
])('bad options are refused (%#)', ([options, message]) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect();
    await expect(client.shards('s', options, Date)).rejects.toThrow(message);
  }),
);

test.for([
  [{ ids: () => [1] }, { count: 4 }, 'count is 4, but the running workers use ids'],
  [{ count: 4 }, { ids: () => [1] }, 'ids is set, but the running workers use count: 4'],
])('workers with a count and with ids do not mix (%#)', ([first, second, message]) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    void (await cluster.connect()).shards('s', first, Date).catch(Date);
    await cluster.advance(500);
    await expect((await cluster.connect()).shards('s', second, Date)).rejects.toThrow(message);
  }),
);

test("one id's error ends only its body, which runs again after a delay", () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const calls = { good: 0, bad: 0 };
    const body = (_, id) => {
      calls[id] += 1;
      if (id === 'bad') throw new Error('wrong password');
    };
    const a = await fleet(cluster, ['good', 'bad']).start('a', { body });
    await cluster.advance(7_500);
    expect(calls).toEqual({ good: 1, bad: 4 });
    expect(a.errors[0]).toBe('the body of "s/bad" failed, and will run again: wrong password');
  }));

test('a worker takes and gives up more ids than a lease allows, and keeps the others', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const all = fleet(cluster, []);
    const { client } = await all.start('a');
    all.ids = ['kept'];
    await all.settle();
    const [{ leadership }] = all.working;
    const { lease } = leadership;
    const operator = await cluster.connect();
    // The lease remembers each withdrawn id, as it does the id of each campaign.
    for (let from = 0; from < 9_500; from += 500)
      await Promise.all(
        idsUpTo(from + 500, from).map((id) => operator.election('s/kept').withdraw(lease, id)),
      );
    for (let round = 0; round < 3; round += 1) {
      all.ids = ['kept', ...idsUpTo(400 * round + 400, 400 * round)];
      expect(idsOf(await all.settle())).toEqual(all.ids.toSorted());
    }
    all.ids = ['kept'];
    await all.settle();
    expect([leadership.loss, (await client.listLeases()).leases.length]).toEqual([undefined, 1]);
  }));

test.for([
  ['is shut down', (_, { client }) => void client.shutdown(), 2_000],
  ['is unhealthy', (_, own) => (own.isSick = true), TTL_MS + 2_000],
  ['is frozen', (cluster, { client }) => cluster.freeze(client), TTL_MS + 2_000],
])('all leases of a worker that %s are handed over together', ([, end, ms]) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const all = fleet(cluster, idsUpTo(1_500));
    const flags = {};
    const a = await all.start('a', { health: () => !flags.isSick });
    const b = await all.start('b');
    await all.settle();
    await end(cluster, Object.assign(flags, a));
    expect(idsOf(await all.settle(ms), 'b')).toHaveLength(1_500);
    expect((await b.client.listLeases()).leases).toHaveLength(3);
    cluster.thaw(a.client);
  }),
);

test('the loss of a further lease costs only its ids, which are taken again', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const all = fleet(cluster, idsUpTo(600));
    await all.start('a');
    await all.settle();
    await (await cluster.connect()).revokeLease([...all.working].at(-1).leadership.lease);
    expect(idsOf(await all.settle(2 * TTL_MS))).toHaveLength(600);
    expect(all.starts).toHaveLength(100);
  }));

const STEP = fc.record({
  fault: fc.constantFrom(
    'list',
    'stale',
    'throws',
    'hangs',
    'fresh',
    'freeze',
    'kill',
    'stop',
    'add',
  ),
  at: fc.nat(),
  ids: fc.subarray(idsUpTo(12)),
  waitMs: fc.constantFrom(0, 300, 2_000, 7_000),
});

test('no id has two accepted writers, and each listed id has a holder after the faults', () =>
  fc.assert(
    fc.asyncProperty(fc.nat(), fc.array(STEP, { minLength: 6, maxLength: 14 }), (seed, steps) =>
      withTestCluster({ ...ONE_NODE, seed }, async (cluster) => {
        const all = fleet(cluster, idsUpTo(8));
        const [accepted, writing] = [new Map(), new Set()];
        // The body ignores its state, and writes for as long as the cluster accepts its token.
        const body = async ({ client }, id, leadership) => {
          const work = { id, leadership };
          const guard = { election: leadership.election, token: leadership.token };
          writing.add(work);
          do {
            const written = await client.put(id, '', { guard }).catch(() => undefined);
            if (written)
              accepted.set(id, [...(accepted.get(id) ?? []), [written.revision, guard.token]]);
            await cluster.advance(700);
          } while (!leadership.signal.aborted);
          writing.delete(work);
        };
        let [live, count] = [[], 0];
        const add = async () => {
          live.push(await all.start(`w${count++}`, { body }));
          live.at(-1).done.catch(Date);
        };
        await add();
        await add();
        for (const { fault, at, ids, waitMs } of steps) {
          const own = live[at % live.length];
          if (fault === 'list') all.ids = ids;
          if (fault === 'stale') own.list = () => ids;
          if (fault === 'throws') own.list = () => Promise.reject(new Error('down'));
          if (fault === 'hangs') own.list = forever;
          if (fault === 'fresh') own.list = undefined;
          if (fault === 'freeze') cluster.freeze(own.client);
          if (fault === 'kill') cluster.stop(own.client);
          if (fault === 'stop') void own.client.shutdown();
          if (fault === 'kill' || fault === 'stop') live = live.filter((it) => it !== own);
          if (fault === 'add' || live.length === 0) await add();
          await cluster.advance(waitMs);
          if (fault === 'freeze') cluster.thaw(own.client);
        }
        const heldIds = () => idsIn(writing.values().filter(({ leadership }) => leadership.held));
        // The other workers' lists stay as they are, and one right list is enough.
        await add();
        await cluster.advance(TTL_MS + 6 * REFRESH_MS);
        expect(heldIds()).toEqual(expect.arrayContaining(all.ids));
        for (const own of live) own.list = undefined;
        await cluster.advance(70_000);
        expect(heldIds()).toEqual(all.ids.toSorted());
        for (const writes of accepted.values()) {
          const tokens = writes.sort(([a], [b]) => a - b).map(([, token]) => Number(token));
          expect(tokens).toEqual(tokens.toSorted((a, b) => a - b));
        }
      }),
    ),
    { numRuns: sampleSize(12, 100) },
  ));

test('an id that is too long only with its namespace is ignored too', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const client = await cluster.connect({ namespace: 'shop' });
    const started = [];
    const ids = () => ['x'.repeat(249), 'x'.repeat(250)];
    const running = client.shards('s', { ids }, (id) => void started.push(id.length));
    await cluster.advance(1_000);
    await Promise.all([client.shutdown(), running]);
    expect(started).toEqual([249]);
  }));
