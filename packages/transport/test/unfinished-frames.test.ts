import { once } from 'node:events';
import { get } from 'node:http';
import type { Socket } from 'node:net';
import { SUBPROTOCOL } from '@raftd/protocol';
import { expect, onTestFinished, test } from 'vitest';
import { Arrivals, dialNode, n1, type Node, settings, startNode } from './support.js';

const KIB = 1024;

/**
 * Performs the WebSocket upgrade by hand and returns the TCP socket, so that the test can write raw
 * bytes.
 */
async function upgrade({ port }: Node, path: string): Promise<Socket> {
  const request = get({
    port,
    path,
    headers: {
      connection: 'Upgrade',
      upgrade: 'websocket',
      'sec-websocket-version': '13',
      'sec-websocket-key': Buffer.alloc(16).toString('base64'),
      'sec-websocket-protocol': SUBPROTOCOL,
    },
  });
  const [, socket] = (await once(request, 'upgrade')) as [unknown, Socket];
  onTestFinished(() => void socket.destroy());
  return socket;
}

/**
 * Sends the header of a 3 MiB WebSocket frame with an all-zero masking key (RFC 6455 §5.2),
 * followed by only `bytes` bytes of its payload.
 */
function begin(socket: Socket, bytes: number): void {
  const header = Buffer.alloc(14);
  header.set([0x82, 0xff]);
  header.writeBigUInt64BE(BigInt(3 * KIB * KIB), 2);
  socket.write(Buffer.concat([header, Buffer.alloc(bytes)]));
}

test.each(['/client', '/peer'])('a large frame before the hello is refused (%s)', async (path) => {
  const socket = await upgrade(await startNode(n1), path);
  begin(socket, 65 * KIB);
  expect(String(await once(socket, 'data'))).toContain(
    'more than 65536 bytes before the handshake',
  );
});

test.each(['/client', '/peer'])('incomplete frames use bounded memory (%s)', async (path) => {
  const limits = { unfinishedBytesMax: KIB * KIB, helloBytesMax: KIB * KIB };
  const node = await startNode(n1, { settings: { ...settings, ...limits } });
  const honest = dialNode(node.address);
  await honest.welcomes.next();
  const less = await upgrade(node, path);
  begin(less, 500 * KIB);
  const most = await upgrade(node, path);
  const said = new Arrivals<Buffer>();
  most.on('data', said.push);
  begin(most, 600 * KIB);
  await once(most, 'end');
  expect(Buffer.concat(said.all).toString('latin1')).toContain('OVERLOADED');
  expect(less.readableEnded).toBe(false);
  honest.dial.send([{ type: 'status', requestId: 1 }]);
  expect(await node.client.requests.next()).toHaveLength(1);
});

test('complete frames, pings and pongs do not count towards the limit', async () => {
  const node = await startNode(n1, {
    settings: { ...settings, clientPingMs: 1, pingMissesMax: 1_000, unfinishedBytesMax: 200 },
  });
  const client = dialNode(node.address);
  await client.welcomes.next();
  for (let requestId = 1; requestId <= 200; requestId += 1) {
    client.dial.send([{ type: 'status', requestId }]);
    await node.client.requests.next();
  }
  expect(client.closes.all).toEqual([]);
});
