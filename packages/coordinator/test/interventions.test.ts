import { describe, expect, test } from 'vitest';
import { campaignId, codeOf, lease, refusalOf, TestLog, token } from './support.js';
import type { TestOptions } from './support.js';

const DAY_MS = 86_400_000;

/**
 * Returns a log in which `a` leads election `e` (token 1001) with 6 s left on its lease, and `b`
 * and `c` wait in that order.
 */
function heldElection(options: TestOptions = {}): TestLog {
  const log = new TestLog({ featureLevel: 3, ...options });
  log.grantLease('a', 10_000, 'a');
  log.grantLease('b', 600_000, 'b');
  log.grantLease('c', 600_000, 'c');
  for (const id of ['a', 'b', 'c']) log.campaign('e', id, id, id);
  log.pass(4000);
  return log;
}

const guards = [{ election: 'e', token: token(1001n) }];

describe('an eviction', () => {
  test('marks the grant as ending, reports the longest wait and ends the grant after it', () => {
    const log = heldElection();
    expect(log.evict('e', 1001n)).toMatchObject({ waitMs: 6000, overlapMs: 0 });
    expect(log.events).toMatchObject([{ type: 'ending', leader: { candidate: 'a' } }]);
    expect(codeOf(log.put('k', 'v', { guards, by: 'a' }))).toBe('FENCED');
    expect(log.renew('a', 1, 'a')).toMatchObject({ renewals: [{ grants: [{ ending: true }] }] });
    log.pass(5999).tick();
    expect(log.holder('e')).toBe('a');
    log.pass(1).tick();
    expect(log.events).toMatchObject([{ type: 'ended' }, { type: 'granted' }]);
    expect(log.holder('e')).toBe('b');
  });

  test('with a stale token is rejected, and the reply has the current token', () => {
    const log = heldElection();
    const before = log.coordinator.query({ type: 'election-list', prefix: '', limit: 9 });
    expect(refusalOf(log.evict('e', 1000n))).toEqual({
      code: 'FENCED',
      election: 'e',
      current: 1001n,
    });
    expect(refusalOf(log.evict('none', 1001n))).toMatchObject({ code: 'FENCED' });
    expect(log.coordinator.query({ type: 'election-list', prefix: '', limit: 9 })).toEqual(before);
    expect(log.past('e')).toHaveLength(1);
  });

  test('keeps the lease of the holder but does not queue it again', () => {
    const log = heldElection();
    log.evict('e', 1001n);
    log.withdraw('e', 'a', 'a', 'a');
    expect(log.holder('e')).toBe('b');
    expect(log.queue('e')).toEqual(['c']);
    expect(log.showLease('a')).toMatchObject({ ending: false, grants: [] });
  });

  test('that does not wait grants the successor in the same entry and reports the overlap', () => {
    const log = heldElection();
    expect(log.evict('e', 1001n, { now: true })).toMatchObject({ waitMs: 0, overlapMs: 6000 });
    expect(log.types()).toEqual(['ended', 'granted']);
    expect(codeOf(log.put('k', 'v', { guards, by: 'a' }))).toBe('FENCED');
  });

  test('reports the remaining wait when repeated, and can then be forced', () => {
    const log = heldElection();
    log.evict('e', 1001n);
    log.pass(1000);
    expect(log.evict('e', 1001n)).toMatchObject({ waitMs: 5000 });
    expect(log.events).toEqual([]);
    expect(log.evict('e', 1001n, { now: true })).toMatchObject({ waitMs: 0, overlapMs: 5000 });
    expect(log.holder('e')).toBe('b');
    log.pass(5000);
    expect(log.due().map(({ type }) => type)).not.toContain('end-grants');
  });

  test('does not wait for a lease that has run out', () => {
    const log = heldElection();
    log.pass(6000);
    expect(log.evict('e', 1001n)).toMatchObject({ waitMs: 0, overlapMs: 0 });
    expect(log.holder('e')).toBe('b');
  });

  test('of the last grant of a revoked lease ends that lease', () => {
    const log = heldElection();
    log.revoke('a', 'operator');
    log.evict('e', 1001n, { now: true });
    expect(log.showLease('a')).toBeUndefined();
  });
});

