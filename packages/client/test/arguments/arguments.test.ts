import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, expect, it } from 'vitest';
import type { Client } from '../../src/api/client.js';
import { connect } from '../../src/api/connect.js';
import type { WriteGuard } from '../../src/keys/guards.js';
import type { RunOptions } from '../../src/elections/run-election.js';
import type { TxnCompare } from '../../src/keys/txn.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings('RAFTD_HELD_TOO_LONG');

let world: World;
let cluster: FakeCluster;
let client: Client;

beforeEach(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1] });
});

/** Bypasses the type checker, as a JavaScript caller would. */
function untyped<T>(value: unknown): T {
  return value as T;
}

async function expectRefused(call: Promise<unknown>, field: string, reason = ''): Promise<void> {
  const outcome = watchOutcome(call);
  await world.settle();
  const error = errorOf(outcome);
  expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', class: 'invalid', details: { field } });
  expect(error.message).toContain(reason);
  expect(cluster.received).toHaveLength(0);
}

const LIMIT = `from 1 to ${2n ** 53n - 1n}`;

it.each([-1n, 0n, 2n ** 53n, 2n ** 63n, 2n ** 64n, undefined, null, 7, '', '0', '0x7', '7.0'])(
  'invalid token %s is rejected with the field and its limit',
  async (token) => {
    const guard = { election: 'A', token: untyped<bigint>(token) };
    await expectRefused(client.put('g', 'x', { guard }), 'guard.token', LIMIT);
    await expectRefused(client.delete('g', { guard: [guard] }), 'guard.token', LIMIT);
    await expectRefused(client.txn({}, { guard }), 'guard.token', LIMIT);
    await expectRefused(client.fenceAdvance('r', 'A', guard.token), 'token', LIMIT);
  },
);

it.each([null, 5, 'A', [null]])('invalid guard %j is rejected, not ignored', async (no) => {
  await expectRefused(client.put('g', 'x', { guard: untyped<WriteGuard>(no) }), 'guard');
});

it.each([0, -1, 40, 300.5, Number.NaN, 10_000])(
  'an invalid grace period of %d ms is rejected before campaigning',
  async (graceMs) => {
    const lease = { ttlMs: 10_000, graceMs };
    await expectRefused(client.lease(lease), 'graceMs');
    await expectRefused(client.lock('l').acquire(lease), 'graceMs');
    const options = { ...lease, candidate: 'a' };
    await expectRefused(client.election('e').campaign(options), 'graceMs');
    await expectRefused(
      client.election('e').run(options, () => undefined),
      'graceMs',
    );
  },
);

it.each([-5, 3_000_000_000, Number.POSITIVE_INFINITY, Number.NaN, 'x', '5', null])(
  'an invalid duration of %j is rejected before campaigning',
  async (no) => {
    const durationMs = untyped<number>(no);
    const body = (): undefined => undefined;
    const election = client.election('e');
    for (const field of ['stuckAfterMs', 'exitAfterMs', 'healthTimeoutMs']) {
      const options = { candidate: 'a', [field]: durationMs };
      await expectRefused(election.run(options, body), field);
      await expectRefused(client.lock('l').run(options, body), field);
    }
    const campaigning = election.campaign({ candidate: 'a', timeoutMs: durationMs });
    await expectRefused(campaigning, 'timeoutMs');
    await expectRefused(client.lock('l').acquire({ waitMs: durationMs }), 'waitMs');
    const barrier = client.barrier('b', { parties: 2 });
    await expectRefused(barrier.enter({ timeoutMs: durationMs }), 'timeoutMs');
  },
);

it('an invalid TTL is rejected before the health check runs', async () => {
  for (const ttlMs of [10, -1, 1_000.5, Number.NaN]) {
    const options = { candidate: 'a', ttlMs, health: () => expect.unreachable() };
    await expectRefused(client.election('e').campaign(options), 'ttlMs');
  }
});

it('connect rejects an invalid duration', async () => {
  const names = ['timeoutMs', 'callTimeoutMs', 'connectTimeoutMs', 'silenceMs', 'probeMs'];
  for (const field of [...names, 'releaseTimeoutMs']) {
    for (const durationMs of [0, 2 ** 31, Number.NaN]) {
      await expectRefused(cluster.connect({ to: [1], [field]: durationMs }), field);
    }
  }
});

