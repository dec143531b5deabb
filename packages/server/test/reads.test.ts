import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { DEFAULT_SERVER_LIMITS } from '../src/index.js';
import { Reads } from '../src/requests/reads.js';
import { ReplyQueue } from '../src/requests/reply-queue.js';
import { stamp } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;

function start(reads: 'quorum' | 'lease'): void {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3, { reads });
  leader = cluster.start();
  // Wait for the leader's read lease. It starts once a follower has persisted its promise not to
  // vote for others and has answered a heartbeat.
  time.advance(200);
}

describe('a linearizable read by quorum', () => {
  beforeEach(() => start('quorum'));

  test('is answered after a round of heartbeats, and sees every earlier write', () => {
    const client = cluster.client(leader);
    const put = client.put('a', stamp(1));
    time.advance(10);
    expect(client.replyTo(put)?.type).toBe('command');
    const get = client.get('a');
    time.settle();
    expect(client.replyTo(get)).toBeUndefined();
    time.advance(3);
    expect(client.replyTo(get)).toMatchObject({
      type: 'query',
      result: { type: 'get', record: { version: 1 } },
    });
  });

  test('at a leader deposed without noticing fails, and is never answered from old state (R-059)', () => {
    cluster.isolate(leader.id);
    const next = cluster.awaitLeader(leader.id);
    cluster.client(next).put('a', stamp(1));
    time.advance(20);
    const client = cluster.client(leader);
    const get = client.get('a');
    time.until('it is answered', () => client.replyTo(get) !== undefined, 3_000);
    expect(client.errorTo(get)?.code).toBe('UNAVAILABLE');
  });

  test('is redirected if the leader steps down', () => {
    const client = cluster.client(leader);
    cluster.isolate(leader.id);
    const get = client.get('a');
    time.until('it is answered', () => client.replyTo(get) !== undefined, 3_000);
    expect(['UNAVAILABLE', 'NOT_LEADER']).toContain(client.errorTo(get)?.code);
  });

  test('many reads of one turn share one round', () => {
    const client = cluster.client(leader);
    const before = client.frames.length;
    for (let at = 0; at < 100; at += 1) client.get('a');
    time.advance(3);
    expect(client.frames.length - before).toBe(1);
    expect(client.replies.size).toBe(100);
  });

  test('is redirected by a follower, which serves only stale reads', () => {
    const [follower] = cluster.others(leader) as [TestNode];
    const client = cluster.client(follower);
    const linearizable = client.get('a');
    const stale = client.get('a', 'stale');
    time.settle();
    expect(client.errorTo(linearizable)?.code).toBe('NOT_LEADER');
    expect(client.replyTo(stale)?.type).toBe('query');
  });
});

describe('a linearizable read by lease', () => {
  beforeEach(() => start('lease'));

  test('is answered in its own turn, without any round', () => {
    const client = cluster.client(leader);
    const get = client.get('a');
    time.settle();
    expect(client.replyTo(get)?.type).toBe('query');
  });

  test('falls back to a round after a stall longer than the lease', () => {
    const client = cluster.client(leader);
    time.stall(5_000);
    const get = client.get('a');
    time.settle();
    expect(client.replyTo(get)?.type).not.toBe('query');
  });

  test('is not answered if the lease expired while the reply was built', () => {
    const client = cluster.client(leader);
    const { machine } = leader;
    const query = machine.query.bind(machine);
    machine.query = (asked) => {
      time.stall(5_000);
      return query(asked);
    };
    const get = client.get('a');
    time.settle();
    expect(client.replyTo(get)?.type).not.toBe('query');
  });
});

test('slow queries with small replies are answered over several turns', () => {
  let nowMs = 0;
  const query = vi.fn(() => {
    nowMs += 10;
    return { type: 'get', revision: 1, record: undefined };
  });
  const clock = { monotonicMs: () => nowMs };
  const queue = new ReplyQueue({ query }, DEFAULT_SERVER_LIMITS, { needs: () => false }, clock);
  const reads = new Reads(queue, 'quorum', 1_000);
  const connection = { open: true, isReading: true, reply: vi.fn() };
  for (let requestId = 0; requestId < 5; requestId += 1)
    reads.addStale({ connection, requestId, query: { type: 'get', key: 'a' } });
  expect(query).toHaveBeenCalledTimes(1);
  expect(reads.flush()).toBe(true);
  expect(query).toHaveBeenCalledTimes(2);
  const result = { type: 'lease-renew', renewals: Array(100).fill({ lease: 'a' }) };
  queue.give(connection, 5, { type: 'command', result });
  while (reads.flush());
  expect(connection.reply.mock.calls.map(([requestId]) => requestId)).toEqual([0, 1, 5, 2, 3, 4]);
});
