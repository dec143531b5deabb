import { expect, test } from 'vitest';
import { LEASE_SLACK_MS, leaseMs } from '../src/index.js';
import { Cluster } from './cluster.js';
import { heartbeat, heartbeatAnswer, only, preVote, vote } from './message.js';
import { hardStateOf, optionsOf, TestNode } from './node.js';

const THREE = ['a', 'b', 'c'];
const LEASE = { leaseReads: true };

/**
 * A follower that promised leader `a`, at time 100 ms, not to vote for another node for 300 ms. The
 * promise is persisted.
 */
function promised(): TestNode {
  const node = new TestNode('b', THREE);
  node.step(heartbeat('a>b', 1, 1, { promiseMs: 300 }), 100);
  node.persist(100);
  return node;
}

function votesOf(node: TestNode): boolean[] {
  return only(node.take(), 'vote-response').map(({ granted }) => granted);
}

test('§6.4.1: a leader serves reads without a round while its lease holds', () => {
  const cluster = new Cluster(THREE, { settings: LEASE });
  const leader = cluster.elect('a');
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBe(1);
});

test('§6.4.1: the lease runs from the time its round was sent, not from the answer', () => {
  const cluster = new Cluster(THREE, { settings: LEASE });
  cluster.elect('a');
  cluster.isolate('a');
  const leader = cluster.node('a');
  leader.raft.heartbeatDue(cluster.nowMs + 10);
  leader.pump();
  const round = only(leader.take(), 'heartbeat')[0]?.round ?? 0;
  const sentMs = cluster.nowMs + 10;
  leader.step(heartbeatAnswer('b>a', 1, round, 300), sentMs + 200);
  const endMs = sentMs + leaseMs(leader.raft.state.options);
  expect(leader.raft.leaseReadIndex(endMs - 0.01)).toBe(1);
  expect(leader.raft.leaseReadIndex(endMs)).toBeUndefined();
});

test('§6.4.1: the lease is shorter than the promise by the maximum clock drift', () => {
  const options = optionsOf('a' as never, { ...LEASE, clockRateBound: 0.05 });
  const lease = leaseMs(options);
  expect((lease + LEASE_SLACK_MS) / 0.95).toBeCloseTo(300 / 1.05);
});

test('the lease counts the send times of a quorum: one slow peer does not matter, two do', () => {
  const cluster = new Cluster(['a', 'b', 'c', 'd', 'e'], { settings: LEASE });
  const leader = cluster.elect('a');
  cluster.cut('a', 'b');
  cluster.cut('a', 'c');
  cluster.advance(1000);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBe(1);
  cluster.cut('a', 'd');
  cluster.advance(290);
  expect(leader.role).toBe('leader');
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeUndefined();
});

test('an answer that echoes a shorter promise, or none, renews no lease', () => {
  const cluster = new Cluster(THREE, { settings: LEASE });
  cluster.lose(({ type }) => type === 'heartbeat-response');
  const leader = cluster.elect('a');
  leader.step(heartbeatAnswer('b>a', 1, 1, 0), cluster.nowMs);
  leader.step(heartbeatAnswer('b>a', 1, 1, 299), cluster.nowMs);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeUndefined();
  leader.step(heartbeatAnswer('b>a', 1, 1, 300), cluster.nowMs);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBe(1);
});

test('a late answer to an earlier round never moves the lease back', () => {
  const cluster = new Cluster(THREE, { settings: LEASE });
  const leader = cluster.elect('a');
  cluster.advance(200);
  const { role } = leader.raft.state;
  const endMs = role.type === 'leader' ? role.leaseEndMs : undefined;
  leader.step(heartbeatAnswer('b>a', 1, 1, 300), cluster.nowMs);
  expect(role.type === 'leader' && role.leaseEndMs).toBe(endMs);
});

