import { describe, expect, test } from 'vitest';
import { bytes, campaignId, codeOf, refusalOf, TestLog } from './support.js';

/**
 * `a` leads election `e`, and `b` and `c` wait in that order. Each has its own lease and session.
 */
function threeCandidates(): TestLog {
  const log = new TestLog();
  for (const name of ['a', 'b', 'c']) {
    log.grantLease(name, 10_000, name);
    log.campaign('e', name, name, name);
  }
  return log;
}

test('the first candidate is granted immediately, with a full leader record', () => {
  const log = new TestLog();
  log.system({ type: 'set-wall-offset', wallOffsetMs: 1_800_000_000_000 });
  log.grantLease('l');
  log.pass(5);
  const leader = {
    election: 'e',
    candidate: 'c',
    holder: 'c',
    lease: 'l',
    token: 1001n,
    metadata: bytes('c'),
    grantedAtMs: 1005,
    grantedAtWallMs: 1_800_000_001_005,
    ending: false,
    shared: false,
  };
  expect(log.campaign('e', 'c', 'l')).toEqual({
    type: 'campaign',
    revision: 1,
    state: { state: 'granted', leader },
  });
  expect(log.events).toEqual([{ type: 'granted', leader }]);
  const { candidate, holder, lease: on, token: granted } = leader;
  const { grantedAtMs, grantedAtWallMs, ending } = leader;
  const times = { grantedAtMs, grantedAtWallMs };
  expect(log.show('e')).toEqual({
    election: 'e',
    leader,
    holders: [{ candidate, holder, lease: on, token: granted, ...times, ending }],
    queue: [],
    paused: false,
    settings: { permits: 0, lockDelayMs: 0, prefixes: [] },
  });
});

test('later candidates queue in order of arrival', () => {
  const log = threeCandidates();
  expect(log.types()).toEqual(['queued']);
  expect(log.holder('e')).toBe('a');
  expect(log.show('e')?.queue).toEqual([
    { candidate: 'b', campaignId: 'b', lease: 'b', position: 1, shared: false },
    { candidate: 'c', campaignId: 'c', lease: 'c', position: 2, shared: false },
  ]);
});

test('the holder resigns and its successor is granted in the same entry', () => {
  const log = threeCandidates();
  expect(log.withdraw('e', 'a', 'a', 'a')).toMatchObject({ outcome: 'resigned', waitMs: 0 });
  expect(log.events).toMatchObject([
    { type: 'ended', campaignId: 'a', lease: 'a', token: 1001n, reason: 'user' },
    { type: 'granted', leader: { candidate: 'b', token: 1002n } },
  ]);
  expect(log.queue('e')).toEqual(['c']);
});

test('the lease of the holder expires and its successor is granted in the same entry', () => {
  const log = threeCandidates();
  log.pass(5000);
  log.renew('b', 1, 'b');
  log.renew('c', 1, 'c');
  log.pass(5000).tick();
  expect(log.events).toMatchObject([
    { type: 'ended', campaignId: 'a', reason: 'lease-expired' },
    { type: 'granted', leader: { candidate: 'b' } },
  ]);
});

test('when a queued candidate leaves, the next moves up and keeps waiting (K-017, K-020)', () => {
  const log = threeCandidates();
  log.revoke('b', 'b');
  expect(log.events).toMatchObject([{ type: 'left', campaignId: 'b', reason: 'lease-revoked' }]);
  expect(log.holder('e')).toBe('a');
  expect(log.show('e')?.queue).toMatchObject([{ candidate: 'c', position: 1 }]);
  log.withdraw('e', 'a', 'a', 'a');
  expect(log.holder('e')).toBe('c');
});

test('tokens come from one sequence, in order of grant and not of arrival (K-018)', () => {
  const log = threeCandidates();
  log.grantLease('z', 10_000, 'z');
  log.campaign('other', 'z', 'z', 'z');
  log.withdraw('e', 'a', 'a', 'a');
  log.withdraw('e', 'b', 'b', 'b');
  expect(log.tokenOf('other')).toBe(1002n);
  expect(log.tokenOf('e')).toBe(1004n);
});

