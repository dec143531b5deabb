import { expect, test } from 'vitest';
import { checkInvariants, configurationOf, type Entry, Raft } from '../src/index.js';
import { optionsOf } from './node.js';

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
  expect(drain(raft)).toEqual([]);
  raft.loaded(loads[0], ENTRIES.slice(0, 1));
  expect(drain(raft)).toEqual([ENTRIES[0], replaced]);
  raft.applied(2);
  raft.unload(0);
  expect(raft.state.log).toMatchObject({ unloadedTerms: [1, 2], entries: [] });
});