test('a response to an unknown round does not renew the lease', () => {
  const cluster = new Cluster(THREE, { settings: LEASE });
  cluster.lose(({ type }) => type === 'heartbeat-response');
  const leader = cluster.elect('a');
  leader.step(heartbeatAnswer('b>a', 1, 0, 300), cluster.nowMs);
  for (let i = 0; i < 2100; i += 1) leader.raft.heartbeatDue(cluster.nowMs);
  leader.step(heartbeatAnswer('b>a', 1, 1, 300), cluster.nowMs);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeUndefined();
  leader.step(heartbeatAnswer('b>a', 1, 2101, 300), cluster.nowMs);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBe(1);
});

test('§6.4: no lease read is served before an entry of the current term is committed', () => {
  const cluster = new Cluster(THREE, { settings: LEASE });
  cluster.lose(({ type }) => type === 'append-request');
  const leader = cluster.elect('a');
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeUndefined();
  cluster.heal();
  cluster.advance(60);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBe(1);
});

test('with lease reads off, a leader requests no promises and serves no lease reads', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  expect(only(cluster.delivered, 'heartbeat').every(({ promiseMs }) => promiseMs === 0)).toBe(true);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeUndefined();
  expect(cluster.node('b').raft.leaseReadIndex(cluster.nowMs)).toBeUndefined();
});

test('a single voter serves lease reads without promises', () => {
  const cluster = new Cluster(['a'], { settings: LEASE });
  const leader = cluster.elect('a');
  expect(leader.raft.leaseReadIndex(cluster.nowMs + 1_000_000)).toBe(1);
});

test('§6.4.1: a voter keeps a promise regardless of its own flags, and only until it ends', () => {
  const node = promised();
  node.step(preVote('c>b', 2, '9/9'), 399);
  node.step(vote('c>b', 2, '9/9'), 399);
  expect(node.raft.state.hardState).toMatchObject({ term: 1, votedFor: undefined });
  node.step(vote('c>b', 2, '9/9'), 400);
  node.persist(400);
  expect(votesOf(node)).toEqual([true]);
});

test('S25: a promise outlasts a change of term, leader or role (R-062)', () => {
  const node = promised();
  node.step(heartbeatAnswer('c>b', 5, 0), 110);
  node.step(vote('c>b', 6, '9/9'), 399);
  expect(node.term).toBe(5);
  expect(votesOf(node)).toEqual([]);
});

test('R-062: a shorter promise does not end a longer one sooner', () => {
  const node = new TestNode('b', THREE);
  node.step(heartbeat('a>b', 1, 1, { promiseMs: 900 }), 100);
  node.step(heartbeat('a>b', 1, 2, { promiseMs: 1 }), 110);
  node.persist(110);
  node.take();
  node.step(heartbeatAnswer('c>b', 5, 0), 120);
  node.step(vote('c>b', 6, '9/9'), 999);
  expect(node.term).toBe(5);
  expect(node.raft.state.promise?.untilMs).toBe(1000);
});

test('a node does not campaign before its own promise ends', () => {
  const node = new TestNode('b', THREE);
  node.step(heartbeat('a>b', 1, 1, { promiseMs: 900 }), 100);
  node.raft.tick(400);
  expect(node.role).toBe('follower');
  expect(node.raft.nextDeadlineMs()).toBe(1000);
  node.raft.tick(1000);
  expect(node.role).toBe('pre-candidate');
});

test('the promise is durable before it is echoed', () => {
  const node = new TestNode('b', THREE);
  node.step(heartbeat('a>b', 0, 1, { promiseMs: 300 }), 100);
  expect(node.take()).toEqual([]);
  expect(node.write?.hardState?.promiseMs).toBe(300);
  node.persist(100);
  expect(only(node.take(), 'heartbeat-response').map(({ promiseMs }) => promiseMs)).toEqual([300]);
  node.step(heartbeat('a>b', 0, 2, { promiseMs: 200 }), 110);
  expect(only(node.take(), 'heartbeat-response').map(({ promiseMs }) => promiseMs)).toEqual([200]);
  expect(node.disk.hardState.promiseMs).toBe(300);
});

