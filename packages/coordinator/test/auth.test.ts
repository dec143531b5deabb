import { expect, test, vi } from 'vitest';
import { AuthTable } from '../src/auth/auth-table.js';
import { Rights } from '../src/auth/rights.js';
import { etcdLeaseId, FEATURE_LEVEL, previewAuth } from '../src/index.js';
import { bytes, TestLog } from './support.js';

const put = (key, more = {}) => ({ type: 'put', key, value: bytes('v'), guards: [], ...more });
const txn = (parts) => ({
  type: 'txn',
  compares: [],
  success: [],
  failure: [],
  guards: [],
  ...parts,
});
const change = (action, name = '', more = {}) => ({
  type: 'auth-change',
  action,
  name,
  roles: [],
  permissions: [],
  ...more,
});
const campaign = (election, lease) => ({
  type: 'campaign',
  election,
  lease,
  candidate: 'c',
  metadata: bytes(''),
  campaignId: `${election}-${lease}`,
  shared: false,
  priority: 0,
});
const allow = (prefix, ...accesses) => ({
  permissions: accesses.map((access) => ({ access, prefix })),
});
const secret = (id, kind = 'token') => ({ secret: { id, kind, digest: 'digest' } });
const outcome = ({ refusal }) => refusal?.lacking ?? refusal?.code ?? 'ok';

/**
 * The users `owner` and `peer` may read, write and campaign under the prefix `a/`. `owner` leads
 * the election `a/job` with the lease `held`.
 */
function setUp(before = () => undefined, featureLevel = FEATURE_LEVEL) {
  const log = new TestLog({ featureLevel });
  const send = (user, command, { stamp = log.nextStamp(user), secret } = {}) =>
    log.apply(log.codec.encode({ stamp, command, principal: user && { user, secret } }));
  const admin = (...args) => send('admin', change(...args));
  const renew = (user, lease, attempt) =>
    send(user, { type: 'lease-renew', renewals: [{ lease, attempt }] }).renewals[0];
  before(log);
  admin('auth-enable');
  admin('role-add', 'worker', allow('a/', 'read', 'write', 'campaign'));
  admin('role-add', 'operator', allow('a/', 'operate'));
  admin('user-add', 'operator', { roles: ['operator'] });
  admin('user-add', 'other');
  for (const user of ['owner', 'peer']) admin('user-add', user, { roles: ['worker'] });
  send('owner', { type: 'lease-grant', lease: 'held', ttlMs: 10_000 });
  send('owner', campaign('a/job', 'held'));
  return { log, send, admin, renew, machine: log.coordinator };
}

const guard = { election: 'a/job', token: 1001n };
const withdraw = { type: 'withdraw', election: 'a/job', lease: 'held', campaignId: 'a/job-held' };
const etcd = (operation) => ({
  type: 'etcd-txn',
  txn: { type: 'txn', compares: [], success: [], failure: [operation] },
});

test.each([
  [undefined, put('a/1'), 'UNAUTHENTICATED'],
  ['unknown', put('a/1'), 'UNAUTHENTICATED'],
  ['owner', put('a/1', { guards: [guard], lease: 'held' }), 'ok'],
  ['owner', put('a'), 'write'],
  ['peer', put('a/1', { guards: [guard] }), 'grant'],
  ['peer', put('a/1', { guards: [{ ...guard, token: 5n }] }), 'FENCED'],
  ['peer', put('a/1', { guards: [{ election: 'b', token: 5n }] }), 'campaign'],
  ['peer', put('a/1', { lease: 'held' }), 'lease'],
  ['peer', txn({ failure: [{ type: 'delete', key: 'b' }] }), 'write'],
  ['peer', etcd({ type: 'put', key: 'a/1', lease: 'held', previous: true }), 'lease'],
  ['peer', etcd({ type: 'range', start: 'a/', end: 'a0' }), 'ok'],
  ['peer', withdraw, 'lease'],
  ['operator', withdraw, 'ok'],
  ['operator', { ...withdraw, campaignId: 'future' }, 'lease'],
  ['operator', { type: 'fence-advance', resource: 'r', ...guard }, 'ok'],
  ['other', { type: 'fence-advance', resource: 'r', ...guard }, 'campaign'],
  ['other', { type: 'lease-grant', lease: 'new', ttlMs: 1_000 }, 'campaign'],
  ['owner', { type: 'reclaim', ...guard, lease: 'held', campaignId: 'again' }, 'ok'],
  ['operator', { type: 'election-bind', election: 'a/job', prefix: 'b', bound: true }, 'write'],
  ['admin', { type: 'lease-revoke', lease: 'held' }, 'ok'],
])('%s sends command %#', (user, command, expected) => {
  expect(outcome(setUp().send(user, command))).toBe(expected);
});

