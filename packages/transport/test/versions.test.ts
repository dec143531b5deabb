import {
  decodePeerFrame,
  decodeServerFrame,
  DEFAULT_WIRE_LIMITS,
  encodeClientFrame,
  encodePeerFrame,
  encodeServerFrame,
  errorBody,
  type NodeStatus,
} from '@raftd/protocol';
import { expect, onTestFinished, test } from 'vitest';
import { type WebSocket, WebSocketServer } from 'ws';
import { heartbeat } from './messages.js';
import {
  Arrivals,
  clientHello,
  connected,
  dialNode,
  type Message,
  n1,
  n2,
  PeerSide,
  rawSocket,
  startNetwork,
  startNode,
  welcome,
} from './support.js';

const limits = DEFAULT_WIRE_LIMITS;
const VERSION_1 = ['raftd.v1'];

/** A listener that supports only raftd.v1. */
async function olderNode(greeting: Uint8Array): Promise<{
  readonly address: string;
  readonly frames: Arrivals<Uint8Array>;
}> {
  const server = new WebSocketServer({
    host: '127.0.0.1',
    port: 0,
    handleProtocols: () => 'raftd.v1',
  });
  const frames = new Arrivals<Uint8Array>();
  server.on('connection', (socket: WebSocket) => {
    socket.on('message', (data: Buffer) => frames.push(data));
    socket.once('message', () => socket.send(greeting));
  });
  await new Promise((resolve) => server.on('listening', resolve));
  onTestFinished(() => {
    for (const socket of server.clients) socket.terminate();
    server.close();
  });
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no port');
  return { address: `127.0.0.1:${address.port}`, frames };
}

test('two current nodes use the newest version', async () => {
  const node = await startNode(n1);
  expect((await rawSocket(node.address, '/client')).socket.protocol).toBe('raftd.v8');
});

test('a version 1 peer is answered in its version, and its messages are delivered', async () => {
  const node = await startNode(n2);
  const raw = await rawSocket(node.address, '/peer', VERSION_1);
  expect(raw.socket.protocol).toBe('raftd.v1');
  raw.socket.send(encodePeerFrame(new PeerSide(n1).hello(n2, 'control'), 1));
  expect(decodePeerFrame(await raw.frames.next(), limits, 1)).toMatchObject({
    ok: true,
    value: { type: 'peer-hello', from: { id: n2 } },
  });
  raw.socket.send(encodePeerFrame({ type: 'peer-messages', messages: [heartbeat(1)] }, 1));
  expect(await node.peer.messages.next()).toEqual([heartbeat(1)]);
});

test('a version 1 peer is not sent messages that it cannot decode', async () => {
  const greeting = encodePeerFrame(new PeerSide(n2).hello(n1, 'control'), 1);
  const node = await olderNode(greeting);
  const self = new PeerSide(n1);
  const network = startNetwork(self, n2, node.address);
  await connected(network, self);
  const { term, commitIndex: lastIndex } = heartbeat(1);
  const transfer: Message = { type: 'timeout-now', from: n1, to: n2, term, lastIndex };
  network.report({ type: 'peer-report', freeBytes: 1, checked: undefined });
  network.send(transfer);
  network.send(heartbeat(1));
  expect(network.dropped()).toBe(1);
  const frames = [await node.frames.next(), await node.frames.next(), await node.frames.next()];
  const read = frames.map((frame) => decodePeerFrame(frame, limits, 1));
  expect(read).toMatchObject([
    { ok: true, value: { type: 'peer-hello' } },
    { ok: true, value: { type: 'peer-hello' } },
    { ok: true, value: { type: 'peer-messages', messages: [heartbeat(1)] } },
  ]);
});

const status = { clusterId: 'c', id: n1, address: 'a:1', role: 'leader', version: '0' } as const;
const indexes = { commitIndex: 1, appliedIndex: 1, snapshotIndex: 1 };
const space = { logBytes: 1, stateBytes: 1, freeBytes: 1 };

test('a version 1 client can decode its replies and the reason for a disconnect', async () => {
  const node = await startNode(n1);
  const raw = await rawSocket(node.address, '/client', VERSION_1);
  raw.socket.send(encodeClientFrame(clientHello, 1));
  const connection = await node.client.connections.next();
  const leading = { term: 1, leader: undefined, revision: 1, members: [] };
  const known = { ...status, ...indexes, ...space, ...leading } as unknown as NodeStatus;
  const body = { type: 'status', status: known } as const;
  connection.send({ type: 'replies', replies: [{ requestId: 1, body }] });
  connection.close(errorBody('REMOVED', 'n1 was removed'));
  const frames = [await raw.frames.next(), await raw.frames.next(), await raw.frames.next()];
  expect(frames.map((frame) => decodeServerFrame(frame, limits, 1))).toMatchObject([
    { ok: true, value: welcome },
    { ok: true, value: { type: 'replies', replies: [{ body: { status } }] } },
    { ok: true, value: { type: 'goodbye', error: { code: 'WRONG_NODE' } } },
  ]);
});

test('requests to a version 1 server use its version', async () => {
  const node = await olderNode(encodeServerFrame(welcome, 1));
  const client = dialNode(node.address);
  expect(await client.welcomes.next()).toEqual(welcome);
  expect(await node.frames.next()).toEqual(Buffer.from(encodeClientFrame(clientHello, 1)));
});
