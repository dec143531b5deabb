import { type ClientCommand, commandCodec, type LeaseId, utf8ByteString } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, describe, expect, test } from 'vitest';
import { DEFAULT_SERVER_LIMITS } from '../src/index.js';
import { SnapshotMaker } from '../src/snapshots/snapshot-maker.js';
import { stamp, type TestClient } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

/** The approximate log size of one put. */
const VALUE_BYTES = 1_000;
const MIN = 20_000;
const MAX = 70_000;

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;
let client: TestClient;
let sequence: number;

beforeEach(() => {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3, {
    limits: { ...DEFAULT_SERVER_LIMITS, snapshotLogBytesMin: MIN, snapshotLogBytesMax: MAX },
    raftLimits: { logTailBytesMax: 1 },
  });
  leader = cluster.start();
  client = cluster.client(leader);
  sequence = 0;
});

function send(command: ClientCommand): number {
  sequence += 1;
  const logged = { stamp: stamp(sequence), command };
  const [id] = client.send({ type: 'command', payload: commandCodec.encode(logged), logged });
  return id ?? 0;
}

function put(): number {
  const value = new Uint8Array(VALUE_BYTES);
  return send({ type: 'put', key: utf8ByteString('a'), value, lease: undefined, guards: [] });
}

/** Writes sequentially, so that the log grows only a little per tick. */
function write(count: number): void {
  for (let at = 0; at < count; at += 1) {
    put();
    time.advance(10);
  }
}

function snapshotIndexes(): readonly number[] {
  return [...cluster.nodes.values()].map(({ server }) => server.status().snapshotIndex ?? 0);
}