test.each([
  ['a/', 'a/', 'a0', true],
  ['a/', 'a/', 'a0\0', false],
  ['a/', 'a.', 'a0', false],
  ['a/', 'a/', undefined, false],
  ['a\xff', 'a\xff', 'b', true],
  ['\xff', '\xff', undefined, true],
  ['', '', undefined, true],
])('the prefix %j covers the range from %j to %j: %s', (prefix, start, end, isCovered) => {
  const { admin, machine } = setUp();
  admin('role-grant', 'operator', allow(prefix, 'read'));
  const cursor = `1.1.${start.length}.${start}${end === undefined ? '' : `-${end}`}`;
  for (const query of [
    { type: 'range', start, end },
    { type: 'range-next', cursor },
  ]) {
    expect(machine.queryRefusal(query, { user: 'operator' }) === undefined).toBe(isCovered);
  }
});

test('lists contain only what the user may see, in order and once', () => {
  const { admin, send, machine } = setUp();
  for (const election of ['b', 'c/1', 'c/2'])
    send('admin', { type: 'election-pause', election, reason: '' });
  for (const prefix of ['c/1', 'c/']) admin('role-grant', 'worker', allow(prefix, 'observe'));
  const ask = (query, user = 'peer') =>
    machine.queryRefusal(query, { user }) ?? machine.query(query, undefined, { user });
  const list = { type: 'election-list', prefix: '', limit: 10 };
  expect(ask(list).elections.map(({ election }) => election)).toEqual(['a/job', 'c/1', 'c/2']);
  expect(ask({ ...list, after: 'c/1' }).elections).toMatchObject([{ election: 'c/2' }]);
  expect(ask(list, 'other').lacking).toBe('observe');
  expect(ask(list, 'unknown').code).toBe('UNAUTHENTICATED');
  expect(ask({ type: 'lease-show', lease: 'held' }).lacking).toBe('lease');
  send('admin', put('b', { lease: 'held' }));
  expect(ask({ type: 'etcd-lease-keys', lease: 'held', after: '' }, 'owner').lacking).toBe('read');
  admin('secret-add', 'peer', secret('id'));
  expect(ask({ type: 'auth-show' }).auth).toMatchObject({
    users: [{ name: 'peer' }],
    roles: [{ name: 'worker' }],
  });
  expect(ask({ type: 'auth-show' }, 'admin').auth.users.at(-1).secrets).toEqual([
    { id: 'id', kind: 'token', digest: '' },
  ]);
});

test('a retry keeps its first outcome when permissions change, but reveals no data', () => {
  const { log, send, admin } = setUp();
  const commands = [
    put('a/1'),
    txn({ success: [{ type: 'get', key: 'a/1' }] }),
    campaign('a/2', 'held'),
    put('b'),
  ];
  const stamps = commands.map(() => ({ ...log.nextStamp('owner'), mark: 1 }));
  const all = (user) =>
    commands.map((command, at) => outcome(send(user, command, { stamp: stamps[at] })));
  expect(all('owner')).toEqual(['ok', 'ok', 'ok', 'write']);
  expect(new Set(all('admin'))).toEqual(new Set(['session']));
  admin('role-revoke', 'worker', allow('a/', 'read', 'write', 'campaign'));
  admin('role-grant', 'worker', allow('b', 'write'));
  expect(all('owner')).toEqual(['ok', 'REPLY_DROPPED', 'REPLY_DROPPED', 'write']);
});

