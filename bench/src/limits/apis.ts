import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';

import { connect } from '@raftd/client';
import { Etcd3 } from 'etcd3';

export type ApiName = 'native' | 'gRPC' | 'JSON';

export interface Keys {
  readonly start: string;
  readonly end: string;
}

export interface WatchOptions {
  readonly previous?: boolean;
  readonly fromRevision?: number;
}

/**
 * A client of one of raftd's APIs. It uses one connection, except that the JSON API uses one per
 * call.
 */
export interface Api {
  /** The most keys that one command deletes, and that one lease may have. */
  readonly keysMax: number;
  /** Creates a lease, to which `putAll` can attach keys. */
  grant(): Promise<unknown>;
  revoke(): Promise<unknown>;
  putAll(keys: readonly string[], value: Buffer, isLeased?: boolean): Promise<unknown>;
  read(keys: Keys): Promise<unknown>;
  delete(keys: Keys): Promise<unknown>;
  /** Resolves once the watches are open. `onEvents` is called whenever events arrive. */
  watch(all: readonly Keys[], options: WatchOptions, onEvents: () => void): Promise<void>;
  /** Makes a call of the etcd API. */
  call(method: keyof typeof ROUTES, message: object): Promise<unknown>;
  close(): unknown;
}

const ROUTES = {
  range: 'kv/range',
  deleteRange: 'kv/deleterange',
  txn: 'kv/txn',
  leaseGrant: 'lease/grant',
  leaseRevoke: 'lease/revoke',
  leaseTimeToLive: 'lease/timetolive',
  leaseLeases: 'lease/leases',
} as const;

/** The id of the lease that `Api.grant` creates through the etcd APIs. */
export const ETCD_LEASE = 1;
const TTL_SECONDS = 3_600;
const ignore = (): void => undefined;

/** For each API, the function that opens a client for a node's address. */
export const OPEN: Readonly<Record<ApiName, (address: string) => Api | Promise<Api>>> = {
  native: openNative,
  gRPC: openGrpc,
  JSON: openJson,
};

export function etcdKeys({ start, end }: Keys): { key: Buffer; range_end: Buffer } {
  return { key: Buffer.from(start), range_end: Buffer.from(end) };
}

async function openNative(address: string): Promise<Api> {
  const client = await connect(address, { callTimeoutMs: 60_000 });
  return {
    keysMax: 10_000,
    grant: () => client.grantLease({ id: 'lease', ttlMs: TTL_SECONDS * 1_000 }),
    revoke: () => client.revokeLease('lease'),
    putAll: (keys, value, isLeased) =>
      client.txn({
        then: keys.map((key) => ({ type: 'put', key, value, ...(isLeased && { lease: 'lease' }) })),
      }),
    read: (keys) => client.rangeAll(keys, { limit: 10_000 }),
    delete: (keys) => client.deleteRange(keys),
    watch: async (all, options, onEvents) => {
      const open = (keys: Keys): Promise<unknown> =>
        new Promise((onOpened, reject) => {
          const consume = async (): Promise<void> => {
            for await (const event of client.watch(keys, { ...options, onOpened }))
              if (event.revision > 0) onEvents();
          };
          consume().catch(reject);
        });
      await Promise.all(all.map(open));
    },
    call: () => Promise.reject(new Error('not a call of the native API')),
    close: () => client.close(),
  };
}

function etcdApi(own: Pick<Api, 'call' | 'watch' | 'close'>): Api {
  const { call } = own;
  return {
    ...own,
    keysMax: 12_000,
    grant: () => call('leaseGrant', { ID: ETCD_LEASE, TTL: TTL_SECONDS }),
    revoke: () => call('leaseRevoke', { ID: ETCD_LEASE }),
    putAll: (keys, value, isLeased) =>
      call('txn', {
        success: keys.map((key) => ({
          request_put: { key: Buffer.from(key), value, lease: isLeased ? ETCD_LEASE : 0 },
        })),
      }),
    read: (keys) => call('range', etcdKeys(keys)),
    delete: (keys) => call('deleteRange', etcdKeys(keys)),
  };
}

function createRequest(keys: Keys, { previous = false, fromRevision = 0 }: WatchOptions): object {
  return { create_request: { ...etcdKeys(keys), prev_kv: previous, start_revision: fromRevision } };
}

function openGrpc(address: string): Api {
  const client = new Etcd3({
    hosts: address.replace('ws:', 'http:'),
    grpcOptions: { 'grpc.max_receive_message_length': -1, 'grpc.use_local_subchannel_pool': 1 },
  });
  const streams: { cancel(): void }[] = [];
  return etcdApi({
    call: (method, message) => {
      const service = method.startsWith('lease') ? client.leaseClient : client.kv;
      return Promise.resolve(Reflect.apply(Reflect.get(service, method), service, [message]));
    },
    watch: async (all, options, onEvents) => {
      const stream = await client.watchClient.watch();
      streams.push(stream);
      let opening = all.length;
      await new Promise<void>((resolve, reject) => {
        stream.on('error', reject).on('data', ({ created, events }) => {
          if (created && (opening -= 1) === 0) resolve();
          if (events.length > 0) onEvents();
        });
        for (const keys of all) stream.write(createRequest(keys, options));
      });
    },
    close: () => {
      for (const stream of streams) stream.cancel();
      client.close();
    },
  });
}

function toJson(message: object): string {
  return JSON.stringify(message, function (this: Record<string, unknown>, name, value: unknown) {
    const original = this[name];
    return Buffer.isBuffer(original) ? original.toString('base64') : value;
  });
}

function openJson(address: string): Api {
  const streams: IncomingMessage[] = [];
  const post = async (route: string, body: string): Promise<IncomingMessage> => {
    const sent = request(`${address.replace('ws:', 'http:')}/v3/${route}`, { method: 'POST' });
    const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage];
    sent.on('error', ignore);
    if (response.statusCode === 200) return response;
    throw new Error(`${route}: ${Buffer.concat(await response.toArray()).toString()}`);
  };
  /** A JSON request may contain at most 50,000 names and values, which limits the watches in it. */
  const watchesPerRequest = 2_500;
  return etcdApi({
    call: async (method, message) => {
      await once((await post(ROUTES[method], toJson(message))).resume(), 'end');
    },
    watch: async (all, options, onEvents) => {
      for (let at = 0; at < all.length; at += watchesPerRequest) {
        const some = all.slice(at, at + watchesPerRequest);
        const body = some.map((keys) => toJson(createRequest(keys, options))).join('');
        const stream = await post('watch', body);
        streams.push(stream);
        let opening = some.length;
        await new Promise<void>((resolve, reject) => {
          stream.on('error', reject).on('data', (chunk: Buffer) => {
            if (opening > 0) opening -= chunk.toString('latin1').split('"created"').length - 1;
            if (opening <= 0) resolve();
            if (chunk.includes('"kv"')) onEvents();
          });
        });
      }
    },
    close: () => {
      for (const stream of streams) stream.destroy();
    },
  });
}
