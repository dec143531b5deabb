import { type ClientCommand, commandCodec, type LeaseId, utf8ByteString } from '@raftd/protocol';
import { Scheduler } from '@raftd/testing/internal';
import { beforeEach, expect, test } from 'vitest';
import { UserBacklog } from '../src/auth/user-backlog.js';
import { HeldCommands } from '../src/requests/held-commands.js';
import { putRequest, stamp, type TestClient } from './test-client.js';
import { TestCluster, type TestNode } from './test-cluster.js';

const HALF_MIB = new Uint8Array(2 ** 19);
const lease = 'l' as LeaseId;

let time: Scheduler;
let cluster: TestCluster;
let leader: TestNode;

beforeEach(() => {
  time = new Scheduler(1_000);
  cluster = new TestCluster(time, 3);
  leader = cluster.start();
  for (const { disk } of cluster.nodes.values()) disk.delayMs = 100;
});

/** Connects a client with a session of its own, which sends the commands. */
function sendAs(session: string, commands: readonly ClientCommand[]) {
  const client: TestClient = cluster.client(leader);
  const ids = commands.flatMap((command, at) => {
    const logged = { stamp: stamp(at + 1, session), command };
    return client.send({ type: 'command', payload: commandCodec.encode(logged), logged });
  });
  return () => ids.map((id) => client.errorTo(id)?.code ?? client.replyTo(id)?.type);
}

const puts = (count: number, value = HALF_MIB): ClientCommand[] =>
  Array(count).fill(putRequest('k', stamp(1), value).logged.command);

const logged = (): string[] =>
  leader.disk.entries
    .filter(({ kind }) => kind === 'command')
    .map(({ payload }) => commandCodec.decode(payload))
    .flatMap(({ stamp, command }) => (stamp ? `${stamp.session} ${command.type}` : []));

test('a new lease and many small writes do not wait for the values of other clients', () => {
  for (let at = 0; at < 6; at += 1) sendAs(`uploader${at}`, puts(8));
  const grant = sendAs('worker', [{ type: 'lease-grant', lease, ttlMs: 2_000 }]);
  const small = sendAs('writer', puts(500, new Uint8Array(10)));
  time.advance(450);
  expect(grant()).toEqual(['command']);
  expect(new Set(small())).toEqual(new Set(['command']));
});

test('renewals go first, then what frees something, but only renewals pass their own client', () => {
  const key = utf8ByteString('k');
  const revoke = { type: 'lease-revoke', lease } as const;
  const renew = { type: 'lease-renew', renewals: [{ lease, attempt: 1 }] } as const;
  sendAs('a', [...puts(5), revoke, renew]);
  sendAs('b', [{ type: 'delete', key, guards: [] }]);
  sendAs('c', [revoke]);
  time.advance(1_000);
  expect(logged().slice(4)).toEqual([
    'a lease-renew',
    'c lease-revoke',
    'b delete',
    'a put',
    'a lease-revoke',
  ]);
});

test('a client whose last commands are displaced keeps its turn and its share', () => {
  const orderWith = (displacedPerTurn: number) => {
    const held = new HeldCommands(new UserBacklog(), 2 ** 26);
    const [busy, other] = [{}, {}];
    const put = (connection, key: string, bytes = 6_000) => ({
      connection,
      request: putRequest(key, stamp(1), new Uint8Array(bytes)),
    });
    for (let count = 0; count < 20; count += 1) held.add(put(busy, 'busy'));
    for (let count = 0; count < 20; count += 1) held.add(put(other, 'other'));
    const arriving = put(other, 'other', 1);
    return Array.from({ length: 16 }, () => {
      for (let count = 0; count < displacedPerTurn; count += 1) {
        held.add(put(busy, 'refused', 100_000));
        expect(held.displace(arriving)[0].request.logged.command.key).toBe('refused');
      }
      return held.take(true)[0].request.logged.command.key;
    });
  };
  expect(new Set(orderWith(0))).toEqual(new Set(['busy', 'other']));
  expect(orderWith(2)).toEqual(orderWith(0));
});

test('a stream of new clients does not starve one with large values', () => {
  const held = new HeldCommands(new UserBacklog(), 2 ** 26);
  const add = (value: Uint8Array) =>
    held.add({ connection: {}, request: putRequest('k', stamp(1), value) });
  add(HALF_MIB);
  const taken = Array.from({ length: 100 }, () => {
    add(new Uint8Array(15_000));
    return held.take(true)[0].request.payload.length;
  });
  expect(Math.max(...taken)).toBeGreaterThan(HALF_MIB.length);
});

test('at the limit of the queue, the client that has queued most is refused', () => {
  const upload = sendAs('uploader', puts(140));
  const other = sendAs('other', puts(2));
  time.advance(500);
  expect(other()).toEqual(['command', 'command']);
  const refused = upload().flatMap((outcome, at) => (outcome === 'OVERLOADED' ? at : []));
  expect(refused).toEqual(Array.from({ length: 11 }, (_, at) => 129 + at));
});

test('a former leader redirects new commands only after those that it has queued', () => {
  for (const { disk } of cluster.nodes.values()) disk.delayMs = 2;
  const client = cluster.client(leader);
  client.send({ type: 'transfer', to: cluster.others(leader)[0].id });
  const ids = [];
  for (let at = 1; at <= 200; at += 1) {
    ids.push(client.put('k', stamp(at)));
    time.advance(0.1);
  }
  time.advance(100);
  expect([...client.replies.keys()].filter((id) => ids.includes(id))).toEqual(ids);
});
