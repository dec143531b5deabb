// Workers that find the fence through other search paths and privileges.

import { createFence } from '@raftd/fencing/postgres';
import { beforeEach, expect, test } from 'vitest';
import { A, B } from './guard.js';
import { insert, LOG, type SqlAdapter } from './sql-adapter.js';
import { outcome } from './store-contract.js';

export function testPostgresAccess(sql: SqlAdapter) {
  let pool;
  beforeEach(() => void (pool = sql.pool(2)));

  test('the advice for a search_path that a write has left behind keeps the fence', async () => {
    await pool.query('CREATE SCHEMA a');
    const db = await sql.connect();
    const fence = createFence(db);
    await fence.write(B, (it) => it.query('SET search_path = a'));
    const advice = /search_path has changed, set the schema option.*empty table.*install\(\)/;
    await expect(fence.raise(B)).rejects.toThrow(advice);
    await expect(fence.maximum(B.lock)).rejects.toThrow(advice);
    for (const guard of [fence, createFence(db)]) {
      await db.query('BEGIN');
      await expect(guard.check(B, db)).rejects.toThrow(advice);
      await db.query('ROLLBACK');
    }
    const named = createFence(db, { schema: 'public' });
    expect([await outcome(named.raise(A)), await outcome(named.raise(B))]).toEqual([
      'FENCED',
      'ok',
    ]);
  });

  test('a write without a token needs no privilege on the fence, and can set its level', async () => {
    await createFence(pool).install();
    const db = await sql.connectUnprivileged();
    await pool.query('REVOKE ALL ON raftd_fence FROM worker');
    await createFence(db, { mode: 'observe' }).write({}, async (it) => {
      expect((await it.query('BEGIN ISOLATION LEVEL SERIALIZABLE')).command).toBe('BEGIN');
      await insert('unfenced')(it);
      await it.query('COMMIT');
    });
    expect(await sql.values(LOG)).toEqual(['unfenced']);
  });

  test('a check without a token needs to read the fence, and nothing more', async () => {
    await createFence(pool).install();
    const db = await sql.connectUnprivileged();
    await pool.query('REVOKE INSERT, UPDATE, DELETE, TRUNCATE ON raftd_fence FROM worker');
    await db.query('BEGIN');
    expect(await outcome(createFence(db, { mode: 'observe' }).check({}, db))).toBe('ok');
    await db.query('COMMIT');
  });

  test('inner transactions and savepoints need no access to the catalog', async () => {
    await createFence(pool).install();
    const db = await sql.connectUnprivileged();
    await pool.query('REVOKE SELECT ON pg_catalog.pg_am FROM PUBLIC');
    const writing = createFence(db).write(A, async (it) => {
      for (const text of ['BEGIN', 'SAVEPOINT a', 'ROLLBACK TO a', 'COMMIT']) await it.query(text);
      await insert('kept')(it);
      for (const text of ['BEGIN READ ONLY', 'SAVEPOINT b', 'ROLLBACK TO b', 'COMMIT'])
        await it.query(text);
    });
    const result = await outcome(writing);
    await pool.query('GRANT SELECT ON pg_catalog.pg_am TO PUBLIC');
    expect([result, await sql.values(LOG)]).toEqual(['ok', ['kept']]);
  });
}
