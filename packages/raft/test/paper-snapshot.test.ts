import { expect, test } from 'vitest';
import { configurationOf, type LogStart, type Snapshot } from '../src/index.js';
import { Cluster, membersOf } from './cluster.js';
import {
  append,
  heartbeat,
  heartbeatAnswer,
  only,
  preVote,
  rejected,
  timeoutNow,
  vote,
} from './message.js';
import { entriesOf, entryOf, hardStateOf, TestNode } from './node.js';

const THREE = ['a', 'b', 'c'];
const NO_TAIL = { limits: { logTailBytesMax: 1 } };

function snapshotAt(index: number, term: number): Snapshot {
  const configuration = configurationOf(THREE as never[]);
  const point = { index: index as never, term: term as never, clusterTimeMs: 0 };
  return { ...point, configuration, configurationIndex: 0 as never };
}

function startAt(index: number, term: number): LogStart {
  const snapshot = snapshotAt(index, term);
  return { snapshot, base: { index: snapshot.index, term: snapshot.term } };
}

function offer(index: number, term: number, leaderTerm: number) {
  const envelope = { from: 'b' as never, to: 'a' as never, term: leaderTerm as never };
  return { type: 'snapshot-offer', ...envelope, snapshot: snapshotAt(index, term) } as const;
}

/**
 * Creates node a, whose log has entries of these terms. Leader b has committed them up to `commit`.
 */
function follower(terms: readonly number[], commit: number): TestNode {
  const node = new TestNode('a', THREE, { settings: NO_TAIL });
  const last = terms.at(-1) ?? 0;
  node.answer(append('b>a', last, '0/0', entriesOf(...terms), commit), 10);
  return node;
}

test('§5.1: a log that begins after a snapshot is replicated, committed and restored as before', () => {
  const cluster = new Cluster(THREE, { settings: NO_TAIL });
  cluster.elect('a');
  for (let count = 0; count < 5; count += 1) cluster.propose('a');
  for (const id of THREE) cluster.compact(id);
  expect(cluster.node('a').log).toBe('');
  cluster.propose('a');
  expect(cluster.node('c').log).toBe('7/1');
  expect(cluster.node('c').raft.state.appliedIndex).toBe(7);

  cluster.stop('c');
  cluster.propose('a');
  cluster.start('c');
  cluster.advance(200);
  const node = cluster.node('c');
  expect(node.restored?.index).toBe(6);
  expect(node.applied.map(({ index }) => index)).toEqual([7, 8]);
});

test('§5.3, R-022: a follower behind the compacted log gets a snapshot without a new proposal', () => {
  const cluster = new Cluster(THREE, { settings: NO_TAIL });
  cluster.elect('a');
  cluster.stop('c');
  for (let count = 0; count < 9; count += 1) cluster.propose('a');
  cluster.compact('a');
  cluster.start('c');
  cluster.advance(300);
  const node = cluster.node('c');
  expect(node.restored?.index).toBe(10);
  expect(node.raft.state.appliedIndex).toBe(10);
  expect(node.disk.start?.base.index).toBe(10);
  expect(cluster.leaders()).toEqual(['a']);
});

test('R-030, R-032: a node that is fetching a snapshot campaigns with its current log and members', () => {
  const cluster = new Cluster(THREE, { settings: NO_TAIL });
  cluster.elect('a');
  cluster.isolate('c');
  cluster.join('d');
  cluster.cut('c', 'd');
  cluster.change('a', 'a b c d');
  cluster.compact('a');
  cluster.canFetch = false;
  cluster.heal();
  cluster.advance(100);
  const node = cluster.node('c');
  expect(node.fetch?.snapshot.index).toBe(2);

  node.raft.electionTimeout(cluster.nowMs);
  node.pump();
  const asked = only(node.take(), 'pre-vote-request');
  expect(asked.map(({ to, lastIndex }) => [to, lastIndex])).toEqual([
    ['a', 1],
    ['b', 1],
  ]);
  cluster.canFetch = true;
  cluster.advance(300);
  expect(membersOf(node)).toBe('a b c d');
});

