import { type ClientCommand, commandCodec, type LeaseId, utf8ByteString } from '@raftd/protocol';
import { DEFAULT_LIMITS } from '@raftd/raft';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, expect, test } from 'vitest';
import { DEFAULT_SERVER_LIMITS } from '../src/index.js';
import { stamp, type TestClient } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

const MIB = 1024 * 1024;
const lease = 'l' as LeaseId;

let time: Scheduler;
let leader: TestNode;
let client: TestClient;
let sequence: number;

/** A leader at its limit of uncommitted bytes, with stalled follower disks. */
beforeEach(() => {
  time = new Scheduler(1_000);
  const cluster = new TestCluster(time, 3, {
    featureLevel: 3,
    limits: { ...DEFAULT_SERVER_LIMITS, proposalTimeoutMs: 100_000 },
  });
  leader = cluster.start();
  time.advance(500);
  for (const node of cluster.others(leader)) node.disk.frozen = true;
  client = cluster.client(leader);
  sequence = 0;
  const put: ClientCommand = {
    type: 'put',
    key: utf8ByteString('a'),
    value: new Uint8Array(MIB),
    lease: undefined,
    guards: [],
  };
  for (let at = 0; at < DEFAULT_LIMITS.uncommittedBytesMax / MIB - 1; at += 1) send(put);
});

function send(command: ClientCommand): number {
  sequence += 1;
  const logged = { stamp: stamp(sequence), command };
  const [id] = client.send({ type: 'command', payload: commandCodec.encode(logged), logged });
  return id ?? 0;
}

/** Returns undefined if the command was accepted. */
function refusalOf(command: ClientCommand): string | undefined {
  const request = send(command);
  time.settle();
  return client.errorTo(request)?.code;
}

const large: ClientCommand = {
  type: 'put',
  key: utf8ByteString('b'),
  value: new Uint8Array(MIB),
  lease: undefined,
  guards: [],
};

test('at the uncommitted limit, writes are refused but renewals and releases pass (K-016)', () => {
  expect(refusalOf(large)).toBe('OVERLOADED');
  const renewals = Array.from({ length: 30_000 }, (_, at) => {
    return { lease: `lease-${at}-${'x'.repeat(20)}` as LeaseId, attempt: 1 };
  });
  expect(refusalOf({ type: 'lease-renew', renewals })).toBeUndefined();
  expect(refusalOf({ type: 'lease-grant', lease, ttlMs: 1_000 })).toBe('OVERLOADED');
  expect(refusalOf({ type: 'lease-revoke', lease })).toBeUndefined();
  const campaign = { election: 'e', lease, campaignId: 'c' as never };
  expect(refusalOf({ type: 'withdraw', ...campaign })).toBeUndefined();
  expect(refusalOf({ type: 'session-close' })).toBeUndefined();
  const said = { election: 'e', reason: 'the kill switch works when nothing else does' };
  expect(refusalOf({ type: 'election-pause', ...said })).toBeUndefined();
  expect(refusalOf({ type: 'election-resume', ...said })).toBeUndefined();
});

test('a command above the feature level is rejected and not logged', () => {
  leader.machine.unavailable = () => ({ code: 'FEATURE_UNAVAILABLE', required: 3, level: 2 });
  time.advance(20);
  const { length } = leader.disk.entries;
  const pause = { type: 'election-pause', election: 'e', reason: '' } as const;
  expect(refusalOf(pause)).toBe('FEATURE_UNAVAILABLE');
  time.advance(20);
  expect(leader.disk.entries).toHaveLength(length);
  leader.machine.unavailable = () => undefined;
  expect(refusalOf(pause)).toBeUndefined();
  time.advance(20);
  expect(leader.disk.entries).toHaveLength(length + 1);
});

test('the state machine’s own proposals, such as expiry, are accepted too (K-088)', () => {
  expect(refusalOf(large)).toBe('OVERLOADED');
  const payload = new Uint8Array(MIB + 1);
  leader.machine.due = () => [payload];
  time.advance(20);
  expect(leader.disk.entries.at(-1)?.payload === payload).toBe(true);
});
