import { crc32 } from 'node:zlib';
import type { Changes } from '@raftd/protocol';
import { Scheduler, VirtualProcess } from '@raftd/testing/internal';
import { beforeEach, describe, expect, test } from 'vitest';
import { NodeHistory } from '../src/history/node-history.js';
import { DEFAULT_SERVER_LIMITS } from '../src/index.js';
import { SnapshotMaker } from '../src/snapshots/snapshot-maker.js';
import { Watches } from '../src/watches/watches.js';

const LIMITS = { ...DEFAULT_SERVER_LIMITS, windowEventsMax: 3, historyEventsMax: 80 };

let time: Scheduler;
beforeEach(() => {
  time = new Scheduler(0);
});

/** Revision r writes key r % 5, so the previous record is that of revision r - 5. */
function record(revision: number, bytes = 4) {
  const value = new Uint8Array(bytes).fill(revision);
  const fields = { createRevision: 1, modRevision: revision, version: 1, lease: undefined };
  return { key: `k${revision % 5}`, value, ...fields };
}

function changesAt(revision: number): Changes {
  const previous = revision > 5 ? record(revision - 5) : undefined;
  return { revision, events: [{ type: 'put', record: record(revision), previous }] } as Changes;
}

function span(from: number, through: number): Changes[] {
  return Array.from({ length: through - from + 1 }, (_, at) => changesAt(from + at));
}

/** One run of a node. `files` is its disk, by the first revision of each block. */
class Node {
  readonly files: Map<number, { block; bytes; isSynced?: boolean }>;
  readonly process = new VirtualProcess(time);
  readonly history: NodeHistory;
  readonly watches: Watches;
  readonly warnings: string[] = [];
  peer: Node | undefined;
  isFull = false;
  altersParts = false;
  readError: Error | undefined;

  constructor(files = new Map(), limits = {}) {
    this.files = files;
    const later = (action: () => void) => void this.process.after(1, action);
    const history = {
      found: [...files.values()].map(({ block }) => block).reverse(),
      write: (block, bytes, done) =>
        later(() => {
          if (!this.isFull) files.set(block.after + 1, { block, bytes });
          done(this.isFull ? new Error('ENOSPC') : undefined);
        }),
      read: (block, done) =>
        later(() => {
          if (this.readError !== undefined) done(this.readError);
          else done(undefined, files.get(block.after + 1)?.bytes);
        }),
      sync: (done) =>
        later(() => {
          for (const file of files.values()) file.isSynced = true;
          done(undefined);
        }),
      remove: (block) => files.delete(block.after + 1),
    };
    const log = { warn: ({ event }) => this.warnings.push(event) };
    const peers = { fetchSnapshot: (options) => this.#fetch(options) };
    const ports = { storage: { history }, timers: this.process, log, peers, checksum: crc32 };
    const all = { ...LIMITS, ...limits };
    this.history = new NodeHistory(all, ports, {
      wake: () => undefined,
      peers: () => (this.peer === undefined ? [] : [{ id: 'n2', address: '' }]),
    });
    this.watches = new Watches(all, { monotonicMs: () => 0 }, this.history.changes);
  }

  #fetch({ position, onPart, onEnd }) {
    const stream = {
      send: (part, bytes, next) =>
        onPart(part, this.altersParts && part === 0 ? Buffer.from('0') : bytes, next),
      end: (parts, checksum) => onEnd({ type: 'complete', parts, checksum }),
      fail: (error) => onEnd({ type: 'failed', error }),
    };
    return { cancel: time.after(1, () => this.peer?.history.serve({ position }, stream)) };
  }

  apply(from: number, through: number): this {
    for (const changes of span(from, through)) this.watches.publish(changes);
    time.advance(50);
    return this;
  }

  /** Loses power, and starts again from a snapshot at `revision`. */
  restart(revision: number, limits = {}): Node {
    this.process.kill();
    const node = new Node(this.files, limits);
    node.watches.restartAfter(revision);
    return node;
  }

  snapshot(): this {
    this.history.flush(() => undefined);
    time.advance(50);
    return this;
  }