test('a follower continues from its fetched snapshot even if the leader has a newer one', () => {
  const cluster = new Cluster(THREE, { settings: NO_TAIL });
  const leader = cluster.elect('a');
  cluster.stop('c');
  cluster.propose('a');
  cluster.compact('a');
  cluster.canFetch = false;
  cluster.start('c');
  cluster.advance(200);
  const follower = cluster.node('c');
  expect(follower.fetch?.snapshot.index).toBe(2);

  cluster.propose('a');
  cluster.compact('a');
  cluster.propose('a');
  expect(leader.raft.state.start?.snapshot.index).toBe(3);
  follower.raft.installSnapshot(follower.fetch?.snapshot as Snapshot, cluster.nowMs);
  follower.fetch = undefined;
  cluster.advance(200);
  expect(follower.restored?.index).toBe(2);
  expect(follower.applied.map(({ index }) => index)).toEqual([3, 4]);

  // No peer is fetching, so the log can be fully compacted.
  cluster.compact('a');
  expect(leader.log).toBe('');
});

test('no log is kept for a peer that began to fetch a snapshot and is silent', () => {
  const cluster = new Cluster(THREE, { settings: NO_TAIL });
  const leader = cluster.elect('a');
  cluster.stop('c');
  cluster.propose('a');
  cluster.compact('a');
  cluster.canFetch = false;
  cluster.start('c');
  cluster.advance(200);
  cluster.stop('c');
  cluster.advance(1000);
  cluster.propose('a');
  cluster.compact('a');
  expect(leader.log).toBe('');
});

test('a pending read survives compaction of its index', () => {
  const cluster = new Cluster(THREE, { settings: NO_TAIL });
  const leader = cluster.elect('a');
  leader.raft.readIndex(cluster.nowMs);
  cluster.lose((message) => message.type === 'heartbeat-response');
  cluster.propose('a');
  cluster.compact('a');
  expect(leader.confirmed).toEqual([]);
  cluster.heal();
  cluster.advance(100);
  expect(leader.confirmed).toEqual([{ readId: 1, index: 1 }]);
});

test('a tail of the log is kept for followers that are a little behind', () => {
  const cluster = new Cluster(THREE, { settings: { limits: { logTailBytesMax: 600 } } });
  cluster.elect('a');
  for (let count = 0; count < 3; count += 1) cluster.propose('a');
  cluster.stop('c');
  for (let count = 0; count < 2; count += 1) cluster.propose('a');
  cluster.compact('a');
  expect(cluster.node('a').log).toBe('4/1 5/1 6/1');
  cluster.start('c');
  cluster.advance(300);
  expect(cluster.node('c').restored).toBeUndefined();
  expect(cluster.node('c').raft.state.appliedIndex).toBe(6);
});

test('an offer is repeated until the peer has installed it, and appends pause meanwhile', () => {
  const cluster = new Cluster(THREE, { settings: NO_TAIL });
  cluster.canFetch = false;
  cluster.elect('a');
  cluster.stop('c');
  for (let count = 0; count < 4; count += 1) cluster.propose('a');
  cluster.compact('a');
  cluster.start('c');
  cluster.delivered.length = 0;
  cluster.advance(1000);
  const toC = cluster.delivered.filter(({ to }) => to === 'c');
  expect(only(toC, 'snapshot-offer').length).toBeGreaterThan(3);
  expect(only(toC, 'append-request').length).toBeLessThan(4);
  cluster.canFetch = true;
  cluster.advance(100);
  expect(cluster.node('c').raft.state.appliedIndex).toBe(5);
});

test('R-028 (a): an offer below the commit index is acknowledged and changes nothing', () => {
  const node = follower([1, 1, 1, 1], 4);
  node.step(offer(2, 1, 1), 20);
  expect(node.fetch).toBeUndefined();
  expect(node.commitIndex).toBe(4);
  expect(only(node.take(), 'append-accepted')[0]?.matchIndex).toBe(4);
});

test('a snapshot that matches the log is not fetched, and its last index is committed', () => {
  const node = follower([1, 1, 1, 1], 2);
  node.step(offer(3, 1, 1), 20);
  expect(node.fetch).toBeUndefined();
  expect(node.commitIndex).toBe(3);
});

