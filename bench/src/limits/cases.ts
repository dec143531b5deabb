import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

import type { Client } from '@raftd/client';

import { parallel } from '../parallel.js';
import {
  type Api,
  type ApiName,
  ETCD_LEASE,
  etcdKeys,
  type Keys,
  type WatchOptions,
} from './apis.js';
import { startHolders } from './holders.js';

/** A new cluster, with a connection through the API under test. */
export interface CaseContext {
  readonly addresses: readonly string[];
  readonly name: ApiName;
  readonly api: Api;
  /** A native client that prepares the state. */
  readonly client: Client;
  /** Opens a further connection. */
  open(): Promise<Api>;
}

export interface Case {
  readonly apis: readonly ApiName[];
  /** Prepares the state, and returns what is measured. */
  prepare(setting: CaseContext): Promise<() => Promise<unknown>>;
}

const ALL: readonly ApiName[] = ['native', 'gRPC', 'JSON'];
const ETCD: readonly ApiName[] = ['gRPC', 'JSON'];
const NATIVE: readonly ApiName[] = ['native'];

const KEYS: Keys = { start: 'k/', end: 'k0' };
const MIB = 1024 * 1024;

/** The longest wait for the remaining watch events, once the first has arrived. */
const DELIVERY_MS = 4_000;

const keyAt = (at: number): string => `k/${String(at).padStart(6, '0')}`;
const times = <T>(count: number, item: (at: number) => T): T[] =>
  Array.from({ length: count }, (_, at) => item(at));

interface Filling {
  readonly valueBytes?: number;
  readonly keyBytes?: number;
  /** Whether each key gets its own random value. */
  readonly isRandom?: boolean;
}

/** Writes `count` keys, and returns the revision of the last write. */
async function fill(
  { client }: CaseContext,
  count: number,
  filling: Filling = {},
): Promise<number> {
  const { valueBytes = 16, keyBytes = 0, isRandom = false } = filling;
  const value = Buffer.alloc(valueBytes);
  const batch = Math.max(1, Math.min(100, Math.floor(MIB / 4 / (valueBytes + keyBytes))));
  const revisions = await parallel(Math.ceil(count / batch), 2, async (index) => {
    const then = times(Math.min(batch, count - index * batch), (at) => {
      const key = keyAt(index * batch + at).padEnd(keyBytes, '.');
      return { type: 'put', key, value: isRandom ? randomBytes(valueBytes) : value } as const;
    });
    return (await client.txn({ then })).revision;
  });
  return Math.max(...revisions);
}

interface Watching extends WatchOptions {
  readonly count: number;
  readonly connections: number;
  /** Returns the key range of the watch with this index. Default: all keys. */
  readonly keys?: (at: number) => Keys;
}

/** Opens watches. The returned function waits until their events have stopped arriving. */
async function watch(setting: CaseContext, watching: Watching): Promise<() => Promise<void>> {
  const { count, connections, keys = () => KEYS, ...options } = watching;
  const each = count / connections;
  let lastMs: number | undefined;
  await parallel(connections, Math.min(connections, 10_000 / each, 20), async (index) => {
    const all = times(each, (at) => keys(index * each + at));
    await (await setting.open()).watch(all, options, () => (lastMs = performance.now()));
  });
  return async () => {
    for (const endMs = performance.now() + 60_000; lastMs === undefined; await sleep(100))
      if (performance.now() > endMs) throw new Error('no watch got an event');
    const endMs = performance.now() + DELIVERY_MS;
    while (performance.now() < Math.min(endMs, lastMs + 500)) await sleep(100);
  };
}

function deletion(filling: Filling, watching?: Watching): Case {
  return {
    apis: ALL,
    prepare: async (setting) => {
      await fill(setting, setting.api.keysMax, filling);
      const delivered = watching && (await watch(setting, watching));
      return () => setting.api.delete(KEYS).then(delivered);
    },
  };
}

function put(valueBytes: number, watching: Watching, apis = ALL): Case {
  return {
    apis,
    prepare: async (setting) => {
      const delivered = await watch(setting, watching);
      return () => setting.api.putAll([keyAt(0)], Buffer.alloc(valueBytes)).then(delivered);
    },
  };
}

function read(count: number, valueBytes: number, calls = 1): Case {
  return {
    apis: ALL,
    prepare: async (setting) => {
      await fill(setting, count, { valueBytes });
      return () => parallel(calls, calls, () => setting.api.read(KEYS));
    },
  };
}

/** Sends an etcd request about `count` keys, several times at once. */
function scan(count: number, method: 'range' | 'txn', request: object, calls = 10): Case {
  return {
    apis: ETCD,
    prepare: async (setting) => {
      await fill(setting, count, { isRandom: true });
      return () => parallel(calls, calls, () => setting.api.call(method, request));
    },
  };
}

/** Keeps 32 transactions of the largest size in flight. */
function transactions(connections: number): Case {
  return {
    apis: ALL,
    prepare: async ({ open }) => {
      const apis = await parallel(connections, 1, open);
      const value = Buffer.alloc(12_000);
      const write = (at: number): Promise<unknown> =>
        (apis[at % connections] as Api).putAll(times(128, keyAt), value);
      return () => parallel(64, 32, write);
    },
  };
}

