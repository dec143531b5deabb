import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DEFAULT_LIMITS, DEFAULT_OPTIONS, InvalidOption, Raft } from '../src/index.js';
import { Cluster } from './cluster.js';
import { accepted, append, heartbeat, only } from './message.js';
import {
  entryOf,
  hardStateOf,
  NO_HARD_STATE,
  type NodeSettings,
  optionsOf,
  TestNode,
} from './node.js';

const THREE = ['a', 'b', 'c'];

test('above the limit of uncommitted bytes, a leader answers OVERLOADED until it commits', () => {
  const cluster = new Cluster(THREE, { settings: { limits: { uncommittedBytesMax: 1256 } } });
  const leader = cluster.elect('a');
  const propose = (bytes: number): unknown =>
    leader.raft.propose(new Uint8Array(bytes), 'command', 0, cluster.nowMs);
  expect(propose(436)).toMatchObject({ type: 'accepted', index: 2, term: 1 });
  expect(propose(436)).toMatchObject({ type: 'accepted', index: 3 });
  const rejection = { type: 'rejected', code: 'OVERLOADED', limit: 'uncommittedBytesMax' };
  expect(propose(0)).toEqual(rejection);
  cluster.settle();
  expect(propose(0)).toMatchObject({ type: 'accepted', index: 4 });
});

test('above the limit of log bytes, a leader refuses commands but accepts no-ops', () => {
  const cluster = new Cluster(THREE, { settings: { limits: { logBytesMax: 456 } } });
  const leader = cluster.elect('a');
  cluster.propose('a', 72);
  const propose = (kind: 'command' | 'no-op'): unknown =>
    leader.raft.propose(new Uint8Array(0), kind, 0, cluster.nowMs);
  expect(propose('command')).toEqual({
    type: 'rejected',
    code: 'OVERLOADED',
    limit: 'logBytesMax',
  });
  expect(propose('no-op')).toMatchObject({ type: 'accepted', index: 3 });
});

test('urgent proposals may exceed the limits slightly', () => {
  for (const limits of [{ uncommittedBytesMax: 3000 }, { logBytesMax: 3000 }]) {
    const cluster = new Cluster(['a', 'b', 'c'], { settings: { limits } });
    const { raft } = cluster.elect('a');
    const propose = (bytes: number, urgent: boolean): string => {
      const payload = new Uint8Array(bytes);
      return raft.propose(payload, 'command', 0, cluster.nowMs, { urgent }).type;
    };
    // The leader's no-op is committed and takes 192 bytes of the log.
    expect(propose(2500, false)).toBe('accepted');
    expect(propose(300, false)).toBe('rejected');
    expect(propose(40, true)).toBe('accepted');
    expect(propose(900, true)).toBe('rejected');
    expect(propose(1, true)).toBe('accepted');
  }
});

test('only applied entries count towards a snapshot', () => {
  const cluster = new Cluster(THREE, { settings: { limits: { logTailBytesMax: 1 } } });
  const { raft } = cluster.elect('a');
  cluster.propose('a', 36);
  expect([raft.logBytes, raft.appliedLogBytes]).toEqual([420, 420]);
  cluster.isolate('a');
  cluster.propose('a', 36);
  expect([raft.logBytes, raft.appliedLogBytes]).toEqual([648, 420]);
  cluster.compact('a');
  expect([raft.logBytes, raft.appliedLogBytes]).toEqual([228, 0]);
});

test('a new leader’s no-op is accepted even if the log is full', () => {
  const cluster = new Cluster(THREE, { settings: { limits: { logBytesMax: 456 } } });
  cluster.elect('a');
  cluster.propose('a', 72);
  cluster.elect('b');
  expect(cluster.node('b').commitIndex).toBe(3);
});

test('a cluster that restarts with oversized logs still commits', () => {
  const cluster = new Cluster(THREE);
  cluster.elect('a');
  for (let count = 0; count < 8; count += 1) cluster.propose('a', 100);
  for (const id of THREE) cluster.stop(id);
  for (const id of THREE) cluster.start(id);
  for (const id of THREE) cluster.node(id).raft.limitLog(200);
  cluster.elect('b');
  expect(cluster.node('b').commitIndex).toBe(10);
  expect(cluster.node('c').raft.logBytes).toBeGreaterThan(8 * 100);
});

test('a follower refuses proposals and names the leader it knows', () => {
  const cluster = new Cluster(THREE);
  cluster.elect('a');
  const proposed = cluster.node('b').raft.propose(new Uint8Array(1), 'command', 0, cluster.nowMs);
  expect(proposed).toEqual({ type: 'rejected', code: 'NOT_LEADER', leader: 'a' });
});