test('R-028 (b), R-034: an installed snapshot replaces the log and a conflicting tail', () => {
  const node = follower([1, 1, 2, 2, 2, 2], 2);
  node.step(offer(4, 3, 3), 20);
  expect(node.fetch).toMatchObject({ from: 'b', snapshot: { index: 4, term: 3 } });
  while (node.persist(20));
  node.raft.installSnapshot(snapshotAt(4, 3), 30);
  node.pump();
  expect(node.log).toBe('');
  expect(node.write).toMatchObject({ truncateFrom: 3, start: { base: { index: 4, term: 3 } } });
  expect(node.restored).toBeUndefined();
  while (node.persist(30));
  expect(node.restored?.index).toBe(4);
  expect(node.disk.entries).toEqual([]);
  node.step(append('b>a', 3, '4/3', [entryOf(5, 3)], 5), 40);
  while (node.persist(40));
  expect(node.applied.map(({ index }) => index)).toEqual([5]);
});

test('R-028 (c): a snapshot that contradicts a committed entry stops the node', () => {
  const node = follower([1, 1, 1], 3);
  expect(() => node.step(offer(2, 2, 2), 20)).toThrow('conflicts with a committed entry');
});

test('R-029: a snapshot is not acknowledged until its installation is durable', () => {
  const node = follower([1], 1);
  node.step(offer(9, 2, 2), 20);
  while (node.persist(20));
  node.take();
  node.raft.installSnapshot(snapshotAt(9, 2), 30);
  node.pump();
  expect(node.take()).toEqual([]);
  node.persist(40);
  expect(only(node.take(), 'append-accepted')[0]?.matchIndex).toBe(9);
});

test('R-029: a crash before the installation is durable leaves the old log intact', () => {
  const node = follower([1, 1], 2);
  node.step(offer(9, 2, 2), 20);
  while (node.persist(20));
  node.raft.installSnapshot(snapshotAt(9, 2), 30);
  node.pump();
  node.restart(100);
  expect(node.log).toBe('1/1 2/1');
});

test('R-066: committed entries are not applied until the state machine is restored', () => {
  const start = startAt(5, 2);
  const disk = { start, entries: [entryOf(6, 2)], hardState: hardStateOf(2) };
  const node = new TestNode('a', THREE, { disk });
  const ready = node.raft.ready();
  expect(ready?.restore?.index).toBe(5);
  node.raft.step(heartbeat('b>a', 2, 1, { commit: 6, match: 6 }), 10);
  expect(node.raft.ready()?.committed).toEqual([]);
  node.raft.applied(5 as never);
  expect(node.raft.ready()?.committed.map(({ index }) => index)).toEqual([6]);
});

test('R-082: a second install replaces one that is still being restored', () => {
  const node = follower([1], 1);
  for (const index of [5, 9]) {
    node.raft.step(offer(index, 2, 2), 20);
    node.raft.installSnapshot(snapshotAt(index, 2), 20);
  }
  while (node.persist(20) || node.raft.state.persistence.inFlight !== undefined);
  node.pump();
  while (node.persist(20));
  expect(node.restored?.index).toBe(9);
  expect(node.raft.state.appliedIndex).toBe(9);
});

test('an install has no effect if appends have already brought the log past it', () => {
  const node = follower([1, 1, 1, 1], 1);
  node.raft.installSnapshot(snapshotAt(3, 1), 30);
  expect(node.log).toBe('1/1 2/1 3/1 4/1');
});

test('R-014: an append from before the snapshot is answered with the snapshot’s last index', () => {
  const node = follower([1, 1, 1, 1], 4);
  const snapshot = node.raft.snapshotPoint();
  if (snapshot !== undefined) node.raft.compact(snapshot);
  while (node.persist(20));
  node.step(append('b>a', 1, '1/1', [entryOf(2, 1)]), 20);
  expect(only(node.take(), 'append-accepted')[0]?.matchIndex).toBe(4);
});

test('R-017: an append may directly follow the snapshot’s last index', () => {
  const start = startAt(5, 2);
  const node = new TestNode('a', THREE, { disk: { start, hardState: hardStateOf(2) } });
  node.step(append('b>a', 3, '5/2', [entryOf(6, 3)]), 10);
  expect(node.log).toBe('6/3');
  node.step(append('b>a', 3, '6/2', []), 10);
  while (node.persist(10));
  expect(only(node.take(), 'append-rejected')[0]).toMatchObject({ hintIndex: 5, hintTerm: 2 });
});

