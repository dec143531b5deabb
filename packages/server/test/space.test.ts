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

test('writes that need space are rejected only while no quorum has room', () => {
  const [full, other] = cluster.others(leader) as [TestNode, TestNode];
  other.disk.free = 100 * MIB;
  time.advance(5_000);
  expect(leader.server.health()).toMatchObject({
    impaired: [other.id],
    problems: [{ cause: 'disk_low', member: other.id }],
  });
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

test('a leader that is short of space keeps writing, and hands over once', () => {
  leader.disk.free = 100 * MIB;
  time.advance(1_100);
  expect(refusalOf(put)).toBeUndefined();
  time.advance(30_000);
  expect(leader.server.status()).toMatchObject({ role: 'follower', term: 2, freeBytes: 100 * MIB });
});

function transfers(): readonly object[] {
  return leader.logged.filter(({ event }) => event === 'leader_transfer_started');
}

function writeFor(ms: number): void {
  for (let passedMs = 0; passedMs < ms; passedMs += 100) {
    refusalOf(put);
    time.advance(90);
  }
}

test.each([100, 250, 1_000, 2_000])('a handover on disks of %i ms takes one term', (ms) => {
  for (const { disk } of cluster.nodes.values()) disk.delayMs = ms;
  writeFor(3 * ms);
  leader.disk.free = 100 * MIB;
  writeFor(30_000);
  expect(leader.server.status()).toMatchObject({ role: 'follower', term: 2 });
  expect(transfers()).toMatchObject([{ reason: 'disk_low' }]);
});

test('a handover takes one term although the disks slow down during it', () => {
  for (const { disk } of cluster.nodes.values()) disk.delayMs = 250;
  leader.disk.free = 100 * MIB;
  for (let step = 0; step < 50 && transfers().length === 0; step += 1) writeFor(100);
  for (const { disk } of cluster.nodes.values()) disk.delayMs = 750;
  writeFor(30_000);
  expect(leader.server.status()).toMatchObject({ role: 'follower', term: 2 });
  expect(transfers()).toHaveLength(1);
});

test('a handover that fails is repeated ever more rarely, until it succeeds', () => {
  const send = leader.peers.send.bind(leader.peers);
  leader.peers.send = (message) => (message.type === 'timeout-now' ? undefined : send(message));
  leader.disk.free = 100 * MIB;
  time.advance(60_000);
  expect(transfers()).toHaveLength(6);
  leader.peers.send = send;
  time.advance(30_000);
  expect(leader.server.status()).toMatchObject({ role: 'follower', term: 2 });
});

test.each([
  ['stops', () => leader.server.stop(() => undefined)],
  ['is asked to', () => client.send({ type: 'transfer', to: undefined })],
  ['hangs', () => (leader.disk.frozen = true) && refusalOf(put)],
])('a leader that %s passes over a voter that is short of space', (_, leave) => {
  const [short, other] = cluster.others(leader) as [TestNode, TestNode];
  short.disk.free = 100 * MIB;
  time.advance(2_000);
  leave();
  time.advance(1_000);
  expect(other.server.status()).toMatchObject({ role: 'leader', term: 2 });
});

test('a transfer to a voter that is short of space is refused, unless the leader is too', () => {
  const [short, other] = cluster.others(leader) as [TestNode, TestNode];
  const transfer = () => {
    time.advance(2_000);
    const [request = 0] = client.send({ type: 'transfer', to: short.id });
    time.advance(100);
    return client.replyTo(request);
  };
  short.disk.free = other.disk.free = 100 * MIB;
  expect(transfer()).toMatchObject({ error: { message: `${short.id} is short of disk space` } });
  expect(leader.server.health().problems.at(-1)).toMatchObject({
    cause: 'no_space',
    member: short.id,
  });
  leader.disk.free = 100 * MIB;
  expect(transfer()).toMatchObject({ leader: short.id });
});

test('a transfer on slow disks reports its success', () => {
  for (const { disk } of cluster.nodes.values()) disk.delayMs = 1_000;
  writeFor(3_000);
  const [request = 0] = client.send({ type: 'transfer', to: undefined });
  writeFor(6_000);
  expect(client.replyTo(request)).toMatchObject({ type: 'transferred', term: 2 });
});

test('a leader stays if the others run short within the same second', () => {
  for (const { disk } of [leader, ...cluster.others(leader)]) {
    disk.free = 100 * MIB;
    time.advance(200);
  }
  time.advance(30_000);
  expect(refusalOf(put)).toBe('QUOTA_EXCEEDED');
  expect(leader.server.status().term).toBe(1);
});

test('a dead member has no room, and one with unknown free space has', () => {
  const [full, other] = cluster.others(leader) as [TestNode, TestNode];
  full.disk.free = 100 * MIB;
  other.disk.free = undefined;
  time.advance(1_100);
  expect(refusalOf(put)).toBeUndefined();
  cluster.kill(other.id);
  time.advance(4_000);
  expect(refusalOf(put)).toBe('QUOTA_EXCEEDED');
});

test('a node that is short of space and cut off does not claim that writes are refused', () => {
  const [full] = cluster.others(leader) as [TestNode];
  full.disk.free = 100 * MIB;
  cluster.isolate(full.id);
  time.advance(10_000);
  expect(full.server.health().problems.map(({ cause }) => cause)).toEqual([
    'disk_low',
    'no_leader',
  ]);
});

test('the others know why a node with a full disk has exited, until it is back', () => {
  const [full] = cluster.others(leader) as [TestNode];
  full.disk.failing = true;
  expect(refusalOf(put)).toBeUndefined();
  time.advance(60_000);
  expect(refusalOf(put)).toBeUndefined();
  expect(leader.server.health().problems).toMatchObject([
    { member: full.id, message: expect.stringContaining('was full') },
  ]);
  full.disk.failing = false;
  const back = cluster.restart(full.id);
  time.advance(3_000);
  expect(back.server.status().revision).toBe(2);
  expect(leader.server.health().problems).toEqual([]);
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
