// A client in a namespace must get the same results as one that has a cluster to itself.

import type { Client } from '@raftd/client';
import { expect, test } from 'vitest';
import { withTestCluster } from '../src/index.js';
import { randomStream } from '../src/random.js';

/** Names around raftd's own prefixes, and names that look like those of another namespace. */
const KEYS = [
  ...['a', 'a/b', 'c', 'checkpoint', 'checkpoint/', 'checkpoint/a', 'checkpoint0', 'd', 's'],
  ...['schedule/monday', 'schedule/shop/a', 'schedule0', 'sh', 'shards/a/1', 'shards0', 'shop/a'],
  ...['../a', '/a', 'z', 'é', '\0', ''],
];
const NAMES = ['a', 'a/1', 'b', 'shop/a', '/a', 'schedule/a'];
const BOUND = ['a/', 'checkpoint/', 'schedule/m', 'z'];
const ROOTS = ['', 'checkpoint/', 'schedule/', 'shards/'];

/** These differ between two clusters. */
const VARYING = /^(.*[rR]evision|.*[tT]oken|current|holder|campaignId|lease|.*Ms|candidate)$/;

function plain(value: unknown): unknown {
  return JSON.parse(
    JSON.stringify(value ?? null, (name, it) => {
      if (VARYING.test(name)) return it === undefined || it === null ? it : 'set';
      return it?.keyText === undefined ? it : { ...it, keyText: it.keyText, value: it.valueText };
    }),
  );
}

async function runCalls(client: Client, seed: number): Promise<unknown[]> {
  const random = randomStream(seed, 'calls');
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)];
  const [key, name] = [() => pick(KEYS), () => pick(NAMES)];
  const range = () => pick([{ prefix: key() }, { start: key() }, { start: key(), end: key() }]);
  const operation = () =>
    pick([
      { type: 'put', key: key(), value: name() },
      { type: 'get', key: key() },
      { type: 'delete', key: key() },
      { type: 'delete-range', range: range() },
    ]);
  const held = [];
  const now = { waitMs: 0, ttlMs: 60_000 };
  const keep = (lock) => held.push(lock) && (lock.election ?? [...lock].map((it) => it.election));
  const put = () => client.put(key(), name());
  const calls = [
    ...Array(6).fill(put),
    () => client.put(key(), name(), { ifAbsent: true, ttlMs: 600_000 }),
    () => client.get(key()),
    () => client.delete(key()),
    () => client.deleteRange(range()),
    () => Array.fromAsync(client.range(range(), { limit: pick([1, 2, 100]) })),
    () => client.rangeAll({ prefix: pick(['', 's', 'c']) }),
    () =>
      client.txn({
        compare: [{ key: key(), target: 'version', operator: '>', operand: 0 }],
        then: [operation(), operation(), operation()],
        else: [operation(), operation()],
      }),
    () => client.lock(name()).acquire(now).then(keep),
    () => client.locks([name(), name()]).acquire(now).then(keep),
    () => client.semaphore(name(), { permits: 2 }).acquire(now).then(keep),
    () => held.shift()?.release(),
    () => pick(held)?.guard.put(key(), name()),
    () => pick(held)?.guard.deleteRange(range()),
    () => client.put(key(), 'stale', { guard: { election: name(), token: 1n } }),
    () => client.election(name()).show(),
    () => client.election(name()).history(),
    () => client.election(name()).configure({ lockDelayMs: 0 }),
    () => client.election(name()).bind(pick(BOUND)),
    () => client.election(name()).unbind(pick(BOUND)),
    () => client.listElections({ prefix: pick(['', 'a', 'shop']), limit: pick([1, 10]) }),
    () => client.group(name()).members(),
  ];
  const watches = [{ prefix: '' }, range(), range(), { key: 'schedule/monday' }].map((scope) => {
    const [events, stop] = [[], new AbortController()];
    const watch = client.watch(scope, { fromRevision: 1, previous: true, signal: stop.signal });
    const done = (async () => {
      for await (const event of watch) events.push(event);
    })().catch((error) => stop.signal.aborted || events.push(error.code));
    return { events, end: () => (stop.abort(), done) };
  });
  const results = [];
  for (let count = 0; count < 150; count += 1) {
    const call = pick(calls);
    const result = await Promise.try(call).catch((it) => [it.code, it.details.election]);
    results.push([String(call), plain(result)]);
  }
  // The reply to a later write follows the events of the earlier ones.
  await client.delete('missing');
  await client.delete('missing');
  for (const watch of watches) await watch.end();
  return [...results, ...watches.map(({ events }) => plain(events))];
}

async function outside(admin: Client): Promise<unknown> {
  const { records } = await admin.rangeAll({ prefix: '' });
  const { elections } = await admin.listElections();
  return [
    records.filter(({ keyText }) => !ROOTS.some((root) => keyText.startsWith(`${root}shop/`))),
    elections.filter(({ election }) => !election.startsWith('shop/')),
  ];
}

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])('random calls of seed %i', async (seed) => {
  const alone = await withTestCluster({ nodes: 1 }, async (cluster) =>
    runCalls(await cluster.connect(), seed),
  );
  await withTestCluster({ nodes: 1 }, async (cluster) => {
    const admin = await cluster.connect();
    for (const client of [admin, await cluster.connect({ namespace: 'shop2' })]) {
      const isOutside = (it: string) => client !== admin || !it.includes('shop/');
      for (const key of [...KEYS, 'shop', 'shop0'].filter(Boolean).filter(isOutside))
        await client.put(key, 'outside');
      for (const name of NAMES.filter(isOutside)) await client.lock(name).acquire();
    }
    const before = await outside(admin);
    expect(await runCalls(await cluster.connect({ namespace: 'shop' }), seed)).toEqual(alone);
    expect(await outside(admin)).toEqual(before);
  });
});

test('a delete of more keys than one entry may hold reaches every part of the namespace', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const [admin, shop] = [await cluster.connect(), await cluster.connect({ namespace: 'shop' })];
    await admin.put('schedule/other', 'stays');
    for (let batch = 0; batch < 81; batch += 1) {
      const keyOf = (at: number) => `${ROOTS[at % 4]}${batch}/${at}`;
      const puts = Array.from({ length: 128 }, (_, at) => ({
        type: 'put',
        key: keyOf(at),
        value: '',
      }));
      await shop.txn({ then: puts });
    }
    expect(await shop.deleteRange({ start: '' })).toMatchObject({ deleted: 81 * 128 });
    const { records } = await admin.rangeAll({ prefix: '' });
    expect(records.map(({ keyText }) => keyText)).toEqual(['schedule/other']);
  }));

test('a namespace refuses a bad name, and a binding that covers the keys of jobs', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    for (const namespace of ['', 'a/b', 'schedule', '-a', 'a'.repeat(65), 7, null])
      await expect(cluster.connect({ namespace })).rejects.toThrow(/^namespace (must|cannot)/);
    const shop = await cluster.connect({ namespace: 'shop' });
    await expect(shop.election('a').bind('s')).rejects.toThrow('bind a longer one');
    await shop.election('a').bind('so');
    await expect(shop.put('soup', '')).rejects.toMatchObject({ details: { election: 'a' } });
  }));
