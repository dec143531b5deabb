import { randomUUID } from 'node:crypto';
import { connect } from '@raftd/client';
import { startCluster, startMariaDb, startPostgres } from '@raftd/scripts';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { insert, installersOf, pausedWrite, type SqlAdapter } from './sql-adapter.js';
import { forgetProtectedNames, poolAt, tenantOf } from './sql-holders.js';

export function testTwoServers(sql: SqlAdapter) {
  let cluster;
  let client;
  let second;
  let name;
  beforeAll(async () => {
    cluster = await startCluster({ nodes: 1 });
    second = await (sql.dialect === 'mysql' ? startMariaDb() : startPostgres());
  });
  afterAll(() => Promise.all([cluster[Symbol.asyncDispose](), second.stop()]));
  beforeEach(async () => {
    [client, name] = [await connect(cluster.endpoints), randomUUID()];
    forgetProtectedNames();
    await poolAt(sql, second.url).query('CREATE TABLE IF NOT EXISTS log (id serial, value text)');
    return () => client.close();
  });
  const guardAt = (url = sql.url()) => sql.fence({}, poolAt(sql, url));
  const write = (fence) => client.lock(name).run((lock) => fence.write(lock, insert('written')));
  /** Whether each guard's database has the token when the body starts. */
  const raisedIn = (...fences) =>
    client.lock(name).run(async ({ token }) => {
      const stored = await Promise.all(fences.map((it) => it.maximum(name)));
      return stored.map((it) => it?.token === token);
    });
  async function migrate(url) {
    const pool = poolAt(sql, url);
    await sql.fence({}, pool).protect('log', name);
    await pool.end();
  }

  test('both get the token, whichever pools have raised other names', async () => {
    const fences = [guardAt(), guardAt(second.url)];
    for (const it of fences) await it.protect('log', name);
    for (const it of [fences[0], guardAt()]) await it.protect('log', `${name}/mail`);
    await client.lock(`${name}/mail`).run(() => undefined);
    expect(await raisedIn(...fences)).toEqual([true, true]);
  });

  test('after closed pools, a body starts only when both have the token', async () => {
    for (const url of [sql.url(), second.url]) await migrate(url);
    const fences = [guardAt(), guardAt(second.url)];
    const down = vi.spyOn(fences[1], 'readProtected').mockRejectedValue(new Error('it is down'));
    await expect(client.lock(name).acquire()).rejects.toThrow(/it is down.*close its pool/);
    down.mockRestore();
    expect(await raisedIn(...fences)).toEqual([true, true]);
  });

  test('a pool replaces a closed one after their server has restarted', async () => {
    await migrate(second.url);
    await second.restart();
    expect(await raisedIn(guardAt(second.url))).toEqual([true]);
  });

  test('once the pool of a database that is down is closed, bodies start', async () => {
    await migrate(sql.url());
    const down = poolAt(sql, second.url.replace(/\/\/\w+/, '//nobody'));
    sql.fence({}, down);
    await expect(client.lock(name).run(() => 'started')).rejects.toThrow('close its pool');
    await down.end();
    expect(await client.lock(name).run(() => 'started')).toBe('started');
  });

  test('unprotect on one leaves the names of the other', async () => {
    const fences = [guardAt(), guardAt(second.url)];
    await fences[0].protect('log', `${name}/other`);
    await fences[1].protect('log', name);
    await fences[0].unprotect('log');
    await expect(write(fences[1])).resolves.toBeDefined();
  });

  test('a slow takeover on one gives the other no token, and uses no other tenant', async () => {
    const fence = sql.fence({ takeoverAfterMs: 1_500, idleTimeoutMs: 0 });
    await fence.protect('log', name);
    const foreign = poolAt(sql, second.url);
    const db = await (foreign.getConnection?.() ?? foreign.connect());
    await installersOf(sql, db)
      .script('log', name)
      .finally(() => db.release());
    const [reader, tenant] = [sql.fence({}, foreign), await tenantOf(sql)];
    await tenant.fence.protect(tenant.table, `${name}/tenant`);
    const asked = vi.spyOn(tenant.fence, 'readProtected');
    const resume = await pausedWrite(fence, { lock: name, token: 1n, holder: 'old' }, 'frozen');
    await write(fence);
    expect(await resume()).not.toBe('ok');
    expect([await reader.maximum(name), asked.mock.calls]).toEqual([undefined, []]);
  });
}
