import { crc32 } from 'node:zlib';
import type { ReplyBody } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, describe, expect, test } from 'vitest';
import { stamp, type TestClient } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';
import { TestMachine } from './test-machine.js';

type Part = Extract<ReplyBody, { readonly type: 'backup-part' }>;

const KEYS = 5;

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;
let client: TestClient;

beforeEach(() => {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3);
  leader = cluster.start();
  time.advance(100);
  client = cluster.client(leader);
  for (let at = 1; at <= KEYS; at += 1) client.put(`k${at}`, stamp(at));
  time.advance(20);
});

function ask(id: number | undefined, part: number, by = client): ReplyBody | undefined {
  const [request] = by.send({ type: 'backup', id, part });
  time.settle();
  return by.replyTo(request ?? 0);
}

function refusalOf(reply: ReplyBody | undefined): string | undefined {
  return reply?.type === 'error' ? reply.error.code : undefined;
}

describe('a backup', () => {
  test('is the state of one moment, however much is written while it is read', () => {
    const { appliedIndex } = leader.server.status();
    const machine = new TestMachine();
    const restore = machine.beginRestore();
    let checksum = 0;
    let part = ask(undefined, 0) as Part;
    expect(part.snapshot).toMatchObject({ index: appliedIndex, term: 1 });
    for (let at = 1; ; at += 1) {
      restore.add(part.bytes);
      checksum = crc32(part.bytes, checksum);
      expect(part.checksum).toBe(checksum);
      if (part.last) break;
      client.put(`k${at}`, stamp(KEYS + at));
      time.advance(10);
      part = ask(part.id, at) as Part;
      expect(part.snapshot).toBeUndefined();
    }
    restore.finish();
    expect(machine.revision).toBe(KEYS);
    expect(machine.appliedIndex).toBe(appliedIndex);
    expect(leader.machine.revision).toBeGreaterThan(KEYS);
  });

  test('can repeat a part but cannot skip ahead', () => {
    const first = ask(undefined, 0) as Part;
    expect(ask(first.id, 0)).toEqual(first);
    const second = ask(first.id, 1) as Part;
    expect(ask(first.id, 1)).toEqual(second);
    expect(refusalOf(ask(first.id, 3))).toBe('INVALID_ARGUMENT');
    expect(refusalOf(ask(first.id, 0))).toBe('INVALID_ARGUMENT');
    expect(ask(first.id, 2)).toMatchObject({ type: 'backup-part' });
  });

  test('is freed with its connection, and belongs to no other', () => {
    const { id } = ask(undefined, 0) as Part;
    expect(refusalOf(ask(id, 1, cluster.client(leader)))).toBe('SNAPSHOT_GONE');
    expect(leader.machine.frozen).toBe(1);
    client.handlers.onClose();
    expect(leader.machine.frozen).toBe(0);
  });

  test('is released by a new backup or after an idle minute', () => {
    const { id } = ask(undefined, 0) as Part;
    const next = ask(undefined, 0) as Part;
    expect(leader.machine.frozen).toBe(1);
    expect(refusalOf(ask(id, 1))).toBe('SNAPSHOT_GONE');
    time.advance(61_000);
    expect(leader.machine.frozen).toBe(0);
    expect(refusalOf(ask(next.id, 1))).toBe('SNAPSHOT_GONE');
  });

  test('is rejected above backupsMax', () => {
    const replies = Array.from({ length: 5 }, () => ask(undefined, 0, cluster.client(leader)));
    const expected = [undefined, undefined, undefined, undefined, 'OVERLOADED'];
    expect(replies.map(refusalOf)).toEqual(expected);
  });

  test('is served by any node that has caught up', () => {
    const [follower] = cluster.others(leader) as [TestNode];
    expect(ask(undefined, 0, cluster.client(follower))).toMatchObject({ type: 'backup-part' });
    const restarted = cluster.restart(follower.id);
    expect(refusalOf(ask(undefined, 0, cluster.client(restarted)))).toBe('UNAVAILABLE');
  });
});

test('only a node that is up to date freezes its state for a scheduled backup', () => {
  const [follower, other] = cluster.others(leader) as [TestNode, TestNode];
  time.advance(100);
  const frozen = follower.server.freeze();
  expect(frozen?.snapshot.index).toBe(leader.server.status().appliedIndex);
  expect(follower.machine.frozen).toBe(1);
  frozen?.state.release();
  for (const { server } of [leader, other]) server.stop(() => undefined);
  time.advance(5_000);
  expect(follower.server.hasState()).toBe(true);
  expect(follower.server.freeze()).toBeUndefined();
  expect(follower.machine.frozen).toBe(0);
});
