import { getEventListeners } from 'node:events';
import type { Client, GuardInput, Leadership } from '../../src/index.js';
import { expect, test, vi } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const put = { type: 'put', key: 'k', value: 'new' } as const;
type Call = (client: Client, extra: object, own: Leadership) => Promise<unknown>;

const CALLS: Record<string, Call> = {
  put: (client, extra) => client.put('k', 'new', extra),
  'put with ttlMs': (client, extra) => client.put('k', 'new', { ttlMs: 5_000, ...extra }),
  'put with ifAbsent': (client, extra) => client.put('k2', 'new', { ifAbsent: true, ...extra }),
  get: (client, extra) => client.get('k', extra),
  rangeAll: (client, extra) => client.rangeAll({ prefix: 'k' }, extra),
  delete: (client, extra) => client.delete('k', extra),
  deleteRange: (client, extra) => client.deleteRange({ prefix: 'k' }, extra),
  'the range of deleteRange': (client, extra) => client.deleteRange({ prefix: 'k', ...extra }),
  'the options of txn': (client, extra) => client.txn({ then: [put] }, extra),
  'the body of txn': (client, extra) => client.txn({ then: [put], ...extra }),
  'an operation': (client, extra) => client.txn({ then: [{ ...put, ...extra }] }),
  'guard.put': (_, extra, own) => own.guard.put('k', 'new', extra),
  'guard.delete': (_, extra, own) => own.guard.delete('k', extra),
  'guard.deleteRange': (_, extra, own) => own.guard.deleteRange({ prefix: 'k', ...extra }),
  'guard.txn': (_, extra, own) => own.guard.txn({ then: [put], ...extra }),
  checkpoint: async (_, extra, own) => (await own.resume()).checkpoint(1, extra),
};

test.each(Object.entries(CALLS))('a guard in %s is enforced', (_, call) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const own = await client.lock('own').acquire();
    const old = await client.lock('e').acquire();
    await old.release();
    const current = await client.lock('e').acquire();
    const stale: GuardInput = { election: 'e', token: String(old.token) };
    await client.put('k', 'old');
    const before = await client.rangeAll({ prefix: '' });
    for (const extra of [{ guard: old }, { guards: [stale] }, { guard: current, guards: stale }]) {
      await expect(call(client, extra, own)).rejects.toMatchObject({ code: 'FENCED' });
    }
    expect((await client.rangeAll({ prefix: '' })).records).toEqual(before.records);
    expect(own.held).toBe(true);
    await call(client, { guards: [{ election: 'e', token: `${current.token}\n` }] }, own);
  }),
);

test('a leadership still serves as the options of a read', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const lock = await client.lock('l').acquire();
    expect(await client.get('k', lock as never)).toBeUndefined();
    expect((await client.election('l').show(lock))?.leader?.token).toBe(lock.token);
  }));

test('a checkpoint follows its signal and leaves nothing attached to it', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    using any = vi.spyOn(AbortSignal, 'any');
    const lock = await (await cluster.connect()).lock('l').acquire();
    const controller = new AbortController();
    const { signal } = controller;
    const progress = await lock.resume({ signal });
    await progress.checkpoint(1, { signal });
    expect(getEventListeners(signal, 'abort')).toEqual([]);
    expect(any).not.toHaveBeenCalled();
    const pending = progress.checkpoint(2, { signal });
    controller.abort(new Error('stop'));
    await expect(pending).rejects.toThrow('stop');
    await expect(progress.checkpoint(3, { signal })).rejects.toThrow('stop');
  }));

test('the fields of a spread record are not mistaken for conditions', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await client.put('k', 'v');
    await client.txn({ then: [{ type: 'put', ...(await client.get('k')), key: 'copy' }] });
    expect((await client.get('copy'))?.valueText).toBe('v');
  }));

test('run() campaigns again if an outage fails a pending write and ends the lease', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    let runs = 0;
    await client.election('e').run(async (leadership) => {
      runs += 1;
      if (runs === 1) cluster.partition([client]);
      await leadership.guard.put('k', 'v').finally(() => cluster.heal());
    });
    expect(runs).toBe(2);
  }));
