import type { Socket } from 'node:net';
import {
  type sendUnaryData,
  Server,
  ServerCredentials,
  type ServerDuplexStream,
  type ServerUnaryCall,
} from '@grpc/grpc-js';
import type { BackendPool } from '../backend-pool.js';
import { drainWaiter } from '../drain.js';
import { repairAuthority } from './authority.js';
import { dispatch, type Incoming } from './dispatch.js';
import { EtcdError } from './errors.js';
import { type Method, METHODS } from './methods.js';
import { decode, encode } from './schema.js';

type UnaryCall = ServerUnaryCall<Buffer, object>;
type DuplexCall = ServerDuplexStream<Buffer, object>;

const SERVER_OPTIONS = {
  'grpc.max_receive_message_length': 2 * 1024 * 1024,
  // Node.js parses all requests that have arrived on a connection without yielding.
  'grpc.max_concurrent_streams': 1_000,
  // Pings detect clients that have gone without closing their connection.
  'grpc.keepalive_time_ms': 60_000,
  'grpc.enable_channelz': 0,
};

/** Returns the function that serves an HTTP/2 connection. The listener has handled TLS. */
export function serveGrpc(pool: BackendPool): (socket: Socket) => void {
  const server = new Server(SERVER_OPTIONS);
  for (const method of METHODS) {
    const serialize = (message: object): Buffer => encode(method.response, message);
    const keepBytes = (bytes: Buffer): Buffer => bytes;
    if (method.kind === 'stream') {
      const handler = (call: DuplexCall): void => onStream(pool, method, call);
      server.register(method.grpcPath, handler, serialize, keepBytes, 'bidi');
    } else {
      const handler = (call: UnaryCall, done: sendUnaryData<object>): void => {
        dispatch(pool, method, incomingOf(method, call)).then(
          (response) => done(null, response),
          done,
        );
      };
      server.register(method.grpcPath, handler, serialize, keepBytes, 'unary');
    }
  }
  const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
  const streamsMax = SERVER_OPTIONS['grpc.max_concurrent_streams'];
  return (socket) => repairAuthority(socket, streamsMax, () => injector.injectConnection(socket));
}

function onStream(pool: BackendPool, method: Method, call: DuplexCall): void {
  const incoming = incomingOf(method, call);
  const stream = {
    isDuplex: true,
    send: (message: object): boolean => call.writableEnded || call.destroyed || call.write(message),
    drained: drainWaiter(call, incoming.signal()),
    async *requests(): AsyncIterable<object> {
      // By default, the end of the requests would destroy the response side too.
      for await (const bytes of call.iterator({ destroyOnReturn: false }))
        yield decodeRequest(method, bytes as Buffer);
    },
  };
  dispatch(pool, method, { ...incoming, stream }).then(
    () => call.end(),
    (error: unknown) => call.emit('error', error),
  );
}

function incomingOf(method: Method, call: UnaryCall | DuplexCall): Incoming {
  const { metadata } = call;
  let ended: AbortController | undefined;
  return {
    presented: {
      address: call.getPeer().replace(/:\d+$/, ''),
      authorization: (metadata.get('token')[0] ?? metadata.get('authorization')[0])?.toString(),
      certificate: call.getAuthContext().sslPeerCertificate,
    },
    requiresLeader: metadata.get('hasleader')[0] === 'true',
    request: () => decodeRequest(method, (call as UnaryCall).request),
    signal: () => {
      if (ended !== undefined) return ended.signal;
      ended = new AbortController();
      // grpc-js emits this whenever the HTTP/2 stream closes, also after a normal end.
      if (call.cancelled) ended.abort();
      else call.once('cancelled', () => ended?.abort());
      return ended.signal;
    },
  };
}

function decodeRequest({ request }: Method, bytes: Buffer): object {
  try {
    return decode(request, bytes);
  } catch {
    throw new EtcdError(
      'Internal',
      `grpc: error unmarshalling request: not a valid ${request.name}`,
    );
  }
}