describe('a snapshot', () => {
  test('is taken by each node once its log is large enough, and the log is then compacted', () => {
    write(15);
    expect(snapshotIndexes()).toEqual([0, 0, 0]);
    write(10);
    time.advance(200);
    for (const { server, disk, machine } of cluster.nodes.values()) {
      const { snapshotIndex, logBytes, appliedIndex } = server.status();
      expect(snapshotIndex).toBeGreaterThan(15);
      expect(logBytes).toBeLessThan(MIN / 2);
      expect(disk.start?.snapshot.index).toBe(snapshotIndex);
      expect(disk.entries.length).toBe(appliedIndex - (snapshotIndex ?? 0));
      expect(machine.frozen).toBe(0);
    }
  });

  test.each([
    [0, true],
    [MIN, false],
  ])('of a state of %i bytes is taken early: %s', (stateBytes, isEarly) => {
    const limits = { ...DEFAULT_SERVER_LIMITS, earlySnapshotLogBytes: MIN };
    cluster = new TestCluster(time, 1, { limits });
    leader = cluster.start();
    client = cluster.client(leader);
    Object.defineProperty(leader.machine, 'sizeBytes', {
      get: () => stateBytes,
      set: () => undefined,
    });
    write(40);
    time.advance(200);
    expect(snapshotIndexes()[0] !== 0).toBe(isEarly);
  });

  test.each([
    { load: 'an idle node', phases: [[5_000, 10_000]], atSeconds: [] },
    { load: 'a busy node', phases: [[5e6, 40]], atSeconds: [] },
    { load: 'a light load', phases: [[40_000, 2_000]], atSeconds: [750, 1_500] },
    {
      load: 'a pause after a burst',
      phases: [
        [5e6, 7],
        [0, 9],
      ],
      atSeconds: [8],
    },
    {
      load: 'a pause after a short burst',
      phases: [
        [5e6, 5],
        [0, 9],
      ],
      atSeconds: [],
    },
  ])('of 240 MB is taken early at $atSeconds s by $load', ({ phases, atSeconds }) => {
    const taken = [];
    let second = 0;
    const snapshotPoint = () => {
      taken.push(second);
      replica.appliedLogBytes = 0;
    };
    const replica = { appliedLogBytes: 0, limitLog() {}, snapshotPoint };
    const limits = { ...DEFAULT_SERVER_LIMITS, earlySnapshotLogBytes: 8e6 };
    const maker = new SnapshotMaker({ machine: { sizeBytes: 240e6 } }, limits, replica, undefined);
    maker.observe(0);
    for (const [bytesPerSecond, seconds] of phases) {
      for (let left = seconds; left > 0; left -= 1) {
        replica.appliedLogBytes += bytesPerSecond;
        maker.observe(1_000 * (second += 1));
      }
    }
    expect(taken).toEqual(atSeconds);
  });

  test('waits until the log is as large as the state or reaches the upper bound', () => {
    for (const { machine } of cluster.nodes.values()) machine.size = 46_000;
    write(35);
    expect(snapshotIndexes()).toEqual([0, 0, 0]);
    write(10);
    time.advance(200);
    expect(Math.min(...snapshotIndexes())).toBeGreaterThan(35);
    const before = Math.max(...snapshotIndexes());
    for (const { machine } of cluster.nodes.values()) machine.size = 1_000_000;
    write(50);
    expect(Math.max(...snapshotIndexes())).toBe(before);
    write(15);
    time.advance(200);
    expect(Math.min(...snapshotIndexes())).toBeGreaterThan(before);
  });

  test.each([
    { partMs: 0, grownBytes: 1e9, parts: 16, pauseMs: 0 },
    { partMs: 4, grownBytes: 1e9, parts: 3, pauseMs: 0 },
    { partMs: 4, grownBytes: 1e6, parts: 1, pauseMs: 12 },
  ])(
    'with parts of $partMs ms and $grownBytes new log bytes, writes $parts and pauses $pauseMs ms',
    ({ partMs, grownBytes, parts, pauseMs }) => {
      let nowMs = 0;
      const replica = { appliedLogBytes: 1e9, limitLog() {}, snapshotPoint: () => ({ index: 1 }) };
      const next = () => {
        nowMs += partMs;
        replica.appliedLogBytes = 1e9 + grownBytes;
        return new Uint8Array(64 * 1024);
      };
      const seen = {};
      const writeAll = (written, done) => {
        seen.parts = written.length;
        done(undefined);
      };
      const ports = {
        machine: { sizeBytes: 1e8, snapshot: () => ({ index: 1, next }) },
        storage: { snapshots: { create: () => ({ writeAll }) } },
        clock: { monotonicMs: () => nowMs },
        timers: { defer: () => (seen.pauseMs = 0), after: (ms) => (seen.pauseMs = ms) },
      };
      new SnapshotMaker(ports, DEFAULT_SERVER_LIMITS, replica, undefined).observe(0);
      expect(seen).toEqual({ parts, pauseMs });
    },
  );

  test('replaces the older ones on disk', () => {
    write(80);
    time.advance(200);
    expect(leader.disk.snapshots.finished).toHaveLength(1);
  });

  test('that cannot be written is retried later', () => {
    leader.disk.snapshots.failing = true;
    write(25);
    time.advance(1_000);
    expect(leader.server.status().snapshotIndex).toBe(0);
    expect(leader.machine.frozen).toBe(0);
    const request = put();
    time.advance(10);
    expect(client.replyTo(request)?.type).toBe('command');
    leader.disk.snapshots.failing = false;
    time.advance(11_000);
    expect(leader.server.status().snapshotIndex).toBeGreaterThan(25);
    expect(leader.faults).toEqual([]);
  });

  test('is not triggered by uncommitted entries', () => {
    write(25);
    time.advance(200);
    const before = leader.server.status().snapshotIndex;
    for (const node of cluster.others(leader)) node.disk.frozen = true;
    let created = 0;
    const create = leader.disk.snapshots.create.bind(leader.disk.snapshots);
    leader.disk.snapshots.create = (snapshot) => {
      created += 1;
      return create(snapshot);
    };
    for (let at = 0; at < 30; at += 1) put();
    time.advance(1_000);
    expect(leader.server.status().logBytes).toBeGreaterThan(MIN);
    expect([created, leader.server.status().snapshotIndex]).toEqual([0, before]);
  });
});

