import { beforeAll, expect, it } from 'vitest';
import { Client } from '../../src/api/client.js';
import { Election } from '../../src/elections/election.js';
import { Leadership } from '../../src/elections/leadership.js';
import { HeldLock, Lock } from '../../src/locks/lock.js';
import { Progress } from '../../src/elections/checkpoint.js';
import { Semaphore } from '../../src/locks/semaphore.js';
import { Barrier, Entered } from '../../src/groups/barrier.js';
import { ClientCore } from '../../src/core/core.js';
import { DEFAULT_CORE_OPTIONS } from '../../src/core/core-options.js';
import { Endpoints } from '../../src/calls/endpoints.js';
import { Group } from '../../src/groups/group.js';
import { Lease } from '../../src/leases/lease.js';
import { Members } from '../../src/operators/members.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

/** An invalid call and the field that its error must name. */
type Wrong = readonly [field: string, call: () => unknown];

/** The invalid calls of each method. */
type Wrongs = Readonly<Record<string, readonly Wrong[]>>;

/** Bypasses the type checker, as a JavaScript caller would. */
type Untyped = never;

const each = (field: string, wrong: readonly unknown[], call: (wrong: Untyped) => unknown) =>
  wrong.map((one): Wrong => [field, () => call(one as Untyped)]);

const NO_NAMES = [{ id: 'x' }, null, 5, '', 'a\ud800', ['a'], () => 'a'];
const names = (field: string, call: (wrong: Untyped) => unknown) => each(field, NO_NAMES, call);

const NO_KEYS = [{ id: 'x' }, null, 5, 'a\ud800', ['a'], undefined];
const keys = (field: string, call: (wrong: Untyped) => unknown) => each(field, NO_KEYS, call);

/** `rest` holds the other required options. */
const options = (call: (wrong: Untyped) => unknown, rest = {}): readonly Wrong[] => [
  ...each('options', [null, 5, 'x', () => 1], call),
  ...each('signal', [null, 5, {}, 'x'], (signal) => call({ ...rest, signal } as Untyped)),
  ...each('options', [[], new Map(), Promise.resolve({}), new AbortController().signal], call),
  // Every method must reject an invalid fencing token or condition, and an unknown option.
  ...['guard', 'token', 'if', 'singal', 'maxRuns'].flatMap((name) =>
    each(name, [5], (value) => call({ ...rest, [name]: value } as Untyped)),
  ),
];

const limits = (call: (wrong: Untyped) => unknown) =>
  each('limit', [{}, null, 0, -1, 1.5, '5', Number.NaN, 10_001], (limit) =>
    call({ limit } as Untyped),
  );
const flags = (field: string, call: (wrong: Untyped) => unknown, rest = {}) =>
  each(field, [{}, null, 1, 'true'], (flag) => call({ ...rest, [field]: flag } as Untyped));
const levels = (call: (wrong: Untyped) => unknown) =>
  each('consistency', [{}, null, 'strong'], (consistency) => call({ consistency } as Untyped));
const waits = (call: (wrong: Untyped) => unknown) =>
  each('timeoutMs', [{}, null, -1, '5', Number.NaN], (timeoutMs) => call({ timeoutMs } as Untyped));

let world: World;
let cluster: FakeCluster;
let client: Client;
let leadership: Leadership;
let lock: HeldLock;
let lease: Lease;
let progress: Progress<number>;
let entered: Entered;

async function settled<T>(promise: Promise<T>): Promise<T> {
  const outcome = watchOutcome(promise);
  await world.advance(50);
  return valueOf(outcome);
}

beforeAll(async () => {
  world = new World();
  cluster = new FakeCluster(world);
  client = await cluster.connect({ to: [1], probeMs: 600_000 });
  leadership = await settled(client.election('e').campaign({ candidate: 'a' }));
  lock = await settled(client.lock('l').acquire());
  lease = await settled(client.lease());
  progress = await settled(leadership.resume<number>());
  entered = await settled(client.barrier('b', { parties: 1 }).enter());
});

const body = (): undefined => undefined;
const member = { id: 'n9', address: 'n9:7401' };