test('a promise above the limit is not made, and the response shows that', () => {
  const node = new TestNode('b', THREE);
  node.step(heartbeat('a>b', 0, 1, { promiseMs: 60_001 }), 100);
  expect(only(node.take(), 'heartbeat-response').map(({ promiseMs }) => promiseMs)).toEqual([0]);
  expect(node.raft.state.promise).toBeUndefined();
});

test('after a restart a node neither votes nor campaigns until its longest promise ends', () => {
  const node = promised();
  node.restart(200);
  expect(node.disk.hardState.promiseMs).toBe(300);
  node.step(preVote('a>b', 2, '9/9'), 499);
  node.step(vote('a>b', 2, '9/9'), 499);
  expect(only(node.take(), 'pre-vote-response').map(({ granted }) => granted)).toEqual([false]);
  expect(node.term).toBe(1);
  node.raft.electionTimeout(499);
  expect(node.role).toBe('follower');
  node.raft.electionTimeout(500);
  expect(node.role).toBe('pre-candidate');
});

test('a single voter that made no promise does not wait after a restart', () => {
  const disk = { hardState: hardStateOf(1, 'a') };
  const node = new TestNode('a', ['a'], { disk });
  node.raft.tick(0);
  expect(node.role).toBe('candidate');
});

test('the last remaining voter waits out its promise to a removed leader', () => {
  const cluster = new Cluster(['a', 'b'], { settings: LEASE });
  const leader = cluster.elect('a');
  // Node a never learns that b accepted a's removal, but b's heartbeat replies still promise not to
  // vote for others.
  cluster.lose((message) => message.type === 'append-accepted');
  cluster.change('a', 'b');
  cluster.advance(100);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeDefined();
  cluster.isolate('a');
  cluster.start('b');
  cluster.advance(200);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeDefined();
  expect(cluster.node('b').role).toBe('follower');
  cluster.advance(1000);
  expect(cluster.leaders()).toEqual(['b']);
});

test('a leader with a valid lease votes for no other node', () => {
  const cluster = new Cluster(THREE, { settings: LEASE });
  const leader = cluster.elect('a');
  leader.step(preVote('c>a', 2, '9/9'), cluster.nowMs + 250);
  leader.step(vote('c>a', 2, '9/9'), cluster.nowMs + 250);
  expect(leader.role).toBe('leader');
  expect(only(leader.take(), 'pre-vote-response').map(({ granted }) => granted)).toEqual([false]);
});

test('R-061: a lease depends only on the supplied monotonic time', () => {
  const cluster = new Cluster(THREE, { settings: LEASE });
  const leader = cluster.elect('a');
  const before = leader.raft.leaseReadIndex(cluster.nowMs);
  leader.raft.tick(cluster.nowMs - 3_600_000);
  expect(leader.raft.state.nowMs).toBe(cluster.nowMs);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBe(before);
});

test('R-063: the promise is the base election timeout, not the randomized one', () => {
  const settings = { ...LEASE, random: () => 0.9 };
  const cluster = new Cluster(THREE, { settings });
  cluster.elect('a');
  const rounds = only(cluster.delivered, 'heartbeat').filter(({ round }) => round > 0);
  const promises = rounds.map(({ promiseMs }) => promiseMs);
  expect(new Set(promises)).toEqual(new Set([300]));
});

test('S24: while a lease is valid no other node can lead', () => {
  const cluster = new Cluster(THREE, { settings: LEASE });
  const leader = cluster.elect('a');
  cluster.advance(200);
  cluster.isolate('a');
  for (let i = 0; i < 400; i += 1) {
    cluster.advance(5);
    const holders = cluster.leaders().filter((id) => id !== 'a');
    if (leader.raft.leaseReadIndex(cluster.nowMs) !== undefined) expect(holders).toEqual([]);
  }
  expect(cluster.leaders()).toEqual(['b']);
});

