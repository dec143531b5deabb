import { utf8ByteString } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, describe, expect, test } from 'vitest';
import { DEFAULT_SERVER_LIMITS } from '../src/index.js';
import { stamp, type TestClient } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

const EVERYTHING = { type: 'range', start: utf8ByteString(''), end: undefined } as const;

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;
let away: TestNode;
let sequence: number;

/** Isolates a follower until the others have compacted the entries that it needs. */
beforeEach(() => {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3, {
    limits: { ...DEFAULT_SERVER_LIMITS, snapshotLogBytesMin: 5_000, snapshotLogBytesMax: 5_000 },
    raftLimits: { logTailBytesMax: 1 },
  });
  leader = cluster.start();
  sequence = 0;
  write(leader, 5);
  [away] = cluster.others(leader) as [TestNode];
  cluster.isolate(away.id);
  write(leader, 60);
  time.advance(500);
});

/** Writes `count` distinct keys. Each becomes one snapshot part. */
function write(to: TestNode, count: number): void {
  const client = cluster.client(to);
  for (let at = 0; at < count; at += 1) {
    sequence += 1;
    // Retry, because the log may reach its limit while a snapshot is written.
    time.until('it is taken', () => {
      const request = client.put(`k${sequence}`, { ...stamp(sequence), mark: sequence });
      time.advance(5);
      return client.replyTo(request)?.type === 'command';
    });
  }
}

function hasAll(node: TestNode): boolean {
  return node.machine.revision === sequence;
}

/** Heals the network and waits until `parts` more snapshot parts have arrived. */
function fetchSome(parts: number): void {
  cluster.heal();
  const before = cluster.snapshotParts.length;
  time.until('some parts are here', () => cluster.snapshotParts.length >= before + parts);
}

describe('a follower that needs compacted entries', () => {
  test('is brought up to date by the snapshot, without a new proposal', () => {
    const { commitIndex } = leader.server.status();
    cluster.heal();
    time.until('it has caught up', () => hasAll(away));
    expect(leader.server.status().commitIndex).toBe(commitIndex);
    const snapshotIndex = leader.disk.start?.snapshot.index ?? 0;
    const applied = away.machine.applied.map(({ index }) => index);
    expect(applied.filter((index) => index > 10 && index <= snapshotIndex)).toEqual([]);
    expect(away.disk.start?.snapshot.index).toBe(snapshotIndex);
    expect(leader.disk.snapshots.openFiles.size).toBe(0);
    const client = cluster.client(away);
    expect(client.welcome?.clusterTimeMs).toBeDefined();
  });

  test('resumes the download after a broken connection', () => {
    fetchSome(20);
    cluster.isolate(away.id);
    time.advance(100);
    const before = away.disk.snapshots.received?.parts.length ?? 0;
    expect(before).toBeGreaterThanOrEqual(15);
    const sent = cluster.snapshotParts.length;
    cluster.heal();
    time.until('it has caught up', () => hasAll(away));
    expect(cluster.snapshotParts[sent]?.part).toBe(before);
  });

  test('resumes the download after a restart', () => {
    fetchSome(20);
    const restarted = cluster.restart(away.id);
    const before = away.disk.snapshots.received?.parts.length ?? 0;
    const sent = cluster.snapshotParts.length;
    time.until('it has caught up', () => hasAll(restarted));
    expect(cluster.snapshotParts[sent]?.part).toBe(before);
  });

  test('finishes its download even if the leader has a newer snapshot', () => {
    away.disk.delayMs = 20;
    const before = leader.disk.start?.snapshot.index;
    fetchSome(5);
    write(leader, 40);
    time.until('there is a newer one', () => leader.disk.start?.snapshot.index !== before, 1_000);
    expect(hasAll(away)).toBe(false);
    time.until('it has caught up', () => hasAll(away), 20_000);
    expect(leader.disk.snapshots.openFiles.size).toBe(0);
  });

  test('starts over if the partly downloaded snapshot is gone', () => {
    fetchSome(20);
    cluster.isolate(away.id);
    const before = leader.disk.start?.snapshot.index;
    write(leader, 40);
    time.advance(500);
    expect(leader.disk.start?.snapshot.index).not.toBe(before);
    const sent = cluster.snapshotParts.length;
    cluster.heal();
    time.until('it has caught up', () => hasAll(away));
    expect(cluster.snapshotParts[sent]?.part).toBe(0);
  });

  test("gets a new snapshot if the leader's file is damaged", () => {
    const [file] = leader.disk.snapshots.finished;
    if (file !== undefined) file.isDamaged = true;
    cluster.heal();
    time.until('it has caught up', () => hasAll(away));
    expect(leader.disk.snapshots.finished).not.toContain(file);
    expect(leader.faults).toEqual([]);
  });

  test('fetches from the next leader if the sender fails', () => {
    fetchSome(20);
    cluster.isolate(leader.id);
    const next = cluster.awaitLeader(leader.id);
    time.until('it has caught up', () => hasAll(away));
    expect(cluster.snapshotParts.at(-1)?.from).toBe(next.id);
  });

  test('aborts its own snapshot in progress', () => {
    cluster.heal();
    time.until('it has caught up', () => hasAll(away));
    const { snapshots } = away.disk;
    const create = snapshots.create.bind(snapshots);
    snapshots.create = (snapshot) => {
      const writer = create(snapshot);
      writer.writeAll = () => undefined;
      return writer;
    };
    write(leader, 40);
    time.until('it makes one', () => away.machine.frozen === 1);
    cluster.isolate(away.id);
    write(leader, 40);
    time.advance(500);
    cluster.heal();
    time.until('it has caught up', () => hasAll(away));
    expect(away.machine.frozen).toBe(0);
  });

  test('backs off if its own disk is full', () => {
    away.disk.snapshots.failing = true;
    cluster.heal();
    time.advance(2_000);
    expect(cluster.snapshotParts.length).toBeLessThan(10);
    expect(away.faults).toEqual([]);
    away.disk.snapshots.failing = false;
    time.until('it has caught up', () => hasAll(away), 12_000);
  });
});