test('the cluster time of entries never decreases along the log', () => {
  const cluster = new Cluster(THREE);
  const { raft } = cluster.elect('a');
  for (const time of [100, 50, 200]) raft.propose(new Uint8Array(1), 'command', time, 0);
  expect(raft.state.log.entries.map(({ clusterTimeMs }) => clusterTimeMs)).toEqual([
    0, 100, 100, 200,
  ]);
});

test('the defaults match the documentation', () => {
  const page = readFileSync(new URL('../../../docs/internals/raft.md', import.meta.url), 'utf8');
  const section = page.split('## Defaults\n')[1]?.split('\n## ')[0] ?? '';
  const units: Record<string, number> = { KiB: 2 ** 10, MiB: 2 ** 20 };
  const stated = [...section.matchAll(/^\| `(?:limits\.)?(\w+)` +\| (\S+) (\w*)/gm)].map(
    ([, name, value = '', unit = '']) => [
      name,
      unit === '' ? JSON.parse(value) : Number(value) * (units[unit] ?? Number.NaN),
    ],
  );
  const { heartbeatMs, electionTimeoutMs, leaseReads, clockRateBound } = DEFAULT_OPTIONS;
  expect(Object.fromEntries(stated)).toEqual({
    heartbeatMs,
    electionTimeoutMs,
    leaseReads,
    clockRateBound,
    ...DEFAULT_LIMITS,
  });
});

test('an invalid option is rejected by name', () => {
  const cases: [NodeSettings, string][] = [
    [{ heartbeatMs: 0 }, 'heartbeatMs'],
    [{ heartbeatMs: 1.5 }, 'heartbeatMs'],
    [{ electionTimeoutMs: -1 }, 'electionTimeoutMs'],
    [{ electionTimeoutMs: 99 }, 'electionTimeoutMs'],
    [{ electionTimeoutMs: 60_001, leaseReads: true }, 'electionTimeoutMs'],
    [{ clockRateBound: 0.1 }, 'clockRateBound'],
    [{ clockRateBound: -0.1 }, 'clockRateBound'],
    [{ clockRateBound: Number.NaN }, 'clockRateBound'],
    [{ limits: { appendBytesMax: 0 } }, 'limits.appendBytesMax'],
    [{ limits: { logBytesMax: Number.NaN } }, 'limits.logBytesMax'],
  ];
  for (const [settings, option] of cases) {
    let refusal: unknown;
    try {
      new TestNode('a', THREE, { settings });
    } catch (error) {
      refusal = error;
    }
    expect(refusal).toBeInstanceOf(InvalidOption);
    expect(refusal).toMatchObject({ name: 'InvalidOption', code: 'INVALID_OPTION', option });
  }
  expect(() => new TestNode('', THREE)).toThrow('id must not be empty');
});

test('a configuration without voters throws', () => {
  const configuration = { members: [] };
  const loaded = { hardState: NO_HARD_STATE, start: undefined, entries: [], configuration };
  const options = optionsOf('a' as never);
  expect(() => new Raft(options, loaded, 0)).toThrow('no voters');
});

test('a proposal does not copy the log: 50,000 entries take at most a few seconds', () => {
  const cluster = new Cluster(['a'], { settings: { limits: { uncommittedBytesMax: 2 ** 40 } } });
  const { raft } = cluster.elect('a');
  const payload = new Uint8Array(256);
  for (let i = 0; i < 50_000; i += 1) {
    raft.propose(payload, 'command', i, cluster.nowMs);
    if (i % 50 === 0) cluster.settle();
  }
  cluster.settle();
  expect(raft.state.commitIndex).toBe(50_001);
});

test.each([
  { heartbeatMs: 150, electionTimeoutMs: 300 },
  { clockRateBound: 0 },
  { leaseReads: true, limits: { promiseMsMax: 300 } },
])('options at their limit are valid: %j', (settings) => {
  expect(new TestNode('a', THREE, { settings }).role).toBe('follower');
});

test('a follower with a full log acknowledges only what the leader does not know', () => {
  const entries = [entryOf(1, 1, 708), entryOf(2, 1), entryOf(3, 1)];
  const disk = { hardState: hardStateOf(1), entries: entries.slice(0, 2) };
  const node = new TestNode('b', THREE, { disk, settings: { limits: { logBytesMax: 800 } } });
  const acks = (message) => only(node.answer(message, 10), 'append-accepted');
  acks(append('a>b', 1, '1/1'));
  expect(acks(heartbeat('a>b', 1, 1))).toEqual([]);
  // The first entry takes 900 bytes, which is exactly the limit and its headroom.
  expect(acks(heartbeat('a>b', 1, 2, { commit: 1 }))).toEqual([]);
  expect(acks(append('a>b', 1, '1/1', entries.slice(1)))).toEqual([accepted('b>a', 1, 2)]);
  expect(acks(append('a>b', 1, '1/1', entries.slice(1)))).toEqual([]);
  expect(acks(heartbeat('a>b', 1, 3, { commit: 1 }))).toEqual([accepted('b>a', 1, 2)]);
});
