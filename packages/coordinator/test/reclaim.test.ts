import { describe, expect, test } from 'vitest';
import {
  campaignId,
  codeOf,
  lease,
  refusalOf,
  TestLog,
  token,
  type TestOptions,
} from './support.js';

/** `a` leads with token 1001 and a 10 s lease, and `b` waits. Each has its own session. */
function withLeader(options: TestOptions = {}): TestLog {
  const log = new TestLog({ featureLevel: 3, ...options });
  for (const id of ['a', 'b']) {
    log.grantLease(id, 10_000, id);
    log.campaign('e', id, id, id);
  }
  return log;
}

function reclaim(log: TestLog, { value = 1001n, on = 'a2', id = 'again', by = 'a' } = {}) {
  const named = { lease: lease(on), campaignId: campaignId(id) };
  return log.run({ type: 'reclaim', election: 'e', token: token(value), ...named }, by);
}

describe('a holder that reclaims its grant', () => {
  test('gets a new token in the same entry, ahead of the queue', () => {
    const log = withLeader();
    log.pass(9_000).grantLease('a2', 10_000, 'a');
    const leader = { candidate: 'a', holder: 'again', lease: 'a2', token: 1002n };
    expect(reclaim(log)).toMatchObject({ type: 'campaign', state: { state: 'granted', leader } });
    expect(log.types()).toEqual(['ended', 'granted']);
    expect(log.queue('e')).toEqual(['b']);
    const guards = [{ election: 'e', token: token(1001n) }];
    expect(codeOf(log.put('k', 'v', { guards }))).toBe('FENCED');
    // Revoking the old lease does not end the reclaimed leadership, which uses the new lease.
    log.revoke('a', 'a');
    expect(log.show('e')).toMatchObject({ leader });
  });

  test('succeeds despite a full queue and a lock delay', () => {
    const log = withLeader({ settings: { candidatesPerElectionMax: 1 } });
    log.configure('e', { lockDelayMs: 5_000 });
    log.grantLease('a2', 10_000, 'a');
    expect(reclaim(log)).toMatchObject({ state: { state: 'granted' } });
  });

  test('is rejected if the grant has ended, is ending or belongs to another session', () => {
    const log = withLeader();
    log.grantLease('a2', 10_000, 'a');
    const fenced = { code: 'FENCED', election: 'e', current: 1001n };
    expect(refusalOf(reclaim(log, { by: 'b' }))).toEqual(fenced);
    expect(refusalOf(reclaim(log, { value: 1000n }))).toEqual(fenced);
    log.evict('e', 1001n);
    expect(refusalOf(reclaim(log))).toEqual(fenced);
    log.withdraw('e', 'a', 'a', 'a');
    expect(refusalOf(reclaim(log))).toEqual({ ...fenced, current: 1002n });
    expect(log.holders('e')).toEqual(['b']);
  });

  test('keeps its grant if the new lease is overdue or the id was used', () => {
    const log = withLeader();
    expect(codeOf(reclaim(log))).toBe('LEASE_NOT_FOUND');
    log.grantLease('a2', 1_000, 'a');
    log.withdraw('e', 'used', 'a2', 'a');
    expect(codeOf(reclaim(log, { id: 'used' }))).toBe('CAMPAIGN_WITHDRAWN');
    log.pass(1_000);
    expect(codeOf(reclaim(log))).toBe('LEASE_NOT_FOUND');
    expect(log.holders('e')).toEqual(['a']);
  });

  test('needs an exclusive grant', () => {
    const log = new TestLog({ featureLevel: 3 });
    for (const id of ['a', 'a2']) log.grantLease(id, 10_000, 'a');
    log.campaign('e', 'a', 'a', 'a', { shared: true });
    expect(codeOf(reclaim(log))).toBe('NOT_EXCLUSIVE');
  });
});
