import type { NodeId } from '@raftd/raft';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, describe, expect, test } from 'vitest';
import { putRequest, stamp, type TestClient } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;
let others: readonly [TestNode, TestNode];
let client: TestClient;

beforeEach(() => {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3);
  leader = cluster.start();
  others = cluster.others(leader) as [TestNode, TestNode];
  time.advance(100);
  client = cluster.client(leader);
});

function transfer(to: string | undefined): number {
  return client.send({ type: 'transfer', to: to as NodeId | undefined })[0] ?? 0;
}

/**
 * Freezes or unfreezes the followers' disks. With a frozen disk, a follower still responds but
 * never catches up.
 */
function freezeFollowers(frozen: boolean): void {
  for (const { disk } of others) disk.frozen = frozen;
}

describe('a leadership transfer', () => {
  test('makes the target the leader well within an election timeout', () => {
    const [, target] = others;
    const request = transfer(target.id);
    time.advance(20);
    expect(client.replyTo(request)).toEqual({ type: 'transferred', term: 2, leader: target.id });
    expect(target.server.status().role).toBe('leader');
  });

  test('chooses the most up-to-date voter by default', () => {
    const [slow, best] = others;
    slow.disk.frozen = true;
    client.put('a', stamp(1));
    time.advance(20);
    const request = transfer(undefined);
    time.advance(100);
    expect(client.replyTo(request)).toMatchObject({ type: 'transferred', leader: best.id });
  });

  test('rejects an invalid target and a concurrent transfer', () => {
    for (const id of ['n9', leader.id]) {
      const request = transfer(id);
      time.settle();
      expect(client.errorTo(request)?.code).toBe('TRANSFER_FAILED');
    }
    freezeFollowers(true);
    client.put('a', stamp(1));
    transfer(undefined);
    const second = transfer(undefined);
    time.settle();
    expect(client.errorTo(second)?.code).toBe('TRANSFER_FAILED');
  });

  test('redirects queued requests to the new leader', () => {
    const request = transfer(undefined);
    const write = client.put('a', stamp(1));
    const read = client.get('a');
    time.settle();
    expect([client.replyTo(write), client.replyTo(read)]).toEqual([undefined, undefined]);
    time.advance(50);
    const id = cluster.awaitLeader(leader.id).id;
    expect(client.replyTo(request)).toMatchObject({ type: 'transferred', leader: id });
    expect(client.errorTo(write)).toMatchObject({ code: 'NOT_LEADER', details: { id } });
    expect(client.errorTo(read)).toMatchObject({ code: 'NOT_LEADER', details: { id } });
  });

  test('that fails lets the leader process its queued requests', () => {
    freezeFollowers(true);
    const pending = client.put('a', stamp(1));
    const early = client.get('a');
    time.settle();
    const request = transfer(undefined);
    const write = client.put('a', stamp(2));
    const read = client.get('a');
    time.advance(250);
    expect([early, write, read].map((id) => client.replyTo(id))).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    time.advance(150);
    expect(client.errorTo(request)?.code).toBe('TRANSFER_FAILED');
    freezeFollowers(false);
    time.advance(50);
    expect([pending, write].map((id) => client.replyTo(id)?.type)).toEqual(['command', 'command']);
    expect([early, read].map((id) => client.replyTo(id)?.type)).toEqual(['query', 'query']);
  });
});

describe('the target of a transfer', () => {
  let sequence = 0;

  /** Gives the leader and the two followers these write times, and writes until that shows. */
  function slowDisks(...delaysMs: number[]): void {
    for (const [at, { disk }] of [leader, ...others].entries()) disk.delayMs = delaysMs[at];
    for (let passedMs = 0; passedMs < 4.5 * Math.max(...delaysMs); passedMs += 50) {
      client.put('a', stamp((sequence += 1)));
      time.advance(50);
    }
  }

  function refusalOf(to: string): string | undefined {
    const request = transfer(to);
    time.settle();
    return client.errorTo(request)?.message;
  }

  test.each([
    [2, 500],
    [2, 1_000],
    [2, 4_000],
    [1_000, 3_000],
  ])('is refused if the others take %i ms for a write, and it takes %i ms', (ms, slowMs) => {
    const [slow] = others;
    slowDisks(ms, slowMs, ms);
    expect(refusalOf(slow.id)).toMatch(`${slow.id} stores entries too slowly`);
    slowDisks(2, 2, 2);
    for (let write = 0; write < 10; write += 1) {
      time.advance(1_000);
      slowDisks(2, 2, 2);
    }
    expect(refusalOf(slow.id)).toBeUndefined();
  });

  test.each([
    ['it is a little slower', [2, 200, 2]],
    ['all disks are slow', [1_000, 1_500, 1_000]],
    ['the quorum needs a disk that is as slow', [2, 1_000, 1_000]],
  ])('takes over if %s', (_, delaysMs) => {
    slowDisks(...delaysMs);
    const request = transfer(others[0].id);
    time.advance(15_000);
    expect(client.replyTo(request)).toMatchObject({ term: 2, leader: others[0].id });
  });

  test('is rather short of space than slow, if the leader has to choose', () => {
    const [slow, short] = others;
    short.disk.free = 1e8;
    slowDisks(2, 1_000, 2);
    leader.server.stop(() => undefined);
    time.advance(100);
    expect([slow, short].map(({ server }) => server.status().role)).toEqual(['follower', 'leader']);
  });

  test('is not refused for a pause of its disk that is over', () => {
    const [target] = others;
    target.disk.delayMs = 1_000;
    client.put('a', stamp((sequence += 1)));
    time.advance(3_000);
    expect(refusalOf(target.id)).toBeUndefined();
  });

  test('ends the transfer by going down, and is refused until it is back', () => {
    const [target, other] = others;
    slowDisks(500, 500, 500);
    const request = transfer(target.id);
    time.advance(100);
    leader.server.peerHandlers.onDown?.(other.id);
    time.advance(100);
    expect(client.replyTo(request)).toBeUndefined();
    cluster.kill(target.id);
    time.advance(10);
    leader.server.peerHandlers.onDown?.(target.id);
    time.settle();
    expect(client.errorTo(request)?.code).toBe('TRANSFER_FAILED');
    expect(refusalOf(target.id)).toBe(`${target.id} is not responding`);
    cluster.restart(target.id);
    time.advance(2_000);
    expect(refusalOf(target.id)).toBeUndefined();
  });
});