describe('while its state is restored', () => {
  /** Completes the download, then makes the restore slow. */
  function restoring(): void {
    cluster.heal();
    time.until('all parts are here', () => away.disk.snapshots.finished.length > 0);
    away.disk.delayMs = 20;
    time.advance(100);
    expect(hasAll(away)).toBe(false);
  }

  test('a node answers no stale reads and reports no cluster time', () => {
    restoring();
    const client = cluster.client(away);
    const get = client.get('k1', 'stale');
    const backup = client.send({ type: 'backup', id: undefined, part: 0 })[0] ?? 0;
    time.settle();
    expect(client.errorTo(get)?.code).toBe('UNAVAILABLE');
    expect(client.errorTo(backup)?.code).toBe('UNAVAILABLE');
    expect(client.welcome?.clusterTimeMs).toBeUndefined();
    time.until('it has caught up', () => hasAll(away));
    const again = client.get('k1', 'stale');
    time.settle();
    expect(client.replyTo(again)?.type).toBe('query');
  });

  test('watches that miss events end and can be resumed, so no gap is hidden (K-037)', () => {
    const before = missSome();
    const client = cluster.client(away);
    watch(client, 1, before + 1);
    watch(client, 2, before + MISSED + 1);
    cluster.heal();
    time.until('it has caught up', () => hasAll(away));
    expect(client.watchEnd(1)?.code).toBe('WATCH_INTERRUPTED');
    // The node copies the history that the snapshot skipped.
    time.advance(100);
    watch(client, 3, before + 1);
    time.advance(100);
    expect(client.revisions(3)).toEqual(Array.from({ length: MISSED }, (_, at) => before + 1 + at));
    write(leader, 2);
    time.advance(100);
    expect(client.watchEnd(2)).toBeUndefined();
    expect(client.revisions(2)).toEqual([sequence - 1, sequence]);
  });

  test('a new watch is refused, because the permissions may be outdated', () => {
    const before = missSome();
    const client = cluster.client(away);
    const beginRestore = away.machine.beginRestore.bind(away.machine);
    let request = 0;
    away.machine.beginRestore = () => {
      const restore = beginRestore();
      const finish = (): void => {
        request = watch(client, 1, before + 1);
        restore.finish();
      };
      return { add: (part) => restore.add(part), finish };
    };
    cluster.heal();
    time.until('it has caught up', () => hasAll(away));
    expect(client.errorTo(request)?.code).toBe('WATCH_INTERRUPTED');
  });

  const MISSED = 25;

  /**
   * Makes the node fall far enough behind to need a snapshot. This takes little time, so the node's
   * watches are still open when it restores that snapshot.
   */
  function missSome(): number {
    cluster.heal();
    time.until('it has caught up', () => hasAll(away));
    time.advance(100);
    const before = sequence;
    cluster.isolate(away.id);
    const writer = cluster.client(leader);
    for (let at = 1; at <= MISSED; at += 1) writer.put('a', stamp(before + at));
    sequence += MISSED;
    const { disk } = leader;
    time.until('the log begins later', () => (disk.start?.snapshot.index ?? 0) > sequence);
    return before;
  }

  function watch(client: TestClient, watchId: number, fromRevision: number): number {
    const from = fromRevision as never;
    const [request] = client.send({
      type: 'watch',
      watchId,
      target: EVERYTHING,
      fromRevision: from,
    });
    return request ?? 0;
  }
});

