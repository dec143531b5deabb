import { commandCodec, utf8ByteString } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, describe, expect, test } from 'vitest';
import { putRequest, stamp } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;

beforeEach(() => {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3);
  leader = cluster.start();
  time.advance(100);
});

/** Sends a command on a new connection, in one of the sessions `a` and `b` of one client. */
function send(session: string, sequence: number, after: number, command?) {
  const client = cluster.client(leader);
  const by = stamp(sequence, session);
  const logged = { stamp: by, command: command ?? putRequest('k', by).logged.command };
  const place = { after, otherSession: session === 'a' ? 'b' : 'a' };
  const [id] = client.send({
    type: 'command',
    payload: commandCodec.encode(logged),
    logged,
    place,
  });
  return () => {
    time.advance(50);
    return client.errorTo(id)?.code ?? client.replyTo(id).result.version ?? 'done';
  };
}

function failOver(): void {
  time.advance(50);
  cluster.kill(leader.id);
  leader = cluster.awaitLeader(leader.id);
  time.advance(100);
}

describe.each([
  ['is not applied yet', () => undefined],
  ['is applied', () => time.advance(50)],
  ['was applied by an earlier leader', failOver],
])('if the last write %s', (_, wait) => {
  test.each(['a', 'b'])(
    'one in session %s is accepted only after the one that it names',
    (session) => {
      send('a', 1, 0);
      wait();
      const outcomes = [send(session, 3, 2), send(session, 2, 1), send(session, 3, 2)];
      expect(outcomes.map((outcome) => outcome())).toEqual(['TOO_MANY_REQUESTS', 2, 3]);
    },
  );

  test.each(['a', 'b'])('an earlier one that arrives late in session %s is refused', (session) => {
    send('a', 2, 0);
    wait();
    expect(send(session, 1, 0)()).toMatch(/TOO_MANY_REQUESTS|STALE_REQUEST/);
    expect(send('a', 3, 2)()).toBe(2);
  });

  test('the retry of an earlier one gets its first reply', () => {
    send('a', 1, 0);
    send('b', 2, 1);
    wait();
    expect(send('a', 1, 0)()).toBe(1);
  });
});

test('a late write is refused after its client has closed its other session', () => {
  send('a', 2, 0)();
  send('a', 2 ** 52, 0, { type: 'session-close' })();
  expect(send('b', 1, 0)()).toBe('SESSION_EXPIRED');
});

test('a read whose large reply was not kept runs again after a later write', () => {
  const key = utf8ByteString('k');
  const read = {
    type: 'txn',
    compares: [],
    success: [{ type: 'get', key }],
    failure: [],
    guards: [],
  };
  send('a', 1, 0, putRequest('k', stamp(1), new Uint8Array(10_000)).logged.command)();
  send('a', 2, 1, read)();
  send('a', 3, 2)();
  expect(send('a', 2, 0, read)()).toBe('done');
});
