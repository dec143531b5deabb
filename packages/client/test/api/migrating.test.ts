import { randomUUID } from 'node:crypto';
import type { Client, ElectionView } from '../../src/index.js';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

test('Curator: a mutex', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await client.lock('nightly').run({ ttlMs: 10_000 }, async (lock) => {
      await lock.guard.put('report', 'written');
    });
    expect((await client.get('report'))?.valueText).toBe('written');
  }));

test('Curator: read and write locks, and a semaphore', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const reading = await client.lock('index').acquire({ shared: true });
    const alsoReading = await client.lock('index').acquire({ shared: true });
    await Promise.all([reading.release(), alsoReading.release()]);
    const writing = await client.lock('index').acquire();
    await writing.release();

    const permit = await client.semaphore('downloads', { permits: 3 }).acquire();
    await permit.release();
    expect((await client.election('downloads').show())?.settings.permits).toBe(3);
  }));

test('Curator: LeaderLatch', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const leadership = await client.election('scheduler').campaign({ candidate: 'a' });
    if (leadership.held) await leadership.guard.put('cursor', '42');
    await leadership.resign();
    expect((await client.get('cursor'))?.valueText).toBe('42');
  }));

test('Curator: LeaderSelector with autoRequeue', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const stop = new AbortController();
    const { signal } = stop;
    let turns = 0;
    const takeLeadership = async (): Promise<void> => {
      turns += 1;
      stop.abort();
      await Promise.resolve();
    };
    await client.election('scheduler').run({ candidate: 'a', signal }, async (leadership) => {
      while (!leadership.signal.aborted) await takeLeadership();
    });
    expect(turns).toBe(1);
  }));

test('Curator: a double barrier and a group', () =>
  withTestCluster({}, async (cluster) => {
    const parties = await Promise.all([cluster.connect(), cluster.connect()]);
    const step = async (client: Client): Promise<void> => {
      const inside = await client.barrier('step-1', { parties: 2 }).enter();
      await inside.leave();
    };
    await Promise.all(parties.map(step));

    const [client] = parties;
    const membership = await client.group('workers').join({ metadata: { port: 8080 } });
    for await (const members of client.group('workers').observe()) {
      if (members.length === 1) break;
    }
    await membership.leave();
  }));

test('Curator: a cache of a path', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await client.put('config/a', '1');
    const cache = new Map<string, string>();
    const follow = async (): Promise<void> => {
      const { revision, records } = await client.rangeAll({ prefix: 'config/' });
      for (const { keyText, valueText } of records) cache.set(keyText, valueText);
      const fromRevision = revision + 1;
      for await (const event of client.watch({ prefix: 'config/' }, { fromRevision })) {
        if (event.type === 'put') cache.set(event.record.keyText, event.record.valueText);
        else cache.delete(event.keyText);
      }
    };
    const following = follow();
    await cluster.until(() => cache.size === 1);
    await client.put('config/b', '2');
    await cluster.until(() => cache.size === 2);
    await client.delete('config/a');
    await cluster.until(() => cache.size === 1);
    await client.close();
    await following;
  }));

test('ZooKeeper: ephemeral and sequential nodes', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const lease = await client.lease({ ttlMs: 10_000 });
    for (const job of ['first', 'second'])
      await client.put(`queue/${randomUUID()}`, job, { lease });
    const { records } = await client.rangeAll({ prefix: 'queue/' });
    const inOrder = [...records].sort((one, other) => one.createRevision - other.createRevision);
    expect(inOrder.map(({ valueText }) => valueText)).toEqual(['first', 'second']);
  }));

test('etcd3: a lock, a transaction, a lease', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const increment = async (): Promise<number> => {
      for (;;) {
        const counter = await client.get('counter');
        const next = Number(counter?.valueText ?? 0) + 1;
        const { succeeded } = await client.txn({
          compare: [
            {
              key: 'counter',
              target: 'mod-revision',
              operator: '=',
              operand: counter?.modRevision ?? 0,
            },
          ],
          then: [{ type: 'put', key: 'counter', value: String(next) }],
        });
        if (succeeded) return next;
      }
    };
    const counted = await Promise.all([increment(), increment(), increment()]);
    expect(counted.toSorted((a, b) => a - b)).toEqual([1, 2, 3]);
  }));

test('etcd3: an election and its observer', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const leadership = await client.election('singleton').campaign({ candidate: 'host-1' });
    const seen: ElectionView[] = [];
    for await (const view of client.election('singleton').observe()) {
      seen.push(view);
      break;
    }
    expect(seen[0]?.leader?.candidate).toBe('host-1');
    expect(seen[0]?.token).toBe(leadership.token);
  }));

test('client-go: RunOrDie', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const stop = new AbortController();
    const reconcile = async (signal: AbortSignal): Promise<void> => {
      expect(signal.aborted).toBe(false);
      stop.abort();
      await Promise.resolve();
    };
    const options = { candidate: randomUUID(), ttlMs: 15_000, signal: stop.signal };
    await client.election('controller').run(options, async (leadership) => {
      while (!leadership.signal.aborted) await reconcile(leadership.signal);
    });
    expect((await client.election('controller').show())?.leader).toBeUndefined();
  }));

test('Consul: a session that locks a key, with a lock delay', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await client.election('service/api').configure({ lockDelayMs: 15_000 });
    const lock = await client.lock('service/api').acquire({ ttlMs: 15_000 });
    await lock.guard.put('service/api/leader', 'host-1');
    await lock.release();
    expect((await client.election('service/api').show())?.settings.lockDelayMs).toBe(15_000);
  }));

test('Redlock: using', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const charged: string[] = [];
    const charge = async (token: bigint, signal: AbortSignal): Promise<void> => {
      signal.throwIfAborted();
      charged.push(token.toString());
      await Promise.resolve();
    };
    await client.lock('invoice/42').run({ ttlMs: 5_000, waitMs: 2_000 }, async (lock) => {
      await charge(lock.token, lock.signal);
    });
    expect(charged).toHaveLength(1);
  }));