const OF_CLIENT: Wrongs = {
  put: [
    ...keys('key', (no) => client.put(no, 'v')),
    ...keys('value', (no) => client.put('k', no)),
    ...options((no) => client.put('k', 'v', no)),
    ...waits((no) => client.put('k', 'v', no)),
    // A leadership or lock must be rejected as the `lease` option. If it were accepted, the key
    // would be stored without a lease.
    ...each('lease', [null, 5, {}, '', [], { id: 5 }], (no) => client.put('k', 'v', { lease: no })),
    ['lease', () => client.put('k', 'v', { lease: leadership as Untyped })],
    ['lease', () => client.put('k', 'v', { lease: lock as Untyped })],
  ],
  get: [
    ...keys('key', (no) => client.get(no)),
    ...options((no) => client.get('k', no)),
    ...levels((no) => client.get('k', no)),
  ],
  delete: [...keys('key', (no) => client.delete(no)), ...options((no) => client.delete('k', no))],
  deleteRange: [
    ...keys('prefix', (no) => client.deleteRange({ prefix: no })),
    ...options((no) => client.deleteRange({ prefix: 'k' }, no)),
  ],
  range: [
    ...each('range', [null, 5, 'x'], (no) => client.range(no)),
    ...options((no) => client.range({ prefix: 'k' }, no)),
    ...limits((no) => client.range({ prefix: 'k' }, no)),
    ...levels((no) => client.range({ prefix: 'k' }, no)),
  ],
  rangeAll: [
    ...keys('start', (no) => client.rangeAll({ start: no })),
    ...options((no) => client.rangeAll({ prefix: 'k' }, no)),
    ...limits((no) => client.rangeAll({ prefix: 'k' }, no)),
  ],
  txn: [
    ...options((no) => client.txn({}, no)),
    ...each('lease', [null, 5, {}], (no) =>
      client.txn({ then: [{ type: 'put', key: 'k', value: 'v', lease: no }] }),
    ),
  ],
  watch: [
    ...each('scope', [null, 5, 'x', undefined], (no) => client.watch(no)),
    ...options((no) => client.watch({ key: 'k' }, no)),
    ...flags('previous', (no) => client.watch({ key: 'k' }, no)),
    ...flags('progress', (no) => client.watch({ key: 'k' }, no)),
    ...each('onOpened', [{}, 5], (no) => client.watch({ key: 'k' }, { onOpened: no })),
    ...each('fromRevision', [{}, 0, '5'], (no) => client.watch({ key: 'k' }, { fromRevision: no })),
    ...each('only', [{}, null, 'x'], (no) => client.watch({ key: 'k' }, { only: no })),
  ],
  lease: [
    ...options((no) => client.lease(no)),
    ...names('id', (no) => client.lease({ id: no })),
    ...each('ttlMs', [{}, null, '5000'], (no) => client.lease({ ttlMs: no })),
  ],
  election: names('election', (no) => client.election(no).show()),
  lock: names('lock', (no) => client.lock(no).acquire()),
  locks: names('lock', async (no) => client.locks(['a', no]).acquire()),
  observe: options((no) => client.observe('k', no)),
  schedule: options((no) => client.schedule('s', no, body), { cron: '@daily' }),
  job: [
    ...names('job', (no) => client.job(no).show()),
    ...['show', 'runs', 'trigger', 'retry', 'skip', 'pause', 'resume', 'remove'].flatMap((method) =>
      options((no) => client.job('j')[method](no)),
    ),
    ...options((no) => client.job('j').backfill(no), { from: 0 }),
    ...limits((no) => client.job('j').runs(no)),
    ...limits((no) => client.job('j').ticks(no)),
    ...each('key', [5, ''], (key) => client.job('j').trigger({ key })),
    ...each('allFailed', ['yes'], (allFailed) => client.job('j').retry({ allFailed })),
    ...each('allowRepeat', ['no'], (allowRepeat) => client.job('j').retry({ allowRepeat })),
    ...each('dryRun', ['no'], (dryRun) => client.job('j').backfill({ from: 0, dryRun })),
    ...each('reason', [5, null], (reason) => client.job('j').trigger({ reason })),
    ...each('tick', [null, 'today', {}], (tick) => client.job('j').retry({ tick })),
    ...['trigger', 'remove', 'pause', 'resume'].flatMap((method) =>
      each('dryRun', [true], (dryRun) => client.job('j')[method]({ dryRun })),
    ),
    ...each('id', ['1', 1.5], (id) => client.job('j').cancel(id)),
  ],
  listJobs: [
    ...options((no) => client.listJobs(no)),
    ...each('prefix', [{}, null, 5], (no) => client.listJobs({ prefix: no })),
  ],
  shards: options((no) => client.shards('s', no, body), { count: 1 }),
  semaphore: [
    ...each('options', [null, 5], (no) => client.semaphore('s', no)),
    ...each('permits', [{}, null, 0, '2'], (no) => client.semaphore('s', { permits: no })),
  ],
  group: names('group', (no) => client.group(no).members()),
  barrier: [
    ...names('group', (no) => client.barrier(no, { parties: 1 }).enter()),
    ...each('options', [null, 5], (no) => client.barrier('b', no)),
    ...each('parties', [{}, null, 0, '2'], (no) => client.barrier('b', { parties: no })),
  ],
  listElections: [
    ...options((no) => client.listElections(no)),
    ...limits((no) => client.listElections(no)),
    ...each('prefix', [{}, null, 5], (no) => client.listElections({ prefix: no })),
  ],
  observeElections: [
    ...options((no) => client.observeElections(no)),
    ...each('prefix', [{}, null, 5], (no) => client.observeElections({ prefix: no })),
  ],
  fenceAdvance: [
    ...names('resource', (no) => client.fenceAdvance(no, 'e', 1n)),
    ...names('election', (no) => client.fenceAdvance('r', no, 1n)),
    ...each('token', [{}, null, 1, 'x'], (no) => client.fenceAdvance('r', 'e', no)),
    ...options((no) => client.fenceAdvance('r', 'e', 1n, no)),
  ],
  grantLease: [
    ...options((no) => client.grantLease(no), { ttlMs: 5_000 }),
    ...names('id', (no) => client.grantLease({ ttlMs: 5_000, id: no })),
    ...each('ttlMs', [{}, null, '5000', 0, 1.5], (no) => client.grantLease({ ttlMs: no })),
  ],
  renewLease: [
    ['id', () => client.renewLease(lease as Untyped)],
    ...names('id', (no) => client.renewLease(no)),
    ...options((no) => client.renewLease('x', no)),
  ],
  revokeLease: [
    ['id', () => client.revokeLease(lease as Untyped)],
    ...names('id', (no) => client.revokeLease(no)),
    ...options((no) => client.revokeLease(lease.id, no)),
  ],
  showLease: [
    ['id', () => client.showLease(lease as Untyped)],
    ...names('id', (no) => client.showLease(no)),
    ...options((no) => client.showLease('x', no)),
  ],
  listLeases: [
    ...options((no) => client.listLeases(no)),
    ...limits((no) => client.listLeases(no)),
    ...levels((no) => client.listLeases(no)),
  ],
  states: options((no) => client.states(no)),
  status: [...options((no) => client.status(no)), ...waits((no) => client.status(no))],
  transferLeadership: [
    ...options((no) => client.transferLeadership(no)),
    ...names('to', (no) => client.transferLeadership({ to: no })),
    ...waits((no) => client.transferLeadership(no)),
  ],
  snapshot: [...options((no) => client.snapshot(no)), ...waits((no) => client.snapshot(no))],
  shutdown: [
    ...each('options', [null, 5_000], (no) => client.shutdown(no)),
    ...waits((no) => client.shutdown(no)),
  ],
  checkState: [...options((no) => client.checkState(no)), ...waits((no) => client.checkState(no))],
};

