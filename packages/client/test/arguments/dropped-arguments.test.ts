import { EventEmitter } from 'node:events';
import { connect } from '../../src/index.js';
import { expect, test } from 'vitest';
import { startTestCluster, withTestCluster } from '@raftd/testing';

const body = () => expect.unreachable();
const member = { id: 'n9', address: 'n9:7401' };

async function handlesOf(cluster) {
  const client = await cluster.connect();
  const leadership = await client.election('e').campaign();
  return {
    client,
    leadership,
    auth: client.auth,
    members: client.members,
    election: client.election('x'),
    lock: client.lock('x'),
    locks: client.locks(['x']),
    semaphore: client.semaphore('x', { permits: 1 }),
    group: client.group('x'),
    barrier: client.barrier('x', { parties: 1 }),
    job: client.job('x'),
    guard: leadership.guard,
    progress: await leadership.resume(),
    lease: await client.lease(),
    held: await client.lock('l').acquire(),
    heldLocks: await client.locks(['m']).acquire(),
    membership: await client.group('g').join(),
    entered: await client.barrier('b', { parties: 1 }).enter(),
  };
}

const withHandles = (use) =>
  withTestCluster({ nodes: 1 }, async (cluster) => use(await handlesOf(cluster), cluster));

async function refusalOf(call) {
  const error = await (async () => ({ value: await call() }))().catch((thrown) => thrown);
  expect(error, `${call}`).toMatchObject({ code: 'INVALID_ARGUMENT' });
  return error.message;
}

const O = {};
const range = { prefix: 'k' };
const only = (...methods) => Object.fromEntries(methods.map((method) => [method, [O]]));
const named = (...methods) => Object.fromEntries(methods.map((method) => [method, ['x', O]]));
const writes = { put: ['k', 'v', O], delete: ['k', O], deleteRange: [range, O], txn: [{}, O] };
const locking = { acquire: [O], run: [O, body] };

/** All arguments of each method that takes options. `O` stands for the options. */
const CALLS = {
  client: {
    ...writes,
    ...only('listJobs', 'lease', 'listElections', 'observeElections', 'grantLease', 'listLeases'),
    ...only('states', 'status', 'transferLeadership', 'snapshot', 'checkState', 'shutdown'),
    ...named('get', 'observe', 'semaphore', 'barrier', 'renewLease', 'revokeLease', 'showLease'),
    range: [range, O],
    rangeAll: [range, O],
    watch: [range, O],
    schedule: ['x', O, body],
    shards: ['x', O, body],
    fenceAdvance: ['r', 'e', 1n, O],
  },
  auth: {
    ...only('status', 'enable', 'disable'),
    ...named('removeUser', 'createToken', 'addApp', 'removeRole'),
    addUser: [{ name: 'u' }, O],
    grantRoles: ['u', [], O],
    revokeRoles: ['u', [], O],
    setPassword: ['u', 'secret', O],
    revokeToken: ['u', '0'.repeat(32), O],
    addRole: ['r', [], O],
    grantPermissions: ['r', [], O],
    revokePermissions: ['r', [], O],
  },
  members: {
    ...only('list'),
    ...named('remove', 'promote'),
    add: [member, O],
    replace: ['n1', member, O],
    join: [{ ...member, incarnation: 'i' }, O],
  },
  election: {
    ...only('campaign', 'observe', 'show', 'evict', 'transfer', 'pause', 'resume'),
    ...only('configure', 'history'),
    ...named('bind', 'unbind'),
    run: [O, body],
    withdraw: ['l', 'h', O],
  },
  job: {
    ...only('show', 'ticks', 'runs', 'trigger', 'retry', 'skip', 'backfill'),
    ...only('pause', 'resume', 'remove'),
    cancel: [1, O],
  },
  lock: locking,
  locks: locking,
  semaphore: locking,
  group: { ...only('join', 'members', 'observe'), run: [O, body] },
  barrier: only('enter'),
  guard: writes,
  leadership: only('untilHeld', 'resume', 'resign'),
  progress: { checkpoint: [1, O] },
  lease: only('revoke'),
  held: only('release'),
  heldLocks: only('release'),
  entered: only('leave'),
};

