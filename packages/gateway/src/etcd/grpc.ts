import type { Socket } from 'node:net';
import {
  Server,
  ServerCredentials,
  ServerInterceptingCall,
  type ServerInterceptor,
} from '@grpc/grpc-js';
import { verifiedCertificate } from '@raftd/transport';
import type { BackendPool } from '../backend-pool.js';
import { repairAuthority } from './authority.js';
import { GrpcCall, type GrpcConnection } from './grpc-call.js';
import { type Method, METHODS } from './methods.js';

const SERVER_OPTIONS = {
  'grpc.max_receive_message_length': 2 * 1024 * 1024,
  // Limit the streams per connection, because Node.js blocks the event loop while it parses all of
  // a connection's pending requests.
  'grpc.max_concurrent_streams': 1_000,
  // Pings detect clients that have gone without closing their connection.
  'grpc.keepalive_time_ms': 60_000,
  'grpc.enable_channelz': 0,
};

const BY_PATH = new Map(METHODS.map((method) => [method.grpcPath, method]));

const ignore = (): void => undefined;
const keepBytes = (bytes: Buffer): Buffer => bytes;

/**
 * Returns a function that serves gRPC on an HTTP/2 connection. Any TLS handshake must already be
 * complete.
 */
export function serveGrpc(pool: BackendPool): (socket: Socket) => void {
  const connections = new Map<string, GrpcConnection>();
  // Serve calls in an interceptor instead of in handlers. An interceptor controls when the request
  // is read, and needs no extra stream object for each call.
  const serve: ServerInterceptor = ({ path }, call) => {
    const connection = connections.get(idOf(call.getConnectionInfo()));
    if (connection) call.start(new GrpcCall(pool, BY_PATH.get(path) as Method, connection, call));
    return new ServerInterceptingCall(call, { start: ignore });
  };
  const server = new Server({ ...SERVER_OPTIONS, interceptors: [serve] });
  for (const path of BY_PATH.keys()) server.register(path, ignore, keepBytes, keepBytes, 'bidi');
  const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
  return (socket) => {
    const id = idOf(socket);
    const { remoteAddress: address } = socket;
    // Close a socket that has no address, which means that it was already reset. Also close one
    // with the same `id` as an open connection, because calls look up their client certificate by
    // that id.
    if (address === undefined || connections.has(id)) return void socket.destroy();
    connections.set(id, { socket, address, certificate: verifiedCertificate(socket) });
    socket.once('close', () => connections.delete(id));
    const streamsMax = SERVER_OPTIONS['grpc.max_concurrent_streams'];
    repairAuthority(socket, streamsMax, pool.memory.open(socket), () =>
      injector.injectConnection(socket),
    );
  };
}

function idOf(
  ends: { [Field in 'localAddress' | 'remoteAddress' | 'remotePort']?: unknown },
): string {
  return `${ends.localAddress} ${ends.remoteAddress} ${ends.remotePort}`;
}