test('with an empty log, the snapshot’s last entry decides whether a vote is granted', () => {
  const start = startAt(5, 2);
  const node = new TestNode('a', THREE, { disk: { start, hardState: hardStateOf(2) } });
  node.step(preVote('b>a', 3, '4/2'), 10);
  node.step(vote('b>a', 3, '5/2'), 10);
  while (node.persist(10));
  const [refused] = only(node.take(), 'pre-vote-response');
  expect(refused?.granted).toBe(false);
  expect(node.raft.state.hardState.votedFor).toBe('b');
});

test('a local snapshot that finishes late does not replace an installed one', () => {
  const node = follower([1, 1, 1], 3);
  const own = node.raft.snapshotPoint();
  node.raft.step(offer(9, 2, 2), 20);
  node.raft.installSnapshot(snapshotAt(9, 2), 20);
  while (node.persist(20));
  node.pump();
  while (node.persist(20));
  if (own !== undefined) node.raft.compact(own);
  expect(node.raft.state.start?.snapshot.index).toBe(9);
});

test('a full follower takes no entries until a snapshot has made room, then catches up', () => {
  const limits = { logBytesMax: 1200, logTailBytesMax: 1 };
  const cluster = new Cluster(THREE, { settings: { limits } });
  cluster.elect('a');
  cluster.node('b').raft.limitLog(600);
  for (let count = 0; count < 4; count += 1) cluster.propose('a');
  cluster.advance(200);
  const follower = cluster.node('b').raft;
  expect(follower.state.appliedIndex).toBeLessThan(5);
  cluster.compact('b');
  cluster.advance(200);
  expect(follower.state.appliedIndex).toBe(5);
});

test('a follower with a full log gets at most one append per heartbeat', () => {
  const limits = { logBytesMax: 1_000_000, logTailBytesMax: 1 };
  const cluster = new Cluster(THREE, { settings: { limits } });
  cluster.elect('a');
  cluster.node('b').raft.limitLog(200);
  for (let count = 0; count < 200; count += 1) cluster.propose('a', 100);
  const before = cluster.delivered.length;
  cluster.advance(1_000);
  const appends = cluster.delivered.slice(before).filter((message) => {
    return message.type === 'append-request' && message.to === 'b' && message.entries.length > 0;
  });
  expect(appends.length).toBeLessThanOrEqual(1_000 / 50);
});

test('a follower with a full log repeats a lost acknowledgement', () => {
  const node = follower([1, 1, 1], 3);
  node.raft.limitLog(1);
  // A follower whose log is full does not acknowledge an append that leaves its match index
  // unchanged, because the acknowledgement would only make the leader send more appends.
  node.step(append('b>a', 1, '3/1', [], 3), 20);
  while (node.persist(20));
  expect(node.take()).toEqual([]);
  node.step(heartbeat('b>a', 1, 3), 30);
  while (node.persist(30));
  const accepted = { type: 'append-accepted', matchIndex: 3 };
  expect(node.take()).toContainEqual(expect.objectContaining(accepted));
});

test('without newly applied entries, the snapshot point is the last snapshot, if any', () => {
  expect(follower([1], 0).raft.snapshotPoint()).toBeUndefined();
  const disk = { hardState: hardStateOf(1), start: startAt(5, 1) };
  const node = new TestNode('a', THREE, { disk });
  expect(node.raft.snapshotPoint()).toBeUndefined();
  node.pump();
  expect(node.raft.snapshotPoint()).toEqual(snapshotAt(5, 1));
  node.raft.compact(snapshotAt(5, 1));
  expect(node.raft.ready()).toBeUndefined();
});

test('a restore is requested once, and later entries wait for its end', () => {
  const disk = { hardState: hardStateOf(1), start: startAt(5, 1), entries: [entryOf(6, 1)] };
  const { raft } = new TestNode('a', THREE, { disk });
  expect(raft.ready().restore).toEqual(snapshotAt(5, 1));
  raft.step(heartbeat('b>a', 1, 1, { commit: 6 }), 10);
  expect(raft.ready()).toMatchObject({ restore: undefined, committed: [] });
  raft.applied(5);
  expect(raft.ready().committed).toEqual([entryOf(6, 1)]);
});