const WITHOUT_OPTIONS = [
  ...['constructor', 'job', 'election', 'lock', 'locks', 'group', 'metrics', 'unref', 'close'],
  ...['assertHeld', 'on', 'onChange', 'get'],
];

test.each(Object.keys(CALLS))('%s refuses unknown options and further arguments', (name) =>
  withHandles(async (handles) => {
    const handle = handles[name];
    const holder = name === 'guard' ? handle : Object.getPrototypeOf(handle);
    const methods = Object.entries(Object.getOwnPropertyDescriptors(holder))
      .filter(([method, { value }]) => value && !WITHOUT_OPTIONS.includes(method))
      .map(([method]) => method);
    expect(Object.keys(CALLS[name])).toEqual(expect.arrayContaining(methods));
    const revision = async () => (await handles.client.rangeAll(range)).revision;
    const before = await revision();
    for (const [method, args] of Object.entries<unknown[]>(CALLS[name])) {
      const unknown = args.map((it) => (it === O ? { disabled: true } : it));
      expect(await refusalOf(() => handle[method](...unknown)), method).toMatch(/^disabled is not/);
      for (const extra of [{ timeoutMs: 5 }, body]) {
        const message = await refusalOf(() => handle[method](...args, extra));
        expect(message, method).toMatch(`argument ${args.length + 1} is not supported`);
      }
    }
    expect(await revision()).toBe(before);
  }),
);

test.each([
  [({ client }) => client.lock('l', body), 'use lock(…).run(options, body)'],
  [({ client }) => client.lock('l', { waitMs: 0 }), 'only returns a handle'],
  [({ client }) => client.lock('l', 5_000), 'only returns a handle'],
  [({ client }) => client.locks('l', 'm'), 'only returns a handle'],
  [({ client }) => client.election('e', body), 'use election(…).run(options, body)'],
  [({ client }) => client.group('g', { id: 'a' }), 'only returns a handle'],
  [({ client }) => client.job('j', body), 'use schedule('],
  [({ client }) => client.semaphore('s', { limit: 1 }), 'did you mean permits?'],
  [({ client }) => client.close({ timeoutMs: 5 }), 'takes no options'],
  [({ client }) => client.close(body), 'takes no callback'],
  [({ client }) => client.metrics({ prefix: 'a' }), 'takes no options'],
  [({ membership }) => membership.leave({ timeoutMs: 5 }), 'takes no options'],
  [({ job }) => job.trigger({ dryRun: true }), 'no dry run'],
  [({ job }) => job.remove({ dryRun: true }), 'no dry run'],
  [({ client }) => client.schedule('j', { cron: '@daily', paused: true }, body), 'pause()'],
  [(_, cluster) => cluster.connect({ ssl: true }), 'did you mean tls?'],
  [
    (_, cluster) => cluster.connect({ keepAlive: 'main', blockedMaxMs: 5 }),
    'without the keep-alive',
  ],
  [(_, cluster) => cluster.freeze('n1', 5_000), 'one node or client'],
  [(_, cluster) => cluster.stop('n1', 'n2'), 'one node or client'],
  [(_, cluster) => cluster.heal('n1'), 'the whole partition'],
  [
    () => connect({ endpoints: '127.0.0.1:1', label: 'a' }, { timeoutMs: 1 }),
    'the second argument',
  ],
  [({ leadership }) => leadership.on('elected', body), 'one of state, lost'],
  [({ semaphore }) => semaphore.acquire({ shared: false }), 'shared is not supported'],
  [({ election }) => election.campaign({ maxHoldMs: 100 }), 'maxHoldMs is not supported'],
  [({ lock }) => lock.run({ exitAfterMs: 5 }, body), "without onStuck: 'exit'"],
  [({ lock }) => lock.acquire({ healthTimeoutMs: 5 }), 'without health'],
  [({ client, lease }) => client.put('k', 'v', { lease, ttlMs: 500 }), 'cannot be combined'],
  [({ client, lease }) => client.put('k', 'v', lease), 'pass { lease }'],
  [({ guard, lease }) => guard.put('k', 'v', lease), 'pass { lease }'],
  [({ guard, held }) => guard.put('k', 'v', held), '{ guard }'],
  [({ client }) => client.rangeAll({ prefix: 'a', start: 'ab' }), 'cannot be combined'],
  [({ client }) => client.watch({ prefix: 'a', end: 'ab' }), 'cannot be combined'],
  [({ client }) => client.watch({ key: 'a', prefix: 'b' }), 'cannot be combined'],
  [({ client }) => client.watch({ range, start: 'b' }), 'cannot be combined'],
  [({ client }) => client.observe({ key: 'a', end: 'b' }), 'cannot be combined'],
  [({ client }) => client.deleteRange({ prefix: undefined, start: 'a' }), 'prefix must be'],
  [({ members }) => members.add({ ...member, role: 'learner' }), 'role is not supported'],
  [({ auth }) => auth.addRole('r', [{ access: 'read', prefix: '', deny: true }]), 'deny is not'],
  [({ auth }) => auth.addRole('r', [{ access: 'read', range: { start: 'a', to: 'b' } }]), 'to is'],
])('%s is refused', (call, advice) =>
  withHandles(async (handles, cluster) => {
    expect(await refusalOf(() => call(handles, cluster))).toContain(advice);
  }),
);

