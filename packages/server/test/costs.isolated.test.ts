import { encodePeerFrame, encodeServerFrame } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { expect, test, vi } from 'vitest';
import { stamp, type TestClient } from './test-client.js';
import { TestCluster } from './test-cluster.js';

// These tests assert the exact disk and network costs of requests on three nodes, in virtual time.
// A change that raises a cost must give the reason in its commit message.

/**
 * Returns the costs of the requests that `act` sends. Without `act`, returns the costs of one idle
 * second.
 */
function costsOf(act?: (connect: () => TestClient) => void) {
  const time = new Scheduler(1_000);
  const cluster = new TestCluster(time, 3);
  const leader = cluster.start();
  time.advance(1_010);
  const nodes = [...cluster.nodes.values()];
  const sends = nodes.map(({ peers }) => vi.spyOn(peers, 'send'));
  const writes = nodes.map(({ disk }) => vi.spyOn(disk, 'append'));
  const clients: TestClient[] = [];
  act?.(() => clients[clients.push(cluster.client(leader)) - 1] as TestClient);
  // With `act`, run for only 15 ms, so that the requests finish but the next heartbeat is not
  // counted.
  time.advance(act === undefined ? 1_000 : 15);
  const messages = sends.flatMap(({ mock }) => mock.calls.map(([message]) => message));
  const frames = clients.flatMap((client) => client.frames.filter((one) => one.type === 'replies'));
  return {
    syncs: writes.flatMap(({ mock }) => mock.calls).length,
    peerMessages: messages.length,
    peerBytes: encodePeerFrame({ type: 'peer-messages', messages }).length,
    replyFrames: frames.length,
    replyBytes: frames.reduce((sum, frame) => sum + encodeServerFrame(frame).length, 0),
  };
}

test('an idle second', () => {
  expect(costsOf()).toMatchInlineSnapshot(`
    {
      "peerBytes": 965,
      "peerMessages": 80,
      "replyBytes": 0,
      "replyFrames": 0,
      "syncs": 0,
    }
  `);
});

test('an idle second has few timers besides those for heartbeats and elections', () => {
  const time = new Scheduler(1_000);
  const cluster = new TestCluster(time, 3);
  const leader = cluster.start();
  time.advance(1_010);
  const nodes = [leader, ...cluster.others(leader)];
  const timers = nodes.map(({ peers }) => vi.spyOn(peers.process, 'after'));
  time.advance(1_000);
  const [own, ...others] = timers.map(({ mock }) => mock.calls.length);
  expect(own).toBeLessThanOrEqual(20 + 5);
  for (const count of others) expect(count).toBeLessThanOrEqual(4 + 5);
});

test('one put', () => {
  expect(costsOf((connect) => connect().put('key', stamp(1)))).toMatchInlineSnapshot(`
    {
      "peerBytes": 131,
      "peerMessages": 6,
      "replyBytes": 10,
      "replyFrames": 1,
      "syncs": 3,
    }
  `);
});

test('1,000 puts on one connection', () => {
  const costs = costsOf((connect) => {
    const client = connect();
    for (let sequence = 1; sequence <= 1_000; sequence += 1) client.put('key', stamp(sequence));
  });
  expect(costs).toMatchInlineSnapshot(`
    {
      "peerBytes": 59327,
      "peerMessages": 6,
      "replyBytes": 11859,
      "replyFrames": 1,
      "syncs": 3,
    }
  `);
});

test('one put on each of 256 connections', () => {
  const costs = costsOf((connect) => {
    for (let client = 0; client < 256; client += 1) connect().put('key', stamp(1, `s${client}`));
  });
  expect(costs).toMatchInlineSnapshot(`
    {
      "peerBytes": 15231,
      "peerMessages": 6,
      "replyBytes": 2820,
      "replyFrames": 256,
      "syncs": 3,
    }
  `);
});

test('one linearizable get on each of 256 connections', () => {
  const costs = costsOf((connect) => {
    for (let client = 0; client < 256; client += 1) connect().get('key');
  });
  expect(costs).toMatchInlineSnapshot(`
    {
      "peerBytes": 51,
      "peerMessages": 4,
      "replyBytes": 2560,
      "replyFrames": 256,
      "syncs": 0,
    }
  `);
});