test.each([
  [6, 'renewed', 'ok'],
  [7, 'not-found', 'lease'],
])(
  "at level %i, a new user's renewal of a removed namesake's lease is %s",
  (level, renewal, revoke) => {
    const { log, send, renew, admin } = setUp(undefined, level);
    send('peer', { type: 'lease-grant', lease: 'other', ttlMs: 10_000 });
    admin('user-remove', 'owner');
    admin('user-add', 'owner', { roles: ['worker'] });
    expect(renew('owner', 'held', 1).outcome).toBe(renewal);
    expect(outcome(send('owner', { type: 'lease-revoke', lease: 'held' }))).toBe(revoke);
    expect(renew('peer', 'other', 1).outcome).toBe('renewed');
    log.coordinator.checkInvariants();
  },
);

test('the leader can tell beforehand that a command will be denied', () => {
  const { machine, admin } = setUp();
  const check = (user, key) => outcome({ refusal: machine.commandRefusal(put(key), { user }) });
  expect([check('owner', 'a/1'), check('owner', 'b'), check('unknown', 'a/1')]).toEqual([
    'ok',
    'write',
    'UNAUTHENTICATED',
  ]);
  admin('auth-disable');
  expect(check('unknown', 'b')).toBe('ok');
});

test('a lease is renewed only by its user, and only while that user may campaign', () => {
  const { renew, admin } = setUp();
  expect(renew('peer', 'held', 99).outcome).toBe('not-found');
  expect(renew('owner', 'held', 1).applied).toBe(true);
  admin('user-revoke', 'owner', { roles: ['worker'] });
  expect(renew('owner', 'held', 2).outcome).toBe('not-found');
});

test('a lease from before authentication stays usable by users who may use its content', () => {
  const { renew } = setUp((log) => {
    log.grantLease('old');
    log.put('a/old', 'v', { lease: 'old' });
  });
  expect(renew('other', 'old', 1).outcome).toBe('not-found');
  expect(renew('peer', 'old', 1).applied).toBe(true);
});

const ETCD_LEASE = etcdLeaseId(1n);
const grantEtcd = { type: 'lease-grant', lease: ETCD_LEASE, ttlMs: 10_000 };

test.each([
  [8, ETCD_LEASE, 'lease-revoke', 'ok'],
  [9, ETCD_LEASE, 'lease-revoke', 'write'],
  [9, ETCD_LEASE, 'release', 'write'],
  [9, 'native', 'lease-revoke', 'ok'],
])('at level %i, ending %s with a foreign key by %s: %s', (level, lease, type, expected) => {
  const { send } = setUp(undefined, level);
  send('owner', { ...grantEtcd, lease });
  for (const key of ['a/1', 'b']) send('admin', put(key, { lease }));
  expect(outcome(send('owner', { ...withdraw, type, lease }))).toBe(expected);
});

test('a denied revoke is allowed once the keys or the permissions have changed', () => {
  const { send, admin, machine } = setUp();
  const revoke = { type: 'lease-revoke', lease: ETCD_LEASE };
  const check = () => outcome({ refusal: machine.commandRefusal(revoke, { user: 'owner' }) });
  send('owner', grantEtcd);
  const steps = [
    () => send('admin', put('a/1', { lease: ETCD_LEASE })),
    () => send('admin', put('b', { lease: ETCD_LEASE })),
    () => send('admin', put('b')),
    () => send('admin', put('c', { lease: ETCD_LEASE })),
    () => admin('role-grant', 'worker', allow('c', 'write')),
  ];
  expect(steps.map((step) => step() && check())).toEqual(['ok', 'write', 'ok', 'write', 'ok']);
});