describe('a transfer', () => {
  test('makes the named candidate the next leader, regardless of the queue order', () => {
    const log = heldElection();
    expect(log.transfer('e', 'c', { expected: 1001n })).toMatchObject({ waitMs: 6000 });
    expect(log.holder('e')).toBe('a');
    expect(log.queue('e')).toEqual(['c', 'b']);
    log.withdraw('e', 'a', 'a', 'a');
    expect(log.holder('e')).toBe('c');
    expect(log.queue('e')).toEqual(['b']);
  });

  test('needs no token, and refuses one that is not current', () => {
    const log = heldElection();
    expect(codeOf(log.transfer('e', 'c', { expected: 1000n }))).toBe('FENCED');
    expect(log.queue('e')).toEqual(['b', 'c']);
    log.transfer('e', 'c', { now: true });
    expect(log.holder('e')).toBe('c');
  });

  test('to an unknown candidate is rejected and keeps the holder', () => {
    const log = heldElection();
    for (const [election, candidate] of [
      ['e', 'a'],
      ['e', 'd'],
      ['none', 'b'],
    ] as const) {
      const refusal = { code: 'CANDIDATE_NOT_FOUND', election, candidate };
      expect(refusalOf(log.transfer(election, candidate))).toEqual(refusal);
    }
    expect(log.show('e')?.leader).toMatchObject({ candidate: 'a', ending: false });
  });

  test('to an ambiguous name requires the campaign id', () => {
    const log = heldElection();
    for (const id of ['before-its-crash', 'since'] as const) {
      const campaign = { type: 'campaign', election: 'e', candidate: 'worker' } as const;
      const named = { lease: lease('b'), campaignId: campaignId(id), metadata: new Uint8Array() };
      log.run({ ...campaign, ...named, shared: false, priority: 0 }, 'b');
    }
    expect(refusalOf(log.transfer('e', 'worker'))).toMatchObject({ field: 'to' });
    expect(log.show('e')?.leader).toMatchObject({ ending: false });
    log.transfer('e', 'since', { now: true });
    expect(log.show('e')?.leader?.holder).toBe('since');
  });

  test('to a candidate that has since left grants the next candidate', () => {
    const log = heldElection();
    log.transfer('e', 'c');
    log.withdraw('e', 'c', 'c', 'c');
    log.withdraw('e', 'a', 'a', 'a');
    expect(log.holder('e')).toBe('b');
  });
});

describe('a pause', () => {
  test('reports when the grant ends and blocks promotion until resumed', () => {
    const log = heldElection();
    expect(log.pause('e')).toMatchObject({ waitMs: 6000 });
    expect(log.show('e')).toMatchObject({ paused: true, leader: { ending: true } });
    log.pass(6000).tick();
    expect(log.show('e')).toMatchObject({ leader: undefined, queue: [{}, {}] });
    log.renew('b', 1, 'b');
    expect(log.campaign('e', 'd', 'b', 'b')).toMatchObject({ state: { position: 3 } });
    expect(log.holder('e')).toBeUndefined();
    log.resume('e');
    expect(log.types()).toEqual(['granted']);
    expect(log.show('e')).toMatchObject({ paused: false, leader: { candidate: 'b' } });
  });

  test('is idempotent, and so is a resume', () => {
    const log = heldElection();
    log.pause('e', 'first');
    log.pass(1000);
    expect(log.pause('e', 'second')).toMatchObject({ waitMs: 5000 });
    expect(log.history('e')?.pause).toMatchObject({ reason: 'first', sinceMs: 5000 });
    log.resume('e');
    expect(log.resume('e')).toMatchObject({ waitMs: 0 });
    expect(log.resume('none')).toMatchObject({ waitMs: 0 });
    expect(log.show('none')).toBeUndefined();
    expect(log.holder('e')).toBe('a');
    log.pass(5000).tick();
    expect(log.holder('e')).toBe('b');
  });

  test('of an election that nobody has campaigned in holds back the first candidate', () => {
    const log = heldElection();
    expect(log.pause('new')).toMatchObject({ waitMs: 0 });
    expect(log.campaign('new', 'n', 'b', 'b')).toMatchObject({ state: { state: 'queued' } });
    log.resume('new');
    expect(log.holder('new')).toBe('n');
  });

  test('keeps a vacant election until a day after the resume', () => {
    const log = new TestLog({ featureLevel: 3 });
    log.pause('e');
    log.pass(3 * DAY_MS).tick();
    expect(log.show('e')).toMatchObject({ paused: true });
    log.resume('e', 'over', 'operator-3');
    log.pass(DAY_MS - 1).tick();
    expect(log.show('e')).toBeDefined();
    log.pass(1).tick();
    expect(log.show('e')).toBeUndefined();
  });

  test('also works on a vacant election', () => {
    const log = heldElection();
    for (const id of ['b', 'c', 'a']) log.withdraw('e', id, id, id);
    log.pause('e');
    log.pass(2 * DAY_MS).tick();
    expect(log.show('e')).toMatchObject({ paused: true });
  });

  test('respects electionsMax', () => {
    const log = heldElection({ settings: { electionsMax: 1 } });
    expect(refusalOf(log.pause('f'))).toMatchObject({ what: 'electionsMax' });
    expect(codeOf(log.pause(''))).toBe('INVALID_ARGUMENT');
    expect(codeOf(log.pause('e'))).toBe('intervention');
  });
});
