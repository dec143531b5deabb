import { utf8ByteString } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, describe, expect, test } from 'vitest';
import { stamp } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';
import { SESSION_TTL_MS } from './test-machine.js';

const EVERYTHING = { type: 'range', start: utf8ByteString(''), end: undefined } as const;
const WRITES = 5_000;

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;

/** Writes a long log, lets more than a session TTL pass, then restarts all nodes. */
beforeEach(() => {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3);
  leader = cluster.start();
  const client = cluster.client(leader);
  for (let sequence = 1; sequence <= WRITES; sequence += 1) client.put('a', stamp(sequence));
  time.advance(500);
  for (const node of cluster.nodes.values()) node.machine.wantsTime = true;
  time.advance(SESSION_TTL_MS + 60_000);
});

function restartAll(): void {
  const nodes = [...cluster.nodes.values()];
  for (const node of nodes) node.server.stop(() => undefined);
  time.advance(20);
  for (const node of nodes) cluster.startNode(node.id, {}, node.disk);
  cluster.introduceAll();
}

describe('after a restart of all nodes', () => {
  test('the first write of a session opened with the welcome time succeeds at any node', () => {
    const before = leader.machine.clusterTimeMs;
    expect(before).toBeGreaterThan(SESSION_TTL_MS);
    restartAll();
    const untold = new Set<string>();
    const told = new Map<string, number>();
    time.until('every node names a cluster time', () => {
      for (const node of cluster.nodes.values()) {
        const { welcome } = cluster.client(node);
        if (welcome === undefined) continue;
        if (welcome.clusterTimeMs === undefined) untold.add(node.id);
        else if (!told.has(node.id)) told.set(node.id, welcome.clusterTimeMs);
      }
      return told.size === 3;
    });
    expect(untold.size).toBe(3);
    const writer = cluster.client(cluster.awaitLeader());
    for (const [id, openedAtMs] of told) {
      expect(openedAtMs).toBeGreaterThan(before - 1_000);
      const request = writer.put('b', stamp(1, `first met ${id}`, openedAtMs));
      time.advance(50);
      expect(writer.replyTo(request)).toMatchObject({ type: 'command', result: { type: 'put' } });
    }
  });

  test('a watch from now starts only after the node has caught up', () => {
    restartAll();
    const refused: string[] = [];
    let revision: number | undefined;
    time.until('a watch stands', () => {
      const client = cluster.client(cluster.node('n1'));
      const watch = { type: 'watch', watchId: 1, target: EVERYTHING } as const;
      const [request] = client.send({ ...watch, fromRevision: undefined });
      time.settle();
      const reply = client.replyTo(request ?? 0);
      if (reply?.type === 'watching') revision = reply.revision;
      if (reply?.type === 'error') refused.push(reply.error.code);
      return revision !== undefined;
    });
    expect(new Set(refused)).toEqual(new Set(['WATCH_INTERRUPTED']));
    expect(revision).toBe(WRITES + 1);
  });

  test('a watch from a revision is refused until the node knows the current permissions', () => {
    restartAll();
    const client = cluster.client(cluster.node('n1'));
    const fromRevision = WRITES as never;
    const watch = { type: 'watch', watchId: 1, target: EVERYTHING, fromRevision } as const;
    const [early] = client.send(watch);
    time.advance(3_000);
    expect(client.errorTo(early)?.code).toBe('WATCH_INTERRUPTED');
    client.send(watch);
    time.advance(100);
    expect(client.revisions(1)).toEqual([WRITES]);
  });
});

test('a partitioned node does not report an outdated cluster time', () => {
  const [away] = cluster.others(leader) as [TestNode];
  const { term } = leader.server.status();
  cluster.isolate(away.id);
  time.advance(SESSION_TTL_MS + 60_000);
  expect(cluster.client(away).welcome?.clusterTimeMs).toBeUndefined();
  cluster.heal();
  let openedAtMs: number | undefined;
  time.until('it names one', () => {
    openedAtMs = cluster.client(away).welcome?.clusterTimeMs;
    return openedAtMs !== undefined;
  });
  expect(leader.server.status().term).toBe(term);
  expect(openedAtMs).toBeGreaterThan(leader.machine.clusterTimeMs - 1_000);
});