test.each([
  ['without keys', 9, 'peer', () => undefined, true],
  [
    'with writable keys',
    9,
    'peer',
    (it) => it.send('owner', put('a/1', { lease: ETCD_LEASE })),
    true,
  ],
  ['below level 9', 8, 'peer', () => undefined, false],
  ['without any write permission', 9, 'other', () => undefined, false],
  [
    'with a foreign key',
    9,
    'peer',
    (it) => it.send('admin', put('b', { lease: ETCD_LEASE })),
    false,
  ],
  ['with a campaign', 9, 'peer', (it) => it.send('owner', campaign('a/2', ETCD_LEASE)), false],
  ['of a removed user', 9, 'peer', (it) => it.admin('user-remove', 'owner'), false],
])("renewing and showing another user's etcd lease %s", (_, level, user, prepare, isAllowed) => {
  const cluster = setUp(undefined, level);
  const { send, renew, machine } = cluster;
  send('owner', grantEtcd);
  prepare(cluster);
  expect(renew(user, ETCD_LEASE, 1).outcome).toBe(isAllowed ? 'renewed' : 'not-found');
  for (const type of ['lease-show', 'etcd-lease-keys']) {
    const refusal = machine.queryRefusal({ type, lease: ETCD_LEASE, after: '' }, { user });
    expect(outcome({ refusal })).toBe(isAllowed ? 'ok' : 'lease');
  }
  expect(outcome(send(user, { type: 'lease-revoke', lease: ETCD_LEASE }))).toBe('lease');
});

test("another user's attempt number does not block the owner's renewals", () => {
  const { send, renew } = setUp();
  send('owner', grantEtcd);
  expect(renew('peer', ETCD_LEASE, Number.MAX_SAFE_INTEGER).applied).toBe(true);
  expect(renew('owner', ETCD_LEASE, 1).applied).toBe(true);
});

test("a command that names a lease many times checks the lease's keys once", (context) => {
  const { send } = setUp((log) => {
    log.grantLease('old');
    for (let at = 0; at < 100; at += 1) log.put(`a/${at}`, 'v', { lease: 'old' });
  });
  const has = vi.spyOn(Rights.prototype, 'has');
  context.onTestFinished(() => has.mockRestore());
  const renewals = Array.from({ length: 50 }, (_, at) => ({ lease: 'old', attempt: at + 1 }));
  expect(send('peer', { type: 'lease-renew', renewals }).renewals.at(-1).applied).toBe(true);
  // The test log has two replicas.
  expect(has).toHaveBeenCalledTimes(2 * 100);
});

test('candidates may size a semaphore once', () => {
  const { send } = setUp();
  const size = (permits) =>
    outcome(send('peer', { type: 'election-configure', election: 'a/s', permits }));
  expect([2, 2, 3].map(size)).toEqual(['ok', 'ok', 'operate']);
});

test('a replaced password, a revoked token and a removed role or user stop working', () => {
  const { send, admin } = setUp();
  const works = (id) => outcome(send('peer', put('a/1'), { secret: id })) === 'ok';
  for (const one of [secret('old', 'password'), secret('t'), secret('new', 'password')])
    admin('secret-add', 'peer', one);
  expect(['old', 't', 'new'].filter(works)).toEqual(['t', 'new']);
  expect(outcome(admin('secret-add', 'owner', secret('t')))).toBe('INVALID_ARGUMENT');
  admin('secret-remove', 'peer', secret('t'));
  expect(['t', 'new'].filter(works)).toEqual(['new']);
  admin('role-remove', 'worker');
  admin('role-add', 'worker', allow('', 'write'));
  expect(works('new')).toBe(false);
  admin('user-remove', 'peer');
  admin('user-add', 'peer', { roles: ['worker'] });
  expect(works('new')).toBe(false);
  admin('auth-disable');
  expect(works('new')).toBe(true);
});

