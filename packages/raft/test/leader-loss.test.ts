import { expect, test } from 'vitest';
import { Cluster } from './cluster.js';
import type { NodeSettings } from './node.js';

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

test('with a voter of an older release, which gets no report, the normal timeout applies', () => {
  const { cluster, report, successors } = led('abc');
  cluster.stop('a');
  report('b');
  cluster.advance(200);
  expect(successors()).toEqual([]);
  cluster.advance(500);
  expect(successors()).toHaveLength(1);
});