const election = (): Election => client.election('e');
const evicting = { expectToken: 1n };

const OF_ELECTION: Wrongs = {
  campaign: [
    ...options((no) => election().campaign(no), { candidate: 'a' }),
    ...names('candidate', (no) => election().campaign({ candidate: no })),
  ],
  run: options((no) => election().run(no, body), { candidate: 'a' }),
  observe: options((no) => election().observe(no)),
  show: [...options((no) => election().show(no)), ...levels((no) => election().show(no))],
  evict: [
    ...options((no) => election().evict(no), evicting),
    ...flags('now', (no) => election().evict(no), evicting),
    ...each('reason', [{}, 5], (no) => election().evict({ ...evicting, reason: no })),
  ],
  transfer: [
    ...options((no) => election().transfer(no), { to: 'b' }),
    ...flags('now', (no) => election().transfer(no), { to: 'b' }),
    ...names('to', (no) => election().transfer({ to: no })),
  ],
  pause: options((no) => election().pause(no)),
  resume: options((no) => election().resume(no)),
  configure: [
    ...options((no) => election().configure(no)),
    ...each('permits', [{}, null, -1], (no) => election().configure({ permits: no })),
  ],
  bind: [
    ...keys('prefix', (no) => election().bind(no)),
    ...options((no) => election().bind('k', no)),
  ],
  unbind: [
    ...keys('prefix', (no) => election().unbind(no)),
    ...options((no) => election().unbind('k', no)),
  ],
  history: [
    ...options((no) => election().history(no)),
    ...limits((no) => election().history(no)),
    ...levels((no) => election().history(no)),
  ],
  withdraw: [
    ['lease', () => election().withdraw(lease as Untyped, 'h')],
    ...names('lease', (no) => election().withdraw(no, 'h')),
    ...names('holder', (no) => election().withdraw('x', no)),
    ...options((no) => election().withdraw(lease.id, 'h', no)),
  ],
};

