import { type ClientCommand, commandCodec, type LeaseId } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, expect, test } from 'vitest';
import { RenewalTime } from '../src/requests/renewal-time.js';
import { stamp, type TestClient } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

const TTL = 10_000;

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;
let client: TestClient;
let sequence: number;

beforeEach(() => {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3);
  leader = cluster.start();
  client = cluster.client(leader);
  sequence = 0;
});

function send(command: ClientCommand): number {
  sequence += 1;
  const logged = { stamp: stamp(sequence), command };
  return client.send({ type: 'command', payload: commandCodec.encode(logged), logged })[0] ?? 0;
}

const grant = (): number =>
  send({ type: 'lease-grant', lease: `l${sequence}` as LeaseId, ttlMs: TTL });
const renew = (): number =>
  send({ type: 'lease-renew', renewals: [{ lease: 'l0' as LeaseId, attempt: sequence }] });

function hold(leases: number): void {
  for (let count = 0; count < leases; count += 1) grant();
  time.advance(100);
}

function outcomeOf(request: number): string | undefined {
  time.advance(20);
  return client.errorTo(request)?.code ?? client.replyTo(request)?.type;
}

function freezeDisks(isFrozen: boolean): void {
  for (const { disk } of cluster.nodes.values()) disk.frozen = isFrozen;
}

/** The renewal waits in the log, or in the connection's queue. */
const DELAYS = {
  commit: (delayMs: number): void => {
    freezeDisks(true);
    renew();
    time.advance(delayMs);
    freezeDisks(false);
    time.advance(20);
  },
  input: (delayMs: number): void => {
    client.waitedMs = delayMs;
    renew();
    client.waitedMs = 0;
    time.advance(20);
  },
};

test.each(['commit', 'input'] as const)(
  'a renewal that is late in its %s raises the metric first, and then stops new leases for a while',
  (where) => {
    hold(1_000);
    DELAYS[where](600);
    expect(leader.server.renewalLoadRatio()).toBeCloseTo(0.6, 1);
    expect(outcomeOf(grant())).toBe('command');
    DELAYS[where](1_100);
    expect(outcomeOf(grant())).toBe('OVERLOADED');
    expect(outcomeOf(renew())).toBe('command');
    expect(outcomeOf(client.put('k', stamp(++sequence)))).toBe('command');
    time.advance(TTL / 4);
    expect(outcomeOf(grant())).toBe('OVERLOADED');
    time.advance(TTL / 10);
    expect(outcomeOf(grant())).toBe('command');
    expect(leader.server.renewalLoadRatio()).toBeGreaterThan(1);
    leader.clock.frozenAtMs = time.nowMs + 60_000;
    expect(leader.server.renewalLoadRatio()).toBe(0);
  },
);

test('a burst of new leases is cut off before any renewal has to wait behind it', () => {
  freezeDisks(true);
  hold(1_000);
  time.advance(1_000);
  expect(outcomeOf(grant())).toBe('OVERLOADED');
  freezeDisks(false);
  time.advance(100);
  expect(outcomeOf(grant())).toBe('command');
});

test('a cluster with few leases refuses none after a late renewal', () => {
  hold(10);
  DELAYS.commit(2_000);
  expect(outcomeOf(grant())).toBe('command');
});

/** Renews four times per TTL. Applying each renewal takes `spentMs` of `node`'s time. */
function renewFor(node: TestNode, rounds: number, spentMs: number): void {
  const { machine, clock } = node;
  const apply = machine.apply.bind(machine);
  machine.apply = (...args) => {
    const applied = apply(...args);
    if (applied.result.type === 'lease-renew') clock.aheadMs = (clock.aheadMs ?? 0) + spentMs;
    return applied;
  };
  for (let round = 0; round < rounds; round += 1) {
    for (let part = 0; part < 25; part += 1) {
      renew();
      time.advance(TTL / 4 / 25);
    }
  }
  machine.apply = apply;
}

test('renewals that are on time but take much of the CPU stop new leases', () => {
  for (let count = 0; count < 1_000; count += 1)
    send({ type: 'lease-grant', lease: `l${sequence}` as LeaseId, ttlMs: count ? 600_000 : TTL });
  time.advance(100);
  renewFor(leader, 8, 4);
  expect(leader.server.renewalLoadRatio()).toBeCloseTo(0.57, 1);
  expect(outcomeOf(grant())).toBe('command');
  renewFor(leader, 8, 9);
  expect(outcomeOf(grant())).toBe('OVERLOADED');
  const long = send({ type: 'lease-renew', renewals: [{ lease: 'l1' as LeaseId, attempt: 1 }] });
  expect(outcomeOf(long)).toBe('command');
  renewFor(leader, 4, 2);
  expect(outcomeOf(grant())).toBe('command');
});

test('one pause of the process during a renewal does not stop new leases', () => {
  const renewals = new RenewalTime();
  renewals.add(30_000, TTL, 0);
  expect(renewals.share(0)).toBeLessThan(0.05);
});

test('a new lease that became late in the queue behind large writes is refused', () => {
  hold(1_000);
  freezeDisks(true);
  const value = new Uint8Array(2 ** 20);
  for (const key of 'ab') send({ type: 'put', key, value, lease: undefined, guards: [] });
  const late = send({ type: 'lease-grant', lease: 'late' as LeaseId, ttlMs: 2_000 });
  time.advance(280);
  freezeDisks(false);
  expect(outcomeOf(late)).toBe('OVERLOADED');
});
