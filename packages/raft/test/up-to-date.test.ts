import { expect, test } from 'vitest';
import { DEFAULT_OPTIONS } from '../src/index.js';
import { Cluster } from './cluster.js';
import { append, heartbeat } from './message.js';
import { entriesOf, entryOf, TestNode } from './node.js';

function isUpToDate(cluster: Cluster, id: string): boolean {
  return cluster.node(id).raft.isUpToDate(cluster.nowMs);
}

test('a leader is up to date once its own no-op is applied', () => {
  const cluster = new Cluster(['a', 'b', 'c']);
  expect(isUpToDate(cluster, 'a')).toBe(false);
  cluster.elect('a');
  expect(isUpToDate(cluster, 'a')).toBe(true);
});

test('after a full restart, no node is up to date until it applies an entry of the new term', () => {
  const cluster = new Cluster(['a', 'b', 'c']);
  cluster.elect('a');
  cluster.propose('a');
  for (const id of ['a', 'b', 'c']) cluster.node(id).restart(cluster.nowMs);
  for (const id of ['a', 'b', 'c']) expect(isUpToDate(cluster, id)).toBe(false);
  cluster.elect('b');
  cluster.advance(100);
  for (const id of ['a', 'b', 'c']) expect(isUpToDate(cluster, id)).toBe(true);
});

test('a follower that returns within the term must first apply the entries it missed', () => {
  const node = new TestNode('b', ['a', 'b', 'c'], { disk: { entries: [...entriesOf(1, 1)] } });
  node.step(heartbeat('a>b', 1, 1, { commit: 4, match: 2 }), 0);
  expect(node.raft.isUpToDate(0)).toBe(false);
  node.step(append('a>b', 1, '2/1', [], 4), 1);
  node.persist(1);
  expect(node.raft.state.appliedIndex).toBe(2);
  expect(node.raft.isUpToDate(400)).toBe(false);
  const missed = entriesOf(1, 1, 1, 1).slice(2);
  node.step(append('a>b', 1, '2/1', missed, 4), 2);
  node.persist(2);
  expect(node.raft.isUpToDate(2)).toBe(true);
});

test('entries in flight do not make a follower stale', () => {
  const cluster = new Cluster(['a', 'b', 'c']);
  cluster.elect('a');
  cluster.advance(100);
  expect(isUpToDate(cluster, 'b')).toBe(true);
  cluster.hangDisk('b');
  for (let at = 0; at < 10; at += 1) cluster.propose('a');
  expect(cluster.node('b').raft.state.appliedIndex).toBeLessThan(cluster.node('a').commitIndex);
  expect(isUpToDate(cluster, 'b')).toBe(true);
});

test('a follower whose acks are lost is stale two election timeouts after appends stop', () => {
  const cluster = new Cluster(['a', 'b', 'c']);
  cluster.elect('a');
  cluster.advance(100);
  cluster.lose(({ from }) => from === 'b');
  cluster.advance(1_000);
  // The acknowledgements of `b` are lost, but it still applies new entries, because the leader
  // pipelines them without waiting.
  for (let at = 0; at < 10; at += 1) cluster.propose('a');
  cluster.advance(1_000);
  expect(isUpToDate(cluster, 'b')).toBe(true);
  expect(cluster.node('b').raft.state.appliedIndex).toBe(cluster.node('a').commitIndex);
  for (let at = 0; at < DEFAULT_OPTIONS.limits.inflightMessagesMax; at += 1) cluster.propose('a');
  cluster.advance(1_000);
  expect(cluster.node('b').raft.leader()).toBe('a');
  expect(isUpToDate(cluster, 'b')).toBe(false);
  cluster.heal();
  cluster.advance(200);
  expect(isUpToDate(cluster, 'b')).toBe(true);
});

test('a follower of an idle leader is up to date with the first heartbeat that it has applied', () => {
  const node = new TestNode('b', ['a', 'b', 'c'], { disk: { entries: [...entriesOf(1, 1)] } });
  expect(node.raft.isUpToDate(0)).toBe(false);
  node.step(heartbeat('a>b', 1, 1, { commit: 2 }), 0);
  node.persist(0);
  expect(node.raft.isUpToDate(0)).toBe(true);
});

test('a stalled follower is stale until it hears from its leader again', () => {
  const cluster = new Cluster(['a', 'b', 'c']);
  cluster.elect('a');
  cluster.advance(100);
  const { raft } = cluster.node('b');
  expect(raft.isUpToDate(cluster.nowMs + 599)).toBe(true);
  expect(raft.isUpToDate(cluster.nowMs + 1_000)).toBe(false);
});

/** A follower that has applied everything that its leader had committed at 0 ms. */
function caughtUp(): TestNode {
  const node = new TestNode('b', ['a', 'b', 'c']);
  node.answer(append('a>b', 1, '0/0', entriesOf(1), 1), 0);
  return node;
}

test('one append keeps a follower up to date for two election timeouts', () => {
  const { raft } = caughtUp();
  expect([raft.isUpToDate(599), raft.isUpToDate(600)]).toEqual([true, false]);
});

test('in a new term, a follower is stale until it has applied an entry of that term', () => {
  const node = caughtUp();
  node.answer(heartbeat('c>b', 2, 1, { commit: 1 }), 10);
  expect(node.raft.isUpToDate(10)).toBe(false);
});

test.each([
  [599, true],
  [600, false],
])('a follower that stays %i ms behind is up to date: %s', (lagMs, expected) => {
  const node = caughtUp();
  const nowMs = 100 + lagMs;
  node.answer(heartbeat('a>b', 1, 1, { commit: 2, match: 1 }), 100);
  node.answer(heartbeat('a>b', 1, 2, { commit: 2, match: 1 }), nowMs);
  expect(node.raft.isUpToDate(nowMs)).toBe(expected);
  node.answer(append('a>b', 1, '1/1', [entryOf(2, 1)], 2), nowMs);
  node.answer(heartbeat('a>b', 1, 3, { commit: 3, match: 2 }), nowMs);
  expect(node.raft.isUpToDate(nowMs)).toBe(expected);
});
