import { expect, test } from 'vitest';
import { Cluster } from './cluster.js';
import { accepted, heartbeat, heartbeatAnswer, only } from './message.js';
import type { TestNode } from './node.js';

const THREE = ['a', 'b', 'c'];

/** A leader of term 1 with a committed no-op and one pending read. */
function reading(): { cluster: Cluster; leader: TestNode; round: number; readId: number } {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  const readId = read(leader, cluster);
  const round = only(leader.take(), 'heartbeat')[0]?.round ?? 0;
  return { cluster, leader, round, readId };
}

function read(node: TestNode, cluster: Cluster): number {
  const requested = node.raft.readIndex(cluster.nowMs);
  node.pump();
  if (requested.type === 'rejected') throw new Error(requested.code);
  return requested.readId;
}

test('§6.4: a read is confirmed by a majority’s answers to a round of heartbeats', () => {
  const { cluster, leader, round, readId } = reading();
  expect(leader.confirmed).toEqual([]);
  leader.step(heartbeatAnswer('b>a', 1, round), cluster.nowMs);
  expect(leader.confirmed).toEqual([{ readId, index: 1 }]);
});

test('§6.4: a leader has no read index until it commits an entry of its term', () => {
  const cluster = new Cluster(THREE);
  cluster.lose(({ type }) => type === 'append-request');
  const leader = cluster.elect('a');
  expect(leader.raft.readIndex(cluster.nowMs)).toEqual({ type: 'rejected', code: 'NOT_READY' });
  cluster.heal();
  cluster.advance(60);
  expect(leader.raft.readIndex(cluster.nowMs).type).toBe('accepted');
});

test('only a leader accepts reads', () => {
  const cluster = new Cluster(THREE);
  cluster.elect('a');
  const rejection = { type: 'rejected', code: 'NOT_LEADER' };
  expect(cluster.node('b').raft.readIndex(cluster.nowMs)).toEqual(rejection);
});

test('§6.4: one heartbeat round serves all queued reads', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  for (let i = 0; i < 100; i += 1) leader.raft.readIndex(cluster.nowMs);
  leader.pump();
  const rounds = only(leader.take(), 'heartbeat');
  expect(rounds.map(({ to }) => to)).toEqual(['b', 'c']);
  leader.step(heartbeatAnswer('c>a', 1, rounds[0]?.round ?? 0), cluster.nowMs);
  expect(leader.confirmed.length).toBe(100);
});

test('a read that comes while a round is in flight waits for the next one', () => {
  const { cluster, leader, round, readId } = reading();
  const second = read(leader, cluster);
  expect(only(leader.take(), 'heartbeat')).toEqual([]);
  leader.step(heartbeatAnswer('b>a', 1, round), cluster.nowMs);
  expect(leader.confirmed.map((one) => one.readId)).toEqual([readId]);
  const next = only(leader.take(), 'heartbeat')[0]?.round ?? 0;
  expect(next).toBe(round + 1);
  leader.step(heartbeatAnswer('c>a', 1, round), cluster.nowMs);
  expect(leader.confirmed.length).toBe(1);
  leader.step(heartbeatAnswer('c>a', 1, next), cluster.nowMs);
  expect(leader.confirmed.map((one) => one.readId)).toEqual([readId, second]);
});

test('a scheduled heartbeat confirms a read whose round was lost', () => {
  const { cluster, leader, readId } = reading();
  const later = read(leader, cluster);
  leader.take();
  leader.raft.heartbeatDue(cluster.nowMs);
  leader.pump();
  const round = only(leader.take(), 'heartbeat')[0]?.round ?? 0;
  leader.step(heartbeatAnswer('b>a', 1, round), cluster.nowMs);
  expect(leader.confirmed.map((one) => one.readId)).toEqual([readId, later]);
});

