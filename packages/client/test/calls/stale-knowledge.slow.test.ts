import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const TTL_MS = 5_000;

test('K-021: a stale read of a free lock cannot overwrite its new holder', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    await a.put('lock', 'free');
    const read = await a.get('lock');
    const vacant = await a.election('billing').show();
    expect([read?.valueText, vacant]).toEqual(['free', undefined]);
    await b.put('lock', 'b');
    const winner = await b.election('billing').campaign({ candidate: 'b', ttlMs: TTL_MS });
    // `a` now reads the newer state, but a transaction based on its earlier read must still fail.
    await a.status();
    await a.get('lock');
    const taking = await a.txn({
      compare: [
        { key: 'lock', target: 'mod-revision', operator: '=', operand: read?.modRevision ?? 0 },
      ],
      then: [{ type: 'put', key: 'lock', value: 'a' }],
    });
    expect(taking.succeeded).toBe(false);
    expect((await b.get('lock'))?.valueText).toBe('b');
    const late = a.election('billing').campaign({ candidate: 'a', timeoutMs: 1_000 });
    await expect(late).rejects.toMatchObject({ code: 'TIMEOUT' });
    expect(winner.held).toBe(true);
    await winner.guard.put('paid/ada', 'b');
  }));

test('K-049: a client whose session expired gets an error and opens a new one', () =>
  withTestCluster({ limitMs: 15 * 60_000 }, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const before = await a.election('billing').campaign({ candidate: 'a', ttlMs: TTL_MS });
    cluster.loseNextReply(a);
    const put = a.put('key', 'a', { timeoutMs: 14 * 60_000 });
    put.catch(() => undefined);
    await cluster.advance(5);
    cluster.freeze(a);
    // Create a lease so that `a`'s session can expire. Sessions expire by the timestamps of log
    // entries, and an idle Raft leader appends entries regularly only while a lease exists.
    await b.lease();
    await cluster.advance(11 * 60_000);
    cluster.thaw(a);
    await expect(put).rejects.toMatchObject({ code: 'SESSION_EXPIRED', class: 'indeterminate' });
    expect(await b.get('key')).toMatchObject({ version: 1 });
    expect(before.held).toBe(false);
    await expect(before.guard.put('key', 'late')).rejects.toMatchObject({
      code: 'LEADERSHIP_LOST',
    });
    const after = await a.election('billing').campaign({ candidate: 'a', ttlMs: TTL_MS });
    expect([after.holder, after.lease]).not.toEqual([before.holder, before.lease]);
    expect(after.token).toBeGreaterThan(before.token);
    expect(await a.put('key', 'anew')).toMatchObject({ version: 2 });
  }));

test('two workers with one name lead in turn, and each old grant stays fenced (K-087)', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const options = { candidate: 'biller', ttlMs: TTL_MS };
    const old = await a.election('billing').campaign(options);
    const succeeding = b.election('billing').campaign(options);
    await cluster.advance(20_000);
    // `a`'s token stays valid while `b` is queued under the same candidate name.
    await old.guard.put('charge', 'old');
    cluster.freeze(a);
    const next = await succeeding;
    expect(next.holder).not.toBe(old.holder);
    await b.fenceAdvance('ledger', 'billing', next.token);
    cluster.thaw(a);
    for (let time = 0; time < 3; time += 1) {
      const stale = a.put('charge', 'stale', { guard: { election: 'billing', token: old.token } });
      await expect(stale).rejects.toMatchObject({ code: 'FENCED' });
      await expect(a.fenceAdvance('ledger', 'billing', old.token)).rejects.toMatchObject({
        code: 'FENCED',
      });
      await next.guard.put('charge', `next ${time}`);
    }
    expect(next.held).toBe(true);
  }));