/**
 * The cases to measure: each documented limit at its maximum, and pairs of limits whose costs
 * multiply.
 */
export const CASES: Readonly<Record<string, Case>> = {
  delete: deletion({}),
  'delete-5kb-values': deletion({ valueBytes: 5_000 }),
  'delete-4kib-keys': deletion({ keyBytes: 4_096 }),
  'delete-100-watches': deletion({}, { count: 100, connections: 100 }),
  'delete-10000-watches': deletion({}, { count: 10_000, connections: 10 }),
  'delete-1000-ranges': deletion(
    {},
    { count: 1_000, connections: 10, keys: (at) => ({ start: 'k', end: `l${at}` }) },
  ),
  'delete-watch-previous': {
    ...deletion({ valueBytes: 5_000 }, { count: 1, connections: 1, previous: true }),
    apis: ETCD,
  },
  'put-100000-watches': put(16, { count: 100_000, connections: 20 }, NATIVE),
  'put-10000-watches': put(16, { count: 10_000, connections: 1 }, ETCD),
  'put-1mib-1000-watches': put(MIB, { count: 1_000, connections: 100 }),
  'read-5kb-values': read(12_000, 5_000),
  'read-1mib-values': read(60, MIB),
  'read-200000-keys': read(200_000, 16),
  'read-100-at-once': read(5_000, 16, 100),
  sort: scan(100_000, 'range', { ...etcdKeys(KEYS), sort_target: 3, sort_order: 2, limit: 100 }),
  'sort-values': scan(100_000, 'range', { ...etcdKeys(KEYS), sort_target: 4, limit: 100 }),
  'sort-all-values': scan(100_000, 'range', { ...etcdKeys(KEYS), sort_target: 4 }, 1),
  counts: scan(400_000, 'txn', {
    success: times(128, () => ({ request_range: { ...etcdKeys(KEYS), count_only: true } })),
  }),
  filter: scan(400_000, 'range', { ...etcdKeys(KEYS), min_mod_revision: 2 ** 40 }),
  compare: scan(100_000, 'txn', {
    compare: [{ ...etcdKeys(KEYS), target: 0, result: 1, version: 0 }],
    success: [{ request_put: { key: Buffer.from('other') } }],
  }),
  transactions: transactions(1),
  'transactions-32-connections': transactions(32),
  'read-past': {
    apis: ETCD,
    prepare: async (setting) => {
      const revision = await fill(setting, 95_000);
      await fill(setting, 95_000);
      return () => setting.api.call('range', { ...etcdKeys(KEYS), revision });
    },
  },
  replay: {
    apis: ALL,
    prepare: async (setting) => {
      const revision = await fill(setting, setting.api.keysMax, { valueBytes: 5_000 });
      await setting.api.delete(KEYS);
      const watching = { count: 10, connections: 10, fromRevision: revision + 1 };
      return async () => (await watch(setting, watching))();
    },
  },
  'lease-keys': {
    apis: ALL,
    prepare: async ({ api, name }) => {
      await api.grant();
      await parallel(api.keysMax / 100, 2, (index) =>
        api.putAll(
          times(100, (at) => keyAt(index * 100 + at)),
          Buffer.alloc(16),
          true,
        ),
      );
      return async () => {
        if (name !== 'native') await api.call('leaseTimeToLive', { ID: ETCD_LEASE, keys: true });
        await api.revoke();
      };
    },
  },
  'lease-list': {
    apis: ETCD,
    prepare: async ({ api, client }) => {
      const id = (at: number): string => `etcd:${(at * 7_919 + 1).toString(16).padStart(16, '0')}`;
      await parallel(100_000, 500, (at) => client.grantLease({ id: id(at), ttlMs: 3_600_000 }));
      return () => api.call('leaseLeases', {});
    },
  },
  'lease-locks': {
    apis: NATIVE,
    prepare: async ({ client }) => {
      const onLease = await client.lease({ ttlMs: 60_000 });
      await parallel(10_000, 200, (at) => client.lock(`lock${at}`).acquire({ onLease }));
      return () => onLease.revoke();
    },
  },
  'shared-waiters': {
    apis: NATIVE,
    prepare: async ({ client }) => {
      const onLease = await client.lease({ ttlMs: 60_000 });
      const writer = await client.lock('e').acquire();
      const held: Promise<unknown>[] = [];
      await parallel(9_999, 200, () => {
        return new Promise((onQueued, reject) => {
          held.push(client.lock('e').acquire({ onLease, shared: true, onQueued }).catch(reject));
        });
      });
      return () => Promise.all([writer.release(), ...held]);
    },
  },
  'expiring-waiters': {
    apis: NATIVE,
    prepare: async ({ addresses, client }) => {
      const waiters = await startHolders({ addresses, name: 'e', count: 10_000, ttlMs: 10_000 });
      return async () => {
        await waiters[Symbol.asyncDispose]();
        while ((await client.election('e').show())?.leader !== undefined) await sleep(1_000);
      };
    },
  },
};
