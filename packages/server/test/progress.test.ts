import { errorBody } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, expect, test } from 'vitest';
import { putRequest, stamp, type TestClient } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;
let others: readonly [TestNode, TestNode];
let client: TestClient;

beforeEach(() => {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3);
  leader = cluster.start();
  others = cluster.others(leader) as [TestNode, TestNode];
  time.advance(4_000);
  client = cluster.client(leader);
});

/** Drops the leader's entries on their way to these nodes, but not its heartbeats. */
function blockEntries(to: readonly TestNode[]): void {
  const send = leader.peers.send.bind(leader.peers);
  leader.peers.send = (message) => {
    if (message.type !== 'append-request' || !to.some(({ id }) => id === message.to)) send(message);
  };
}

function problemsOf({ server }: TestNode): string[] {
  return server.health().problems.map(({ cause, member }) => `${cause} ${member}`);
}

function unready(): string[] {
  return [leader, ...others].filter(({ server }) => server.notReady()).map(({ id }) => id);
}

let sequence = 100;

/** Writes ten times a second, and calls `check` each time. */
function writeFor(ms: number, check = (): void => undefined): void {
  for (let passedMs = 0; passedMs < ms; passedMs += 100) {
    client.put('a', stamp((sequence += 1)));
    time.advance(100);
    check();
  }
}

function expectSameLeader(): void {
  expect(leader.server.status()).toMatchObject({ role: 'leader', term: 1 });
}

function expectNewLeader(): void {
  const next = cluster.client(cluster.awaitLeader(leader.id));
  const request = next.put('b', stamp(2));
  time.advance(50);
  expect(next.replyTo(request)?.type).toBe('command');
}

test('a leader whose entries reach nobody steps down, and does not campaign first', () => {
  blockEntries(others);
  client.put('a', stamp(1));
  time.until('it steps down', () => leader.server.status().role !== 'leader');
  cluster.isolate(leader.id);
  time.advance(1_000);
  expect(leader.server.status().role).toBe('follower');
  expect(problemsOf(leader)).toEqual([`link_stalled ${leader.id}`]);
  expectNewLeader();
});

test('a leader with a hung disk steps down although it hears only one of two healthy nodes', () => {
  cluster.network.cut(others[0].id, leader.id);
  leader.disk.frozen = true;
  client.put('a', stamp(1));
  expectNewLeader();
});

test('a leader with a slow disk stays if the others are no quorum', () => {
  cluster.kill(others[0].id);
  time.advance(5_000);
  leader.disk.delayMs = 4_000;
  const request = client.put('a', stamp(1));
  time.advance(4_100);
  expect(client.replyTo(request)?.type).toBe('command');
  expectSameLeader();
});

test('a leader stays for as long as a large entry keeps arriving', () => {
  blockEntries(others);
  const request = client.put('a', stamp(1));
  for (let second = 0; second < 20; second += 1) {
    time.advance(1_000);
    for (const { server } of others)
      server.peerHandlers.onReceiving?.(leader.id, 1_000 * (second + 1));
  }
  expect(leader.server.health()).toMatchObject({ problems: [], impaired: [] });
  // An error would make the client send the entry again.
  expect(client.replyTo(request)).toBeUndefined();
  expect(leader.server.health().uncommittedMs).toBeGreaterThan(19_000);
  expectSameLeader();
  expectNewLeader();
});

test('a frame that starts again and again is no progress', () => {
  blockEntries(others);
  client.put('a', stamp(1));
  for (let read = 0; read < 20; read += 1) {
    time.advance(250);
    for (const { server } of others) server.peerHandlers.onReceiving?.(leader.id, 1 + (read % 4));
  }
  expect(problemsOf(leader)).toEqual([`link_stalled ${leader.id}`]);
});

/** Drops every append that has a large entry, on all links. */
function blockLargeEntries(): void {
  for (const { peers } of cluster.nodes.values()) {
    const send = peers.send.bind(peers);
    peers.send = (message) => {
      if (!message.entries?.some(({ payload }) => payload.length > 1_500)) send(message);
    };
  }
}

