import { describe, expect, test } from 'vitest';
import { etcdAccesses, etcdLeaseId, etcdLeaseNumber, FEATURE_LEVEL } from '../src/index.js';
import { restored } from './restored.js';
import { bytes, codeOf, key, lease, refusalOf, TestLog, text, token } from './support.js';

const ALL = { start: 'a', end: undefined };
const FILTERS = { minMod: 0, maxMod: 0, minCreate: 0, maxCreate: 0 };
const VIEW = { sortBy: 'key', descending: false, returns: 'records' };
const range = (options = {}) => ({
  type: 'range',
  ...ALL,
  revision: 0,
  skip: 0,
  limit: 0,
  ...VIEW,
  ...FILTERS,
  ...options,
});
const put = (at, options = {}) => ({
  type: 'put',
  key: at,
  value: bytes('new'),
  keepLease: false,
  previous: false,
  ...options,
});
const remove = (options = {}) => ({ type: 'delete-range', ...ALL, previous: false, ...options });
const txn = (success, compares = [], failure = []) => ({ type: 'txn', compares, success, failure });
const shown = ({ records }) => records.map((record) => record.key + text(record.value)).join(' ');

/** Creates a store in which revisions 2 to 5 write b=0, a=3, c=1 and b=2, in that order. */
function filled(settings = {}, featureLevel = FEATURE_LEVEL) {
  const log = new TestLog({ featureLevel, settings });
  log.run({ type: 'etcd-enable' });
  const changes = ['b0', 'a3', 'c1', 'b2'].map(([at, value]) => {
    log.put(at, value);
    return log.coordinator.lastChanges;
  });
  const history = { changesAfter: (after) => changes.filter(({ revision }) => revision > after) };
  const read = (whole) => log.coordinator.query({ type: 'etcd-read', txn: whole }, history);
  const write = (...steps) => log.run({ type: 'etcd-txn', txn: txn(steps) });
  return { log, changes, read, write };
}

describe('revisions', () => {
  test('start at 1, and jump in a recovery while the etcd API is unused', () => {
    const log = new TestLog({ featureLevel: FEATURE_LEVEL });
    expect(log.put('a')).toMatchObject({ revision: 1 });
    log.coordinator.beginNewCluster({ tokenBase: token(5_000n) });
    expect(log.query({ type: 'etcd-status' })).toMatchObject({
      revision: 5_000,
      compacted: undefined,
    });
  });

  test('jump to the token base in a recovery once the etcd API is used', () => {
    const { log } = filled();
    expect(log.run({ type: 'etcd-enable' })).toMatchObject({ revision: 5 });
    log.coordinator.beginNewCluster({ tokenBase: token(5_000n) });
    expect(log.query({ type: 'etcd-status' })).toMatchObject({ revision: 5_000, compacted: 5_000 });
  });

  test('only rise in an import', () => {
    const { log } = filled();
    for (const revision of [100, 50]) log.run({ type: 'etcd-advance', revision });
    expect(codeOf(log.run({ type: 'etcd-advance', revision: 2 ** 53 - 1 }))).toBe(
      'INVALID_ARGUMENT',
    );
    expect(log.put('a')).toMatchObject({ revision: 101 });
  });

  test('can be read from the compaction revision to the current one', () => {
    const { log, changes, read, write } = filled();
    log.run({ type: 'etcd-compact', revision: 3 });
    write(remove());
    changes.push(log.coordinator.lastChanges);
    const at = (revision) => txn([range({ revision })]);
    expect([3, 5, 6].map((revision) => shown(read(at(revision)).outputs[0]))).toEqual([
      'a3 b0',
      'a3 b2 c1',
      '',
    ]);
    const refused = [
      read(at(2)),
      log.query({ type: 'etcd-read', txn: at(4) }),
      log.run({ type: 'etcd-compact', revision: 3 }),
    ];
    for (const result of refused) expect(refusalOf(result).reason).toBe('is compacted');
    for (const result of [read(at(7)), log.run({ type: 'etcd-compact', revision: 7 })])
      expect(refusalOf(result).reason).toBe('is in the future');
  });
});

