import { expect, test } from 'vitest';
import { checkInvariants, configurationOf, type Entry, Raft } from '../src/index.js';
import { Cluster } from './cluster.js';
import { accepted, append, heartbeat, only, rejected, vote, voteAnswer } from './message.js';
import { entriesOf, entryOf, optionsOf, TestNode } from './node.js';

const ENTRIES = Array.from({ length: 40 }, (_, at) => {
  const payload = new Uint8Array(8).fill(at);
  return { index: at + 1, term: 1, kind: 'command', clusterTimeMs: 10 * at, payload } as Entry;
});
const FROM_LEADER = { type: 'append-request', from: 'n2', to: 'n1', prevTerm: 1 };

/** A node that starts with `ENTRIES` on disk. One append holds one entry, and a replay four. */
function start(): Raft {
  const unloaded = {
    terms: ENTRIES.map(({ term }) => term),
    clusterTimesMs: ENTRIES.map(({ clusterTimeMs }) => clusterTimeMs),
    payloadBytes: ENTRIES.map(({ payload }) => payload.length),
    selected: [],
  };
  // Raft must not change what it is given.
  for (const array of Object.values(unloaded)) Object.freeze(array);
  const hardState = { term: 1, votedFor: undefined, promiseMs: 0 };
  const configuration = configurationOf(['n1', 'n2', 'n3']);
  const loaded = { hardState, start: undefined, unloaded, entries: [], configuration };
  return new Raft(optionsOf('n1', { limits: { appendBytesMax: 200 } }), loaded, 0);
}

/** Serves all reads and returns the committed entries, without applying them. */
function drain(raft: Raft): Entry[] {
  const committed: Entry[] = [];
  for (let turn = 0; turn < 100; turn += 1) {
    const ready = raft.ready();
    for (const load of ready?.loads ?? [])
      raft.loaded(load, ENTRIES.slice(load.after, load.through));
    committed.push(...(ready?.committed ?? []));
    checkInvariants(raft.state);
  }
  return committed;
}

test('a replay reads little ahead of the applied entries, and stops at the commit index', () => {
  const raft = start();
  expect(raft.lastClusterTimeMs).toBe(390);
  raft.step({ ...FROM_LEADER, term: 1, prevIndex: 40, entries: [], commitIndex: 22 }, 0);
  expect(drain(raft)).toEqual(ENTRIES.slice(0, 12));
  raft.applied(12);
  expect(raft.snapshotPoint()).toMatchObject({ index: 12, term: 1, clusterTimeMs: 110 });
  expect(drain(raft)).toEqual(ENTRIES.slice(12, 22));
});

test('entries that were replaced during their read are not applied', () => {
  const raft = start();
  raft.step({ ...FROM_LEADER, term: 1, prevIndex: 1, entries: [], commitIndex: 1 }, 0);
  const [stale] = raft.ready().loads;
  const replaced = { ...ENTRIES[1], term: 2 };
  raft.step({ ...FROM_LEADER, term: 2, prevIndex: 1, entries: [replaced], commitIndex: 2 }, 0);
  const { write, loads } = raft.ready();
  raft.persisted(write.lastTerm, write.lastIndex, 0);
  raft.loaded(stale, ENTRIES.slice(0, 4));
  // The truncation may also have cut the read short.
  raft.loaded(stale, ENTRIES.slice(0, 1));
  expect(drain(raft)).toEqual([]);
  raft.loaded(loads[0], ENTRIES.slice(0, 1));
  expect(drain(raft)).toEqual([ENTRIES[0], replaced]);
  raft.applied(2);
  raft.unload(0);
  expect(raft.state.log).toMatchObject({ unloadedTerms: [1, 2], entries: [] });
});

test.each([
  [0, 3],
  [1, 4],
  [1, 5],
])('a read that returns the wrong entries (%i, %i] stops the node', (after, through) => {
  const raft = start();
  raft.step(append('n2>n1', 1, '40/1', [], 40), 0);
  const [load] = raft.ready().loads;
  expect(() => raft.loaded(load, ENTRIES.slice(after, through))).toThrow('requested range');
});

test('a read stays valid across an append, and is ignored after a snapshot has replaced the log', () => {
  const raft = start();
  raft.step(append('n2>n1', 1, '40/1', [], 6), 0);
  const [first] = raft.ready().loads;
  raft.step(append('n2>n1', 1, '40/1', [entryOf(41, 1)]), 0);
  raft.loaded(first, ENTRIES.slice(0, 4));
  expect(raft.ready().committed).toEqual(ENTRIES.slice(0, 4));
  raft.applied(4);
  const [second] = raft.ready().loads;
  raft.installSnapshot({ ...raft.snapshotPoint(), index: 50 }, 0);
  raft.loaded(second, []);
  expect(drain(raft)).toEqual([]);
});

