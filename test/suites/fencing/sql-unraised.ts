import { randomUUID } from 'node:crypto';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { exampleOf, runExample } from './examples.js';
import { tokensOf } from './grant-kinds.js';
import { restoreGuardMemory } from './guard-memory.js';
import { insert, installersOf, LOG, runAll, type SqlAdapter } from './sql-adapter.js';
import {
  connectionsOf,
  firstResult,
  forgetProtectedNames,
  KINDS,
  poolAt,
  poolOfTenant,
  tenantOf,
} from './sql-holders.js';
import { outcome } from './store-contract.js';

export function testUnraised(sql: SqlAdapter) {
  let cluster;
  let client;
  let name;
  let old;
  beforeAll(async () => void (cluster = await startCluster({ nodes: 1 })));
  afterAll(() => cluster[Symbol.asyncDispose]());
  beforeEach(async () => {
    client = await connect(cluster.endpoints);
    name = randomUUID();
    old = { lock: `${name}/0`, token: 1n, holder: 'old' };
    restoreGuardMemory();
    forgetProtectedNames();
    return () => client.close();
  });

  const migrate = (lock = old.lock, options?) => installersOf(sql).script('log', lock, options);
  const refusal = (code: string, text: RegExp) => ({ code, message: expect.stringMatching(text) });
  const NO_PROTECT = refusal('INVALID_OPERATION', /has not called protect\(\).*fence\.raise/);

  /** A caller that ignores a refusal, and still tries to write and commit. */
  const checkAt = (level: string) => async (fence, holder, value) => {
    const db = await sql.connect();
    await db.query(sql.setDefaultIsolation(level));
    await db.query('BEGIN');
    await fence.check(holder, db).finally(async () => {
      await outcome(insert(value)(db));
      await db.query('COMMIT');
    });
  };
  const WAYS = {
    write: (fence, holder, value) => fence.write(holder, insert(value)),
    'serializable write': (fence, holder, value) =>
      fence.write(holder, insert(value), { isolation: 'serializable' }),
    check: checkAt('READ COMMITTED'),
    'check with a snapshot': checkAt('REPEATABLE READ'),
  };
  const ways = Object.keys(WAYS);

  test.each(Object.keys(KINDS))('%s: it cannot repeat the work of the old holder', async (kind) => {
    await migrate();
    const fence = sql.fence();
    const error = await firstResult(client, name, kind, async (holder) => {
      const isDue = (await sql.values(LOG)).length === 0;
      await sql.fence().write(old, insert('charge'));
      return isDue && (await fence.write(holder, insert('charge')).catch((it) => it));
    });
    expect(error).toMatchObject(NO_PROTECT);
    expect(await sql.values(LOG)).toEqual(['charge']);
  });

  test.each(ways)('%s: it is refused each time, and both remedies work', async (way) => {
    await migrate();
    const fence = sql.fence();
    await client.lock(old.lock).run(async (lock) => {
      for (const guard of [fence, fence, sql.fence({ allowUnprotected: false })]) {
        await expect(WAYS[way](guard, lock, 'refused')).rejects.toMatchObject(NO_PROTECT);
      }
      expect([lock.held, await fence.maximum(old.lock)]).toEqual([true, undefined]);
    });
    await client.lock(old.lock).run(async (lock) => {
      await fence.raise(lock);
      await WAYS[way](sql.fence(), lock, 'raised');
    });
    await fence.protect('log', old.lock);
    await client.lock(old.lock).run((lock) => WAYS[way](fence, lock, 'protected'));
    expect(await sql.values(LOG)).toEqual(['raised', 'protected']);
  });

  test("the manual's worker writes after the manual's migration", async () => {
    await runAll(sql, 'CREATE TABLE charges (customer text, cents int)');
    await installersOf(sql).script('charges', name);
    const example = exampleOf('guides/fencing-sql.md', 'Schema migrations');
    const run = (text) => runExample(text.replace('billing', name), { client, fence: sql.fence() });
    await expect(run(example.replace(/.*raise.*/, ''))).rejects.toMatchObject(NO_PROTECT);
    await run(example);
    expect(await sql.values('SELECT customer AS value FROM charges')).toEqual(['ada']);
  });

  for (const holders of [1, 10]) {
    test.each(ways)(`%s: ten at once of ${holders} on a new guard are all refused`, async (way) => {
      await migrate({ prefix: `${name}/` });
      const fence = sql.fence();
      const locks = await Promise.all(
        Array.from({ length: holders }, (_, at) => client.lock(`${name}/${at}`).acquire()),
      );
      const results = await Promise.all(
        Array.from({ length: 10 }, (_, at) => outcome(WAYS[way](fence, locks[at % holders], at))),
      );
      expect(results).toEqual(Array(10).fill('INVALID_OPERATION'));
      expect(await sql.values(LOG)).toEqual([]);
    });
  }

  test.each(ways)('%s: a name that protects no table needs no raise', async (way) => {
    await runAll(sql, 'CREATE TABLE gone (id int)', 'CREATE TABLE freed (id int)');
    await installersOf(sql).script('gone', old.lock);
    await installersOf(sql).script('freed', { prefix: `${name}/` });
    await sql.fence().unprotect('freed');
    await runAll(sql, 'DROP TABLE gone');
    const fence = sql.fence();
    for (const lock of [old.lock, `${name}/1`, name]) {
      await client.lock(lock).run((held) => WAYS[way](fence, held, 'written'));
    }
    expect(await sql.values(LOG)).toHaveLength(3);
  });

  test.each(['name', 'prefix'])(
    'a migration for a %s stops no running holder, but the next one',
    async (kind) => {
      const fence = sql.fence();
      using _now = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
      await client.lock(old.lock).run(async (lock) => {
        await fence.write(lock, insert('before'));
        await migrate(kind === 'name' ? old.lock : { prefix: name });
        await sql.fence().write(lock, insert('after'));
      });
      const next = client.lock(old.lock).run((lock) => fence.write(lock, insert('next')));
      await expect(next).rejects.toMatchObject(NO_PROTECT);
      expect(await sql.values(LOG)).toEqual(['before', 'after']);
    },
  );

  test('a token that a service has stored does not count, but a raise in any form does', async () => {
    await migrate();
    const fence = sql.fence();
    await client.lock(old.lock).run(async (lock) => {
      await sql.fence().write(tokensOf(lock), insert('by the service'));
      await expect(fence.write(lock, insert('refused'))).rejects.toMatchObject(NO_PROTECT);
      await fence.raise(tokensOf(lock));
      await fence.write(lock, insert('raised'));
    });
    expect(await sql.values(LOG)).toEqual(['by the service', 'raised']);
  });

  test('it is refused after its release, on a single connection, and as another user', async () => {
    await sql.fence().install();
    await sql.connectUnprivileged();
    await migrate(old.lock, { users: ['worker'] });
    const lock = await client.lock(old.lock).acquire({ ttlMs: 120_000 });
    const write = (db?) => sql.fence({}, db).write(lock, insert('refused'));
    await expect(write(await sql.connect())).rejects.toMatchObject(NO_PROTECT);
    await lock.release();
    await expect(write()).rejects.toMatchObject(NO_PROTECT);
  });

  test('a raise in one database does not count in another', async () => {
    const other = await tenantOf(sql);
    await migrate();
    await client.lock(old.lock).run(async (lock) => {
      await other.fence.raise(lock);
      await expect(sql.fence().write(lock, insert('x'))).rejects.toMatchObject(NO_PROTECT);
    });
  });

  test('a check through a closed pool is refused', async () => {
    const pool = poolAt(sql);
    const fence = sql.fence({}, pool);
    await fence.protect('log', old.lock);
    await pool.end();
    const running = client.lock(old.lock).run((lock) => WAYS.check(fence, lock, 'refused'));
    await expect(running).rejects.toMatchObject(refusal('INVALID_OPERATION', /closed.*open pool/));
    expect(await sql.values(LOG)).toEqual([]);
  });

  test('a single connection that was borrowed needs a raise', async () => {
    const pool = sql.pool(1);
    const db = await (pool.getConnection?.() ?? pool.connect());
    const fence = sql.fence({}, db);
    await fence.protect('log', old.lock);
    const body = async (lock) => {
      const expected = refusal('INVALID_OPERATION', /single connection.*fence\.raise/);
      await expect(fence.write(lock, insert('refused'))).rejects.toMatchObject(expected);
      await fence.raise(lock);
      await fence.write(lock, insert('raised'));
    };
    await client
      .lock(old.lock)
      .run(body)
      .finally(() => db.release());
    expect(await sql.values(LOG)).toEqual(['raised']);
  });

  test.each(['campaigned before protect', 'lost its token'])(
    'a leader that has %s, and only logs its errors, leads again',
    async (fault) => {
      const fence = sql.fence();
      await fence.install();
      if (fault === 'lost its token') await fence.protect('log', old.lock);
      const [errors, stop] = [[], new AbortController()];
      const elsewhere = Promise.withResolvers();
      // Outside the body, `protect` raises no token.
      const harmed = elsewhere.promise.then(() =>
        fault === 'lost its token'
          ? runAll(sql, 'DELETE FROM raftd_fence WHERE token > 0')
          : fence.protect('log', old.lock),
      );
      await client.election(old.lock).run({ signal: stop.signal }, async (leadership) => {
        elsewhere.resolve();
        await harmed;
        while (!leadership.signal.aborted && errors.length < 3) {
          await fence.write(leadership, insert('written')).then(
            () => stop.abort(),
            (error) => errors.push(error),
          );
        }
      });
      expect(errors).toMatchObject([refusal('FENCE_BUSY', /grant has ended/)]);
      expect(await sql.values(LOG)).toEqual(['written']);
    },
  );

  test('a lock of a second cluster fences nobody, and a refusal names that cluster', async () => {
    const fence = sql.fence();
    await fence.protect('log', old.lock);
    await using newer = await startCluster({ nodes: 1 });
    await using other = await connect(newer.endpoints);
    await other.lock(old.lock).run(async () => {
      await fence.protect('log', old.lock);
      await fence.install();
    });
    expect(await fence.maximum(old.lock)).toBe(undefined);
    await client.lock(old.lock).run(async (lock) => {
      const expected = refusal('INVALID_OPERATION', /several clusters.*fence\.raise/);
      await expect(fence.write(lock, insert('refused'))).rejects.toMatchObject(expected);
      await fence.raise(lock);
      await fence.write(lock, insert('raised'));
    });
    await other.close();
    await client.lock(old.lock).run((lock) => fence.write(lock, insert('alone')));
    expect(await sql.values(LOG)).toEqual(['raised', 'alone']);
  });

  test('with two clusters and two databases, it is refused in both', async () => {
    await using newer = await startCluster({ nodes: 1 });
    await using other = await connect(newer.endpoints);
    const sides = [
      { client, fence: sql.fence(), table: 'log' },
      { client: other, ...(await tenantOf(sql)) },
    ];
    for (const { fence, table } of sides) await fence.protect(table, old.lock);
    const write = (it) => it.client.lock(old.lock).run((lock) => it.fence.write(lock, () => 1));
    expect(await Promise.all(sides.map((it) => outcome(write(it))))).toEqual(
      Array(2).fill('INVALID_OPERATION'),
    );
  });

  test("a guard that has protected nothing leaves another cluster's database alone", async () => {
    const fence = sql.fence();
    await fence.protect('log', old.lock);
    const { schema } = await tenantOf(sql);
    const foreign = poolOfTenant(sql, schema);
    const db = await (foreign.getConnection?.() ?? foreign.connect());
    await installersOf(sql, db)
      .script('log', old.lock)
      .finally(() => db.release());
    const reader = sql.fence({}, foreign);
    const write = () => client.lock(old.lock).run((lock) => fence.write(lock, insert('own')));
    await write();
    using _down = vi.spyOn(fence, 'raiseAtOnce').mockRejectedValue(new Error('it is down'));
    await expect(write()).rejects.toThrow('it is down');
    expect(await reader.maximum(old.lock)).toBe(undefined);
  });

  test('a body does not start while one of its databases is down', async () => {
    const [fence, other] = [sql.fence(), await tenantOf(sql)];
    await fence.protect('log', old.lock);
    await other.fence.protect(other.table, old.lock);
    using _down = vi.spyOn(other.fence, 'raiseAtOnce').mockRejectedValue(new Error('it is down'));
    await expect(client.lock(old.lock).acquire()).rejects.toThrow('it is down');
  });

  test('a guard that has missed a holder does not rely on the raise in another database', async () => {
    const [pool, other] = [poolAt(sql), await tenantOf(sql)];
    const fence = sql.fence({}, pool);
    await fence.protect('log', old.lock);
    await other.fence.protect(other.table, old.lock);
    await runAll(sql, 'ALTER TABLE raftd_fence RENAME TO away');
    const lock = await client.lock(old.lock).acquire();
    await runAll(sql, 'ALTER TABLE away RENAME TO raftd_fence');
    await sql.fence().write(tokensOf(lock), insert('by the service'));
    await expect(fence.write(lock, insert('refused'))).rejects.toThrow('grant has ended');
  });

  test('a guard of a second database is refused once, and then raises', async () => {
    const fence = sql.fence();
    await migrate();
    const other = await tenantOf(sql);
    await other.fence.protect(other.table, old.lock);
    const write = () => outcome(client.lock(old.lock).run((it) => fence.write(it, insert('x'))));
    expect([await write(), await write()]).toEqual(['FENCE_BUSY', 'ok']);
  });

  test('other pools are not used, whether the name is protected or no longer', async () => {
    const [fence, unrelated] = [sql.fence(), poolAt(sql)];
    sql.fence({}, unrelated);
    sql.fence({}, poolAt(sql, sql.url().replace(/\/\/\w+/, '//nobody')));
    const used = connectionsOf(unrelated);
    const write = () => client.lock(old.lock).run((lock) => fence.write(lock, insert('written')));
    await fence.protect('log', old.lock).then(write);
    await fence.unprotect('log').then(write);
    expect([used.size, await sql.values(LOG)]).toEqual([0, ['written', 'written']]);
  });

  test('a pool that never answers does not keep another from replacing a closed one', async () => {
    const [silent, migrations, fence] = [poolAt(sql), poolAt(sql), sql.fence()];
    const method = sql.dialect === 'mysql' ? 'getConnection' : 'connect';
    using asked = vi.spyOn(silent, method).mockReturnValue(new Promise(() => undefined));
    sql.fence({}, silent);
    await sql.fence({}, migrations).protect('log', old.lock);
    await migrations.end();
    for (const value of [1, 2]) {
      await client.lock(old.lock).run((lock) => fence.write(lock, insert(value)));
    }
    expect([await sql.values(LOG), asked.mock.calls.length]).toEqual([['1', '2'], 1]);
  });

  const REPAIRS = {
    protect: (fence) => fence.protect('log', old.lock),
    'install and protect': (fence) => fence.install().then(() => fence.protect('log', old.lock)),
    'protect of a new guard': () => sql.fence().protect('log', old.lock),
    ...(sql.dialect === 'postgres' && { install: (fence) => fence.install() }),
  };
  for (const kind of ['election', 'tick', 'shard', 'lock']) {
    test.each(Object.keys(REPAIRS))(
      `${kind}: %s in the body repairs a dropped fence`,
      async (how) => {
        using _warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
        const fence = sql.fence();
        await fence.protect('log', old.lock);
        await runAll(sql, 'DROP TABLE raftd_fence');
        const late = await firstResult(client, name, kind, async (holder) => {
          await REPAIRS[how](fence);
          const result = await outcome(sql.fence().write(old, insert('late')));
          await fence.write(holder, insert('repaired'));
          return result;
        });
        expect([late, await sql.values(LOG)]).toEqual(['FENCED', ['repaired']]);
      },
    );
  }

  test('a body that does not repair a dropped fence cannot write', async () => {
    const fence = sql.fence();
    await fence.protect('log', old.lock);
    await runAll(sql, 'DROP TABLE raftd_fence');
    const write = (lock) => outcome(fence.write(lock, insert('refused')));
    expect(await client.lock(old.lock).run(write)).toBe('FENCE_DAMAGED');
  });
}
