import { expect, test } from 'vitest';
import { Cluster, configuration, membersOf } from './cluster.js';
import { accepted, append, timeoutNow, voteAnswer } from './message.js';
import { TestNode } from './node.js';

/** Leader a has begun to change `from` into `to`, while it cannot reach the nodes in `away`. */
function changing(from: string, to: string, away: string) {
  const cluster = new Cluster(from.split(' '), { settings: { leaseReads: true } });
  for (const { id } of configuration(to).members) if (!cluster.nodes.has(id)) cluster.join(id);
  const leader = cluster.elect('a');
  for (const id of away) cluster.isolate(id);
  cluster.change('a', to);
  return { cluster, leader };
}

test.each([
  ['a b c d e', 'a b c', 'new', 'bc'],
  ['a b c d e', 'a b c', 'old', 'cde'],
  ['a b c', 'a b c d e', 'new', 'cde'],
  ['a b c', 'a b c d e', 'old', 'bc'],
])('§4.3: a change from %s to %s waits for a majority of the %s voters', (from, to, _, away) => {
  const { cluster, leader } = changing(from, to, away);
  expect(leader.commitIndex).toBe(1);
  expect(leader.raft.state.membership.voters).toEqual([...'abcde']);
  cluster.heal();
  cluster.advance(100);
  expect([membersOf(leader), leader.commitIndex]).toEqual([to, 3]);
});

test('promoting two learners is a joint change, and a third one stays a learner', () => {
  const { cluster, leader } = changing('a', 'a b? c? d?', '');
  leader.raft.changeConfiguration(configuration('a b c d?'), cluster.nowMs);
  expect(membersOf(leader)).toBe('a +b +c d?');
  cluster.settle();
  expect(membersOf(leader)).toBe('a b c d?');
});

test.each(['b', 'a b c'])('a single voter that changes to %s has no lease by itself', (to) => {
  const { cluster, leader } = changing('a', to, 'bc');
  expect(leader.raft.leaseReadIndex(cluster.nowMs)).toBeUndefined();
});

test('a new leader leaves a committed joint configuration only after a commit in its term', () => {
  const { leader } = changing('a b c d e', 'a b c', 'bcde');
  const node = new TestNode('b', leader.voters);
  node.answer(append('a>b', 1, '0/0', leader.disk.entries, 2), 0);
  node.answer(timeoutNow('a>b', 1, 2), 0);
  for (const id of 'cd') node.answer(voteAnswer(`${id}>b`, 2, true), 0);
  expect([node.role, membersOf(node)]).toEqual(['leader', 'a b c -d -e']);
  for (const id of 'cd') node.answer(accepted(`${id}>b`, 2, 3), 0);
  expect(membersOf(node)).toBe('a b c');
});