it.each([{}, 5, [5], { endpoints: {} }, { endpoints: null }, { endpoints: [null] }])(
  'connect rejects the endpoints %j',
  async (target) => {
    const connecting = connect(untyped(target), {});
    await expectRefused(connecting, 'endpoints');
  },
);

it('connect rejects invalid options', async () => {
  await expectRefused(connect('n1:7401', untyped(null)), 'options');
  await expectRefused(connect('n1:7401', untyped({ signal: 5 })), 'signal');
  for (const field of ['label', 'waitingMax', 'pendingBytesMax']) {
    await expectRefused(cluster.connect({ to: [1], [field]: untyped({}) }), field);
  }
});

it.each([
  { health: 5 },
  { onQueued: 'x' },
  { onSuspect: 'Abort' },
  { reclaim: 'x' },
  { metadata: { count: 1n } },
  { metadata: () => 1 },
])('%o is rejected by name before campaigning', async (wrong) => {
  const [field = ''] = Object.keys(wrong);
  const options = untyped<RunOptions>({ candidate: 'a', ...wrong });
  const running = client.election('e').run(options, () => undefined);
  await expectRefused(running, field);
});

it('circular metadata is rejected, also for a group member', async () => {
  const metadata: Record<string, unknown> = {};
  metadata['self'] = metadata;
  await expectRefused(client.lock('l').acquire({ metadata }), 'metadata', 'JSON');
  await expectRefused(client.group('g').join({ metadata }), 'metadata', 'JSON');
});

it('a missing body is rejected before campaigning', async () => {
  const body = untyped<() => undefined>(undefined);
  await expectRefused(client.election('e').run({ candidate: 'a' }, body), 'body');
  await expectRefused(client.lock('l').run({}, body), 'body');
  await expectRefused(client.semaphore('s', { permits: 2 }).run({}, body), 'body');
});

it('missing required options are reported', async () => {
  const nothing = untyped<never>(undefined);
  const election = client.election('e');
  await expectRefused(
    election.run(untyped(null), () => undefined),
    'options',
  );
  await expectRefused(election.configure(nothing), 'options');
  await expectRefused(election.evict(nothing), 'options');
  await expectRefused(election.transfer(nothing), 'options');
  await expectRefused(client.deleteRange(nothing), 'range');
  await expectRefused(client.members.add(nothing), 'member');
  await expectRefused(client.members.join(nothing), 'member');
  expect(() => client.barrier('b', nothing)).toThrow('options must be an object');
});

it('an invalid transaction is rejected with the name of the invalid part', async () => {
  const odd = [{ type: 'foo', key: 'a' }];
  await expectRefused(client.txn({ then: untyped(odd) }), 'then', 'foo');
  await expectRefused(client.txn({ else: untyped(odd) }), 'else', 'foo');
  await expectRefused(client.txn({ then: untyped({}) }), 'then');
  await expectRefused(client.txn({ then: untyped([null]) }), 'then');
  const compare = { key: 'a', target: 'version', operator: '=', operand: 1 };
  for (const wrong of [{ operator: '>=' }, { target: 'lease' }]) {
    const compares = untyped<TxnCompare[]>([{ ...compare, ...wrong }]);
    await expectRefused(client.txn({ compare: compares }), 'compare', 'unknown');
  }
});

it('a guard without an election is rejected', async () => {
  const guard = untyped<WriteGuard>({ token: 1n });
  await expectRefused(client.put('g', 'x', { guard }), 'guard.election');
});

it.each([undefined, null, 5, {}])('%j is rejected as a key and as a value', async (no) => {
  const bytes = untyped<string>(no);
  await expectRefused(client.put('a', bytes), 'value');
  await expectRefused(client.put(bytes, 'x'), 'key');
  await expectRefused(client.get(bytes), 'key');
});

it('a transaction that is not an object is rejected', async () => {
  await expectRefused(client.txn(untyped(undefined)), 'txn');
  await expectRefused(client.txn(untyped(null)), 'txn');
});

