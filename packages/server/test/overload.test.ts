import { type ClientCommand, commandCodec, type LeaseId, utf8ByteString } from '@raftd/protocol';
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

/** A leader with stalled follower disks. */
beforeEach(() => {
  time = new Scheduler(1_000);
  const cluster = new TestCluster(time, 3, {
    limits: { ...DEFAULT_SERVER_LIMITS, proposalTimeoutMs: 100_000 },
  });
  leader = cluster.start();
  time.advance(500);
  for (const node of cluster.others(leader)) node.disk.frozen = true;
  client = cluster.client(leader);
  sequence = 0;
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

/** Sends the command until it is refused as overloaded, and returns how often it was accepted. */
function fillWith(command: ClientCommand): number {
  let accepted = 0;
  while (accepted < 1_000 && refusalOf(command) === undefined) accepted += 1;
  expect(refusalOf(command)).toBe('OVERLOADED');
  return accepted;
}

test('with a full queue, writes are refused but renewals and releases pass (K-016)', () => {
  expect(fillWith(large)).toBe(65);
  fillWith({ ...large, value: new Uint8Array(4_000) });
  fillWith({ type: 'lease-grant', lease, ttlMs: 1_000 });
  const renewals = Array.from({ length: 30_000 }, (_, at) => {
    return { lease: `lease-${at}-${'x'.repeat(20)}` as LeaseId, attempt: 1 };
  });
  expect(refusalOf({ type: 'lease-renew', renewals })).toBeUndefined();
  expect(refusalOf({ type: 'lease-revoke', lease })).toBeUndefined();
  const campaign = { election: 'e', lease, campaignId: 'c' as never };
  expect(refusalOf({ type: 'withdraw', ...campaign })).toBeUndefined();
  expect(refusalOf({ type: 'session-close' })).toBeUndefined();
  const said = { election: 'e', reason: 'the kill switch works when nothing else does' };
  expect(refusalOf({ type: 'election-pause', ...said })).toBeUndefined();
  expect(refusalOf({ type: 'election-resume', ...said })).toBeUndefined();
});

test('a command above the feature level is rejected and not logged', () => {
  leader.machine.unavailable = () => ({ code: 'FEATURE_UNAVAILABLE', required: 10, level: 9 });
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
  fillWith(large);
  // Only renewals can fill the log up to its limit of uncommitted bytes.
  const renewals = Array(8_000).fill({ lease: 'x'.repeat(128), attempt: 1 });
  for (let count = 0; count < 66; count += 1) send({ type: 'lease-renew', renewals });
  time.advance(20);
  const payload = new Uint8Array(MIB + 1);
  leader.machine.due = () => [payload];
  time.advance(20);
  expect(leader.disk.entries.at(-1)?.payload === payload).toBe(true);
});
