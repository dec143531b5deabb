import { expect, test } from 'vitest';
import { DEFAULT_SETTINGS, tokenBaseAt } from '../src/index.js';
import { TestLog, token } from './support.js';

const BASE = 1_000_000n;

/** Starts a new cluster on both replicas. */
function recover(log: TestLog, tokenBase: bigint): unknown {
  const refusals = [log.coordinator, log.replica].map((machine) =>
    machine.beginNewCluster({ tokenBase: token(tokenBase) }),
  );
  log.coordinator.checkInvariants();
  return refusals[0];
}

test('leases, grants and sessions end, and other data is kept', () => {
  const log = new TestLog();
  log.grantLease('l');
  log.grantLease('m');
  log.campaign('billing', 'held', 'l');
  log.campaign('billing', 'queued', 'm');
  log.put('leased', 'v', { lease: 'l' });
  log.put('plain', 'v');
  const before = log.get('plain');

  expect(recover(log, BASE)).toBeUndefined();
  expect(log.coordinator.needsTime()).toBe(false);
  expect(log.showLease('l')).toBeUndefined();
  expect(log.show('billing')).toMatchObject({ leader: undefined, queue: [] });
  expect(log.get('leased')).toBeUndefined();
  expect(log.get('plain')).toEqual(before);
  expect(log.coordinator.revision).toBe(Number(BASE));
});

test('a recovered cluster pauses known and unknown elections', () => {
  const log = new TestLog();
  log.grantLease('l');
  log.campaign('held', 'a', 'l');
  log.put('changed', 'old');
  log.put('deleted', 'old');
  recover(log, BASE);
  const keys = new Map([
    ['changed', Buffer.from('new')],
    ['deleted', undefined],
  ]);
  for (const machine of [log.coordinator, log.replica]) {
    machine.editNewCluster({ keys, pauses: ['held', 'unknown'], reason: '', atWallMs: 0 });
    machine.checkInvariants();
  }
  log.grantLease('l', 10_000, 'new');
  for (const name of ['held', 'unknown']) {
    log.campaign(name, 'b', 'l', 'new');
    expect(log.show(name)).toMatchObject({ leader: undefined, paused: true });
  }
  expect([Buffer.from(log.get('changed').value).toString(), log.get('deleted')]).toEqual([
    'new',
    undefined,
  ]);
});

test('any number of paused elections leaves room for new ones', () => {
  const log = new TestLog({ settings: { electionsMax: 4 } });
  recover(log, BASE);
  for (const machine of [log.coordinator, log.replica]) {
    machine.editNewCluster({ keys: new Map(), pauses: [...'abcdef'], reason: '', atWallMs: 0 });
  }
  log.grantLease('l', 10_000, 'new');
  log.campaign('other', 'b', 'l', 'new');
  expect(log.tokenOf('other')).toBe(BASE + 1n);
});

test('a request of the old cluster is not treated as a new request', () => {
  const log = new TestLog();
  const stamp = log.nextStamp('old');
  log.stamped(stamp, { type: 'session-touch' });
  log.pass(DEFAULT_SETTINGS.sessionTtlMs);
  recover(log, BASE);
  expect(log.stamped(stamp, { type: 'session-touch' })).toMatchObject({
    refusal: { code: 'SESSION_EXPIRED' },
  });
});

test('new tokens exceed all earlier ones, and fences are kept', () => {
  const log = new TestLog();
  log.grantLease('l');
  log.campaign('billing', 'old', 'l');
  const old = log.tokenOf('billing');
  log.advance('db', 'billing', old);
  recover(log, BASE);
  expect(log.advance('db', 'billing', old)).toMatchObject({ refusal: { code: 'FENCED' } });
  log.grantLease('l', 10_000, 'new');
  log.campaign('billing', 'new', 'l', 'new');
  expect(log.tokenOf('billing')).toBe(BASE + 1n);
  expect(log.advance('db', 'billing', BASE + 1n, 'new')).toMatchObject({ type: 'fence-advance' });
});

test.each([0n, 1001n, 2n ** 53n])('a token base of %d is refused and changes nothing', (base) => {
  const log = new TestLog();
  log.grantLease('l');
  log.campaign('billing', 'held', 'l');
  expect(log.tokenOf('billing')).toBe(1001n);
  const before = log.coordinator.stateHash();
  expect(recover(log, base)).toMatchObject({
    code: 'INVALID_ARGUMENT',
    field: 'tokenBase',
    reason: expect.stringContaining('above 1001'),
  });
  expect(log.coordinator.stateHash()).toBe(before);
});

test('an uninitialized cluster is rejected', () => {
  const log = new TestLog({ initialize: false });
  expect(recover(log, BASE)).toMatchObject({ field: 'cluster' });
});

test('the token base grows by 4,096 per millisecond since 2025', () => {
  expect(tokenBaseAt(Date.UTC(2025, 0, 1) + 10)).toBe(40_960n);
  expect(tokenBaseAt(0)).toBe(0n);
});
