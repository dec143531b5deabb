import {
  type ClientCommand,
  commandCodec,
  errorBody,
  type Query,
  utf8ByteString,
} from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, describe, expect, test } from 'vitest';
import { DEFAULT_SERVER_LIMITS, type ServerLimits } from '../src/index.js';
import { putRequest, stamp, type TestClient, type Unnumbered } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

const MIB = 1024 * 1024;

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;

/** Starts a cluster that has one key with a 1 MiB value. */
function start(reads: 'quorum' | 'lease', limits: Partial<ServerLimits> = {}): void {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3, { reads, limits: { ...DEFAULT_SERVER_LIMITS, ...limits } });
  leader = cluster.start();
  time.advance(200);
  cluster.client(leader).send(large(1));
  time.advance(20);
}

function large(sequence: number): Unnumbered {
  const command: ClientCommand = {
    type: 'put',
    key: utf8ByteString('large'),
    value: new Uint8Array(MIB),
    lease: undefined,
    guards: [],
  };
  const logged = { stamp: stamp(sequence), command };
  return { type: 'command', payload: commandCodec.encode(logged), logged };
}

/** A transaction that reads the 1 MiB value. */
function reading(sequence: number): Unnumbered {
  const get = { type: 'get', key: utf8ByteString('large') } as const;
  const command: ClientCommand = {
    type: 'txn',
    compares: [],
    success: [get],
    failure: [],
    guards: [],
  };
  const logged = { stamp: stamp(sequence), command };
  return { type: 'command', payload: commandCodec.encode(logged), logged };
}

function getting(consistency: 'linearizable' | 'stale'): Unnumbered {
  const query = { type: 'get', key: utf8ByteString('large') } as const;
  return { type: 'query', consistency, query };
}

describe.each([
  { reads: 'quorum', consistency: 'linearizable' },
  { reads: 'lease', consistency: 'linearizable' },
  { reads: 'quorum', consistency: 'stale' },
] as const)('one frame of queries that return a gibibyte ($consistency, by $reads)', (asked) => {
  let client: TestClient;
  let requests: readonly number[];

  beforeEach(() => {
    start(asked.reads);
    client = cluster.client(leader);
    client.reads = false;
    requests = client.send(...Array.from({ length: 1_000 }, () => getting(asked.consistency)));
    time.advance(100);
  });

  test('uses bounded memory while its client does not read', () => {
    expect(client.bufferedPeak).toBeGreaterThan(MIB);
    expect(client.bufferedPeak).toBeLessThan(DEFAULT_SERVER_LIMITS.connectionBufferedBytesMax);
    expect(client.closedWith).toBeUndefined();
  });

  test('is answered in full to a client that reads', () => {
    client.reads = true;
    client.buffered = 0;
    time.advance(100);
    for (const request of requests) expect(client.replyTo(request)?.type).toBe('query');
  });
});

describe('150 transactions at once that read a mebibyte each', () => {
  let client: TestClient;
  let requests: readonly number[];

  beforeEach(() => {
    start('quorum');
    client = cluster.client(leader);
    client.reads = false;
    requests = client.send(...Array.from({ length: 150 }, (_, at) => reading(at + 2)));
    time.advance(40);
  });

  test('are answered in full to a client that reads', () => {
    for (let reads = 0; reads < 20; reads += 1) {
      client.buffered = 0;
      time.advance(50);
    }
    for (const request of requests) expect(client.replyTo(request)?.type).toBe('command');
    expect(client.bufferedPeak).toBeLessThan(DEFAULT_SERVER_LIMITS.watchBufferedBytesMax);
    expect(client.closedWith).toBeUndefined();
  });

  test('do not block other requests of their client', () => {
    const put = client.put('small', stamp(1_000));
    time.advance(40);
    expect(client.replyTo(put)?.type).toBe('command');
    expect(client.replyTo(requests.at(-1) ?? 0)).toBeUndefined();
  });

  test('close a client that has not read for a long time', () => {
    time.advance(4_000);
    expect(client.closedWith).toBeUndefined();
    time.advance(2_000);
    expect(client.closedWith?.code).toBe('SLOW_CONSUMER');
  });

  test('are answered before a node that stops closes its clients', () => {
    leader.server.stop(() => undefined);
    time.advance(1_000);
    const refused = requests.filter((request) => client.errorTo(request) !== undefined);
    expect(refused).toEqual([]);
  });
});

test('deferred results count towards the global buffer limit', () => {
  start('quorum', { bufferedBytesMax: 50 * MIB });
  const clients = [30, 10, 20].map((count, at) => {
    const client = cluster.client(leader);
    client.reads = false;
    const first = 2 + 100 * at;
    client.send(...Array.from({ length: count }, (_, next) => reading(first + next)));
    time.advance(100);
    return client;
  });
  expect(clients.map((client) => client.closedWith?.code)).toEqual([
    'SLOW_CONSUMER',
    undefined,
    undefined,
  ]);
});