const OF_MEMBERS: Wrongs = {
  list: options((no) => client.members.list(no)),
  add: [
    ...names('id', (no) => client.members.add({ ...member, id: no })),
    ...names('address', (no) => client.members.add({ ...member, address: no })),
    ...each('address', [['n9:7401'], { toString: () => 'n9:7401' }], (no) =>
      client.members.add({ ...member, address: no }),
    ),
    ...options((no) => client.members.add(member, no)),
  ],
  replace: [
    ...names('old', (no) => client.members.replace(no, member)),
    ...options((no) => client.members.replace('n1', member, no)),
  ],
  remove: [
    ...names('id', (no) => client.members.remove(no)),
    ...options((no) => client.members.remove('n1', no)),
    ...flags('force', (no) => client.members.remove('n1', no)),
  ],
  promote: [
    ...names('id', (no) => client.members.promote(no)),
    ...options((no) => client.members.promote('n1', no)),
  ],
  join: [
    ...names('incarnation', (no) => client.members.join({ ...member, incarnation: no })),
    ...flags('rejoin', (no) => client.members.join(no), { ...member, incarnation: 'i' }),
    ...options((no) => client.members.join({ ...member, incarnation: 'i' }, no)),
  ],
};

const semaphore = (): Semaphore => client.semaphore('s', { permits: 2 });

const TABLES: readonly (readonly [{ readonly prototype: object }, Wrongs])[] = [
  [Client, OF_CLIENT],
  [Election, OF_ELECTION],
  [Members, OF_MEMBERS],
  [
    Lock,
    {
      acquire: options((no) => client.lock('l').acquire(no)),
      run: options((no) => client.lock('l').run(no, body)),
    },
  ],
  [
    Semaphore,
    {
      acquire: options((no) => semaphore().acquire(no)),
      run: options((no) => semaphore().run(no, body)),
    },
  ],
  [
    Group,
    {
      run: options((no) => client.group('g').run(no, body)),
      join: [
        ...options((no) => client.group('g').join(no)),
        ...names('id', (no) => client.group('g').join({ id: no })),
      ],
      members: options((no) => client.group('g').members(no)),
      observe: options((no) => client.group('g').observe(no)),
    },
  ],
  [Barrier, { enter: options((no) => client.barrier('b', { parties: 1 }).enter(no)) }],
  [Entered, { leave: options((no) => entered.leave(no)) }],
  [Lease, { revoke: options((no) => lease.revoke(no)) }],
  [Progress, { checkpoint: options((no) => progress.checkpoint(1, no)) }],
  [HeldLock, { release: options((no) => lock.release(no)) }],
  [
    Leadership,
    {
      assertHeld: each('minRemainingMs', [{}, -1, 'x'], (no) => leadership.assertHeld(no)),
      untilHeld: [
        ...options((no) => leadership.untilHeld(no)),
        ...waits((no) => leadership.untilHeld(no)),
      ],
      resume: options((no) => leadership.resume(no)),
      on: each('listener', [undefined, null, {}], (no) => leadership.on('state', no)),
      onChange: each('listener', [undefined, null, {}], (no) => leadership.onChange(no)),
      resign: options((no) => leadership.resign(no)),
    },
  ],
];

/** Methods without arguments. */
const PLAIN = new Set(['constructor', 'metrics', 'unref', 'close']);

