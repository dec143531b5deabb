import { errorBody } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { expect, test, vi } from 'vitest';
import { DEFAULT_SERVER_LIMITS } from '../src/index.js';
import { putRequest, stamp } from './test-client.js';
import { TestCluster } from './test-cluster.js';

const socket = () => ({
  send: vi.fn(),
  close: vi.fn(),
  setPaused: vi.fn(),
  bufferedBytes: () => 0,
});

function startRelay() {
  const time = new Scheduler(1_000);
  const cluster = new TestCluster(time, 3, { limits: { ...DEFAULT_SERVER_LIMITS, relaysMax: 1 } });
  const leader = cluster.start();
  const [follower] = cluster.others(leader);
  const upstream = socket();
  const dial = vi.fn(() => upstream);
  follower.peers.dialClient = dial;
  const open = (target, isForRenewals = false) => {
    const client = socket();
    const fromClient = follower.server.acceptClient(client);
    fromClient.onHello({ type: 'client-hello', target, isForRenewals });
    return { client, fromClient };
  };
  const opened = open(leader.id);
  const { welcome } = cluster.client(leader);
  return { ...opened, time, open, dial, upstream, welcome, fromLeader: dial.mock.calls[0][2] };
}

test('a relay answers nothing itself, and closes each side when the other closes', () => {
  const { client, fromClient, upstream, fromLeader, welcome, time } = startRelay();
  fromLeader.onWelcome(welcome);
  const requests = [{ type: 'status', requestId: 1 }];
  fromClient.onRequests(requests);
  time.advance(1_000);
  expect(upstream.send.mock.calls).toEqual([[requests]]);
  expect(client.send.mock.calls).toEqual([[welcome]]);
  fromLeader.onClose(errorBody('WRONG_CLUSTER', 'another cluster'));
  expect(client.close.mock.calls).toMatchObject([[{ code: 'UNAVAILABLE' }]]);
  fromClient.onClose();
  expect(upstream.close).toHaveBeenCalledOnce();
});

test('a relay stops reading from one side while the other does not read', () => {
  const { client, fromClient, upstream, fromLeader, welcome, time } = startRelay();
  fromLeader.onWelcome(welcome);
  const paused = () => [client, upstream].map(({ setPaused }) => setPaused.mock.lastCall[0]);
  upstream.bufferedBytes = () => 1e6;
  fromClient.onRequests([]);
  expect(paused()).toEqual([true, false]);
  [client.bufferedBytes, upstream.bufferedBytes] = [() => 1e6, () => 0];
  time.advance(100);
  expect(paused()).toEqual([false, true]);
});

test('a node relays only to the member that was named, and only up to its limit', () => {
  const { client, open, dial, fromLeader, welcome } = startRelay();
  expect(open('host:80').client.close.mock.lastCall[0].message).toContain('unknown member');
  expect(open(welcome.nodeId).client.close.mock.lastCall[0].code).toBe('TOO_MANY_CONNECTIONS');
  expect(dial).toHaveBeenCalledOnce();
  fromLeader.onWelcome({ ...welcome, nodeId: 'n9' });
  expect(client.send).not.toHaveBeenCalled();
  expect(client.close).toHaveBeenCalledOnce();
});

test('a relay for renewals gives way to that of another client', () => {
  const { fromClient, open, dial, welcome } = startRelay();
  fromClient.onClose();
  const forRenewals = open(welcome.nodeId, true);
  expect(dial.mock.lastCall[1].isForRenewals).toBe(true);
  expect(open(welcome.nodeId).client.close).not.toHaveBeenCalled();
  expect(forRenewals.client.close).toHaveBeenCalledOnce();
});

test('a connection for renewals takes no other requests', () => {
  const { open, time } = startRelay();
  const { client, fromClient } = open(undefined, true);
  fromClient.onRequests([
    { type: 'status', requestId: 1 },
    { ...putRequest('k', stamp(1)), requestId: 2 },
  ]);
  time.advance(10);
  const [status, put] = client.send.mock.lastCall[0].replies.map(({ body }) => body);
  expect([status.type, put.error.code]).toEqual(['status', 'UNKNOWN_REQUEST']);
});

test.each([
  ['runs once the client has closed', true, 1, 1],
  ['is dropped if the node has closed', false, 1, 0],
  ['is dropped if a client sends too many', true, 100_000, 0],
])('a command that waits for the close %s', (_, isByClient, count, expected) => {
  const { fromClient, upstream, fromLeader, welcome } = startRelay();
  fromLeader.onWelcome(welcome);
  const request = { type: 'command', requestId: 1, payload: new Uint8Array(1), atClose: true };
  fromClient.onRequests(Array(count).fill(request));
  expect(upstream.send.mock.calls.flat(2)).toEqual([]);
  fromClient.onClose(isByClient);
  const relayed = Array(expected).fill({ ...request, atClose: false });
  expect(upstream.send.mock.calls.flat(2)).toEqual(relayed);
});