test.each([
  ['user-remove', 'admin', {}, 'authentication'],
  ['user-add', 'owner', {}, 'user'],
  ['user-add', 'a:b', {}, 'user'],
  ['user-grant', 'missing', {}, 'user'],
  ['user-grant', 'owner', { roles: ['missing'] }, 'role'],
  ['user-revoke', 'owner', { roles: ['admin'] }, 'role'],
  ['secret-remove', 'owner', secret('missing'), 'token'],
  ['role-remove', 'admin', {}, 'role'],
  ['role-grant', 'missing', {}, 'role'],
  ['role-revoke', 'worker', allow('a', 'read'), 'role'],
  ['role-add', 'large', allow('x'.repeat(2 ** 20), 'read'), 'users and roles'],
])('%s %s is refused and changes nothing (%#)', (action, name, more, field) => {
  const { admin, machine } = setUp();
  const { auth } = machine;
  expect(admin(action, name, more).refusal.field).toBe(field);
  expect(machine.auth).toBe(auth);
});

const BY_CERTIFICATE = { user: 'peer', secret: undefined };

test.each([
  [10, false],
  [11, true],
])('at level %d, a removal outlasts a new user of that name: %s', (level, lasts) => {
  const { admin, machine } = setUp(undefined, level);
  admin('user-remove', 'peer');
  admin('user-add', 'peer');
  expect(machine.auth.isRemoved(BY_CERTIFICATE)).toBe(lasts);
  expect('removals' in machine.auth.record).toBe(lasts);
  expect(machine.auth.shownTo(undefined, true)).not.toHaveProperty('removals');
});

test('a removal revokes certificates up to its time, also after the clock is set back', () => {
  let { auth } = setUp().machine;
  for (const wallMs of [5_000, 2_000])
    for (const action of ['user-remove', 'user-add'])
      auth = previewAuth(auth, 'admin', change(action, 'peer'), wallMs);
  expect([5_000, 5_001].map((ms) => auth.isRemoved(BY_CERTIFICATE, ms))).toEqual([true, false]);
  expect(auth.isRemoved({ user: 'peer', secret: 'token' }, 0)).toBe(false);
  expect(auth.isRemoved({ user: 'owner', secret: undefined }, 0)).toBe(false);
});

test('the last 10,000 removals are kept, and leave room for users', () => {
  const nameOf = (at) => String(at).padStart(64, '0');
  const removals = Array.from({ length: 10_000 }, (_, at) => ({ name: nameOf(at), atMs: 1 }));
  let auth = new AuthTable({ ...setUp().machine.auth.record, removals });
  auth = previewAuth(auth, 'admin', change('user-remove', 'peer'), 2);
  const kept = [nameOf(0), nameOf(1), 'peer'].map((name) => auth.removedAtMs(name));
  expect(kept).toEqual([undefined, 1, 2]);
  const large = change('role-add', 'large', allow('x'.repeat(2 ** 19), 'read'));
  expect(previewAuth(auth, 'admin', large, 2).roles.has('large')).toBe(true);
});

test('users are unknown until the log has reached feature level 5', () => {
  const at = (featureLevel) => new TestLog({ featureLevel }).coordinator.auth?.record.enabled;
  expect([at(4), at(5)]).toEqual([undefined, false]);
});

test('a snapshot keeps users, owners and who evicted a holder', () => {
  const { log, send, machine, renew } = setUp();
  send('operator', {
    type: 'election-evict',
    election: 'a/job',
    expectToken: 1001n,
    now: false,
    reason: '',
  });
  const [snapshot, restore] = [machine.snapshot(), machine.beginRestore()];
  for (let part = snapshot.next(); part; part = snapshot.next()) restore.add(part);
  restore.finish();
  expect(renew('peer', 'held', 1).outcome).toBe('not-found');
  expect(outcome(send('peer', put('a/1'), { stamp: log.nextStamp('owner') }))).toBe('session');
  send('owner', withdraw);
  const { history } = machine.query({ type: 'election-history', election: 'a/job', limit: 1 });
  expect(history.handOvers).toMatchObject([{ cause: 'evicted', user: 'operator' }]);
});