test('a test cluster refuses unknown options and misplaced tests', async () => {
  await expect(withTestCluster({ size: 5 }, body)).rejects.toThrow('unknown option size');
  await expect(withTestCluster(body)).rejects.toThrow('the first argument must be the options');
  await expect(startTestCluster({}, body)).rejects.toThrow('use withTestCluster');
  await withTestCluster({ nodes: 1, size: undefined }, (cluster) =>
    cluster.connect({ keepAlive: 'worker', blockedMaxMs: 5 }),
  );
});

test('an option or argument that is undefined is accepted', () =>
  withHandles(async ({ client }) => {
    await client.put('k', 'v', { traceId: undefined, lease: undefined, ttlMs: 5_000 }, undefined);
    const found = await client.rangeAll({ prefix: undefined, start: 'k', end: 'l' });
    expect(found.records).toHaveLength(1);
    await client.lock('a', undefined).run({ health: undefined, healthTimeoutMs: 5 }, () => {});
  }));

test('a grant supplies its signal as options', () =>
  withHandles(async ({ client, leadership, lease, held, heldLocks }) => {
    await leadership.guard.put('k', 'v', leadership);
    await heldLocks.guard.put('k', 'v', heldLocks);
    for (const handle of [leadership, lease, held, heldLocks])
      expect((await client.get('k', handle)).version).toBe(2);
  }));

test('a method that returns a handle can be passed to map()', () =>
  withHandles(async ({ client }) => {
    for (const method of ['lock', 'election', 'group', 'job'])
      expect(['a', 'b'].map(client[method], client)).toMatchObject([{ name: 'a' }, { name: 'b' }]);
  }));

test.each([
  ['shutdown', ['SIGTERM', 15]],
  ['shutdown', [new Error('crash'), 'uncaughtException']],
  ['shutdown', [new Event('abort')]],
  ['close', ['SIGTERM', 15]],
  ['close', [0]],
  ['close', [{ listen() {}, version: '5' }, () => {}]],
])('%s() can be a listener that gets %j', (method, args) =>
  withHandles(async ({ client, held }) => {
    await held.release(new Event('abort'));
    new EventEmitter().on('stop', client[method].bind(client)).emit('stop', ...args);
    await client.closed;
  }),
);