/**
 * The real time from a heartbeat round until the leader's lease ends, and until a follower first
 * grants another node a pre-vote. The leader's clock runs slow by `drift`, and the follower's runs
 * fast by `drift`.
 */
function trueEnds(drift: number): { leaseMs: number; voteMs: number } {
  const cluster = new Cluster(THREE, { settings: LEASE });
  const leader = cluster.elect('a');
  const sentMs = cluster.nowMs;
  const voter = cluster.node('b');
  let leaseMs = 0;
  while (leader.raft.leaseReadIndex(sentMs + leaseMs * (1 - drift)) !== undefined) leaseMs += 0.1;
  let voteMs = 0;
  for (let granted = false; !granted; voteMs += 0.1) {
    voter.step(preVote('c>b', 2, '9/9'), sentMs + voteMs * (1 + drift));
    granted = only(voter.take(), 'pre-vote-response').some((answer) => answer.granted);
  }
  return { leaseMs, voteMs };
}

test('S24: a lease on a slow clock ends in time only if the drift is within the bound', () => {
  const within = trueEnds(0.01);
  expect(within.leaseMs).toBeLessThan(within.voteMs);
  const beyond = trueEnds(0.05);
  expect(beyond.leaseMs).toBeGreaterThan(beyond.voteMs);
});

test('an election that a promise postpones starts at a random time after its end', () => {
  const node = new TestNode('b', THREE, { settings: { random: () => 0.5 } });
  node.answer(heartbeat('a>b', 1, 1, { promiseMs: 1_000 }), 0);
  node.raft.tick(450);
  expect(node.raft.nextDeadlineMs()).toBe(1_150);
});

test('the longest allowed promise is made, and repeating it needs no write', () => {
  const node = new TestNode('b', THREE);
  node.answer(heartbeat('a>b', 1, 1, { promiseMs: 60_000 }), 0);
  node.step(heartbeat('a>b', 1, 2, { promiseMs: 60_000 }), 50);
  expect(node.write).toBeUndefined();
  expect(node.take()).toEqual([heartbeatAnswer('b>a', 1, 2, 60_000)]);
});

test('a leader that asks for no promise does not take over the promise to another', () => {
  const node = new TestNode('b', THREE);
  node.answer(heartbeat('a>b', 1, 1, { promiseMs: 300 }), 0);
  node.answer(heartbeat('c>b', 2, 1), 10);
  expect(node.answer(vote('c>b', 3, '0/0'), 20)).toEqual([]);
});

test('an answer that arrives after the next round extends the lease from its own round', () => {
  const leader = new Cluster(THREE, { settings: LEASE }).elect('a');
  leader.raft.tick(1_050);
  leader.raft.tick(1_100);
  leader.step(heartbeatAnswer('b>a', 1, 2, 300), 1_110);
  const endMs = 1_050 + leaseMs(optionsOf('a'));
  expect(leader.raft.leaseReadIndex(endMs - 1)).toBe(1);
  expect(leader.raft.leaseReadIndex(endMs)).toBeUndefined();
});

test('R-051: a transfer suspends the lease even before its target has caught up', () => {
  const cluster = new Cluster(THREE, { settings: LEASE });
  cluster.isolate('c');
  const { raft } = cluster.elect('a');
  expect(raft.leaseReadIndex(1_000)).toBe(1);
  raft.transferLeadership('c', 1_000);
  expect(raft.leaseReadIndex(1_000)).toBeUndefined();
});

test('a single voter has no lease after it steps down', () => {
  const { raft } = new Cluster(['a'], { settings: LEASE }).elect('a');
  expect(raft.leaseReadIndex(1_000)).toBe(1);
  raft.stepDown(1_000);
  expect(raft.leaseReadIndex(1_000)).toBeUndefined();
});