const keys = (access, prefix, end) => ({ permissions: [{ access, prefix, end }] });

test('a key is compared with only a few of many permissions', () => {
  const names = Array.from({ length: 4_096 }, (_, at) => `k${at}/`);
  const rights = new Rights(
    'user',
    names.map((prefix) => ({ access: 'read', prefix, end: '' })),
  );
  expect(names.filter((key) => !rights.has('read', key) || rights.has('read', `${key}x`))).toEqual(
    [],
  );
  const text = vi.fn(() => 'k999/');
  expect(rights.has('read', { toString: text })).toBe(true);
  expect(text.mock.calls.length).toBeLessThan(20);
});

test('permissions for one key and for ranges allow those keys only', () => {
  const { send, admin } = setUp();
  admin('role-add', 'ranges', allow('e', 'operate'));
  admin('user-grant', 'other', { roles: ['ranges'] });
  for (const [start, end] of [
    ['k', ''],
    ['m', 'p'],
    ['n', 'o'],
    ['p', undefined],
    ['x', '\0'],
  ])
    admin('role-set-keys', 'ranges', keys('write', start, end));
  const allowed = (command) => outcome(send('other', command)) === 'ok';
  const all = ['j', 'k', 'k\0', 'kk', 'm', 'oz', 'p', 'pz', 'q', 'x', '\xff'];
  expect(all.filter((key) => allowed(put(key)))).toEqual(['k', 'm', 'oz', 'p', 'pz', 'x', '\xff']);
  const deletes = (start, end) => allowed({ type: 'delete-range', start, end, guards: [] });
  expect([deletes('m', 'q'), deletes('y'), deletes('m', 'q\0'), deletes('k', 'n')]).toEqual([
    true,
    true,
    false,
    false,
  ]);
  const binds = (prefix) => allowed({ type: 'election-bind', election: 'e', prefix, bound: false });
  expect([binds('k'), binds('n')]).toEqual([false, true]);
  expect(allowed({ type: 'lease-grant', lease: 'own', ttlMs: 1_000 })).toBe(true);
  admin('role-set-keys', 'ranges', keys('read', 'k', ''));
  expect(allowed(put('k'))).toBe(false);
  const unset = () => outcome(admin('role-unset-keys', 'ranges', keys('write', 'k', '')));
  expect([unset(), unset()]).toEqual(['ok', 'INVALID_ARGUMENT']);
});

test.each([
  [7, 'write'],
  [8, 'ok'],
])('a delete across two prefixes at level %i', (level, expected) => {
  const { send, admin } = setUp(undefined, level);
  admin('role-grant', 'worker', allow('a0', 'write'));
  const across = { type: 'delete-range', start: 'a/', end: 'a1', guards: [] };
  expect(outcome(send('peer', across))).toBe(expected);
});

test("etcd's enable needs an administrator of that name, and does not make the sender one", () => {
  const { send, admin, machine } = setUp();
  const enable = (name) => outcome(send('stranger', change('auth-enable-root', name)));
  expect(outcome(admin('auth-enable-root', 'nobody'))).toBe('ok');
  admin('auth-disable');
  expect(['nobody', 'peer', 'admin'].map(enable)).toEqual([
    'INVALID_ARGUMENT',
    'INVALID_ARGUMENT',
    'ok',
  ]);
  expect([machine.auth.record.enabled, machine.auth.users.has('stranger')]).toEqual([true, false]);
});

test('a role can get the backup permission', () => {
  const { admin } = setUp();
  expect(outcome(admin('role-add', 'saver', allow('', 'backup')))).toBe('ok');
  expect(outcome(admin('role-grant', 'worker', allow('', 'backup')))).toBe('ok');
});