test('a renewal or a repeated campaign never issues a token', () => {
  const log = threeCandidates();
  log.renew('a', 1, 'a');
  log.campaign('e', 'a', 'a', 'a');
  expect(log.tokenOf('e')).toBe(1001n);
  log.withdraw('e', 'a', 'a', 'a');
  expect(log.tokenOf('e')).toBe(1002n);
});

test('tokens keep increasing after an election is removed and recreated', () => {
  const log = new TestLog();
  log.grantLease('l');
  log.campaign('e', 'one', 'l');
  log.revoke('l');
  log.pass(86_400_000).tick();
  expect(log.show('e')).toBeUndefined();
  log.grantLease('m', 10_000, 'later');
  log.campaign('e', 'two', 'm', 'later');
  expect(log.tokenOf('e')).toBe(1002n);
});

test('candidates whose leases end together are all removed before promotion', () => {
  const log = new TestLog();
  for (const name of ['a', 'b', 'c']) log.grantLease(name, 1000);
  log.grantLease('d', 5000);
  for (const name of ['a', 'b', 'c', 'd']) log.campaign('e', name, name);
  log.pass(1000).tick();
  expect(log.types()).toEqual(['ended', 'left', 'left', 'granted']);
  expect(log.holder('e')).toBe('d');
});

test('dead waiters do not delay the next grant when the holder leaves (K-023)', () => {
  const log = new TestLog();
  log.grantLease('a', 60_000);
  log.campaign('e', 'a', 'a');
  for (let at = 0; at < 20; at += 1) {
    log.grantLease(`dead${at}`, 1000);
    log.campaign('e', `dead${at}`, `dead${at}`);
  }
  log.grantLease('live', 60_000);
  log.campaign('e', 'live', 'live');
  // Advance to the expiry time of the 20 short leases. No log entry has removed them yet.
  log.pass(1000);
  log.withdraw('e', 'a', 'a');
  expect(log.holder('e')).toBe('live');
});

describe('a candidate whose lease has no time left', () => {
  function vacantWithExpired(): TestLog {
    const log = new TestLog();
    log.grantLease('a', 60_000);
    log.grantLease('b', 1000);
    log.campaign('e', 'a', 'a');
    log.campaign('e', 'b', 'b');
    log.pass(1000);
    log.withdraw('e', 'a', 'a');
    return log;
  }

  test('is skipped and keeps its position', () => {
    const log = vacantWithExpired();
    expect(log.holder('e')).toBeUndefined();
    expect(log.queue('e')).toEqual(['b']);
  });

  test('is granted when a renewal extends its lease, and the reply names the grant', () => {
    const log = vacantWithExpired();
    expect(log.renew('b', 1)).toMatchObject({
      renewals: [{ outcome: 'renewed', grants: [{ election: 'e', campaignId: 'b' }] }],
    });
    expect(log.types()).toEqual(['granted']);
    expect(log.holder('e')).toBe('b');
  });

  test('is overtaken by a later candidate with a valid lease', () => {
    const log = vacantWithExpired();
    log.grantLease('c');
    expect(log.campaign('e', 'c', 'c')).toMatchObject({ state: { state: 'granted' } });
    log.renew('b', 1);
    expect(log.queue('e')).toEqual(['b']);
  });

  test('is queued, not granted, when it campaigns', () => {
    const log = new TestLog();
    log.grantLease('l', 1000);
    log.pass(1000);
    expect(log.campaign('e', 'c', 'l')).toMatchObject({ state: { state: 'queued', position: 1 } });
    log.tick();
    expect(log.types()).toEqual(['left']);
  });
});