test('queries are served round-robin, so a busy client does not block others', () => {
  start('quorum');
  const { machine } = leader;
  const query = machine.query.bind(machine);
  const asked: Query[] = [];
  machine.query = (next) => {
    asked.push(next);
    return query(next);
  };
  cluster.client(leader).send(...Array.from({ length: 100 }, () => getting('stale')));
  cluster.client(leader).get('small', 'stale');
  time.settle();
  expect(asked).toHaveLength(101);
  const place = asked.findIndex((next) => next.type === 'get' && next.key === 'small');
  expect(place).toBeLessThan(20);
});

test('queries above the pending limit are rejected until others are answered', () => {
  start('quorum', { queryBytesMax: 1_000, answersBufferedBytesMax: 0 });
  const client = cluster.client(leader);
  client.buffered = 1;
  const requests = client.send(...Array.from({ length: 100 }, () => getting('stale')));
  time.settle();
  const refused = requests.filter((request) => client.errorTo(request)?.code === 'OVERLOADED');
  expect(refused.length).toBeGreaterThan(80);
  expect(refused.length).toBeLessThan(100);
  client.buffered = 0;
  time.advance(100);
  const again = client.get('large', 'stale');
  time.settle();
  expect(client.replyTo(again)?.type).toBe('query');
});

test("a disconnected client's queries no longer count towards the limit", () => {
  start('quorum', { queryBytesMax: 200, answersBufferedBytesMax: 0 });
  const gone = cluster.client(leader);
  gone.buffered = 1;
  gone.get('large', 'stale');
  time.settle();
  const client = cluster.client(leader);
  expect(refusalOf(client)).toBe('OVERLOADED');
  gone.handlers.onClose();
  time.advance(100);
  expect(refusalOf(client)).toBeUndefined();
});

function refusalOf(client: TestClient): string | undefined {
  const request = client.get('large'.repeat(10), 'stale');
  time.settle();
  return client.errorTo(request)?.code;
}

describe('a client that does not read is closed', () => {
  test('in the same turn in which its replies exceed the limit', () => {
    start('quorum', { connectionBufferedBytesMax: 4 * MIB });
    const client = cluster.client(leader);
    client.reads = false;
    const backup = { type: 'backup', id: undefined, part: 0 } as const;
    const { appliedIndex: index } = leader.machine;
    const next = (): Uint8Array => new Uint8Array(MIB);
    leader.machine.snapshot = () => ({ index, next, release: () => undefined });
    client.send(...Array.from({ length: 1_000 }, () => backup));
    time.settle();
    expect(client.closedWith?.code).toBe('SLOW_CONSUMER');
    expect(client.bufferedPeak).toBeLessThan(6 * MIB);
  });

  test('even if it sends only invalid requests', () => {
    start('quorum', { connectionBufferedBytesMax: MIB });
    const client = cluster.client(leader);
    client.reads = false;
    const error = errorBody('INVALID_ARGUMENT', 'no such thing');
    const refused = Array.from({ length: 10_000 }, (_, at) => ({ requestId: at + 1, error }));
    for (let frames = 0; frames < 10; frames += 1) {
      client.handlers.onRefused(refused);
      time.settle();
    }
    expect(client.closedWith?.code).toBe('SLOW_CONSUMER');
    expect(client.bufferedPeak).toBeLessThan(2 * MIB);
  });

  test('even if it gets only progress notifications', () => {
    start('quorum', { connectionBufferedBytesMax: 1_000, historyEventsMax: 4 });
    const client = cluster.client(leader);
    client.reads = false;
    const target = { type: 'election', election: 'e' } as const;
    client.send({ type: 'watch', watchId: 1, target, fromRevision: undefined });
    const writer = cluster.client(leader);
    for (let sequence = 2; sequence < 200; sequence += 1) {
      writer.send(putRequest('a', stamp(sequence)));
      time.advance(50);
    }
    expect(client.closedWith?.code).toBe('SLOW_CONSUMER');
  });

  test('at the global limit, largest buffer first', () => {
    start('quorum', { bufferedBytesMax: 10 * MIB });
    const clients = [1, 5, 3, 2].map((gets) => {
      const client = cluster.client(leader);
      client.reads = false;
      client.send(...Array.from({ length: gets }, () => getting('stale')));
      time.settle();
      return client;
    });
    expect(clients.map((client) => client.closedWith?.code)).toEqual([
      undefined,
      'SLOW_CONSUMER',
      undefined,
      undefined,
    ]);
  });
});