function methodsOf(prototype: object): readonly string[] {
  const properties = Object.entries(Object.getOwnPropertyDescriptors(prototype));
  const methods = properties.filter(([, { value }]) => typeof value === 'function');
  return methods.map(([name]) => name).filter((name) => !PLAIN.has(name));
}

/**
 * Runs `call`. If it returns an async iterable, also reads the first item, because an iterable
 * sends no request until it is read.
 */
async function outcomeOf(call: () => unknown): Promise<unknown> {
  const returned = call();
  const isIterable = typeof returned === 'object' && returned && Symbol.asyncIterator in returned;
  return isIterable
    ? (returned as AsyncIterable<unknown>)[Symbol.asyncIterator]().next()
    : returned;
}

/** Counts requests other than renewals. */
function askedSoFar(): number {
  const renewals = cluster.commands('lease-renew').length;
  return cluster.received.length - renewals;
}

async function expectRefused([field, call]: Wrong): Promise<void> {
  const before = askedSoFar();
  const outcome = watchOutcome(outcomeOf(call));
  await world.settle();
  const error = errorOf(outcome);
  expect(error, `${call}`).toMatchObject({ code: 'INVALID_ARGUMENT', details: { field } });
  await world.advance(5);
  expect(askedSoFar()).toBe(before);
}

it.each(TABLES)('every method of %o has invalid-argument cases', ({ prototype }, wrongs) => {
  expect(Object.keys(wrongs).sort()).toEqual([...methodsOf(prototype)].sort());
});

const METHODS = TABLES.flatMap(([{ prototype }, wrongs]) =>
  Object.entries(wrongs).map(
    ([name, list]) => [`${prototype.constructor.name}.${name}`, list] as const,
  ),
);

it.each(METHODS)('%s names the invalid argument and sends nothing', async (_, wrongs) => {
  expect(wrongs.length).toBeGreaterThan(0);
  for (const wrong of wrongs) await expectRefused(wrong);
  // The invalid calls did not affect existing handles.
  expect([leadership.held, lock.held, lease.held, entered.signal.aborted]).toEqual([
    true,
    true,
    true,
    false,
  ]);
});

it('guarded writes reject invalid options', async () => {
  const { guard } = leadership;
  const calls = [
    ...options((no) => guard.put('k', 'v', no)),
    ...options((no) => guard.delete('k', no)),
    ...options((no) => guard.deleteRange({ prefix: 'k' }, no)),
    ...options((no) => guard.txn({}, no)),
  ];
  for (const wrong of calls) await expectRefused(wrong);
});

it('an oversized request fails without affecting its batch', async () => {
  const ports = world.ports((dialOptions) => cluster.dial(dialOptions));
  const endpoints = new Endpoints([cluster.node(1).address], ports.random);
  const core = new ClientCore(ports, endpoints, DEFAULT_CORE_OPTIONS);
  const submit = (asked: object) => watchOutcome(core.requests.submit(asked as Untyped, {}));
  const query = { type: 'query', consistency: 'linearizable' };
  const command = { type: 'command', lane: 'data' };
  const fence = { type: 'fence-advance', resource: 'r', election: 'e' };
  const outcomes = [
    submit({ ...command, command: { ...fence, token: -1n } }),
    submit({ ...query, query: { type: 'lease-show', lease: { id: 'x' } } }),
    submit({ ...query, query: { type: 'lease-list', limit: 1 } }),
    submit({ ...command, command: { type: 'lease-grant', lease: 'fit', ttlMs: 5_000 } }),
  ];
  await world.advance(50);
  expect(outcomes.map(({ now }) => now.state)).toEqual([
    'rejected',
    'rejected',
    'resolved',
    'resolved',
  ]);
  await settled(core.close());
});

it('concurrent queries with long keys are split into frames within the limit', async () => {
  const start = 'a'.repeat(4_096);
  const end = 'b'.repeat(4_096);
  const asked = Array.from({ length: 900 }, () => client.rangeAll({ start, end }));
  const watches = Array.from({ length: 900 }, () => client.watch({ start, end }));
  const outcome = watchOutcome(Promise.all(asked));
  await world.advance(50);
  expect(valueOf(outcome)).toHaveLength(900);
  for (const watching of watches) await watching.return();
});
