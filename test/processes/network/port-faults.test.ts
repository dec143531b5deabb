import { once } from 'node:events';
import * as http from 'node:http';
import * as http2 from 'node:http2';
import * as net from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import * as tls from 'node:tls';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { readPems } from '@raftd/transport';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { base64, GrpcClient, JsonClient } from '../../src/etcd/clients.js';
import { httpGet } from '../../src/http-get.js';
import { logged, requireProgram } from '../../src/index.js';
import {
  field,
  FLAG,
  FRAME,
  grpcMessage,
  headerBlock,
  HTTP2_PREFACE,
  http2Frame,
  uint32,
} from '../../src/port/frames.js';

const ignore = () => undefined;
const RANGE = {
  ':method': 'POST',
  ':scheme': 'http',
  ':path': '/etcdserverpb.KV/Range',
  ':authority': 'localhost',
  'content-type': 'application/grpc',
};
let cluster, address;

beforeAll(async () => {
  cluster = await startCluster({ nodes: 1 });
  address = cluster.address('n1');
  await new JsonClient(address).call('Put', { key: base64('key'), value: base64('the value') });
});
afterAll(() => cluster?.stop());

function portOf(one) {
  const [host, port] = one.address('n1').split(':');
  return { host, port: Number(port) };
}

/** Sends the first frames of an HTTP/2 connection, and `frames`, in one packet. */
function sendAtOnce(socket, ...frames) {
  onTestFinished(() => void socket.destroy());
  const settings = [0, FLAG.ack].map((flags) => http2Frame(FRAME.settings, flags, 0));
  socket.on('error', ignore).write(Buffer.concat([HTTP2_PREFACE, ...settings, ...frames]));
  return socket;
}

const rangeCall = (stream, headers = {}) => [
  http2Frame(FRAME.headers, FLAG.endHeaders, stream, headerBlock({ ...RANGE, ...headers })),
  http2Frame(FRAME.data, FLAG.endStream, stream, grpcMessage(field(1, 'key'))),
];

/** Resolves with whether `wanted` arrives `count` times before the socket closes or is silent. */
async function receives(socket, wanted, count = 1) {
  let received = '';
  socket
    .setTimeout(20_000, () => socket.destroy())
    .on('data', (bytes) => {
      received += bytes.toString('latin1');
      if (received.split(wanted).length > count) socket.destroy();
    });
  await new Promise((resolve) => socket.on('close', resolve));
  return received.split(wanted).length > count;
}

test('calls with the authority of old Go clients work for the life of a connection', async () => {
  const authorities = ['#initially=[127.0.0.1:2379]', 'http://127.0.0.1:2379', '#initially=[a;b]'];
  const calls = authorities.flatMap((one, at) => rangeCall(1 + 2 * at, { ':authority': one }));
  expect(await receives(sendAtOnce(net.connect(portOf(cluster)), ...calls), 'the value', 3)).toBe(
    true,
  );
});

test('a deadline of 30 days does not end a call, and a short one does', async () => {
  const session = http2.connect(`http://${address}`);
  onTestFinished(() => session.destroy());
  const statusOf = async (timeout, method, request) => {
    const call = session.request({
      ...RANGE,
      ':path': `/etcdserverpb.${method}`,
      'grpc-timeout': timeout,
    });
    call.end(grpcMessage(request)).resume();
    const [headers] = await once(call, 'response');
    return headers['grpc-status'] ?? (await once(call, 'trailers'))[0]['grpc-status'];
  };
  expect(await statusOf('2592000S', 'KV/Put', field(1, 'other'))).toBe('0');
  expect(await statusOf('50m', 'Watch/Watch', field(1, field(1, 'other')))).toBe('4');
});

test('a client that offers h2c gets an HTTP/1.1 answer', async () => {
  const headers = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': '' };
  expect(await httpGet(`http://${address}/livez`, { headers })).toMatchObject({ status: 200 });
  expect(
    await new JsonClient(address, headers).call('Range', { key: base64('key') }),
  ).toMatchObject({ count: '1' });
});

test('a slow upload succeeds, and a stalled one gets status 408', async () => {
  const body = JSON.stringify({ key: base64('slow'), value: base64('v'.repeat(9e5)) });
  const upload = async (parts) => {
    const headers = { 'content-length': body.length };
    const request = http.request(`http://${address}/v3/kv/put`, {
      method: 'POST',
      headers,
      agent: false,
    });
    const responded = once(request, 'response');
    for (let part = 0; part < parts; part += 1) {
      request.write(body.slice(part * 150_010, (part + 1) * 150_010));
      await sleep(1_000);
    }
    const [response] = await responded;
    request.on('error', ignore).destroy();
    return response.statusCode;
  };
  expect(await Promise.all([upload(8), upload(1)])).toEqual([200, 408]);
});