  /** The changes that a watch gets, followed by the lowest revision if it ends as compacted. */
  watch(fromRevision: number): unknown[] {
    const seen: unknown[] = [];
    const owner = {
      watches: new Map(),
      bufferedBytes: () => 0,
      sendEvents: (_id, all) =>
        seen.push(...all.map(({ revision, events }) => ({ revision, events }))),
      sendWatchEnded: (_id, error) => seen.push(error.details.revision),
    };
    const target = { type: 'range', start: '', end: undefined };
    const view = { only: undefined, previous: true };
    const result = this.watches.subscribe(owner, { watchId: 1, target, view, fromRevision });
    if ('code' in result) return [result.details.revision];
    for (let turn = 0; turn < 50; turn += 1) {
      this.watches.flush();
      time.advance(1);
    }
    for (const watch of owner.watches.values()) this.watches.unsubscribe(watch);
    return seen;
  }

  copyFrom(peer: Node): this {
    this.peer = peer;
    this.history.observe();
    time.advance(5_000);
    return this;
  }
}

describe('stored history', () => {
  test('keeps the bound, and less than two blocks more', () => {
    const node = new Node().apply(1, 205);
    expect(node.watch(121)).toEqual(span(121, 205));
    expect(node.watch(120)).toEqual([121]);
    expect(node.files.size).toBe(8);
  });

  test.for(['reads', 'stops reading', 'closes'])(
    'on a busy node, watches in many blocks all catch up while another %s',
    (other) => {
      const node = new Node();
      // Each step uses up its turn, so several blocks are read before a watch has its next one.
      let nowMs = 0;
      const watches = new Watches(
        LIMITS,
        { monotonicMs: () => (nowMs += 5) },
        node.history.changes,
      );
      for (const changes of span(1, 85)) watches.publish(changes);
      time.advance(50);
      const [first, ...rest] = [1, 11, 21, 31, 41, 51, 61, 71].map((fromRevision) => {
        const owner = {
          watches: new Map(),
          bufferedBytes: () => 0,
          sendEvents: (_id, all) => (owner.last = all.at(-1).revision),
        };
        const target = { type: 'range', start: '', end: undefined };
        watches.subscribe(owner, { watchId: 1, target, fromRevision });
        return owner;
      });
      watches.flush();
      if (other === 'stops reading') first.bufferedBytes = () => LIMITS.watchBufferedBytesMax;
      if (other === 'closes') watches.unsubscribe(first.watches.get(1));
      for (let turn = 0; turn < 2_000; turn += 1) {
        time.advance(1);
        watches.flush();
      }
      expect(rest.map(({ last }) => last)).toEqual(rest.map(() => 85));
    },
  );

  test.for([0, 1, 2])('serves many watches that share their reading of it (%i)', (spread) => {
    const node = new Node().apply(1, 89);
    const seen = Array.from({ length: 40 }, () => []);
    const sendEvents = (id, all) => seen[id].push(...all.map(({ revision }) => revision));
    const owner = { watches: new Map(), bufferedBytes: () => 0, sendEvents };
    const fromOf = (id) => 45 + ((id * spread * 7) % 30);
    for (const watchId of seen.keys()) {
      const target = { type: 'range', start: `k${watchId % 5}`, end: `k${watchId % 5}\0` };
      node.watches.subscribe(owner, { watchId, target, fromRevision: fromOf(watchId) });
    }
    for (let turn = 0; turn < 500; turn += 1) {
      node.watches.flush();
      time.advance(1);
    }
    const revisionsOf = (id) => span(fromOf(id), 89).map(({ revision }) => revision);
    expect(seen).toEqual(seen.map((_, id) => revisionsOf(id).filter((it) => it % 5 === id % 5)));
  });

  test('serves the same changes after a restart, but none before they are applied again', () => {
    const node = new Node().apply(1, 25).snapshot().apply(26, 58).restart(25);
    expect(node.watch(1)).toEqual(span(1, 25));
    expect(node.apply(26, 31).watch(1)).toEqual(span(1, 31));
    expect(node.apply(32, 70).watch(1)).toEqual(span(1, 70));
  });

  test('encodes a large revision over several loop iterations, and serves it meanwhile', () => {
    const copied = new Set<number>();
    const events = Array.from({ length: 20 }, (_, at) => {
      const previous = { ...record(at, 1 << 20), valueBytes: 1 << 20 };
      const get = (target, field) => (field === 'value' && copied.add(at), target[field]);
      const counted = new Proxy(previous, { get });
      return { type: 'delete', key: previous.key, reason: 'user', previous: counted };
    });
    const node = new Node();
    node.watches.publish({ revision: 1, events });
    expect(copied.size).toBe(0);
    let isDurable = false;
    node.history.flush(() => (isDurable = node.files.has(1)));
    const valuesOf = (seen) =>
      seen.flatMap((one) => one.events.map(({ previous }) => previous.value.at(-1)));
    expect(valuesOf(node.watch(1))).toEqual([...events.keys()]);
    expect(isDurable).toBe(true);
    expect(valuesOf(node.restart(1).watch(1))).toEqual([...events.keys()]);
  });

  test('fills a gap that a crash left after the snapshot from the log', () => {
    const before = new Node().apply(1, 25).snapshot().apply(26, 58);
    before.files.delete(36);
    expect(before.restart(25).apply(26, 58).watch(1)).toEqual(span(1, 58));
  });

  test('begins after a gap before the snapshot', () => {
    const before = new Node().apply(1, 45).snapshot();
    before.files.delete(11);
    const node = before.restart(45);
    expect([node.watch(1), node.watch(21)]).toEqual([[21], span(21, 45)]);
    expect(node.files.has(1)).toBe(false);
  });

  test('ends a watch at a damaged block, and copies that block from a peer', () => {
    const node = new Node().apply(1, 45);
    node.files.get(11).bytes = node.files.get(11).bytes.subarray(0, 50);
    expect(node.watch(5)).toEqual([...span(5, 10), 21]);
    expect(node.warnings).toEqual(['history_shortened']);
    expect(node.copyFrom(new Node().apply(1, 45)).watch(1)).toEqual(span(1, 45));
  });

  test('keeps its blocks while the process has no file descriptor left', () => {
    const node = new Node().apply(1, 45);
    node.readError = new Error('reading the history: EMFILE: too many open files');
    expect(node.watch(5)).toEqual([]);
    node.readError = undefined;
    time.advance(250);
    expect([node.watch(1), node.warnings]).toEqual([span(1, 45), []]);
  });

  test('is copied from a peer after a snapshot install, up to the bound', () => {
    const node = new Node().apply(1, 25);
    node.watches.restartAfter(143);
    expect(node.watch(20)).toEqual([144]);
    const peer = new Node(new Map(), { historyEventsMax: 160 }).apply(1, 150);
    node.altersParts = true;
    expect(node.apply(144, 150).copyFrom(peer).watch(143)).toEqual([144]);
    const again = node.snapshot().restart(150).copyFrom(peer);
    expect([again.watch(61), again.watch(60)]).toEqual([span(61, 150), [61]]);
  });

  test('follows a bound that was lowered or raised', () => {
    const lowered = new Node().apply(1, 60).restart(60, { historyEventsMax: 20 });
    expect([lowered.watch(40), lowered.files.size]).toEqual([[41], 2]);
    expect(lowered.restart(60).copyFrom(new Node().apply(1, 60)).watch(1)).toEqual(span(1, 60));
  });

  test('stays in memory while the disk is full, and delays no snapshot', () => {
    const node = new Node();
    node.isFull = true;
    let isFlushed = false;
    node.apply(1, 45).history.flush(() => (isFlushed = true));
    expect([node.watch(1), isFlushed]).toEqual([span(1, 45), true]);
    expect(node.warnings).toEqual(['history_write_failed']);
    node.isFull = false;
    time.advance(10_000);
    expect(node.restart(45).watch(1)).toEqual(span(1, 45));
  });

  test('drops its oldest blocks if too many wait for a full disk', () => {
    const node = new Node(new Map(), { windowBytesMax: 1_000 });
    node.isFull = true;
    const [lowest] = node.apply(1, 75).watch(1) as [number];
    expect(lowest).toBeGreaterThan(1);
    expect(node.watch(lowest)).toEqual(span(lowest, 75));
  });

  test('keeps a large revision whole, and restarts after one that is too large', () => {
    const events = Array.from({ length: 9 }, () => ({ type: 'put', record: record(2, 400_000) }));
    const publish = (node: Node) => {
      node.apply(1, 1).watches.publish({ revision: 2, events } as Changes);
      return node.apply(3, 20);
    };
    const large = (publish(new Node()).watch(1) as Changes[]).filter((one) => one.revision === 2);
    expect(large.flatMap((one) => one.events).map((event) => event.record.value.length)).toEqual(
      Array(9).fill(400_000),
    );
    expect(publish(new Node(new Map(), { windowBytesMax: 300_000 })).watch(1)).toEqual([3]);
  });

  test('is durable before the log is compacted', () => {
    const node = new Node().apply(1, 25);
    let synced: unknown;
    const state = { index: 1, next: () => undefined, release: () => undefined };
    const replica = {
      appliedLogBytes: 1e9,
      limitLog: () => undefined,
      snapshotPoint: () => ({ index: 1 }),
      compact: () => (synced = [...node.files.values()].map(({ isSynced }) => isSynced)),
    };
    const ports = {
      machine: { sizeBytes: 0, snapshot: () => state },
      storage: { snapshots: { create: () => ({ finish: (done) => done(undefined) }) } },
      clock: { monotonicMs: () => 0 },
      log: { info: () => undefined },
    };
    new SnapshotMaker(ports, LIMITS, replica, node.history).observe(0);
    time.advance(50);
    expect(synced).toEqual([true, true, true]);
  });
});