describe('a stopping leader', () => {
  function stop(): { done: boolean } {
    const stopping = { done: false };
    leader.server.stop(() => {
      stopping.done = true;
    });
    return stopping;
  }

  test('transfers leadership first', () => {
    const write = client.put('a', stamp(1));
    const stopping = stop();
    const late = client.put('a', stamp(2));
    expect(stopping.done).toBe(false);
    time.advance(30);
    expect(stopping.done).toBe(true);
    expect(client.replyTo(write)?.type).toBe('command');
    const next = cluster.awaitLeader(leader.id);
    expect(next.server.status().term).toBe(2);
    expect(client.errorTo(late)).toMatchObject({ code: 'NOT_LEADER', details: { id: next.id } });
    expect(client.closedWith?.code).toBe('SHUTTING_DOWN');
  });

  test('waits for its successor, which may need its vote', () => {
    const [dead, next] = others;
    cluster.kill(dead.id);
    time.advance(100);
    stop();
    time.until('the other one leads', () => next.server.status().role === 'leader', 100);
  });

  test('stops after a failed transfer, even with a frozen clock', () => {
    freezeFollowers(true);
    client.put('a', stamp(1));
    leader.clock.frozenAtMs = time.nowMs;
    const stopping = stop();
    time.advance(1_000);
    expect(stopping.done).toBe(true);
  });

  test('stops immediately as the only node, and can be stopped twice', () => {
    cluster = new TestCluster(time, 1);
    leader = cluster.start();
    expect([stop().done, stop().done]).toEqual([true, true]);
  });

  test('stops at once after a fault', () => {
    leader.disk.failing = true;
    client.put('a', stamp(1));
    time.advance(20);
    expect(leader.faults).toHaveLength(1);
    expect(stop().done).toBe(true);
  });
});

describe('a leader with a stalled disk', () => {
  test('steps down in favor of a node that can write', () => {
    leader.disk.frozen = true;
    client.put('a', stamp(1));
    time.advance(400);
    const next = cluster.awaitLeader(leader.id);
    expect(next.server.status().term).toBe(2);
    const retry = cluster.client(next);
    const request = retry.put('a', stamp(1));
    time.advance(50);
    expect(retry.replyTo(request)).toMatchObject({ type: 'command', result: { revision: 1 } });
  });

  test.each([
    { when: 'the other disks are nearly as slow', ownMs: 450, othersMs: 250, bytes: 1 },
    { when: 'a large write is slow on every disk', ownMs: 1_200, othersMs: 600, bytes: 2 ** 20 },
  ])('stays leader if $when', ({ ownMs, othersMs, bytes }) => {
    leader.disk.delayMs = ownMs;
    for (const node of others) node.disk.delayMs = othersMs;
    const [request] = client.send(putRequest('a', stamp(1), new Uint8Array(bytes)));
    time.advance(2_000);
    expect(client.replyTo(request)?.type).toBe('command');
    expect(leader.server.status()).toMatchObject({ role: 'leader', term: 1 });
  });

  test('hands over as soon during large writes as during small ones', () => {
    leader.disk.delayMs = 1_200;
    for (const sequence of [1, 2])
      client.send(putRequest('a', stamp(sequence), new Uint8Array(2 ** 20)));
    time.advance(400);
    expect(others.map((node) => node.server.status().role)).toContain('leader');
  });

  test('hands over if its writes are each just short of an election timeout', () => {
    leader.disk.delayMs = 280;
    for (let sequence = 1; sequence < 20; sequence += 1) {
      client.put('a', stamp(sequence));
      time.advance(30);
    }
    expect(others.map((node) => node.server.status().role)).toContain('leader');
  });

  test('stays leader during a stream of writes to disks that are equally slow', () => {
    for (const node of [leader, ...others]) node.disk.delayMs = 1_000;
    for (let sequence = 1; sequence < 100; sequence += 1) {
      client.put('a', stamp(sequence));
      time.advance(70);
    }
    expect(leader.server.status()).toMatchObject({ role: 'leader', term: 1 });
  });

  test('stays leader if all disks are stalled', () => {
    leader.disk.frozen = true;
    freezeFollowers(true);
    const request = client.put('a', stamp(1));
    time.advance(2_000);
    expect(leader.server.status()).toMatchObject({ role: 'leader', term: 1 });
    freezeFollowers(false);
    leader.disk.frozen = false;
    time.advance(50);
    expect(client.replyTo(request)?.type).toBe('command');
  });
});
