import { once } from 'node:events';
import * as http2 from 'node:http2';
import * as net from 'node:net';
import { startCluster } from '@raftd/scripts';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { base64, GrpcClient } from '../../src/etcd/clients.js';
import { EVENTUALLY } from '../../src/etcd/program.js';
import { logged } from '../../src/logged.js';

const ignore = () => undefined;
const value = Buffer.alloc(1e6);
const all = { key: base64('a'), range_end: base64('z') };
let cluster;
let grpc: GrpcClient;

beforeAll(async () => {
  // With this heap, the limit is 32 MiB.
  const wrapper = () => ['env', 'NODE_OPTIONS=--max-old-space-size=128'];
  cluster = await startCluster({ nodes: 1, wrapper });
  grpc = new GrpcClient(cluster.address('n1'));
  for (const key of 'abcdefghijklmnopqr') await grpc.call('Put', { key: base64(key), value });
  return async () => {
    grpc[Symbol.dispose]();
    await cluster.stop();
  };
});

function frame(message: string, length = message.length) {
  const bytes = Buffer.from(`\0\0\0\0\0${message}`);
  bytes.writeUInt32BE(length, 1);
  return bytes;
}

/** Starts calls on a new connection, and reads no response. */
function grpcCalls(count: number, method: string, headers = {}) {
  const session = http2
    .connect(`http://${cluster.address('n1')}`, { maxSessionMemory: 100 })
    .on('error', ignore);
  onTestFinished(() => session.destroy());
  const request = {
    ':method': 'POST',
    ':path': `/etcdserverpb.${method}`,
    'content-type': 'application/grpc',
    ...headers,
  };
  return Array.from({ length: count }, () => session.request(request).on('error', ignore));
}

/** Pipelines requests on a new connection, and reads no response. */
function httpCalls(count: number, path: string, request: object, missingBytes = 0) {
  const [host, port] = cluster.address('n1').split(':');
  const socket = net.connect(Number(port), host).on('error', ignore);
  onTestFinished(() => void socket.destroy());
  const body = JSON.stringify(request);
  const headers = `host: ${host}\r\ncontent-length: ${body.length + missingBytes}`;
  socket.write(`POST ${path} HTTP/1.1\r\n${headers}\r\n\r\n${body}`.repeat(count));
}

const times = (length, action) => Array.from({ length }, action);

test.for(
  Object.entries({
    'unfinished gRPC requests': () =>
      grpcCalls(40, 'KV/Put').map((call) => call.write(frame(value.toString(), 2e6))),
    'gRPC calls without a request': () => times(5, () => grpcCalls(900, 'Auth/Authenticate')),
    'gRPC headers': () => times(40, () => grpcCalls(17, 'KV/Put', { padding: 'a'.repeat(50_000) })),
    'unread gRPC responses': () =>
      grpcCalls(40, 'KV/Range').map((call) => call.end(frame('\n\x01a'))),
    'ranges of several pages': () =>
      grpcCalls(9, 'KV/Range').map((call) => call.end(frame('\n\x01a\x12\x01z'))),
    'unfinished HTTP requests': () =>
      times(13, () => httpCalls(1, '/v3/kv/put', { key: 'a'.repeat(3e6) }, 1)),
    'unread JSON responses': () => httpCalls(50, '/v3/kv/range', { key: all.key }),
    'unread /v1 responses': () => httpCalls(12, '/v1/read', { key: 'a' }),
  }),
)('%s count against the limit, and other clients stay connected', async ([, start]) => {
  const watch = grpc.stream('Watch', { create_request: { key: base64('0') } });
  await expect.poll(() => watch.responses, EVENTUALLY).toHaveLength(1);
  const warnings = () => logged(cluster.node('n1'), 'gateway_memory_exceeded').length;
  const before = warnings();
  start();
  await expect.poll(warnings, EVENTUALLY).toBeGreaterThan(before);
  await grpc.call('Put', { key: base64('0') });
  await expect.poll(() => watch.responses[1]?.events, EVENTUALLY).toHaveLength(1);
  watch.close();
});

test('compressed requests are refused', async () => {
  const [call] = grpcCalls(1, 'KV/Put', { 'grpc-encoding': 'gzip' });
  expect((await once(call, 'response'))[0]).toMatchObject({ 'grpc-status': '12' });
});

test('a client that reads can transfer more than the limit', async () => {
  const create_request = { key: all.key };
  const watch = grpc.stream('Watch', ...times(50, () => ({ create_request })));
  await expect.poll(() => watch.responses.length, EVENTUALLY).toBe(50);
  await grpc.call('Put', { key: all.key, value });
  for (let sent = 0; sent < 40; sent += 1)
    expect(await grpc.call('Put', { value })).toMatchObject({ code: 3 });
  await expect.poll(() => watch.responses.length, EVENTUALLY).toBe(100);
  expect(new Set(watch.responses.slice(50).map(({ watch_id }) => watch_id)).size).toBe(50);
  watch.close();
});

test('a range or revision above half of the limit gets an error', async () => {
  expect((await grpc.call('Range', all)).message).toContain('exceeds 16 MiB');
  const watch = grpc.stream('Watch', { create_request: { ...all, prev_kv: true } });
  await expect.poll(() => watch.responses, EVENTUALLY).toHaveLength(1);
  await grpc.call('DeleteRange', all);
  await expect
    .poll(() => watch.responses[1]?.cancel_reason, EVENTUALLY)
    .toContain('exceeds 16 MiB');
  watch.close();
});

test('many streams can replay more than the limit together', async () => {
  const key = base64('replayed');
  const start_revision = (await grpc.call('Put', { key })).header.revision;
  for (let put = 1; put < 80; put += 1) await grpc.call('Put', { key, value: Buffer.alloc(16e3) });
  const watches = times(50, () =>
    grpc.stream('Watch', { create_request: { key, start_revision } }),
  );
  const counts = () =>
    watches.map(({ responses }) => responses.flatMap(({ events }) => events ?? []).length);
  await expect.poll(counts, EVENTUALLY).toEqual(times(50, () => 80));
  for (const watch of watches) watch.close();
});