test('R-056, R-060: late, repeated or foreign answers to earlier rounds confirm nothing', () => {
  const { cluster, leader, round } = reading();
  leader.step(heartbeatAnswer('b>a', 1, round), cluster.nowMs);
  const second = read(leader, cluster);
  for (let i = 0; i < 3; i += 1) {
    leader.step(heartbeatAnswer('b>a', 1, round), cluster.nowMs);
    leader.step(heartbeatAnswer('c>a', 1, round), cluster.nowMs);
    leader.step(heartbeatAnswer('b>a', 1, round - 1), cluster.nowMs);
  }
  leader.step(heartbeatAnswer('b>a', 1, 99), cluster.nowMs);
  leader.step(heartbeatAnswer('b>a', 0, round + 1), cluster.nowMs);
  leader.step(accepted('b>a', 1, 1), cluster.nowMs);
  expect(leader.confirmed.map((one) => one.readId)).not.toContain(second);
});

test('R-056: a deposed leader serves no read from earlier rounds', () => {
  const cluster = new Cluster(THREE);
  cluster.elect('a');
  const old = cluster.node('a');
  read(old, cluster);
  cluster.settle();
  const replies = only(cluster.delivered, 'heartbeat-response').filter(({ to }) => to === 'a');
  cluster.isolate('a');
  cluster.elect('b');
  cluster.propose('b');
  const confirmedBefore = old.confirmed.length;
  old.raft.readIndex(cluster.nowMs);
  for (const reply of [...replies, ...replies]) old.step(reply, cluster.nowMs);
  expect(old.confirmed.length).toBe(confirmedBefore);
});

test('R-055: a leader that was deposed without noticing serves no read', () => {
  const cluster = new Cluster(THREE);
  cluster.elect('a');
  cluster.isolate('a');
  const old = cluster.node('a');
  const readId = read(old, cluster);
  cluster.advance(2000);
  expect(cluster.leaders().length).toBe(1);
  expect(cluster.leaders()).not.toContain('a');
  expect(old.confirmed).toEqual([]);
  expect(old.aborted).toEqual([readId]);
});

test('R-057: a read is not confirmed before its round, whatever the applied index', () => {
  const { leader } = reading();
  expect(leader.raft.state.appliedIndex).toBe(1);
  expect(leader.confirmed).toEqual([]);
});

test('R-058: a response from a non-voter confirms no read', () => {
  const { cluster, leader, round } = reading();
  leader.step(heartbeatAnswer('x>a', 1, round), cluster.nowMs);
  leader.step(heartbeatAnswer('y>a', 1, round), cluster.nowMs);
  expect(leader.confirmed).toEqual([]);
});

test('a leader that steps down aborts every pending read once', () => {
  const { cluster, leader, readId } = reading();
  const second = read(leader, cluster);
  leader.step(heartbeat('b>a', 2, 1), cluster.nowMs);
  expect(leader.aborted).toEqual([readId, second]);
});

test('a single voter confirms its reads itself', () => {
  const cluster = new Cluster(['a']);
  const leader = cluster.elect('a');
  const readId = read(leader, cluster);
  expect(leader.confirmed).toEqual([{ readId, index: 1 }]);
});

test('waiting reads are bounded, with a typed refusal', () => {
  const cluster = new Cluster(THREE, { settings: { limits: { pendingReadsMax: 2 } } });
  const leader = cluster.elect('a');
  read(leader, cluster);
  read(leader, cluster);
  const rejection = { type: 'rejected', code: 'OVERLOADED' };
  expect(leader.raft.readIndex(cluster.nowMs)).toEqual(rejection);
});

test('a read whose round is already under way causes no further round', () => {
  const { cluster, leader, round } = reading();
  read(leader, cluster);
  leader.raft.heartbeatDue(cluster.nowMs);
  leader.pump();
  expect(leader.answer(heartbeatAnswer('b>a', 1, round), cluster.nowMs)).toEqual([]);
  expect(leader.confirmed).toHaveLength(1);
});

test('a second read gets its round after the first is confirmed, and is aborted on stepping down', () => {
  const cluster = new Cluster(['a', 'b']);
  const leader = cluster.elect('a');
  const [first, second] = [read(leader, cluster), read(leader, cluster)];
  expect(leader.take()).toMatchObject([{ round: 2 }]);
  expect(leader.answer(heartbeatAnswer('b>a', 1, 2), 1_000)).toMatchObject([{ round: 3 }]);
  expect(leader.confirmed).toMatchObject([{ readId: first }]);
  leader.raft.stepDown(1_000);
  leader.pump();
  expect(leader.aborted).toEqual([second]);
});
