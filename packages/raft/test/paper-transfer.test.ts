import { expect, test } from 'vitest';
import type { NodeId } from '../src/index.js';
import { Cluster, configuration } from './cluster.js';
import { accepted, heartbeat, heartbeatAnswer, only, timeoutNow, vote } from './message.js';
import { entriesOf, hardStateOf, TestNode } from './node.js';

const THREE = ['a', 'b', 'c'];

function transfer(cluster: Cluster, to?: string) {
  const { raft } = cluster.node('a');
  const requested = raft.transferLeadership(to as NodeId | undefined, cluster.nowMs);
  return requested;
}

test('§3.10: the target becomes leader without an election timeout', () => {
  const cluster = new Cluster(THREE);
  cluster.elect('a');
  cluster.propose('a');
  expect(transfer(cluster, 'c')).toEqual({ type: 'accepted', to: 'c' });
  cluster.settle();
  expect(cluster.leaders()).toEqual(['c']);
  expect(cluster.node('c').term).toBe(2);
});

test('without a target, the most up-to-date voter takes over', () => {
  const cluster = new Cluster(THREE);
  cluster.elect('a');
  cluster.isolate('b');
  cluster.propose('a');
  expect(transfer(cluster)).toEqual({ type: 'accepted', to: 'c' });
});

test('R-051: a lagging target catches up first, while proposals are refused', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  cluster.isolate('c');
  cluster.propose('a');
  transfer(cluster, 'c');
  cluster.settle();
  expect(cluster.leaders()).toEqual(['a']);
  const payload = new Uint8Array(1);
  const proposed = leader.raft.propose(payload, 'command', 0, cluster.nowMs);
  expect(proposed).toMatchObject({ type: 'rejected', code: 'TRANSFERRING' });
  cluster.heal();
  cluster.advance(200);
  expect(cluster.leaders()).toEqual(['c']);
  expect(cluster.node('c').commitIndex).toBe(3);
});

test('R-051: a leader that is transferring serves no reads and fails pending ones', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  cluster.isolate('a');
  const { raft } = leader;
  raft.readIndex(cluster.nowMs);
  transfer(cluster, 'b');
  leader.pump();
  expect(leader.aborted).toEqual([1]);
  expect(raft.readIndex(cluster.nowMs)).toMatchObject({ type: 'rejected', code: 'NOT_READY' });
});

test('R-054: a transfer is abandoned after an election timeout', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  cluster.isolate('c');
  transfer(cluster, 'c');
  cluster.advance(350);
  expect(leader.raft.state.role).toMatchObject({ type: 'leader', transfer: undefined });
  cluster.propose('a');
  expect(leader.commitIndex).toBe(2);
});

test('R-053: only the leader can start a transfer, to another voter and one at a time', () => {
  const cluster = new Cluster(THREE);
  cluster.elect('a');
  cluster.join('d');
  cluster.change('a', 'a b c d?');
  for (const to of ['a', 'd', 'nobody']) {
    expect(transfer(cluster, to)).toMatchObject({ type: 'rejected', code: 'NO_SUCH_VOTER' });
  }
  const requested = cluster.node('b').raft.transferLeadership(undefined, cluster.nowMs);
  expect(requested).toMatchObject({ type: 'rejected', code: 'NOT_LEADER' });
  cluster.isolate('a');
  expect(transfer(cluster).type).toBe('accepted');
  expect(transfer(cluster)).toMatchObject({ type: 'rejected', code: 'TRANSFERRING' });
  expect(cluster.change('a', 'a b')).toMatchObject({ type: 'rejected', code: 'TRANSFERRING' });
  const alone = new Cluster(['a']);
  alone.elect('a');
  expect(transfer(alone)).toMatchObject({ type: 'rejected', code: 'NO_SUCH_VOTER' });
});

test('R-052: a late TimeoutNow is ignored if the log or term has changed', () => {
  const disk = { hardState: hardStateOf(2), entries: entriesOf(1, 2) };
  for (const [lastIndex, term] of [
    [1, 2],
    [3, 2],
    [2, 1],
  ]) {
    const node = new TestNode('a', THREE, { disk });
    node.step(heartbeat('b>a', 2, 1), 10);
    const envelope = { from: 'b' as never, to: 'a' as never, term: term as never };
    node.step({ type: 'timeout-now', ...envelope, lastIndex: lastIndex as never }, 20);
    expect([node.role, node.term]).toEqual(['follower', 2]);
  }
});

test('R-064: promises to the old leader do not delay its successor', () => {
  const cluster = new Cluster(THREE, { settings: { leaseReads: true } });
  const leader = cluster.elect('a');
  cluster.advance(100);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeDefined();
  transfer(cluster, 'b');
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeUndefined();
  cluster.settle();
  expect(cluster.leaders()).toEqual(['b']);
});

