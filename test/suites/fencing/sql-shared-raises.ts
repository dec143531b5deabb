import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { openLibrary } from './libraries.mjs';
import { insert, installersOf, LOG, pausedWrite, runAll, type SqlAdapter } from './sql-adapter.js';
import {
  connectionsOf,
  forgetProtectedNames,
  poolAt,
  poolOfTenant,
  tenantOf,
} from './sql-holders.js';
import { outcome } from './store-contract.js';

export function testSharedRaises(sql: SqlAdapter) {
  let cluster;
  let client;
  let prefix;
  beforeAll(async () => void (cluster = await startCluster({ nodes: 1 })));
  afterAll(() => cluster[Symbol.asyncDispose]());
  beforeEach(async () => {
    client = await connect(cluster.endpoints);
    prefix = `${randomUUID()}/`;
    forgetProtectedNames();
    return () => client.close();
  });
  const names = (count) => Array.from({ length: count }, (_, at) => `${prefix}${at}`);
  const lockAll = (count, body) => names(count).map((it) => client.lock(it).run(body));
  const method = sql.dialect === 'mysql' ? 'getConnection' : 'connect';

  test.each([
    ['protect', 'read committed'],
    ['protect', 'repeatable read'],
    ['raise', 'read committed'],
  ])('with %s, the guard of an ORM at %s keeps few connections', async (call, isolationLevel) => {
    const library = await openLibrary('Knex', sql.dialect, sql.url());
    onTestFinished(() => library.close());
    const pool = sql.pool(10);
    const fence = sql.fence({ allowUnprotected: false }, pool);
    if (call === 'protect') await fence.protect('log', { prefix });
    else await installersOf(sql).script('log', { prefix });
    const connections = connectionsOf(pool);
    const request = async (lock) => {
      if (call === 'raise') await fence.raise(lock);
      const work = (trx) => fence.check(lock, trx).then(() => trx('log').insert({ value: 'x' }));
      await library.names.knex.transaction(work, { isolationLevel });
    };
    await Promise.all(lockAll(100, request));
    expect(await sql.values(LOG)).toHaveLength(100);
    expect(connections.size).toBeLessThanOrEqual(sql.dialect === 'mysql' ? 3 : 1);
    expect(fence.counts().raised).toBe(100);
  });

  test.each([
    ['a stored token', 1, true],
    ['a new token', 1, false],
    ['five locks', 5, true],
  ])('a holder that is frozen with %s delays only its successors', async (_, count, isStored) => {
    const options = { takeoverAfterMs: 600_000, idleTimeoutMs: 0 };
    const pool = sql.pool(10);
    await sql.fence(options, pool).protect('log', { prefix });
    const connections = connectionsOf(pool);
    const frozen = names(40)
      .slice(10, 10 + count)
      .map((lock) => ({ lock, token: 1n, holder: 'old' }));
    const fence = sql.fence(options, await sql.connect());
    if (isStored) await fence.raise(frozen);
    const resume = await pausedWrite(fence, frozen, 'old');
    const reads = lockAll(40, () => sql.values(LOG));
    const successors = reads.splice(10, count);
    const early = await Promise.all(reads);
    await resume();
    expect([early.flat(), (await Promise.all(successors)).flat().length]).toEqual([[], count]);
    expect(connections.size).toBeLessThanOrEqual(count + 1);
  });

  test('a holder that is refused fails alone, and is reported once', async () => {
    const onRefused = vi.fn();
    const fence = sql.fence({ onRefused }, sql.pool(10));
    await fence.protect('log', { prefix });
    await sql.fence().raise({ lock: `${prefix}7`, token: 2n ** 52n, holder: 'foreign' });
    const results = await Promise.all(lockAll(20, () => undefined).map(outcome));
    expect(results).toEqual(Array(20).fill('ok').with(7, 'FENCED'));
    expect(onRefused).toHaveBeenCalledOnce();
  });

  test('a connection that never answers does not stop later holders', async () => {
    const pool = sql.pool(10);
    const fence = sql.fence({}, pool);
    await fence.protect('log', { prefix });
    vi.spyOn(fence, 'raiseAtOnce').mockReturnValueOnce(new Promise(() => undefined));
    await Promise.all(lockAll(5, (lock) => fence.write(lock, insert('written'))));
    expect(await sql.values(LOG)).toHaveLength(5);
  });

  test.each(['a method', 'a proxy'])(
    'a pool that chooses its tenant by %s stores each token there',
    async (how) => {
      const tenants = [await tenantOf(sql), await tenantOf(sql)];
      const pools = tenants.map(({ schema }) => poolOfTenant(sql, schema));
      const context = new AsyncLocalStorage();
      const current = () => pools[context.getStore() ?? 0];
      const take = (...args) => current()[method](...args);
      const pool =
        how === 'a method'
          ? Object.assign(poolAt(sql), { [method]: take })
          : new Proxy(poolAt(sql), { get: (it, key) => (key === method ? take : it[key]) });
      for (const it of tenants) await it.fence.install();
      const fence = sql.fence({}, pool);
      const own = (at) => ({ prefix: `${prefix}${at}/` });
      for (const at of [0, 1]) await context.run(at, () => fence.protect('log', own(at)));
      const locks = Array.from({ length: 20 }, (_, at) => `${own(at % 2).prefix}${at}`);
      const write = (name) => client.lock(name).run((lock) => fence.write(lock, insert('x')));
      await Promise.all(locks.map((name, at) => context.run(at % 2, write, name)));
      const stored = (at) => Promise.all(locks.map((it) => tenants[at].fence.maximum(it)));
      for (const at of [0, 1]) {
        expect((await stored(at)).map(Boolean)).toEqual(locks.map((_, n) => n % 2 === at));
      }
    },
  );

  test('after many reloads, a lock uses one pool', async () => {
    const pools = [];
    for (let reload = 0; reload < 10; reload += 1) {
      pools.push(sql.pool(1));
      const fence = sql.fence({}, pools.at(-1));
      await fence.protect('log', { prefix });
      await Promise.all(lockAll(3, (lock) => fence.write(lock, insert(reload))));
    }
    const used = pools.map(connectionsOf);
    await Promise.all(lockAll(3, () => undefined));
    expect(used.filter((it) => it.size > 0)).toHaveLength(1);
  });

  test('a database in which the name protects no table gets no token', async () => {
    await sql.fence().install();
    const other = await tenantOf(sql);
    await other.fence.protect(other.table, 'another');
    await runAll(sql, 'CREATE TABLE second (id int)');
    await sql.fence().protect('second', { prefix });
    await Promise.all(lockAll(1, () => undefined));
    const stored = [sql.fence(), other.fence].map((it) => it.maximum(`${prefix}0`));
    expect((await Promise.all(stored)).map(Boolean)).toEqual([true, false]);
  });
}
