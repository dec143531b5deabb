import type { Socket } from 'node:net';
import type { HttpRoute } from '@raftd/transport';
import type { BackendPool } from './backend-pool.js';
import type { GatewayOptions } from './options.js';

export type { GatewayOptions };

export interface Apis {
  /** Serves an HTTP request for one of the APIs. Returns false for any other path. */
  readonly route: HttpRoute;
  /** Serves gRPC on an HTTP/2 connection. Undefined if the etcd API is disabled. */
  readonly http2: ((socket: Socket) => void) | undefined;
  close(): Promise<void>;
}

const ETCD_PATH = /^\/(v3(alpha|beta)?\/|version$)/;

/**
 * Creates the HTTP and etcd APIs. Each loads its code on first use, so unused ones take no memory.
 */
export function createApis(options: GatewayOptions): Apis {
  let pool: Promise<BackendPool> | undefined;
  const lazy = <T>(load: (backends: BackendPool) => Promise<T>): (() => Promise<T>) => {
    let loaded: Promise<T> | undefined;
    return () => {
      pool ??= import('./backend-pool.js').then((module) => new module.BackendPool(options));
      loaded ??= pool.then(load);
      return loaded;
    };
  };
  const grpc = lazy(async (backends) => (await import('./etcd/grpc.js')).serveGrpc(backends));
  const json = lazy(async (backends) => (await import('./etcd/http.js')).serveJson(backends));
  const v1 = lazy(async (backends) => (await import('./v1/http.js')).serveV1(backends));
  const drop = (socket: Socket) => (err: unknown) => {
    options.log.error({ event: 'gateway_failed', err }, 'could not serve a request');
    socket.destroy();
  };
  const http2 = (socket: Socket): void =>
    void grpc()
      .then((serve) => socket.destroyed || serve(socket))
      .catch(drop(socket));
  return {
    route: (request, response) => {
      const [path = ''] = (request.url ?? '').split('?');
      const isEtcd = options.etcdApi && ETCD_PATH.test(path);
      if (!isEtcd && !path.startsWith('/v1/')) return false;
      (isEtcd ? json() : v1())
        .then((serve) => serve(request, response, path))
        .catch(drop(request.socket));
      return true;
    },
    http2: options.etcdApi ? http2 : undefined,
    close: async () => (await pool)?.close(),
  };
}