test.each([
  [{ limit: 2 }, 'a3 b2'],
  [{ descending: true, skip: 1 }, 'b2 a3'],
  [{ sortBy: 'value', returns: 'keys' }, 'c b a'],
  [{ sortBy: 'createRevision', maxCreate: 3 }, 'b2 a3'],
  [{ minMod: 4 }, 'b2 c1'],
  [{ returns: 'count' }, ''],
  [{ revision: 2, start: 'b', end: 'c' }, 'b0'],
])('a range with %j returns %j', (options, expected) => {
  expect(shown(filled().read(txn([range(options)])).outputs[0])).toBe(expected);
});

test.each([
  [{ target: 'value', operator: '>', operand: bytes('0') }, true],
  [{ target: 'version', operator: '=', operand: 1 }, false],
  [{ target: 'lease', operator: '>', operand: etcdLeaseId(-1n) }, true],
  [{ start: 'x', target: 'value', operator: '!=', operand: bytes('0') }, false],
  [{ start: 'x', target: 'modRevision', operator: '=', operand: 0 }, true],
])('the compare %j is %j', (compare, expected) => {
  expect(filled().read(txn([], [{ ...ALL, ...compare }])).branches).toEqual([expected]);
});

test('ranges see earlier writes of the transaction, and nested compares do not', () => {
  const isMissing = { start: 'd', end: 'e', target: 'version', operator: '=', operand: 0 };
  const touch = put('c', { value: undefined, keepLease: true, previous: true });
  const result = filled().write(
    put('d'),
    touch,
    txn([remove({ end: 'b', previous: true })], [isMissing]),
    range(),
  );
  expect(result.outputs.map(shown)).toEqual(['', 'c1', 'a3', 'b2 c1 dnew']);
  expect(result.revision).toBe(6);
});

test.each([
  ['LEASE_NOT_FOUND', put('e', { lease: 'none' })],
  ['INVALID_ARGUMENT', put('e', { keepLease: true })],
  ['INVALID_ARGUMENT', range({ revision: 3 })],
  ['GUARD_REQUIRED', put('z')],
  ['GUARD_REQUIRED', remove()],
  ['LIMIT_EXCEEDED', remove({ end: 'y' })],
  ['LIMIT_EXCEEDED', range()],
])('a transaction that fails with %s changes nothing', (code, step) => {
  const { log, write } = filled({ keysPerEntryMax: 3, txnReplyBytesMax: 150 });
  log.run({ type: 'election-bind', election: 'e', prefix: key('z'), bound: true });
  expect(codeOf(write(put('d'), step))).toBe(code);
  expect(log.get('d')).toBeUndefined();
});

test('a query is cut at the reply limit and cannot write', () => {
  const { read } = filled({ txnReplyBytesMax: 10 });
  expect(read(txn([range()])).outputs).toMatchObject([
    { records: [{ key: 'a' }], count: 3, truncated: 'size' },
  ]);
  expect(codeOf(read(txn([put('a')])))).toBe('INVALID_ARGUMENT');
});

test('at level 7, one request compares or filters at most 100,000 keys', () => {
  const { read, write } = filled({}, 7);
  write(...Array.from({ length: 1_000 }, (_, at) => put(`k${at}`)));
  const compares = Array(100).fill({ ...ALL, target: 'version', operator: '>', operand: 0 });
  for (const whole of [txn([], compares), txn([range({ minMod: 1 })], compares.slice(1))]) {
    expect(refusalOf(read(whole)).field).toBe('scannedKeys');
  }
});

test('K-032: permissions and the quota account for nested branches', () => {
  const { log } = filled();
  const whole = txn([range()], [ALL], [txn([put('x', { previous: true }), remove()])]);
  expect(etcdAccesses(whole).map(({ reads, writes }) => [reads, writes])).toEqual([
    [true, false],
    [true, false],
    [true, true],
    [false, true],
  ]);
  const growth = (each) =>
    log.coordinator.growthOf(log.nextStamp(), { type: 'etcd-txn', txn: each }).bytes;
  expect(growth(whole)).toBeGreaterThan(0);
  expect(growth(txn([remove()]))).toBe(0);
});

test('snapshots keep the last changes unless they are large', () => {
  const { log } = filled();
  log.grantLease('l');
  const steps = [
    () => log.put('a', 'v', { lease: 'l' }),
    () => log.campaign('e', 'c', 'l'),
    () => log.revoke('l'),
  ];
  for (const step of steps) {
    step();
    expect(restored(log).lastChanges?.events).toEqual(log.events);
  }
  log.put('a', 'x'.repeat(2 ** 20));
  expect(restored(log).lastChanges).toBeUndefined();
});

