import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import {
  Arrivals,
  dialNode,
  n1,
  n2,
  PeerSide,
  rawSocket,
  startNetwork,
  startNode,
} from './support.js';

const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));

/** A listener that accepts only this subprotocol, and keeps the headers that it receives. */
async function listenerOf(subprotocol: string) {
  const server = new WebSocketServer({
    host: '127.0.0.1',
    port: 0,
    handleProtocols: (offered) => offered.has(subprotocol) && subprotocol,
  });
  const headers = new Arrivals();
  server.on('connection', (_, request) => headers.push(request.headers));
  await once(server, 'listening');
  onTestFinished(() => {
    for (const socket of server.clients) socket.terminate();
    server.close();
  });
  return { address: `127.0.0.1:${server.address().port}`, headers };
}

test('a side that also offers the older versions, as 2.0.0 does, gets version 8', async () => {
  const node = await startNode(n1);
  const offered = ['raftd.v1', 'raftd.v8', 'raftd.v7'];
  expect((await rawSocket(node.address, '/client', offered)).socket.protocol).toBe('raftd.v8');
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
