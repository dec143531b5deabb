import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test, vi } from 'vitest';
import { replaced, tokensOf } from './grant-kinds.js';
import { insert, LOG, pausedWrite, type SqlAdapter } from './sql-adapter.js';
import { gate, outcome } from './store-contract.js';

export function testGrants(sql: SqlAdapter) {
  const checked = async (fence, grant, db) => {
    await db.query('BEGIN');
    const result = await outcome(fence.check(grant, db));
    await outcome(insert(result)(db));
    await db.query('COMMIT');
    return result;
  };

  for (const kind of ['several locks', 'shard of a smaller count']) {
    test.each(['READ COMMITTED', 'SERIALIZABLE'])(
      `${kind}: check and precheck at %s`,
      async (level) => {
        const { old, current } = await replaced(kind);
        const [fence, db] = [sql.fence(), await sql.connect()];
        await fence.install();
        await db.query(sql.setDefaultIsolation(level));
        await fence.precheck(tokensOf(old));
        expect(await checked(fence, current, db)).toBe('ok');
        expect(await checked(fence, tokensOf(old), db)).toBe('FENCED');
        await fence.precheck(current);
        expect(await outcome(fence.precheck(tokensOf(old)))).toBe('FENCED');
        expect(await sql.values(LOG)).toEqual(['ok']);
      },
    );

    test(`${kind}: a successor ends a write that is frozen`, async () => {
      const { old, current } = await replaced(kind);
      const resume = await pausedWrite(sql.fence({ idleTimeoutMs: 0 }), tokensOf(old), 'stale');
      await sql.fence({ takeoverAfterMs: 200 }).write(current, insert('current'));
      expect(await resume()).not.toBe('ok');
      expect(await sql.values(LOG)).toEqual(['current']);
    });
  }

  test('a check without a pool is refused until raise has applied a change of the count', async () => {
    const { old, current } = await replaced('shard of a smaller count');
    const db = await sql.connect();
    const fence = sql.fence({}, db);
    await fence.install();
    expect(await checked(fence, current, db)).toBe('INVALID_OPERATION');
    await fence.raise(current);
    expect(await checked(fence, current, db)).toBe('ok');
    expect(await outcome(fence.raise(tokensOf(old)))).toBe('FENCED');
  });

  test('a worker that freezes while it applies a change of the count blocks no other for good', async () => {
    const { current } = await replaced('shard of a smaller count');
    const [fence, frozen, resumed] = [sql.fence({ idleTimeoutMs: 0 }), gate(), gate()];
    vi.spyOn(fence, 'afterChecks').mockImplementationOnce(() => (frozen.open(), resumed.opened));
    const first = outcome(fence.raise(current));
    await frozen.opened;
    await sql.fence().write(current, insert('other')).finally(resumed.open);
    expect(await first).not.toBe('ok');
  });

  test('a write for one of several locks can enclose a check or write for another', async () => {
    const [one, other] = (await replaced('several locks')).current;
    const fence = sql.fence();
    await fence.write(one, () => fence.write(other, insert('nested')));
    await fence.write(one, (db) => fence.check(other, db).then(() => insert('checked')(db)));
    expect(await sql.values(LOG)).toEqual(['nested', 'checked']);
  });

  test('a write whose grant is evicted meanwhile does not commit', async () => {
    await using cluster = await startCluster({ nodes: 1 });
    await using client = await connect(cluster.endpoints);
    const lock = await client.lock('a').acquire();
    const fence = sql.fence();
    const resume = await pausedWrite(fence, lock, 'evicted');
    await client.election('a').evict({ expectToken: lock.token });
    await expect.poll(() => lock.held).toBe(false);
    expect([await resume(), await sql.values(LOG)]).toEqual(['FENCED', []]);
    expect(fence.counts().refused.FENCED).toBe(1);
  });
}