describe('a campaign id', () => {
  test('is idempotent: repeating the campaign returns its state', () => {
    const log = threeCandidates();
    const again = log.campaign('e', 'c', 'c', 'other-session');
    expect(again).toMatchObject({ state: { state: 'queued', position: 2 } });
    expect(log.events).toEqual([]);
    expect(log.campaign('e', 'a', 'a')).toMatchObject({ state: { state: 'granted' } });
    expect(log.queue('e')).toEqual(['b', 'c']);
  });

  test('is refused to another lease and to another election', () => {
    const log = threeCandidates();
    for (const taken of ['a', 'b']) {
      log.grantLease(`new-${taken}`);
      expect(refusalOf(log.campaign('e', taken, `new-${taken}`))).toEqual({
        code: 'CAMPAIGN_EXISTS',
        campaignId: taken,
      });
    }
    expect(codeOf(log.campaign('f', 'a', 'a'))).toBe('CAMPAIGN_EXISTS');
  });

  test('that was withdrawn never campaigns again', () => {
    const log = threeCandidates();
    for (const id of ['b', 'a']) {
      log.withdraw('e', id, id, id);
      expect(refusalOf(log.campaign('e', id, id, id))).toEqual({
        code: 'CAMPAIGN_WITHDRAWN',
        campaignId: id,
      });
    }
    expect(log.holder('e')).toBe('c');
  });

  test('that is withdrawn before its campaign arrives is refused (K-050)', () => {
    const log = new TestLog();
    log.grantLease('l');
    expect(log.withdraw('e', 'c', 'l')).toMatchObject({ outcome: 'not-found' });
    expect(codeOf(log.campaign('e', 'c', 'l'))).toBe('CAMPAIGN_WITHDRAWN');
    expect(log.show('e')).toBeUndefined();
  });
});

test('a second campaign on the same lease is a separate candidate', () => {
  const log = new TestLog();
  log.grantLease('l');
  log.campaign('e', 'one', 'l');
  expect(log.campaign('e', 'two', 'l')).toMatchObject({ state: { state: 'queued', position: 1 } });
  log.withdraw('e', 'one', 'l');
  expect(log.holder('e')).toBe('two');
  log.campaign('e', 'three', 'l');
  log.revoke('l');
  expect(log.show('e')).toMatchObject({ leader: undefined, queue: [] });
});

describe('withdraw', () => {
  test('removes exactly the campaign that it names', () => {
    const log = threeCandidates();
    expect(log.withdraw('e', 'a', 'b', 'b')).toMatchObject({ outcome: 'not-found' });
    expect(log.withdraw('f', 'a', 'a', 'a')).toMatchObject({ outcome: 'not-found' });
    expect(log.withdraw('e', 'a', 'gone', 'a')).toMatchObject({ outcome: 'not-found' });
    expect(log.holder('e')).toBe('a');
    expect(log.withdraw('e', 'b', 'b', 'b')).toMatchObject({ outcome: 'removed' });
    expect(log.queue('e')).toEqual(['c']);
  });

  test('changes nothing when repeated', () => {
    const log = threeCandidates();
    log.withdraw('e', 'a', 'a', 'a');
    const revision = log.coordinator.revision;
    expect(log.withdraw('e', 'a', 'a', 'a')).toEqual({
      type: 'withdraw',
      revision,
      outcome: 'not-found',
      waitMs: 0,
    });
    expect(log.holder('e')).toBe('b');
  });

  test('of a queued campaign does not need the owner', () => {
    const log = threeCandidates();
    expect(log.withdraw('e', 'b', 'b', 'operator')).toMatchObject({ outcome: 'removed' });
    expect(log.events).toMatchObject([{ type: 'left', campaignId: 'b', reason: 'user' }]);
  });

  test('always succeeds, even if the lease is at its campaign limit', () => {
    const log = new TestLog({ settings: { withdrawalsPerLeaseMax: 2 } });
    log.grantLease('l');
    log.campaign('e', 'one', 'l');
    log.withdraw('e', 'two', 'l');
    expect(log.withdraw('e', 'three', 'l')).toMatchObject({ outcome: 'not-found' });
    expect(log.withdraw('e', 'one', 'l')).toMatchObject({ outcome: 'resigned' });
    expect(refusalOf(log.campaign('e', 'three', 'l'))).toEqual({
      code: 'CAPACITY_REACHED',
      what: 'withdrawalsPerLeaseMax',
      limit: 2,
    });
  });
});