describe('a log at its size limit', () => {
  const lease = 'l' as LeaseId;

  test('makes a leader that cannot write snapshots transfer leadership', () => {
    leader.disk.snapshots.failing = true;
    write(45);
    time.until('another one leads', () => leader.server.status().role !== 'leader', 15_000);
    expect(leader.faults).toEqual([]);
  });

  /** Sends the command and returns its error code, or undefined if there was no error. */
  function refusalOf(command: ClientCommand): string | undefined {
    const request = send(command);
    time.advance(10);
    return client.errorTo(request)?.code;
  }

  test('accepts only renewals and releases, and recovers automatically', () => {
    leader.disk.snapshots.failing = true;
    const value = new Uint8Array(VALUE_BYTES);
    const writing: ClientCommand = {
      type: 'put',
      key: utf8ByteString('a'),
      value,
      lease: undefined,
      guards: [],
    };
    time.until('the log is full', () => refusalOf(writing) === 'OVERLOADED');
    expect(leader.server.status().logBytes).toBeGreaterThan(2 * MIN - 2 * VALUE_BYTES);
    expect(refusalOf({ type: 'lease-renew', renewals: [{ lease, attempt: 1 }] })).toBeUndefined();
    expect(refusalOf({ type: 'lease-revoke', lease })).toBeUndefined();
    const campaign = { election: 'e', lease, campaignId: 'c' as never };
    expect(refusalOf({ type: 'withdraw', ...campaign })).toBeUndefined();
    expect(refusalOf(writing)).toBe('OVERLOADED');
    expect(leader.server.health().problems[0]?.message).toContain('the log is full');
    leader.disk.snapshots.failing = false;
    time.until('it takes writes again', () => refusalOf(writing) === undefined, 15_000);
    expect(leader.server.status().logBytes).toBeLessThan(MIN);
  });

  test('is reported by a follower until it has written a snapshot', () => {
    const [follower] = cluster.others(leader);
    const isReported = () =>
      follower.server.health().problems.some(({ cause }) => cause === 'log_full');
    follower.disk.snapshots.failing = true;
    write(50);
    time.until('it reports the full log', isReported);
    follower.disk.snapshots.failing = false;
    time.until('the report ends', () => !isReported(), 30_000);
  });
});

describe('after a restart', () => {
  test('of all nodes, a log above the current limit does not block progress', () => {
    for (const { machine } of cluster.nodes.values()) machine.size = MAX;
    write(50);
    expect(leader.server.status().logBytes).toBeGreaterThan(2.5 * MIN);
    const ids = [...cluster.nodes.keys()];
    for (const id of ids) cluster.kill(id);
    for (const id of ids) cluster.restart(id);
    // The election must succeed although each node has already set a log size limit that its
    // existing log exceeds.
    leader = cluster.awaitLeader();
    time.until('all is applied again', () => leader.machine.revision === 50);
  });

  test('the state comes from the snapshot, and then from the rest of the log (R-075, R-077, R-078, R-080)', () => {
    write(30);
    time.advance(200);
    const before = leader.server.status();
    const restarted = cluster.restart(leader.id);
    time.until('it has caught up', () => restarted.machine.revision === 30);
    const [first] = restarted.machine.applied;
    expect(first?.index).toBe((before.snapshotIndex ?? 0) + 1);
    expect(restarted.server.status().appliedIndex).toBeGreaterThanOrEqual(before.appliedIndex);
    expect(restarted.disk.snapshots.openFiles.size).toBe(0);
  });

  test('a missing or damaged snapshot stops the node with an error code (R-068)', () => {
    write(30);
    time.advance(200);
    const { snapshots } = leader.disk;
    const [file] = snapshots.finished;
    file?.parts.splice(0, 1, new Uint8Array([1, 2, 3]));
    const damaged = cluster.restart(leader.id);
    time.advance(100);
    expect(damaged.faults).toMatchObject([{ code: 'SNAPSHOT_UNUSABLE' }]);
    snapshots.finished = [];
    const gone = cluster.restart(leader.id);
    time.advance(100);
    expect(gone.faults).toMatchObject([{ code: 'SNAPSHOT_UNUSABLE' }]);
  });
});
