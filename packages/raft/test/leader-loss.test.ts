import { expect, test } from 'vitest';
import { Cluster } from './cluster.js';
import { heartbeat, only, preVote } from './message.js';
import { type NodeSettings, TestNode } from './node.js';

function led(ids: string, settings?: NodeSettings) {
  const cluster = new Cluster([...ids], settings);
  const { term } = cluster.elect('a');
  cluster.advance(50);
  const report = (to: string, peer = 'a') => {
    for (const id of to) cluster.node(id).raft.peerDown(cluster.node(peer).id, cluster.nowMs);
  };
  const successors = () => cluster.leaders().filter((id) => id !== 'a');
  return { cluster, term, report, successors };
}

test.each(['abc', 'abcde'])('%s: a leader that is reported down is replaced in one term', (ids) => {
  const { cluster, term, report, successors } = led(ids);
  cluster.stop('a');
  report(ids.slice(1));
  cluster.advance(20);
  expect(successors()).toEqual(['b']);
  expect(cluster.node('b').term).toBe(term + 1);
});

test.each(['bc', 'cb'])('the longer log wins soon if reports come in the order %s', (order) => {
  for (const [ahead, behind] of [
    ['b', 'c'],
    ['c', 'b'],
  ] as const) {
    const { cluster, report, successors } = led('abc');
    cluster.cut('a', behind);
    cluster.propose('a');
    cluster.stop('a');
    for (const id of order) {
      report(id);
      cluster.advance(40);
    }
    expect(successors()).toEqual([ahead]);
  }
});

test('concurrent pre-votes do not split the vote', () => {
  const { cluster, report, successors } = led('abc');
  cluster.stop('a');
  report('bc');
  for (const id of 'cb') cluster.node(id).raft.electionTimeout(cluster.nowMs);
  for (const id of 'cb') cluster.node(id).pump();
  cluster.settle();
  expect(successors()).toEqual(['b']);
});

test('wrong reports to a minority, and reports about a follower, cause no election', () => {
  const { cluster, term, report } = led('abcde');
  report('bc');
  report('abcd', 'e');
  cluster.advance(2_000);
  for (const node of cluster.nodes.values()) {
    expect([node.term, node.raft.leader()]).toEqual([term, 'a']);
  }
});

test('a report never shortens a lease promise', () => {
  const { cluster, report, successors } = led('abc', { leaseReads: true });
  const untilMs = cluster.node('b').raft.state.promise?.untilMs ?? 0;
  cluster.isolate('a');
  report('bc');
  cluster.advance(untilMs - cluster.nowMs - 20);
  expect(successors()).toEqual([]);
  cluster.advance(40);
  expect(successors()).toEqual(['b']);
  expect(cluster.node('a').raft.leaseReadIndex(cluster.nowMs)).toBeUndefined();
});

test('with a voter that gets no report, the normal timeout applies', () => {
  const { cluster, report, successors } = led('abc');
  cluster.stop('a');
  report('b');
  cluster.advance(200);
  expect(successors()).toEqual([]);
  cluster.advance(500);
  expect(successors()).toHaveLength(1);
});

/** A follower among five voters, whose leader b is reported down at 100 ms. */
function withoutLeader(id: string, promiseMs = 0): TestNode {
  const node = new TestNode(id, [...'abcde']);
  node.answer(heartbeat(`b>${id}`, 1, 1, { promiseMs }), 0);
  node.raft.peerDown('b', 100);
  return node;
}

test('the remaining voters start 10 ms apart, in the order of their ids, once their promise ends', () => {
  const starts = (promiseMs) =>
    [...'acde'].map((id) => withoutLeader(id, promiseMs).raft.nextDeadlineMs());
  expect(starts(0)).toEqual([100, 110, 120, 130]);
  expect(starts(200)).toEqual([200, 210, 220, 230]);
});

test('for one election timeout, a pre-vote is repeated as soon as each voter has had its turn', () => {
  const { raft } = withoutLeader('a');
  raft.tick(360);
  expect(raft.nextDeadlineMs()).toBe(400);
  raft.tick(400);
  expect(raft.nextDeadlineMs()).toBe(700);
});

test('a node refuses an equal rival only during its own early pre-vote', () => {
  const node = withoutLeader('a');
  const grants = (nowMs) =>
    only(node.answer(preVote('c>a', 2, '0/0'), nowMs), 'pre-vote-response')[0].granted;
  expect(grants(100)).toBe(true);
  node.raft.tick(100);
  expect([grants(399), grants(400)]).toEqual([false, true]);
});