it('lone surrogates are refused, because different ones encode to the same bytes', async () => {
  const lone = 'a\ud800';
  await expectRefused(client.put(lone, 'x'), 'key', 'surrogate');
  await expectRefused(client.put('k', lone), 'value', 'surrogate');
  await expectRefused(client.rangeAll({ prefix: lone }), 'prefix', 'surrogate');
  await expectRefused(client.listElections({ prefix: lone }), 'prefix', 'surrogate');
  await expectRefused(client.fenceAdvance('r', lone, 1n), 'election', 'surrogate');
  await expectRefused(client.fenceAdvance(lone, 'e', 1n), 'resource', 'surrogate');
  const election = client.election(lone);
  await expectRefused(election.campaign({ candidate: 'c' }), 'election', 'surrogate');
  await expectRefused(election.show(), 'election', 'surrogate');
  await expectRefused(election.withdraw('l', 'h'), 'election', 'surrogate');
  expect(() => election.observe()).toThrow('surrogate');
});

it('a surrogate pair is accepted as one character', async () => {
  const put = watchOutcome(client.put('a\u{1f600}', '\u{1f600}'));
  await world.advance(20);
  valueOf(put);
});

it('an error says what to pass', async () => {
  expect(() => client.watch(untyped('k'))).toThrow('scope must be { key }, { prefix } or');
  await expectRefused(client.rangeAll(untyped({ prefix: undefined })), 'prefix', 'a string');
  await expectRefused(client.election('e').campaign({ candidate: '' }), 'candidate', 'non-empty');
  await expectRefused(client.lease({ ttlMs: 10 }), 'ttlMs', '500 by default');
});

it.each([
  ['ttl', 'ttlMs'],
  ['TTL_MS', 'ttlMs'],
  ['ttlSeconds', 'ttlMs'],
  ['wait', 'waitMs'],
  ['singal', 'signal'],
  ['share', 'shared'],
  ['priorety', 'priority'],
])('the option %s is refused: did you mean %s?', async (typed, meant) => {
  await expectRefused(client.lock('l').acquire({ [typed]: 0 }), typed, `did you mean ${meant}?`);
});

it.each(['token', 'fencingToken', 'gaurd', 'if', 'when', 'ifVersion', 'NX', 'expectedRevision'])(
  'a write with %s is refused wherever it is given',
  async (name) => {
    const extra = { [name]: 1 };
    const range = { prefix: 'k', ...extra };
    await expectRefused(client.put('k', 'v', extra), name, 'did you mean');
    await expectRefused(client.delete('k', extra), name);
    await expectRefused(client.deleteRange(range), name);
    await expectRefused(client.txn(extra), name);
    await expectRefused(client.txn({}, extra), name);
    for (const operation of [
      { type: 'put', key: 'k', value: 'v', ...extra },
      { type: 'delete', key: 'k', ...extra },
      { type: 'delete-range', ...range },
    ] as const) {
      await expectRefused(client.txn({ then: [operation] }), name);
      await expectRefused(client.txn({ else: [operation] }), name);
    }
  },
);

it('a condition or a bound in the wrong place is refused', async () => {
  const put = { type: 'put', key: 'k', value: 'v' };
  await expectRefused(client.txn({}, untyped({ compare: [] })), 'compare');
  await expectRefused(client.txn(untyped({ then: [{ ...put, ifAbsent: true }] })), 'ifAbsent');
  await expectRefused(client.txn(untyped({ then: [{ ...put, ttlMs: 500 }] })), 'ttlMs');
  await expectRefused(client.put('k', 'v', untyped([{ election: 'e', token: 1n }])), 'options');
  await expectRefused(client.deleteRange(untyped({ start: 'a', to: 'b' })), 'to', 'end');
  await expectRefused(client.deleteRange({ prefix: 'a', end: 'ab' }), 'prefix');
  await expectRefused(client.deleteRange({ prefix: 'a' }, untyped({ limit: 1 })), 'limit');
  expect(() => client.watch(untyped({ range: { start: 'a', to: 'b' } }))).toThrow('mean end');
  const transfer = client.election('e').transfer(untyped({ to: 'b', token: 1n }));
  await expectRefused(transfer, 'token', 'expectToken');
  await expectRefused(connect('n1:7401', untyped({ keepalive: 'worker' })), 'keepalive');
});