test('a node reads nothing from disk while nothing is committed', () => {
  expect(start().ready()).toBeUndefined();
});

test('unloaded entries keep their terms and times across a compaction', () => {
  const node = new TestNode('b', [...'abc'], { settings: { limits: { logTailBytesMax: 1 } } });
  const entries = entriesOf(1, 2, 3, 4, 5).map((it) => ({ ...it, clusterTimeMs: 10 * it.index }));
  node.answer(append('a>b', 5, '0/0', entries, 1), 0);
  const snapshot = node.raft.snapshotPoint();
  node.raft.unload(0);
  node.answer(heartbeat('a>b', 5, 1, { commit: 3 }), 0);
  node.raft.unload(0);
  node.raft.compact(snapshot);
  expect(node.log).toBe('4/4 5/5');
  expect(node.raft.snapshotPoint()).toMatchObject({ index: 3, term: 3, clusterTimeMs: 30 });
  node.answer(heartbeat('a>b', 5, 2, { commit: 5 }), 0);
  node.raft.unload(0);
  expect(node.answer(vote('a>b', 6, '9/4'), 0)).toEqual([voteAnswer('b>a', 6, false)]);
});

/**
 * Leader a has applied `count` entries, of which d and e have none. An append holds one entry
 * of 200 bytes, and a window six.
 */
function leaderAhead(count: number) {
  const limits = { appendBytesMax: 200, inflightBytesMax: 1_200, logTailBytesMax: 1 };
  const cluster = new Cluster([...'abcde'], { settings: { limits } });
  for (const id of 'de') cluster.isolate(id);
  const leader = cluster.elect('a');
  for (let index = 2; index <= count; index += 1) cluster.propose('a', 8);
  /** Delivers the answer, and returns the indexes in each append that follows. */
  const sentAfter = (answer) =>
    only(leader.answer(answer, 1_000), 'append-request')
      .map(({ entries }) => entries.map(({ index }) => index).join())
      .join(' ');
  return { cluster, leader, sentAfter };
}

test('a leader keeps unsent entries in memory, up to the given size', () => {
  const { leader, sentAfter } = leaderAhead(9);
  expect(sentAfter(accepted('e>a', 1, 1))).toBe('2 3 4 5 6 7');
  const keptWith = (bytes) => {
    leader.raft.unload(bytes);
    return leader.log;
  };
  expect(keptWith(2_000)).toMatch(/^1\/1 /);
  expect([keptWith(400), keptWith(399)]).toEqual(['8/1 9/1', '']);
});

test('a leader keeps nothing in memory for a peer that needs a snapshot', () => {
  const { cluster, leader } = leaderAhead(2);
  cluster.compact('a');
  cluster.propose('a');
  leader.raft.unload(2_000);
  expect(leader.log).toBe('');
});

test('a leader reads half of the free window at a time, and continues from memory', () => {
  const { cluster, leader, sentAfter } = leaderAhead(11);
  leader.raft.unload(0);
  cluster.propose('a', 8);
  expect(sentAfter(accepted('d>a', 1, 1))).toBe('2 3 4 5 6 7');
  expect(leader.loads.splice(0)).toEqual(['2-4', '5-5', '6-6', '7-7']);
  expect(sentAfter(accepted('d>a', 1, 7))).toBe('8 9 10 11 12');
  expect(leader.loads.splice(0)).toEqual(['8-10', '11-11']);
  // Sent entries do not stay in memory.
  sentAfter(accepted('e>a', 1, 7));
  expect(leader.loads).toEqual(['8-10', '11-11']);
});

test('a probe reads only one append from disk', () => {
  const { leader, sentAfter } = leaderAhead(9);
  sentAfter(accepted('d>a', 1, 1));
  leader.raft.unload(0);
  expect(sentAfter(rejected('d>a', 1, 3, '1/1'))).toBe('2');
  expect(leader.loads).toEqual(['2-2']);
});

test('reads for two peers may be in progress at once', () => {
  const { leader, sentAfter } = leaderAhead(4);
  leader.raft.unload(0);
  leader.raft.step(accepted('d>a', 1, 1), 1_000);
  expect(sentAfter(accepted('e>a', 1, 2))).toBe('2 3 4 3 4');
  expect(leader.loads).toEqual(['2-4', '3-4']);
});
