import { expect, test } from 'vitest';
import { append } from './messages.js';
import {
  Arrivals,
  connected,
  dialNode,
  n1,
  n2,
  PeerSide,
  settings,
  slowLink,
  startNetwork,
  startNode,
} from './support.js';

/** A connection is dead after 1 s of silence, and `LARGE_BYTES` take at least 2 s. */
const IMPATIENT = {
  settings: {
    ...settings,
    handshakeTimeoutMs: 60_000,
    bulkPingMs: 50,
    bulkMissesMax: 20,
    peerSilenceMissesMax: 20,
    clientPingMs: 50,
    pingMissesMax: 20,
    clientReceiptMs: 50,
  },
};
const PACKET_BYTES = 500;
const LARGE_BYTES = 100_000;

async function start() {
  const node = await startNode(n2, IMPATIENT);
  const address = await slowLink(node.port, PACKET_BYTES);
  const self = new PeerSide(n1);
  const network = startNetwork(self, n2, address, IMPATIENT);
  await connected(network, self);
  return { node, address, network };
}

test.each([1, 500])('%i appends that delay every ping keep their connection', async (count) => {
  const { node, network } = await start();
  for (let sent = 0; sent < count; sent += 1) {
    network.send(append(LARGE_BYTES / count));
    await new Promise(setImmediate);
  }
  const { messages, hellos } = node.peer;
  await expect.poll(() => messages.all.length === count || hellos.all.length > 2).toBe(true);
  expect(hellos.all).toHaveLength(2);
});

test('a part of a snapshot that delays every pong keeps its connection', async () => {
  const { node, address, network } = await start();
  const arrivals = new Arrivals();
  network.fetchSnapshot({
    from: { id: n2, address },
    position: { index: 9, term: 3 },
    fromPart: 0,
    onPart: (_part, { length }) => arrivals.push(length),
    onEnd: arrivals.push,
  });
  (await node.peer.requests.next()).stream.send(0, new Uint8Array(LARGE_BYTES), () => undefined);
  expect(await arrivals.next()).toBe(LARGE_BYTES);
});

test('a client learns that its large frame is arriving, and keeps its connection', async () => {
  const { node, address } = await start();
  const { dial, welcomes, closes } = dialNode(address);
  await welcomes.next();
  const query = { type: 'get', key: 'k'.repeat(LARGE_BYTES / 200) };
  dial.send(
    Array.from({ length: 200 }, (_, at) => ({
      type: 'query',
      requestId: at + 1,
      consistency: 'stale',
      query,
    })),
  );
  expect(dial.isReceiving()).toBe(false);
  expect(await Promise.race([node.client.requests.next(), closes.next()])).toBeInstanceOf(Array);
  expect(dial.isReceiving()).toBe(true);
});