/** Sends a large value to each new leader, and returns when those leaders were elected. */
function insistFor(ms: number): number[] {
  const electedAtMs: number[] = [];
  let served = 0;
  for (let passedMs = 0; passedMs < ms; passedMs += 100) {
    for (const node of cluster.nodes.values()) {
      const { role, term } = node.server.status();
      if (role !== 'leader' || term === served) continue;
      served = term;
      electedAtMs.push(passedMs);
      cluster.client(node).send(putRequest('a', stamp((sequence += 1)), new Uint8Array(2_000)));
    }
    time.advance(100);
  }
  return electedAtMs;
}

function expectSmallWrite(): void {
  const next = cluster.client(cluster.awaitLeader());
  const request = next.put('b', stamp((sequence += 1)));
  time.advance(50);
  expect(next.replyTo(request)?.type).toBe('command');
}

test('small writes resume each time that a client gives up a value that no link delivers', () => {
  blockLargeEntries();
  for (let value = 0; value < 4; value += 1) {
    insistFor(10_000);
    time.advance(5_000);
    expectSmallWrite();
    time.advance(45_000);
  }
});

test('while a client insists on such a value, elections become rarer but do not end', () => {
  blockLargeEntries();
  const electedAtMs = insistFor(300_000);
  const gapsMs = electedAtMs.slice(1).map((atMs, at) => atMs - electedAtMs[at]);
  expect(gapsMs[1]).toBeLessThan(7_000);
  expect(Math.min(...gapsMs.slice(-5))).toBeGreaterThan(20_000);
  time.advance(25_000);
  expectSmallWrite();
});

test.each([3_000, 120_000])('a leader that stays hung after a pause of %i ms steps down', (ms) => {
  for (const { disk } of [leader, ...others]) disk.frozen = true;
  client.put('a', stamp(1));
  time.advance(ms);
  for (const { disk } of others) disk.frozen = false;
  time.advance(1_000);
  expectSameLeader();
  time.advance(1_000);
  expect(unready()).toEqual([leader.id]);
  expect(leader.server.status().role).toBe('follower');
});

test.each([0, 1_000])('on disks of %i ms, only a node that hangs alone is unready', (ms) => {
  for (const [at, { disk }] of [leader, ...others].entries()) disk.delayMs = ms * (1 + at / 20);
  const allAreReady = (): void => expect(unready()).toEqual([]);
  writeFor(30_000, allAreReady);
  time.advance(3 * ms);
  for (const { disk } of [leader, ...others]) disk.frozen = true;
  writeFor(10_000, allAreReady);
  expect(problemsOf(leader)).toContain(`no_progress ${leader.id}`);
  for (const { disk } of [leader, others[0]]) disk.frozen = false;
  writeFor(3_000);
  writeFor(5_000, () => expect(unready()).toEqual([others[1].id]));
});

test.each([
  ['all disks', 2_000, false],
  ['the followers', 2_000, false],
  ['all disks', 7_000, true],
])('when %s have long taken %i ms, that is a stall: %s', (which, ms, isStall) => {
  for (const { disk } of which === 'all disks' ? [leader, ...others] : others) disk.delayMs = ms;
  writeFor(4 * ms);
  let hasProblem = false;
  writeFor(20_000, () => (hasProblem ||= [leader, ...others].flatMap(problemsOf).length > 0));
  expect(hasProblem).toBe(isStall);
  expectSameLeader();
});

test.each([250, 1_500, 1_700, 3_000, 7_000])(
  'disks that all take %i ms keep their leader',
  (ms) => {
    for (const { disk } of cluster.nodes.values()) disk.delayMs = ms;
    const first = client.put('a', stamp(1));
    for (let sequence = 2; sequence < 60; sequence += 1) {
      time.advance(sequence % 10 === 0 ? 3 * ms : 330);
      client.put('a', stamp(sequence));
    }
    expectSameLeader();
    expect(client.replyTo(first)?.type).toBe('command');
    expect(leader.logged.some(({ event }) => event === 'problem_started')).toBe(ms > 1_600);
    expect(leader.logged.filter(({ cause }) => cause === 'link_stalled')).toEqual([]);
  },
);

test('a pause of the process is no stalled write', () => {
  const [paused] = others;
  paused.disk.delayMs = 200;
  client.put('a', stamp(1));
  time.advance(100);
  paused.clock.aheadMs = 60_000;
  time.advance(1_000);
  expect(paused.logged.filter(({ event }) => event === 'problem_started')).toEqual([]);
});