test('a node that hears a leader grants a vote only if the request is from a transfer', () => {
  const node = new TestNode('a', THREE);
  node.step(heartbeat('b>a', 1, 1), 10);
  node.step(vote('c>a', 2, '0/0'), 20);
  expect(node.term).toBe(1);
  node.step({ ...vote('c>a', 2, '0/0'), transfer: true }, 20);
  while (node.persist(20));
  expect(only(node.take(), 'vote-response')[0]?.granted).toBe(true);
});

test('after a failed transfer the lease is invalid until a later entry is committed', () => {
  const cluster = new Cluster(THREE, { settings: { leaseReads: true } });
  const leader = cluster.elect('a');
  // Drop TimeoutNow. The leader must assume that the message is only delayed and may still arrive.
  cluster.lose((message) => message.type === 'timeout-now');
  transfer(cluster, 'b');
  cluster.advance(600);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeUndefined();
  cluster.propose('a');
  cluster.advance(100);
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBe(2);
});

test('stepDown takes effect immediately, and another node takes over', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  leader.raft.stepDown(cluster.nowMs);
  expect(leader.role).toBe('follower');
  leader.raft.stepDown(cluster.nowMs);
  cluster.settle();
  expect(cluster.leaders()).toHaveLength(1);
  expect(cluster.leaders()).not.toEqual(['a']);
});

test('R-054: a transfer ends when its target is reported down, but not when another peer is', () => {
  const cluster = new Cluster(THREE);
  const { raft } = cluster.elect('a');
  const propose = () => raft.propose(new Uint8Array(1), 'command', 0, cluster.nowMs);
  cluster.isolate('c');
  transfer(cluster, 'c');
  raft.peerDown('b' as NodeId, cluster.nowMs);
  expect(propose()).toMatchObject({ type: 'rejected', code: 'TRANSFERRING' });
  raft.peerDown('c' as NodeId, cluster.nowMs);
  expect(propose()).toMatchObject({ type: 'accepted' });
});

test.each([
  ['the longest log', 'b', [accepted('b>a', 1, 2), heartbeatAnswer('c>a', 1, 2)]],
  ['the latest answer', 'b', [accepted('c>a', 1, 2), accepted('b>a', 1, 2)]],
  ['the latest answer', 'c', [accepted('b>a', 1, 2), accepted('c>a', 1, 2)]],
  ['the first place among equals', 'b', []],
])('the default target has %s: %s', (_, to, answers) => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  cluster.isolate('a');
  cluster.propose('a');
  cluster.advance(50);
  for (const answer of answers) leader.step(answer, (cluster.nowMs += 1));
  expect(transfer(cluster)).toEqual({ type: 'accepted', to });
});

test('the timeout of a transfer counts from its request', () => {
  const { raft } = new Cluster(THREE).elect('a');
  raft.transferLeadership('b', 1_090, 60);
  raft.tick(1_100);
  expect(raft.readIndex(1_100).type).toBe('rejected');
  raft.tick(1_150);
  expect(raft.readIndex(1_150).type).toBe('accepted');
});

test('the acknowledgement of another node does not repeat TimeoutNow', () => {
  const cluster = new Cluster(THREE);
  const leader = cluster.elect('a');
  transfer(cluster, 'b');
  leader.pump();
  expect(leader.answer(accepted('c>a', 1, 1), cluster.nowMs)).toEqual([]);
});

test('R-054: a transfer ends when its target leaves the configuration', () => {
  const cluster = new Cluster([...'abcde']);
  const { raft } = cluster.elect('a');
  cluster.isolate('e');
  raft.changeConfiguration(configuration('a b c'), cluster.nowMs);
  expect(transfer(cluster, 'e').type).toBe('accepted');
  cluster.advance(50);
  expect(raft.readIndex(cluster.nowMs).type).toBe('accepted');
});

test.each([
  ['whose last entry is of another term', 'b', 1],
  ['that is not a voter', 'd', 2],
])('after TimeoutNow, a node %s only follows the sender', (_, id, term) => {
  const disk = { hardState: hardStateOf(2), entries: entriesOf(term) };
  const node = new TestNode(id, THREE, { disk });
  expect(node.answer(timeoutNow(`a>${id}`, 2, 1), 10)).toEqual([]);
  expect(node.raft.leader()).toBe('a');
});

test('a leader that steps down starts its election timer after the given wait', () => {
  const { raft } = new Cluster(THREE).elect('a');
  raft.stepDown(1_020, 500);
  expect(raft.nextDeadlineMs()).toBe(1_820);
});
