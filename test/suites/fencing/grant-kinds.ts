// Every kind of grant with one guard. The grants come from a test cluster whose clock has stopped.

import { randomUUID } from 'node:crypto';
import { withTestCluster } from '@raftd/testing';
import { expect, test } from 'vitest';
import { A, B, put } from './guard.js';
import { withoutGuardMemory } from './guard-memory.js';
import { recordWarnings } from './warnings.js';

/** Resolves with what a body receives. The body never ends. */
const received = (start) =>
  new Promise((resolve, reject) => {
    start((grant) => new Promise(() => resolve(grant))).catch(reject);
  });

const shard = (client, name, count, wanted) =>
  received((body) => client.shards(name, { count }, (at, it) => at === wanted && body(it)));

/** Each takes a grant for the same work, as the first holder or as its successor. */
const KINDS = {
  election: (client, name) => received((body) => client.election(name).run(body)),
  lock: (client, name) => received((body) => client.lock(name).run(body)),
  'job tick': (client, name) =>
    received((body) => client.schedule(name, { cron: '@every 2s' }, body)),
  shard: (client, name) => shard(client, name, 2, 1),
  'shard of a smaller count': (client, name, isFirst) =>
    isFirst ? shard(client, name, 2, 1) : shard(client, name, 1, 0),
  'shard of a larger count': (client, name, isFirst) =>
    isFirst ? shard(client, name, 1, 0) : shard(client, name, 2, 1),
  'several locks': (client, name, isFirst) =>
    received((body) => client.locks([`${name}/${isFirst ? 'a' : 'b'}`, `${name}/c`]).run(body)),
  'one of several locks': async (...args) => [...(await KINDS['several locks'](...args))][0],
  group: (client, name) => received((body) => client.group(name).run({}, body)),
  'read lock': (client, name) => client.lock(name).acquire({ shared: true }),
  semaphore: (client, name) => client.semaphore(name, { permits: 2 }).acquire(),
};

/** The first holder freezes and is replaced. `early` is what `before` made of it until then. */
export function replaced(kind, before = (_grant) => undefined, name = randomUUID()) {
  return withTestCluster({ nodes: 1 }, async (cluster) => {
    const [first, second] = [await cluster.connect(), await cluster.connect()];
    const old = await KINDS[kind](first, name, true);
    const early = before(old);
    cluster.freeze(first);
    await cluster.advance(15_000);
    return { old, early, current: await KINDS[kind](second, name, false), name };
  });
}

/** The tokens alone, with which only the store can refuse a write. */
export function tokensOf(grant) {
  if (Symbol.iterator in grant) return [...grant].map(tokensOf);
  const { election, token, holder } = grant.leadership ?? grant;
  return { lock: election, token, holder };
}

const BY_THE_STORE = { code: 'FENCED', current: expect.any(BigInt), foreignToken: false };
export const EXCLUSIVE = Object.keys(KINDS).slice(0, -3);

/** `adapter.log()` ends with the last value that was put. */
export function testGrantKinds(adapter) {
  withoutGuardMemory();
  const fenced = EXCLUSIVE.filter((kind) => !(adapter.takesOneLock && kind.includes('several')));

  test.each(fenced)(
    '%s: the store refuses a replaced holder, and admits the current one',
    async (kind) => {
      const { old, current } = await replaced(kind);
      const warnings = recordWarnings();
      const guard = adapter.guard();
      await guard.write(tokensOf(old), put('early'));
      if (adapter.needsRaise) await guard.raise(current);
      await guard.write(current, put('current'));
      await expect(guard.write(old, put('stale'))).rejects.toMatchObject(BY_THE_STORE);
      await expect(guard.raise(old)).rejects.toMatchObject(BY_THE_STORE);
      await adapter.guard().raise(current);
      expect((await adapter.log()).at(-1)).toBe('current');
      const admitted = adapter.needsRaise ? 3 : 2;
      expect(guard.counts()).toMatchObject({ admitted, raised: 2, refused: { FENCED: 2 } });
      expect(warnings()).toBe('');
    },
  );

  test.each(adapter.needsRaise ? fenced : [])(
    '%s: a holder can write only after its raise, by any guard of the store',
    async (kind) => {
      const { old, current } = await replaced(kind);
      const guard = adapter.guard();
      const forgetful = () => guard.write(current, put('unraised'));
      await expect(forgetful()).rejects.toThrow(/^INVALID_OPERATION.*must await raise\(\)/);
      if (!kind.includes('count')) await guard.write(tokensOf(old), put('late'));
      await expect(forgetful()).rejects.toThrow(/^INVALID_OPERATION.*must await raise\(\)/);
      expect(await adapter.log()).not.toContain('unraised');
      await adapter.guard().raise(current);
      await guard.write(current, put('current'));
      expect((await adapter.log()).at(-1)).toBe('current');
    },
  );

  test.each(fenced.slice(-1).concat('election'))(
    '%s: an expired holder is refused by a store that still has its token',
    async (kind) => {
      const { old } = await replaced(kind);
      const guard = adapter.guard();
      await guard.write(tokensOf(old), put('early'));
      const error = await guard.write(old, put('expired')).catch((it) => it);
      const fields = {
        name: 'FenceError',
        code: 'FENCED',
        ...tokensOf(old),
        token: `${old.token}`,
      };
      expect(JSON.parse(JSON.stringify({ error })).error).toMatchObject(fields);
      expect(await adapter.log()).toEqual(['early']);
      expect(guard.counts().refused.FENCED).toBe(1);
    },
  );

  test('group: a membership is refused, because it has no token', async () => {
    const { current } = await replaced('group');
    await expect(adapter.guard().raise(current)).rejects.toThrow(/^TOKEN_REQUIRED.*membership/);
  });

  test.each(['read lock', 'semaphore'])(
    '%s: a shared grant is refused, and stores no token',
    async (kind) => {
      const { current } = await replaced(kind);
      const guard = adapter.guard();
      await expect(guard.write(current, put('shared'))).rejects.toThrow(
        /^INVALID_GRANT.*exclusive/,
      );
      await guard.write({ ...tokensOf(current), token: 1n }, put('lowest'));
      expect(await adapter.log()).toEqual(['lowest']);
    },
  );

  if (adapter.takesOneLock) {
    test('several locks are refused, and one of them is enough', async () => {
      const { current } = await replaced('several locks');
      await expect(adapter.guard().raise(current)).rejects.toThrow(/^INVALID_OPERATION.*one lock/);
      await adapter.guard().raise([...current][0]);
    });
    return;
  }

  test('writes with the same locks in any order do not block each other', async () => {
    const grants = ['a', 'b', 'c'].map((lock) => ({ lock, token: A.token, holder: 'A' }));
    const orders = [grants, grants.toReversed(), new Set(grants.slice(1)), [...grants, ...grants]];
    await Promise.all(orders.map((order) => adapter.guard().write(order, put('written'))));
    const guard = adapter.guard({ lock: 'c' });
    await guard.raise(grants);
    expect(guard.counts('a').admitted).toBe(1);
    await expect(guard.raise(grants.slice(0, 2))).rejects.toThrow(/^INVALID_GRANT/);
    await expect(guard.raise([...grants, { ...grants[0], token: B.token }])).rejects.toThrow(
      'two different',
    );
    await expect(guard.raise([...grants, { lock: 'd' }])).rejects.toThrow(/^TOKEN_REQUIRED/);
    await expect(guard.raise([])).rejects.toThrow(/^TOKEN_REQUIRED/);
  });
}