test.each(['disk_stalled', 'link_stalled'])('a follower with %s is not relied on', (cause) => {
  const [sick, healthy] = others;
  if (cause === 'disk_stalled') sick.disk.frozen = true;
  else blockEntries([sick]);
  client.put('a', stamp(1));
  time.advance(3_000);
  expectSameLeader();
  expect(problemsOf(leader)).toEqual([`${cause} ${sick.id}`]);
  expect(leader.server.health().impaired).toEqual([sick.id]);
  expect([leader, sick].map(({ server }) => server.notReady() === undefined)).toEqual([
    true,
    false,
  ]);
  const change = { type: 'remove', id: healthy.id, force: false } as const;
  const [removal = 0] = client.send({ type: 'member-change', change });
  time.advance(50);
  expect(client.errorTo(removal)?.code).toBe('QUORUM_AT_RISK');
});

test('with two hung disks, errors and the log name them until they work again', () => {
  for (const { disk } of others) disk.frozen = true;
  const first = client.put('a', stamp(1));
  time.advance(6_000);
  const second = client.put('a', stamp(2));
  time.advance(5_000);
  const message = expect.stringMatching(`disk write on ${others[0].id}.*on ${others[1].id}`);
  expect(client.errorTo(first)).toMatchObject({ code: 'OUTCOME_UNKNOWN', message });
  expect(client.errorTo(second)).toMatchObject({ code: 'UNAVAILABLE', message });
  expect(unready()).toEqual([]);
  for (const { disk } of others) disk.frozen = false;
  time.advance(2_000);
  expectSameLeader();
  expect(leader.server.health()).toMatchObject({ problems: [], uncommittedMs: 0 });
  expect(leader.logged.filter(({ cause }) => cause === 'no_progress')).toMatchObject([
    { event: 'problem_started' },
    { event: 'problem_ended' },
  ]);
});

test('a node that stays without a leader has a problem, and an election is none', () => {
  cluster.isolate(leader.id);
  time.advance(10_000);
  expect(problemsOf(leader)).toEqual([`no_leader ${leader.id}`]);
  expect(others.flatMap(({ logged }) => logged.filter(({ cause }) => cause))).toEqual([]);
});

test.each([
  ['OVERLOADED', {}, ['overloaded']],
  ['OVERLOADED', { field: 'pendingBytesPerUser' }, []],
  ['QUOTA_EXCEEDED', { node: 'n1' }, ['quota_full']],
  ['CAPACITY_REACHED', { what: 'leasesMax' }, ['limit_reached']],
  ['CAPACITY_REACHED', { what: 'keysPerLeaseMax' }, []],
  ['TOO_MANY_CONNECTIONS', { field: 'connections' }, ['limit_reached']],
  ['LIMIT_EXCEEDED', { field: 'value' }, []],
] as const)('%s %j shows as %j for 15 s', (code, details, causes) => {
  leader.server.noteRefusal(errorBody(code, 'a limit', details));
  time.advance(14_000);
  expect(leader.server.health().problems.map(({ cause }) => cause)).toEqual(causes);
  time.advance(2_000);
  expect(problemsOf(leader)).toEqual([]);
});

test('a refusal that a client receives is recorded', () => {
  cluster = new TestCluster(time, 1, { raftLimits: { uncommittedBytesMax: 1_000 } });
  leader = cluster.start();
  time.advance(100);
  cluster.client(leader).send(putRequest('a', stamp(1), new Uint8Array(2_000)));
  expect(problemsOf(leader)).toEqual(['overloaded n1']);
});

test('one earlier pause of a disk does not prolong a transfer that fails', () => {
  const [target] = others;
  target.disk.frozen = true;
  client.put('a', stamp(1));
  time.advance(2_000);
  target.disk.frozen = false;
  time.advance(5_000);
  cluster.kill(target.id);
  client.send({ type: 'transfer', to: target.id });
  const put = client.put('a', stamp(2));
  time.advance(500);
  expect(client.replyTo(put)?.type).toBe('command');
});

test('a hung follower that lacks a commit is unready until the other disks hang too', () => {
  const [hung, low] = others;
  low.disk.free = 3e8;
  time.advance(8_000);
  hung.disk.frozen = true;
  client.put('a', stamp(1));
  time.advance(3_000);
  expect(unready()).toEqual([hung.id]);
  for (const { disk } of [leader, low]) disk.frozen = true;
  client.put('a', stamp(2));
  time.advance(4_000);
  expect(unready()).toEqual([]);
});