test('nesting is limited on every JSON route, and the size of a login', async () => {
  const json = new JsonClient(address);
  const messageOf = async (path, body) => JSON.stringify(await json.call(path, body));
  expect(await messageOf('/v3/kv/range', '['.repeat(3e6))).toContain('nested deeper than 64');
  expect(await messageOf('/v1/read', '['.repeat(3e6))).toContain('nested deeper than 8');
  expect(await messageOf('/v3/auth/authenticate', '['.repeat(3e6))).toContain('too large');
  const login = { name: 'a'.repeat(17_000) };
  expect(await messageOf('/v3/auth/authenticate', login)).toContain('too large');
  using grpc = new GrpcClient(address);
  expect((await grpc.call('Authenticate', login)).message).toContain('vs. 16384');
  const longest = { name: '\u0001'.repeat(1_024), password: '\u0001'.repeat(1_024) };
  expect(await messageOf('/v3/auth/authenticate', longest)).toContain('not enabled');
});

test('a request that is cancelled in the packet that starts it leaves the node running', async () => {
  const page = { ':method': 'GET', ':scheme': 'http', ':path': '/readyz', ':authority': 'a' };
  const cancelled = [page, RANGE, { ...RANGE, ':path': '/grpc.health.v1.Health/Check' }].flatMap(
    (headers, at) => [
      http2Frame(FRAME.headers, FLAG.endHeaders, 1 + 2 * at, headerBlock(headers)),
      http2Frame(FRAME.reset, 0, 1 + 2 * at, uint32(8)),
    ],
  );
  const socket = sendAtOnce(net.connect(portOf(cluster)), ...cancelled, ...rangeCall(7));
  expect(await receives(socket, 'the value'), cluster.node('n1').stderr).toBe(true);
});

test('requests that follow a GOAWAY frame in its packet leave the node running', async () => {
  for (const code of [0, 2]) {
    const goAway = http2Frame(FRAME.goAway, 0, 0, Buffer.concat([uint32(0), uint32(code)]));
    const frames = [...rangeCall(1), goAway, ...rangeCall(3), ...rangeCall(5)];
    const socket = sendAtOnce(net.connect(portOf(cluster)), ...frames);
    expect(await receives(socket, 'the value', 3), cluster.node('n1').stderr).toBe(true);
  }
});

test('gRPC clients with certificates can connect and disconnect in a loop', async () => {
  await using secure = await startCluster({ nodes: 1, secure: true });
  await using admin = await connect(secure.endpoints, secure.admin);
  await admin.put('key', 'the value');
  const options = { ...portOf(secure), ...readPems(secure.admin.tls), ALPNProtocols: ['h2'] };
  for (let count = 0; count < 100; count += 1) {
    const socket = sendAtOnce(tls.connect(options), ...rangeCall(1));
    expect(await receives(socket, 'the value'), secure.node('n1').stderr).toBe(true);
  }
});

test("one user's idle gRPC connections leave room for probes, others and an administrator", async (context) => {
  const prlimit = requireProgram(context, 'prlimit');
  await using small = await startCluster({ nodes: 1, wrapper: () => [prlimit, '--nofile=256'] });
  const tokens = {};
  {
    await using setUp = await connect(small.endpoints);
    await setUp.auth.addRole('reader', [{ access: 'read', prefix: '' }]);
    for (const [name, role] of Object.entries({ one: 'reader', two: 'reader', root: 'admin' })) {
      await setUp.auth.addUser({ name, roles: [role] });
      tokens[name] = (await setUp.auth.createToken(name)).token;
    }
    await using root = await connect(small.endpoints, { auth: { token: tokens.root } });
    await root.auth.enable();
  }
  /** Opens 110 connections, and returns how many were served. */
  const fill = async (token) => {
    let served = 0;
    for (let count = 0; count < 110; count += 1) {
      const session = http2.connect(`http://${small.address('n1')}`).on('error', ignore);
      onTestFinished(() => session.destroy());
      const call = session.request({ ...RANGE, token }).end(grpcMessage(field(1, 'key')));
      if (await text(call).catch(ignore)) served += 1;
    }
    return served;
  };
  // 256 open files allow 80 clients, and 64 for one user.
  expect([await fill(tokens.one), await fill(tokens.two)]).toEqual([64, 16]);
  expect(await httpGet(`http://${small.address('n1')}/livez`)).toMatchObject({ status: 200 });
  await using admin = await connect(small.endpoints, { auth: { token: tokens.root } });
  await admin.put('key', 'written');
  expect(logged(small.node('n1'), 'connection_limit_reached')[0]).toMatchObject({ user: 'one' });
});
