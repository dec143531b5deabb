// The sessions that a takeover on MySQL or MariaDB must not end.

import { createFence } from '@raftd/fencing/mysql';
import { expect, test } from 'vitest';
import { A, B } from './guard.js';
import { pausedWrite, type SqlAdapter } from './sql-adapter.js';
import { gate, outcome } from './store-contract.js';

export function testMySqlTakeover(sql: SqlAdapter, isMariaDb: boolean) {
  test('a takeover does not end a session that copies the fence table', async () => {
    const backup = await sql.connect();
    await createFence(backup).raise(A);
    await backup.query('CREATE TABLE copy LIKE raftd_fence');
    await backup.query('BEGIN');
    await backup.query('INSERT INTO copy SELECT * FROM raftd_fence');
    const fence = sql.fence({ takeoverAfterMs: 200 });
    await expect(fence.raise(B)).rejects.toThrow(/^FENCE_BUSY.*without a token/);
    await backup.query('COMMIT');
    await fence.raise(B);
  });

  test('a takeover spares a connection that has moved on to another lock', async ({ skip }) => {
    skip(!isMariaDb, 'only MariaDB keeps an old list of transactions');
    await sql.fence().raise(A);
    const [movesOn, stays, monitor] = [
      await sql.connect(),
      await sql.connect(),
      await sql.connect(),
    ];
    const copy = `SELECT * FROM raftd_fence
      WHERE id = UNHEX(SHA2('${A.lock}', 256)) LOCK IN SHARE MODE`;
    for (const db of [movesOn, stays]) for (const text of ['BEGIN', copy]) await db.query(text);
    const single = sql.pool(1);
    const fence = createFence(single, { takeoverAfterMs: 1_000 });
    await fence.install();
    const [listed, moved, listedAgain] = [gate(), gate(), gate()];
    let rounds = 0;
    single.on('connection', (it) => {
      const query = it.query.bind(it);
      it.query = (text, ...rest) => {
        if (text === 'COMMIT') listed.open();
        if (/PROCESSLIST/.test(text.sql ?? text)) rounds += 1;
        if (rounds > 2) listedAgain.open();
        if (rounds < 2) return query(text, ...rest);
        return moved.opened.then(() => void query(text, ...rest));
      };
    });
    const raised = outcome(fence.raise(B));
    await listed.opened;
    // The server does not refresh its list while it is read so often.
    let isMonitored = true;
    const monitoring = (async () => {
      while (isMonitored) await monitor.query('SELECT * FROM information_schema.innodb_trx');
    })();
    await expect.poll(() => rounds).toBe(2);
    await movesOn.query('COMMIT');
    const other = createFence(movesOn, { idleTimeoutMs: 0 });
    const resume = await pausedWrite(other, { ...A, lock: 'other' }, 'other lock');
    moved.open();
    await Promise.race([listedAgain.opened, raised]);
    isMonitored = false;
    await Promise.all([monitoring, stays.query('COMMIT'), raised]);
    expect(await resume()).toBe('ok');
  });
}
