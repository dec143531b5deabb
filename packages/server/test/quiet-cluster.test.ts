import { type ClientCommand, commandCodec, type LeaseId, type Query } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { describe, expect, test } from 'vitest';
import { putRequest, stamp, type TestClient } from './test-client.js';
import { type Overrides, TestCluster, type TestNode } from './test-cluster.js';

const lease = 'l' as LeaseId;
/** A leader notices that an entry or an expiry is due within this time. */
const TICK_MS = 50;

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;
let client: TestClient;
let sequence: number;

/** Starts a cluster whose leader has led for some seconds. */
function start(overrides: Overrides = {}): void {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3, overrides);
  leader = cluster.start();
  time.advance(3_000);
  client = cluster.client(leader);
  sequence = 0;
}

function run(command: ClientCommand): void {
  const logged = { stamp: stamp(++sequence), command };
  const [id = 0] = client.send({ type: 'command', payload: commandCodec.encode(logged), logged });
  time.until('a reply', () => client.replyTo(id) !== undefined);
  expect(client.replyTo(id)?.type).toBe('command');
}

/** Calls `work`, and returns how many times it called `object[method]`. */
function callsOf<T>(object: T, method: keyof T, work: () => void): number {
  const original = object[method];
  let calls = 0;
  object[method] = ((...args: unknown[]) => {
    calls += 1;
    return (original as (...args: unknown[]) => unknown).apply(object, args);
  }) as T[keyof T];
  work();
  object[method] = original;
  return calls;
}

function entriesIn(ms: number): number {
  return callsOf(leader.machine, 'apply', () => time.advance(ms));
}

/** Kills the leader, and returns for how long there was none. */
function failOver(): number {
  const { id } = leader;
  const killedAtMs = time.nowMs;
  cluster.kill(id);
  leader = cluster.awaitLeader(id);
  cluster.restart(id);
  return time.nowMs - killedAtMs;
}

/** Returns the time from `sinceMs` until the lease has ended. */
function lifeSince(sinceMs: number): number {
  time.until('the lease ends', () => leader.machine.leaseCount === 0, 60_000);
  return time.nowMs - sinceMs;
}

test('a lease with the default TTL costs each node at most 1.5 entries and syncs a second', () => {
  start();
  run({ type: 'lease-grant', lease, ttlMs: 10_000 });
  for (const node of cluster.nodes.values()) {
    const before = node.machine.appliedIndex;
    const syncs = callsOf(node.disk, 'append', () => {
      for (let renewal = 0; renewal < 8; renewal += 1) {
        time.advance(2_500);
        run({ type: 'lease-renew', renewals: [{ lease, attempt: sequence }] });
      }
    });
    expect(node.machine.appliedIndex - before).toBeLessThanOrEqual(30);
    expect(syncs).toBeLessThanOrEqual(30);
    expect(syncs).toBeGreaterThanOrEqual(20);
  }
});

test('a long lease costs one entry a second, and a short one beside it four', () => {
  start();
  run({ type: 'lease-grant', lease, ttlMs: 3_600_000 });
  expect(entriesIn(10_500)).toBe(10);
  run({ type: 'lease-grant', lease: 'short' as LeaseId, ttlMs: 2_500 });
  expect(entriesIn(2_100)).toBe(8);
});

test('a long grace period gets four entries a second', () => {
  start();
  run({ type: 'lease-grant', lease, ttlMs: 60_000, graceMs: 30_000 });
  expect(entriesIn(2_100)).toBe(2);
  client.handlers.onClose(true);
  time.advance(10);
  expect(entriesIn(2_100)).toBe(8);
});

test.each([1_000, 2_500, 5_000, 10_000, 30_000])(
  'a failover extends a lease of %i ms by at most a tenth or 250 ms, and never shortens it',
  (ttlMs) => {
    for (let afterMs = 40; afterMs < Math.min(ttlMs, 2_200); afterMs += 190) {
      start();
      const sinceMs = time.nowMs;
      run({ type: 'lease-grant', lease, ttlMs });
      time.advance(afterMs);
      const outageMs = failOver();
      const lifeMs = lifeSince(sinceMs);
      expect(lifeMs).toBeGreaterThanOrEqual(ttlMs);
      expect(lifeMs - outageMs).toBeLessThan(ttlMs + Math.max(250, ttlMs / 10) + 2 * TICK_MS);
    }
  },
);

test('the time advances even if no leader lasts for a second', () => {
  start();
  run({ type: 'lease-grant', lease, ttlMs: 60_000 });
  const before = leader.machine.clusterTimeMs;
  for (let count = 0; count < 4; count += 1) {
    failOver();
    time.advance(900);
  }
  expect(leader.machine.clusterTimeMs - before).toBeGreaterThanOrEqual(4 * 450);
});

test.each<Query>([
  { type: 'lease-show', lease },
  { type: 'lease-list', limit: 10 },
])('$type reports the remaining time to within 250 ms, on every node', (query) => {
  start();
  run({ type: 'lease-grant', lease, ttlMs: 10_000 });
  const endsAtMs = time.nowMs + 10_000;
  const readers = [...cluster.nodes.values()].map((node) => cluster.client(node));
  while (time.nowMs < endsAtMs - 500) {
    for (const reader of readers) {
      const [id = 0] = reader.send({ type: 'query', consistency: 'stale', query });
      time.advance(23);
      const [, shown] = /"remainingMs":(\d+)/.exec(JSON.stringify(reader.replyTo(id))) ?? [];
      const errorMs = Number(shown) - (endsAtMs - (time.nowMs - 23));
      expect(errorMs).toBeGreaterThanOrEqual(-10);
      expect(errorMs).toBeLessThanOrEqual(250 + TICK_MS);
    }
  }
});

describe.each([100, 400])('with a heartbeat of %i ms', (heartbeatMs) => {
  const timing = { heartbeatMs, electionTimeoutMs: 5 * heartbeatMs };

  test('a quiet node sets no timer every 50 ms', () => {
    start(timing);
    run({ type: 'lease-grant', lease, ttlMs: 60_000 });
    for (const node of cluster.nodes.values()) {
      const timers = callsOf(node.peers.process, 'after', () => time.advance(10_000));
      expect(timers).toBeLessThanOrEqual(node === leader ? 190 : 140);
    }
  });

  test.each([510, 1_020, 4_030, 10_060])('a lease of %i ms ends on time', (ttlMs) => {
    start(timing);
    const sinceMs = time.nowMs;
    run({ type: 'lease-grant', lease, ttlMs });
    const lateMs = lifeSince(sinceMs) - ttlMs;
    expect(lateMs).toBeGreaterThanOrEqual(0);
    expect(lateMs).toBeLessThanOrEqual(TICK_MS + 10);
  });

  test('a slow reader is served within a tick once it reads again', () => {
    start(timing);
    client.send(putRequest('k', stamp(1)));
    for (let round = 0; round < 10; round += 1) {
      client.buffered = 9 * 1024 * 1024;
      const id = client.get('k', 'stale');
      time.advance(310);
      expect(client.replyTo(id)).toBeUndefined();
      client.buffered = 0;
      time.advance(TICK_MS + 1);
      expect(client.replyTo(id)?.type).toBe('query');
    }
  });
});
