import { expect, test } from 'vitest';
import { heartbeat } from './messages.js';
import {
  closed,
  connected,
  listening,
  n1,
  n2,
  type NodeId,
  PeerSide,
  startNetwork,
  startNode,
} from './support.js';

const n3 = 'n3' as NodeId;

test('a peer that joins is dialled at once', async () => {
  const [node, newcomer] = [await startNode(n2), await startNode(n3)];
  const self = new PeerSide(n1);
  const network = startNetwork(self, n2, node.address);
  await connected(network, self);
  network.setPeers([
    { id: n2, address: node.address },
    { id: n3, address: newcomer.address },
  ]);
  await connected(network, self, n3);
  network.send(heartbeat(1, n1, n3));
  expect(await newcomer.peer.messages.next()).toEqual([heartbeat(1, n1, n3)]);
  expect(node.peer.hellos.all).toHaveLength(2);
});

test('a removed peer is notified and no longer dialed', async () => {
  const log = listening();
  const node = await startNode(n2, { log });
  const self = new PeerSide(n1);
  const network = startNetwork(self, n2, node.address);
  await connected(network, self);
  network.send(heartbeat(1, n1, n2));
  network.setPeers([]);
  expect(network.connected()).toEqual([]);
  const goodbye = { event: 'peer_closed', error: expect.stringMatching(/^UNAVAILABLE: n2 /) };
  expect([await log.infos.next(), await log.infos.next()]).toMatchObject([goodbye, goodbye]);
  await closed(network);
  network.setPeers([{ id: n2, address: node.address }]);
  expect(node.peer.hellos.all).toHaveLength(2);
});

test('a peer that moved is dialled at its new address', async () => {
  const [before, after] = [await startNode(n2), await startNode(n2)];
  const self = new PeerSide(n1);
  const network = startNetwork(self, n2, before.address);
  await connected(network, self);
  network.setPeers([{ id: n2, address: after.address }]);
  await connected(network, self);
  network.send(heartbeat(1));
  expect(await after.peer.messages.next()).toEqual([heartbeat(1)]);
});

test('an unreachable peer is tried at its alternative addresses', async () => {
  const [node, other] = [await startNode(n2), await startNode(n3)];
  const self = new PeerSide(n1);
  const network = startNetwork(self, n2, other.address);
  network.setPeers([{ id: n2, address: other.address, also: [node.address] }]);
  await connected(network, self);
  network.send(heartbeat(1));
  expect(await node.peer.messages.next()).toEqual([heartbeat(1)]);
});

test('reviewPeers notifies a removed node', async () => {
  const node = await startNode(n2);
  const [self, other] = [new PeerSide(n1), new PeerSide(n3)];
  await connected(startNetwork(self, n2, node.address), self);
  const network = startNetwork(other, n2, node.address);
  await connected(network, other);
  node.peer.removed.add(n1);
  node.listener.reviewPeers();
  const refused = { by: n2, error: { code: 'REMOVED' } };
  expect([await self.refusals.next(), await self.refusals.next()]).toMatchObject([
    refused,
    refused,
  ]);
  // The remaining member did not have to reconnect.
  expect(other.hellos.all).toHaveLength(2);
  network.send(heartbeat(1, n3));
  expect(await node.peer.messages.next()).toEqual([heartbeat(1, n3)]);
});

test('a report reaches all peers that are connected', async () => {
  const nodes = [await startNode(n2), await startNode(n3)] as const;
  const self = new PeerSide(n1);
  const network = startNetwork(self, n2, nodes[0].address);
  network.setPeers(nodes.map(({ peer, address }) => ({ id: peer.id, address })));
  for (let lanes = 0; lanes < 4; lanes += 1) await self.hellos.next();
  const health = { writingMs: 0, receivingFrom: [], healthy: [] };
  const report = { type: 'peer-report', freeBytes: 7, checked: undefined, health } as const;
  network.report(report);
  for (const { peer } of nodes) expect(await peer.reports.next()).toEqual({ from: n1, report });
});
