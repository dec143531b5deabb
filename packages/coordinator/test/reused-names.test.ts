import { describe, expect, test } from 'vitest';
import { ELECTION_VACANT_MS } from '../src/settings.js';
import { bytes, campaignId, codeOf, key, lease, TestLog } from './support.js';

const as = (instance: string) => ({ instances: [{ lease: lease('w'), instance }] });
const grant = (fields = {}) => ({ type: 'lease-grant', lease: 'w', ttlMs: 60_000, ...fields });
const terms = { candidate: 'c', metadata: bytes(''), shared: false, priority: 0 };
const campaign = { type: 'campaign', election: 'e', lease: 'w', campaignId: 'c', ...terms };
const put = { type: 'put', key: key('k'), value: bytes('v'), lease: 'w', guards: [] };

/** Lease `w` was created as `first`, revoked, and created again by `by`. */
function reused(by: string, second: object): TestLog {
  const log = new TestLog({ featureLevel: 9 });
  log.run(grant(as('first')));
  log.revoke('w', 'operator');
  log.run(grant(second), by);
  return log.pass(1_000);
}

describe.each([
  ['another client', 'session-2', as('second')],
  ['the same client', 'session-1', as('second')],
  ['a client that names no instance', 'session-2', {}],
])('after %s reused a lease id', (_, by, second) => {
  test.each([
    { type: 'lease-revoke', lease: 'w' },
    put,
    { type: 'txn', compares: [], success: [put], failure: [], guards: [] },
    campaign,
  ])('$type for the earlier lease is refused, but works by id', (command) => {
    const log = reused(by, second);
    expect(codeOf(log.run({ ...command, ...as('first') }))).toBe('LEASE_NOT_FOUND');
    expect([log.showLease('w')?.ending, log.events]).toEqual([false, []]);
    expect(log.run(command).type).toBe(command.type);
  });

  test('a renewal of the earlier lease finds none, and the rest of its batch applies', () => {
    const log = reused(by, second);
    log.grantLease('other');
    const renewals = ['w', 'other'].map((id) => ({ lease: id, attempt: 1 }));
    expect(log.run({ type: 'lease-renew', renewals, ...as('first') })).toMatchObject({
      renewals: [{ outcome: 'not-found' }, { applied: true }],
    });
    expect(log.showLease('w')).toMatchObject({ attempt: 0, remainingMs: 59_000 });
  });
});

test.each([
  [as('first'), as('second')],
  [{}, {}],
])('a grace period starts only for the lease whose connection closed: %j', (first, second) => {
  const log = new TestLog({ featureLevel: 9 });
  const carried = () => {
    const { id, renewals, instance } = log.coordinator.state.leases.get(lease('w'));
    return { type: 'shorten-leases', leases: [{ lease: id, renewals, instance }] };
  };
  log.run(grant({ graceMs: 500, ...first }));
  const late = carried();
  log.revoke('w');
  log.run(grant({ graceMs: 500, ...second }));
  log.system(late);
  expect(log.showLease('w')?.remainingMs).toBe(60_000);
  log.system(carried());
  expect(log.showLease('w')?.remainingMs).toBe(500);
});

test.each([
  grant(as('first')),
  { type: 'semaphore-configure', election: 'e', permits: 2 },
  { ...campaign, shared: true, permits: 2 },
  { ...campaign, type: 'acquire', ttlMs: 5_000, shared: true, permits: 2 },
])('the leader refuses $type below level 9', (command) => {
  const at = (featureLevel: number) =>
    new TestLog({ featureLevel }).coordinator.unavailable(command);
  expect([at(8)?.code, at(9)]).toEqual(['FEATURE_UNAVAILABLE', undefined]);
});

describe('the permits of a semaphore', () => {
  const size = (permits: number) => ({ type: 'semaphore-configure', election: 'e', permits });
  const set = (permits: number) => ({ type: 'election-configure', election: 'e', permits });
  const named = { election: 'e', lease: 'w', campaignId: campaignId('c') };
  const use = (permits?: number) => [
    { type: 'acquire', ...named, ...terms, ttlMs: 5_000, shared: true, permits },
    { type: 'release', ...named },
  ];

  test.each([
    ['go with its name', [size(2), ...use(2)], 2, undefined],
    ['are stored again by a campaign', use(2), 2, undefined],
    ['are not changed by a campaign', [size(3), ...use(2)], 3, undefined],
    ['stay if an operator set them', [size(2), set(3), ...use(2)], 3, 3],
    ['stay if an operator set them first', [set(3), size(2)], 2, 2],
    ['are not stored again after an operator lifted them', [set(0), ...use(2)], 0, undefined],
    ['stay if a campaign relies on them', [size(2), ...use(), size(2)], 2, 2],
  ])('%s', (_, commands, before, after) => {
    const log = new TestLog({ featureLevel: 9 });
    for (const command of commands) expect(log.run(command).type).not.toBe('refused');
    expect(log.show('e')?.settings.permits).toBe(before);
    log.pass(ELECTION_VACANT_MS).tick();
    expect(log.show('e')?.settings.permits).toBe(after);
  });

  test('stay if they were set before the upgrade', () => {
    const log = new TestLog({ featureLevel: 8 });
    log.run(set(2));
    log.system({ type: 'raise-feature-level', level: 9 });
    for (const command of [size(2), ...use(2)]) log.run(command);
    log.pass(ELECTION_VACANT_MS).tick();
    expect(log.show('e')?.settings.permits).toBe(2);
  });
});