describe('a peer that asks for a snapshot', () => {
  /** Requests the leader's latest snapshot and returns the calls made on the stream. */
  function request(fromPart: number, options: { index?: number; isGone?: boolean } = {}): string[] {
    const snapshot = leader.disk.start?.snapshot;
    if (snapshot === undefined) throw new Error('no snapshot');
    const position = { term: snapshot.term, index: (options.index ?? snapshot.index) as never };
    const told: string[] = [];
    const asked = { type: 'snapshot-request', position, fromPart } as const;
    leader.server.peerHandlers.onSnapshotRequest(away.id, asked, {
      send: (part, _bytes, next) => {
        told.push(`part ${part}`);
        next();
      },
      end: (parts) => told.push(`end ${parts}`),
      fail: (error) => told.push(error.code),
      onClosed: (callback) => {
        if (options.isGone === true) callback();
      },
    });
    time.advance(1_000);
    return told;
  }

  test('gets the missing parts', () => {
    const all = request(0);
    expect(all.at(-1)).toBe(`end ${all.length - 1}`);
    expect(request(all.length - 2)).toEqual(all.slice(-2));
  });

  test('gets an error if the snapshot or part does not exist', () => {
    expect(request(0, { index: 3 })).toEqual(['SNAPSHOT_GONE']);
    expect(request(1_000)).toEqual(['SNAPSHOT_GONE']);
  });

  test('and disconnects before the file is open gets nothing, and the file is closed', () => {
    expect(request(0, { isGone: true })).toEqual([]);
    expect(leader.disk.snapshots.openFiles.size).toBe(0);
  });
});

describe('a stopping node', () => {
  function stop(node: TestNode): void {
    let stopped = false;
    node.server.stop(() => {
      stopped = true;
    });
    time.advance(1_000);
    expect(stopped).toBe(true);
    const { machine, disk } = node;
    expect([machine.frozen, disk.snapshots.openFiles.size]).toEqual([0, 0]);
  }

  test('cancels its download, and the sender closes the file', () => {
    fetchSome(10);
    const sent = cluster.snapshotParts.length;
    stop(away);
    expect(cluster.snapshotParts.length).toBeLessThan(sent + 5);
    expect(leader.disk.snapshots.openFiles.size).toBe(0);
  });

  test('closes the snapshot that it is restoring', () => {
    cluster.heal();
    time.until('it reads', () => away.disk.snapshots.openFiles.size > 0);
    stop(away);
    expect(hasAll(away)).toBe(false);
  });

  test('releases the snapshot that it is writing', () => {
    write(leader, 40);
    const [, maker] = cluster.others(leader) as [TestNode, TestNode];
    const { snapshots } = maker.disk;
    const create = snapshots.create.bind(snapshots);
    snapshots.create = (snapshot) => Object.assign(create(snapshot), { writeAll: () => undefined });
    while (maker.machine.frozen === 0) write(leader, 1);
    stop(maker);
  });
});

test('R-065 (b): a proposal of a deposed leader that catches up by snapshot is answered once', () => {
  cluster.heal();
  time.until('it has caught up', () => hasAll(away));
  const client = cluster.client(leader);
  cluster.isolate(leader.id);
  const request = client.put('lost', stamp(sequence + 1));
  time.advance(5);
  const next = cluster.awaitLeader(leader.id);
  write(next, 60);
  time.advance(500);
  cluster.heal();
  time.until('it has caught up', () => hasAll(leader));
  expect(leader.disk.start?.snapshot.term).toBe(next.server.status().term);
  expect(client.errorTo(request)?.code).toBe('OUTCOME_UNKNOWN');
});
