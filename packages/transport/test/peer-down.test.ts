import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connected, n1, n2, PeerSide, startNetwork, startNode } from './support.js';

async function throughProxy() {
  const { port } = await startNode(n2);
  const sockets: Socket[] = [];
  const proxy = createServer((inbound) => {
    const outbound = connect(port, '127.0.0.1');
    for (const socket of [inbound, outbound]) sockets.push(socket.on('error', () => undefined));
    inbound.pipe(outbound).pipe(inbound);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const self = Object.assign(new PeerSide(n1), { onDown: vi.fn() });
  const network = startNetwork(self, n2, `127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  await connected(network, self);
  const drop = () => sockets.splice(0).map((socket) => socket.resetAndDestroy());
  return { self, network, proxy, drop };
}

test('dropped connections to a running peer are not reported', async () => {
  const { self, network, drop } = await throughProxy();
  for (let round = 0; round < 3; round += 1) {
    drop();
    await connected(network, self);
  }
  expect(self.onDown).not.toHaveBeenCalled();
});

test('a peer is reported down if its connection closes and its port refuses the next', async () => {
  const { self, proxy, drop } = await throughProxy();
  const reported = new Promise((resolve) => self.onDown.mockImplementation(resolve));
  proxy.close();
  drop();
  expect(await reported).toBe(n2);
});
