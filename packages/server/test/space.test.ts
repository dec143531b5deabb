import { type ClientCommand, commandCodec, type LeaseId, utf8ByteString } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, expect, test } from 'vitest';
import { stamp, type TestClient } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

const MIB = 1024 * 1024;
const AMPLE_FREE_BYTES = 10_000 * MIB;
const lease = 'l' as LeaseId;
const key = utf8ByteString('a');

const put: ClientCommand = {
  type: 'put',
  key,
  value: new Uint8Array(1),
  lease: undefined,
  guards: [],
};

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;
let client: TestClient;
let sequence: number;

beforeEach(() => {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3);
  leader = cluster.start();
  for (const { disk } of cluster.nodes.values()) disk.free = AMPLE_FREE_BYTES;
  time.advance(2_000);
  client = cluster.client(leader);
  sequence = 0;
});

function refusalOf(command: ClientCommand): string | undefined {
  sequence += 1;
  const logged = { stamp: stamp(sequence), command };
  const payload = commandCodec.encode(logged);
  const [request] = client.send({ type: 'command', payload, logged });
  time.advance(10);
  return client.errorTo(request ?? 0)?.code;
}

test("writes that need space are rejected while any voter's disk is nearly full", () => {
  const [full] = cluster.others(leader) as [TestNode];
  expect(refusalOf(put)).toBeUndefined();
  full.disk.free = 100 * MIB;
  time.advance(1_100);
  expect(refusalOf(put)).toBe('QUOTA_EXCEEDED');
  expect(refusalOf({ type: 'lease-grant', lease, ttlMs: 1_000 })).toBe('QUOTA_EXCEEDED');
  const renewal: ClientCommand = { type: 'lease-renew', renewals: [{ lease, attempt: 1 }] };
  const campaign = { election: 'e', lease, campaignId: 'c' as never };
  const free: readonly ClientCommand[] = [
    renewal,
    { type: 'lease-revoke', lease },
    { type: 'withdraw', ...campaign },
    { type: 'delete', key, guards: [] },
    { type: 'delete-range', start: key, end: undefined, guards: [] },
    { type: 'session-touch' },
    { type: 'session-close' },
  ];
  expect(free.map(refusalOf)).toEqual(free.map(() => undefined));
  const read = client.get('a');
  time.advance(10);
  expect(client.replyTo(read)?.type).toBe('query');
  full.disk.free = AMPLE_FREE_BYTES;
  time.advance(1_100);
  expect(refusalOf(put)).toBeUndefined();
});

test('the leader’s own disk counts as well', () => {
  leader.disk.free = 100 * MIB;
  time.advance(1_100);
  expect(refusalOf(put)).toBe('QUOTA_EXCEEDED');
  expect(leader.server.status().freeBytes).toBe(100 * MIB);
});

test('a dead member, or one with unknown free space, does not block writes', () => {
  const [full, silent] = cluster.others(leader) as [TestNode, TestNode];
  full.disk.free = 100 * MIB;
  silent.disk.free = undefined;
  time.advance(1_100);
  expect(refusalOf(put)).toBe('QUOTA_EXCEEDED');
  cluster.kill(full.id);
  time.advance(6_000);
  expect(refusalOf(put)).toBeUndefined();
});

test('a disk that does not respond is queried once, not every second', () => {
  let asked = 0;
  const { disk } = leader;
  disk.freeBytes = () => {
    asked += 1;
  };
  time.advance(10_000);
  expect(asked).toBe(1);
});
