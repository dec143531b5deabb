import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { decodePeerFrame, decodeServerFrame, DEFAULT_WIRE_LIMITS } from '@raftd/protocol';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import {
  Arrivals,
  dialNode,
  listening,
  n1,
  n2,
  PeerSide,
  rawSocket,
  startNetwork,
  startNode,
} from './support.js';

const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));

/** A listener that accepts only this subprotocol, and keeps the headers and frames it receives. */
async function listenerOf(subprotocol: string) {
  const server = new WebSocketServer({
    host: '127.0.0.1',
    port: 0,
    handleProtocols: (offered) => offered.has(subprotocol) && subprotocol,
  });
  const [headers, frames] = [new Arrivals(), []];
  server.on('connection', (socket, request) => {
    headers.push(request.headers);
    socket.on('message', (frame) => frames.push(frame));
  });
  await once(server, 'listening');
  onTestFinished(() => {
    for (const socket of server.clients) socket.terminate();
    server.close();
  });
  return { address: `127.0.0.1:${server.address().port}`, headers, frames };
}

const tooOld = (who: string) => ({
  code: 'UNSUPPORTED_VERSION',
  message:
    `${who} runs a release before 0.7.0, ` +
    `which does not work with raftd ${version}: upgrade it`,
});

test('a side that also offers the older versions, as 1.2.0 does, gets version 8', async () => {
  const node = await startNode(n1);
  const offered = ['raftd.v1', 'raftd.v8', 'raftd.v7'];
  expect((await rawSocket(node.address, '/client', offered)).socket.protocol).toBe('raftd.v8');
});

test.for(['raftd.v1', 'raftd.v7'])('a client or node of %s is told to upgrade', async (old) => {
  const node = await startNode(n1);
  const client = await rawSocket(node.address, '/client', [old]);
  expect(decodeServerFrame(await client.frames.next(), DEFAULT_WIRE_LIMITS).value).toMatchObject({
    type: 'goodbye',
    error: tooOld('this client'),
  });
  const peer = await rawSocket(node.address, '/peer', [old]);
  expect(decodePeerFrame(await peer.frames.next(), DEFAULT_WIRE_LIMITS).value).toMatchObject({
    type: 'goodbye',
    error: tooOld('the node at 127.0.0.1'),
  });
  await Promise.all([client.end, peer.end]);
});

test.for(['raftd.v1', 'raftd.v7'])('a client names a node of %s as too old', async (old) => {
  const { address, frames } = await listenerOf(old);
  expect(await dialNode(address).closes.next()).toMatchObject(tooOld(`the node at ${address}`));
  expect(frames).toEqual([]);
});

test('a node logs that its peer is too old', async () => {
  const { address } = await listenerOf('raftd.v7');
  const log = listening();
  startNetwork(new PeerSide(n1), n2, address, { log });
  const { code, message } = tooOld(n2);
  expect(await log.warnings.next()).toMatchObject({ error: `${code}: ${message}` });
});

test('a client and a node send their release when they connect', async () => {
  const { address, headers } = await listenerOf('raftd.v8');
  dialNode(address);
  expect(await headers.next()).toMatchObject({ 'raftd-release': version });
  startNetwork(new PeerSide(n1), n2, address);
  expect(await headers.next()).toMatchObject({ 'raftd-release': version });
});

test.for(['/client', '/peer'])('a node answers %s with its release', async (path) => {
  const node = await startNode(n1);
  const socket = new WebSocket(`ws://${node.address}${path}`, 'raftd.v8');
  onTestFinished(() => socket.terminate());
  const [{ headers }] = await once(socket, 'upgrade');
  expect(headers['raftd-release']).toBe(version);
});