test('applying older entries does not cancel a pending restore', () => {
  const node = follower([1, 1], 0);
  node.raft.step(heartbeat('b>a', 1, 1, { commit: 2 }), 10);
  expect(node.raft.ready().committed).toHaveLength(2);
  node.raft.installSnapshot(snapshotAt(5, 1), 10);
  node.raft.applied(2);
  node.pump();
  node.persist(10);
  expect(node.restored).toEqual(snapshotAt(5, 1));
});

test('a download that ends after the leader is lost is installed without an acknowledgement', () => {
  const node = follower([1], 0);
  node.raft.peerDown('b', 10);
  node.raft.installSnapshot(snapshotAt(5, 1), 10);
  node.pump();
  node.persist(10);
  expect([node.restored, node.take()]).toEqual([snapshotAt(5, 1), []]);
});

test('a leader never replaces its log, unless a stall has deposed it', () => {
  const leader = new Cluster(THREE).elect('a');
  leader.raft.installSnapshot(snapshotAt(5, 1), 1_000);
  expect(leader.log).toBe('1/1');
  leader.raft.installSnapshot(snapshotAt(5, 1), 2_000);
  expect([leader.role, leader.commitIndex]).toEqual(['follower', 5]);
});

test('an offer that contradicts the last committed entry stops the node', () => {
  expect(() => follower([1, 1], 2).step(offer(2, 2, 2), 10)).toThrow('conflicts');
});

test('an offer of an earlier term is answered with the current term', () => {
  const node = follower([2], 0);
  expect(node.answer(offer(5, 1, 1), 10)).toEqual([heartbeatAnswer('a>b', 2, 0)]);
  expect(node.fetch).toBeUndefined();
});

test('a conflict after a snapshot replaces only the conflicting entries', () => {
  const entries = [entryOf(6, 1), entryOf(7, 1)];
  const disk = { hardState: hardStateOf(1), start: startAt(5, 1), entries };
  const node = new TestNode('a', THREE, { disk });
  node.answer(append('b>a', 2, '6/1', [entryOf(7, 2)]), 10);
  expect(node.disk.entries).toEqual([entryOf(6, 1), entryOf(7, 2)]);
});

test.each([
  ['4/2', 'snapshot-offer'],
  ['5/1', 'snapshot-offer'],
  ['5/2', 'append-request'],
])('after a snapshot at 5/2, a peer whose log ends at %s gets one %s', (hint, type) => {
  const a = { hardState: hardStateOf(2), start: startAt(5, 2), entries: [entryOf(6, 2)] };
  const cluster = new Cluster(THREE, { disks: { a } });
  cluster.isolate('c');
  const leader = cluster.elect('a');
  expect(leader.answer(rejected('c>a', 3, 6, hint), 1_000)).toMatchObject([{ type }]);
  expect(leader.answer(rejected('c>a', 3, 3, '2/1'), 1_000)).toEqual([]);
});

test.each([
  [299, 3],
  [300, 5],
])(
  'for a fetching peer that was silent for %i ms, the log is compacted to entry %i',
  (silentMs, base) => {
    const cluster = new Cluster(THREE, { settings: NO_TAIL });
    cluster.isolate('c');
    const leader = cluster.elect('a');
    cluster.compact('a');
    for (let count = 0; count < 4; count += 1) cluster.propose('a', 8);
    // At most half of the limit is kept, which is two entries.
    leader.raft.limitLog(800);
    cluster.advance(silentMs);
    cluster.compact('a');
    expect(leader.disk.start.base.index).toBe(base);
  },
);

test("a candidate's compaction does not extend its election", () => {
  const node = follower([1], 1);
  node.answer(timeoutNow('b>a', 1, 1), 10);
  node.raft.compact(node.raft.snapshotPoint());
  node.pump();
  expect(node.persist(100)).toBe(true);
  expect(node.raft.nextDeadlineMs()).toBe(310);
});
