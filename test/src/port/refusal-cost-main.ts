import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import * as http2 from 'node:http2';
import { SUBPROTOCOL } from '@raftd/protocol';
import { startCluster } from '@raftd/scripts';
import { loadCertificates, readPems } from '@raftd/transport';
import { base64, JsonClient } from '../etcd/clients.js';
import { field, grpcMessage, httpHead, uint32 } from './frames.js';

// Prints the CPU time that a node's main thread takes to receive and refuse input above each limit.

const ROUNDS = 21;
const ignore = (): void => undefined;

await using cluster = await startCluster({ nodes: 1 });
const address = cluster.address('n1');
const json = new JsonClient(address);

async function grpc(method: string, bytes: Buffer, headers: object = {}): Promise<unknown> {
  const session = http2
    .connect(`http://${address}`, { maxSendHeaderBlockLength: 1e6 })
    .on('error', ignore);
  const path = `/etcdserverpb.${method}`;
  const call = session.request({
    ':method': 'POST',
    ':path': path,
    'content-type': 'application/grpc',
    ...headers,
  });
  const [answer] = await once(call.end(bytes), 'response').catch((error: Error) => [error.message]);
  session.destroy();
  return answer['grpc-message'] ?? answer[':status'] ?? answer;
}

async function raw(...parts: readonly Buffer[]): Promise<string> {
  const socket = connect(Number(address.split(':')[1]), '127.0.0.1').on('error', ignore);
  let received = '';
  socket.on('data', (bytes) => (received += String(bytes))).end(Buffer.concat(parts));
  await new Promise((resolve) => socket.on('close', resolve));
  return received.slice(-70);
}

const post = (
  path: string,
  unit: string,
  bytes = 3e6,
  start = '',
  end = '',
): (() => Promise<unknown>) => {
  const body = start + unit.repeat(bytes / unit.length) + end;
  return () => json.call(path, body);
};
const nested = (levels: number): Buffer =>
  levels === 0 ? Buffer.alloc(0) : field(2, field(4, nested(levels - 1)));
const upgrade = httpHead('GET /client', {
  connection: 'Upgrade',
  upgrade: 'websocket',
  'sec-websocket-version': '13',
  'sec-websocket-key': base64('sixteen bytes ok'),
  'sec-websocket-protocol': SUBPROTOCOL,
});

const INPUTS: Readonly<Record<string, () => Promise<unknown>>> = {
  'Authenticate, 3 MB of [': post('/v3/auth/authenticate', '['),
  '/v3, 3 MB of [': post('/v3/kv/range', '['),
  '/v3, 3 MB of list items': post('/v3/kv/range', '1,', 3e6, '['),
  '/v3, nesting after a 3 MB string': post(
    '/v3/kv/range',
    'a',
    3e6,
    '{"a":"',
    `"${'['.repeat(99)}`,
  ),
  '/v3, 4 MB body': post('/v3/kv/range', ' ', 4e6),
  '/v1, 3 MB of [': post('/v1/read', '['),
  'gRPC, 3 MB message': () => grpc('KV/Put', grpcMessage(Buffer.alloc(3e6))),
  'gRPC, 1,000,000 fields': () =>
    grpc('KV/Range', grpcMessage(Buffer.alloc(2e6, Buffer.of(24, 1)))),
  'gRPC, 2,000 levels': () => grpc('KV/Txn', grpcMessage(nested(1_000))),
  'HTTP/2, 100 kB of headers': () =>
    grpc('KV/Put', Buffer.alloc(0), { a: 'a'.repeat(5e4), b: 'a'.repeat(5e4) }),
  'HTTP/1.1, 1 MB of headers': () => raw(httpHead('GET /', { a: 'a'.repeat(1e6) })),
  'WebSocket, 3 MB hello': () =>
    raw(upgrade, Buffer.of(0x82, 0xff), uint32(0), uint32(3e6), Buffer.alloc(3e6 + 4)),
};

async function measure(name: string, pid: number, refuse: () => Promise<unknown>): Promise<void> {
  const cpuMs = (): number =>
    Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, 'utf8'), 10) / 1e6;
  const times: number[] = [];
  let answer: unknown;
  for (let round = 0; round < ROUNDS; round += 1) {
    const before = cpuMs();
    answer = await refuse();
    times.push(cpuMs() - before);
  }
  times.sort((one, other) => one - other);
  const [median, most] = [times[ROUNDS >> 1], times.at(-1)].map((ms) => ms?.toFixed(1));
  process.stdout.write(
    `${name}: median ${median} ms, most ${most} ms; ${JSON.stringify(answer).slice(0, 90)}\n`,
  );
}

// The first request to each API loads its code.
await Promise.all([
  json.call('Range'),
  json.call('/v1/read'),
  grpc('KV/Range', grpcMessage(Buffer.alloc(0))),
]);
for (const [name, refuse] of Object.entries(INPUTS))
  await measure(name, cluster.node('n1').pid, refuse);
const ca = Buffer.alloc(3e6, '-----BEGIN CERTIFICATE-----');
await measure('PEM, 3 MB, in this process', process.pid, () =>
  Promise.resolve({ ca }).then(readPems).then(loadCertificates).catch(String),
);