test('lease ids keep all 64 bits, and only etcd leases are listed', () => {
  const { log } = filled();
  const id = etcdLeaseId(-(2n ** 63n) + 1n);
  expect(etcdLeaseNumber(id)).toBe(-(2n ** 63n) + 1n);
  expect(etcdLeaseNumber('native')).toBeGreaterThan(0n);
  for (const each of [id, 'native']) log.grantLease(each);
  for (const at of 'cab') log.put(at, 'v', { lease: id });
  expect(log.query({ type: 'etcd-leases', after: '' }).names).toEqual([id]);
  expect(log.query({ type: 'etcd-lease-keys', lease: id, after: 'a' }).names).toEqual(['b', 'c']);
  log.run({ type: 'lease-revoke', lease: id });
  expect(log.query({ type: 'etcd-leases', after: '' }).names).toEqual([]);
});

test('any session releases an HTTP lease at once, but no native lease', () => {
  const { log } = filled();
  for (const id of ['http:1', 'native']) {
    log.grantLease(id);
    log.campaign('e', id, id);
  }
  const release = (id) => codeOf(log.run({ type: 'lease-release', lease: lease(id) }, 'other'));
  expect(['http:1', 'http:1', 'native'].map(release)).toEqual(['done', 'done', 'INVALID_ARGUMENT']);
  expect(log.past('e').at(-1)).toBe('http:1 > native: resigned');
});

test('the work of one request is bounded by value bytes and by undone events', () => {
  const { log, changes, read, write } = filled();
  log.put('a', 'x'.repeat(2 ** 17));
  const sorts = (count) => Array(count).fill(range({ sortBy: 'value', returns: 'keys' }));
  expect(write(...sorts(2)).type).toBe('etcd-result');
  expect(write(...sorts(100)).refusal.field).toBe('scannedKeys');
  const compare = { ...ALL, target: 'value', operator: '!=', operand: new Uint8Array(2 ** 20) };
  expect(read(txn([], Array(5).fill(compare))).refusal.field).toBe('scannedKeys');
  changes.push({ revision: 6, events: Array(100_000).fill({ type: 'queued' }) });
  const past = (count) => read(txn(Array(count).fill(range({ revision: 5, returns: 'count' }))));
  expect(past(5).type).toBe('etcd-result');
  expect(past(6).refusal.field).toBe('undoneEvents');
});

test('first and last keys are found in more keys than may be sorted', () => {
  const { read, write } = filled();
  write(...Array.from({ length: 1_000 }, (_, at) => put(`k${at}`)));
  const times = (count, options) =>
    read(txn(Array(count).fill(range({ returns: 'keys', ...options }))));
  const first = (options) => shown(times(101, { limit: 1, ...options }).outputs[100]);
  expect(first({ descending: true })).toBe('k999');
  expect(first({ descending: true, end: 'k0' })).toBe('c');
  expect(first({ sortBy: 'modRevision', descending: true })).toBe('k0');
  expect(first({ sortBy: 'createRevision' })).toBe('b');
  expect(first({ maxMod: 3, limit: 0 })).toBe('a');
  expect(times(101, { sortBy: 'version', limit: 9 }).refusal.field).toBe('scannedKeys');
  for (const options of [{ maxMod: 1 }, { sortBy: 'version', limit: 1 }])
    expect(times(400, options).refusal.field).toBe('scannedKeys');
});

test.each([
  [7, ['INVALID_ARGUMENT', 'etcd-result', 'etcd-result', 'LIMIT_EXCEEDED']],
  [8, ['lease-grant', 'etcd-result', 'etcd-result', 'etcd-result']],
])('the limits of etcd calls at level %i', (level, expected) => {
  const { log, write } = filled({}, level);
  const grant = (id) => log.run({ type: 'lease-grant', lease: id, ttlMs: 9e12 });
  const results = [
    grant(etcdLeaseId(1n)),
    write(put('k'.repeat(4_097))),
    write(put('k', { value: new Uint8Array(2 ** 20 + 1) })),
    write(...Array.from({ length: 10_001 }, (_, at) => put(`k${at}`))),
  ];
  expect(results.map(codeOf)).toEqual(expected);
  expect(codeOf(grant('native'))).toBe('INVALID_ARGUMENT');
});