describe('a read of a revision on disk', () => {
  /** For each range, the revision at which each of its keys had last been written. */
  function read(node: Node, ranges, meanwhile = () => undefined, queued = () => undefined) {
    const success = ranges.map((range) => ({ type: 'range', ...range }));
    const query = { type: 'etcd-read', txn: { type: 'txn', success, failure: [] } };
    let result: unknown;
    const undo = (history, { start, end, revision }) => {
      const changes = history.changesAfter(revision);
      if (changes === undefined) return 'compacted';
      const past = {};
      for (const { previous } of [...changes].flatMap(({ events }) => events)) {
        if (previous.key >= start && previous.key < end)
          past[previous.key] ??= previous.modRevision;
      }
      return past;
    };
    expect(node.history.pastReads.needs(query)).toBe(true);
    queued();
    node.history.pastReads.add({
      query,
      isWanted: () => true,
      answer: (history, done) => {
        result = history ? ranges.map((one) => undo(history, one)) : 'large';
        time.after(0, done);
      },
    });
    meanwhile();
    time.advance(50);
    return result;
  }

  test('rolls back each range, also while more changes arrive', () => {
    const node = new Node().apply(1, 45);
    const ranges = [
      { start: 'k0', end: 'k2', revision: 7 },
      { start: 'k1', end: 'k4', revision: 22 },
      { start: 'k4', end: 'k5', revision: 44 },
    ];
    const expected = [{ k0: 5, k1: 6 }, { k1: 21, k2: 22, k3: 18 }, { k4: 44 }];
    expect(read(node, ranges, () => void node.apply(46, 66))).toEqual(expected);
    expect(read(node, [{ start: 'k1', end: 'k2', revision: 7 }])).toEqual([{ k1: 6 }]);
    expect(read(node, [{ start: 'k1', end: 'k3', revision: 7 }])).toEqual([{ k1: 6, k2: 7 }]);
  });

  test('fails if a block is damaged or the old records are too large', () => {
    const ranges = [{ start: 'k0', end: 'k5', revision: 7 }];
    const node = new Node().apply(1, 45);
    node.files.delete(21);
    expect(read(node, ranges)).toEqual(['compacted']);
    const small = new Node().apply(1, 45).snapshot().restart(45, { windowBytesMax: 500 });
    expect(read(small, ranges)).toBe('large');
  });

  test.each([[[]], [[{ start: 'k0', end: 'k1', revision: 40 }]]])(
    'does not use the scan of another range once its revision has left the history (with %j)',
    (others) => {
      const node = new Node().apply(1, 89);
      const from = (start: string, end: string) => [{ start, end, revision: 7 }, ...others];
      expect(read(node, from('k0', 'k1'))[0]).toEqual({ k0: 5 });
      // The second read waits behind another, while the history moves on.
      const waits = () => void node.apply(90, 90);
      expect(read(node, from('k1', 'k2'), undefined, waits)[0]).toBe('compacted');
    },
  );

  test('of a narrow range does not fail because a wide one was large', () => {
    const node = new Node().apply(1, 45).snapshot().restart(45, { windowBytesMax: 500 });
    node.apply(46, 53);
    read(node, [{ start: 'k0', end: 'k5', revision: 45 }]);
    expect(read(node, [{ start: 'k1', end: 'k2', revision: 45 }])).toEqual([{ k1: 41 }]);
  });
});