test('names must not be empty', () => {
  const log = new TestLog();
  log.grantLease('l');
  expect(refusalOf(log.campaign('', 'c', 'l'))).toMatchObject({ field: 'election' });
  expect(refusalOf(log.campaign('e', '', 'l'))).toMatchObject({ field: 'campaignId' });
  expect(codeOf(log.campaign('e', 'c', 'gone'))).toBe('LEASE_NOT_FOUND');
});

test('elections and candidates are limited', () => {
  const log = new TestLog({ settings: { electionsMax: 1, candidatesPerElectionMax: 1 } });
  log.grantLease('l');
  log.campaign('e', 'one', 'l');
  log.campaign('e', 'two', 'l');
  expect(refusalOf(log.campaign('e', 'three', 'l'))).toMatchObject({
    what: 'candidatesPerElectionMax',
  });
  expect(refusalOf(log.campaign('f', 'four', 'l'))).toMatchObject({ what: 'electionsMax' });
});

test("a campaign's state can be queried by id", () => {
  const log = threeCandidates();
  const ask = (election: string, id: string): unknown =>
    log.query({ type: 'campaign-show', election, campaignId: campaignId(id) });
  expect(ask('e', 'a')).toMatchObject({ state: { state: 'granted' } });
  expect(ask('e', 'c')).toMatchObject({ state: { state: 'queued', position: 2 } });
  expect(ask('e', 'x')).toMatchObject({ state: { state: 'absent' } });
  expect(ask('none', 'a')).toMatchObject({ state: { state: 'absent' } });
});

describe('a vacant election', () => {
  test('is removed sooner if there are many elections', () => {
    const log = new TestLog({ featureLevel: 3, settings: { electionsMax: 10 } });
    for (let invoice = 0; invoice < 100; invoice += 1) {
      log.grantLease(`l${invoice}`);
      expect(log.campaign(`invoice/${invoice}`, 'a', `l${invoice}`)).toMatchObject({
        state: { state: 'granted' },
      });
      log.withdraw(`invoice/${invoice}`, 'a', `l${invoice}`);
      log.revoke(`l${invoice}`);
      log.pass(2_000).tick();
    }
    const listed = log.query({ type: 'election-list', prefix: '', limit: 100 });
    expect(listed.type === 'election-list' && listed.elections.length).toBeLessThan(10);
  });

  test('is removed after a day without a holder or queue, but its fences are kept', () => {
    const log = new TestLog();
    log.grantLease('l');
    log.campaign('e', 'c', 'l');
    log.advance('db', 'e', 1001n);
    log.revoke('l');
    expect(log.show('e')).toMatchObject({ leader: undefined, holders: [], queue: [] });
    log.pass(86_399_999);
    expect(log.due().map(({ type }) => type)).not.toContain('remove-elections');
    log.pass(1);
    log.tick();
    expect(log.show('e')).toBeUndefined();
    expect(log.events).toEqual([]);
  });

  test('is not removed by an early command, or once it is in use again', () => {
    const log = new TestLog();
    log.grantLease('l', 86_400_000);
    log.campaign('e', 'one', 'l');
    log.withdraw('e', 'one', 'l');
    log.pass(86_399_999);
    log.system({ type: 'remove-elections', elections: ['e', 'unknown'] });
    expect(log.show('e')).toBeDefined();
    log.campaign('e', 'two', 'l', 'later');
    log.pass(1);
    log.system({ type: 'remove-elections', elections: ['e'] });
    expect(log.show('e')).toBeDefined();
  });
});
