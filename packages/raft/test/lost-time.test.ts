import { expect, test } from 'vitest';
import { Cluster, configuration } from './cluster.js';
import { heartbeat, heartbeatAnswer, only, preVoteAnswer } from './message.js';
import { TestNode } from './node.js';

const THREE = ['a', 'b', 'c'];

test('a late tick sends one heartbeat, not the missed ones, and restarts the interval', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  leader.raft.tick(cluster.nowMs + 240);
  leader.pump();
  expect(only(leader.take(), 'heartbeat').length).toBe(2);
  expect(leader.raft.nextDeadlineMs()).toBe(cluster.nowMs + 290);
  leader.raft.tick(cluster.nowMs + 289);
  leader.pump();
  expect(leader.take()).toEqual([]);
});

test('a leader that resumes after an election timeout steps down on any input', () => {
  const inputs: ((cluster: Cluster, wokeMs: number) => unknown)[] = [
    (cluster, wokeMs) => cluster.node('a').raft.propose(new Uint8Array(1), 'command', 0, wokeMs),
    (cluster, wokeMs) => cluster.node('a').raft.readIndex(wokeMs),
    (cluster, wokeMs) => cluster.node('a').raft.step(heartbeatAnswer('b>a', 1, 2), wokeMs),
    (cluster, wokeMs) => cluster.node('a').raft.persisted(1 as never, 1 as never, wokeMs),
    (cluster, wokeMs) => cluster.node('a').raft.heartbeatDue(wokeMs),
    (cluster, wokeMs) => cluster.node('a').raft.tick(wokeMs),
  ];
  for (const input of inputs) {
    const cluster = new Cluster(THREE);
    const leader = cluster.elect('a');
    input(cluster, cluster.nowMs + 25_000);
    expect(leader.role).toBe('follower');
  }
});

test('a leader that has stepped down after a stall refuses proposals and reads', () => {
  const cluster = new Cluster(THREE);
  const { raft } = cluster.elect('a');
  const wokeMs = cluster.nowMs + 25_000;
  const rejection = { type: 'rejected', code: 'NOT_LEADER', leader: undefined };
  expect(raft.propose(new Uint8Array(1), 'command', 0, wokeMs)).toEqual(rejection);
  expect(raft.readIndex(wokeMs)).toEqual({ type: 'rejected', code: 'NOT_LEADER' });
  expect(raft.leaseReadIndex(wokeMs)).toBeUndefined();
});

test('a leader with recent responses stays leader despite a late timer', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  leader.raft.heartbeatDue(cluster.nowMs + 10);
  leader.step(heartbeatAnswer('b>a', 1, 2), cluster.nowMs + 300);
  leader.raft.tick(cluster.nowMs + 400);
  expect(leader.role).toBe('leader');
});

test('a stall shorter than an election timeout does not depose the leader', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  cluster.advance(45);
  leader.raft.tick(cluster.nowMs + 290);
  expect(leader.role).toBe('leader');
  leader.raft.tick(cluster.nowMs + 290 + 51);
  expect(leader.role).toBe('follower');
});

test('a stalled follower does not campaign, because heartbeats may be unread', () => {
  const node = new TestNode('b', THREE);
  node.step(heartbeat('a>b', 1, 1), 100);
  node.raft.tick(25_000);
  expect(node.role).toBe('follower');
  expect(node.raft.nextDeadlineMs()).toBe(25_300);
  node.raft.tick(25_300);
  expect(node.role).toBe('pre-candidate');
});

test('a stalled pre-candidate or candidate does not campaign again', () => {
  const node = new TestNode('a', THREE);
  node.raft.tick(300);
  node.raft.tick(25_000);
  expect(node.raft.nextDeadlineMs()).toBe(25_300);
  node.step(preVoteAnswer('b>a', 1, true), 25_000);
  node.persist(25_000);
  node.raft.tick(60_000);
  expect(node.role).toBe('candidate');
  expect(node.raft.nextDeadlineMs()).toBe(60_300);
});

test('time never goes back, even if the caller passes an earlier time', () => {
  const node = new TestNode('a', THREE);
  node.raft.tick(200);
  node.raft.tick(100);
  expect(node.raft.state.nowMs).toBe(200);
});

test('electionTimeout has no effect on a leader', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  leader.raft.electionTimeout(cluster.nowMs);
  expect(leader.role).toBe('leader');
});

test('a leader that applied a slow entry waits as long for its followers, and no longer', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  const doneMs = cluster.nowMs + 250;
  leader.raft.applyTook(250, doneMs);
  for (let ms = 0; ms < 550; ms += 50) leader.raft.tick(doneMs + ms);
  expect(leader.role).toBe('leader');
  leader.raft.tick(doneMs + 550);
  expect(leader.role).toBe('follower');
});

test('a faster entry does not shorten the wait for a slow one', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  const doneMs = cluster.nowMs + 400;
  leader.raft.applyTook(400, doneMs);
  leader.raft.applyTook(50, doneMs + 50);
  for (let ms = 50; ms < 700; ms += 50) leader.raft.tick(doneMs + ms);
  expect(leader.role).toBe('leader');
});

test('a leader that was frozen while it applied an entry steps down', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  leader.raft.applyTook(600, cluster.nowMs + 600);
  leader.raft.tick(cluster.nowMs + 600);
  expect(leader.role).toBe('follower');
});

test('a follower does not count a slow entry as silence of the leader', () => {
  const cluster = new Cluster(THREE);
  cluster.elect('a');
  const follower = cluster.node('b');
  const deadlineMs = follower.raft.nextDeadlineMs();
  follower.raft.applyTook(250, deadlineMs);
  follower.raft.tick(deadlineMs + 249);
  expect(follower.role).toBe('follower');
  follower.raft.tick(deadlineMs + 250);
  expect(follower.role).toBe('pre-candidate');
});

test('a leader that wakes from a stall accepts no change of membership', () => {
  const { raft } = new Cluster(THREE).elect('a');
  expect(raft.changeConfiguration(configuration('a b'), 2_000)).toEqual({
    type: 'rejected',
    code: 'NOT_LEADER',
  });
});

test('an apply extends the election timer only from a sixth of the timeout', () => {
  const { raft } = new TestNode('a', THREE);
  raft.applyTook(49, 49);
  expect(raft.nextDeadlineMs()).toBe(300);
  raft.applyTook(50, 99);
  expect(raft.nextDeadlineMs()).toBe(350);
});

test('a slow apply does not start the timer of a candidate that is writing its vote', () => {
  const node = new TestNode('a', THREE);
  node.raft.tick(300);
  node.step(preVoteAnswer('b>a', 1, true), 300);
  node.raft.applyTook(100, 400);
  expect(node.raft.nextDeadlineMs()).toBeUndefined();
});
