import { describe, expect, test } from 'vitest';
import type { ClientCommand, SnapshotRecord } from '../src/index.js';
import { jsonCodec } from './json-codec.js';
import { campaignId, lease, TestLog, type TestOptions, token } from './support.js';

const DAY_MS = 86_400_000;

function log3(options: TestOptions = {}): TestLog {
  const log = new TestLog({ featureLevel: 3, ...options });
  for (const id of ['a', 'b']) log.grantLease(id, 10_000, id);
  return log;
}

/** A candidate wins and resigns, which adds two history records. */
function reign(log: TestLog, election: string, id: string): void {
  log.campaign(election, id, 'a', 'a');
  log.withdraw(election, id, 'a', 'a');
}

describe('the history of an election', () => {
  test('records the old and new holder, the time and the reason', () => {
    const log = log3();
    log.system({ type: 'set-wall-offset', wallOffsetMs: 1_800_000_000_000 });
    log.campaign('e', 'a', 'a', 'a');
    log.campaign('e', 'b', 'b', 'b');
    log.evict('e', 1001n, { reason: 'charges twice' });
    log.pass(500);
    log.withdraw('e', 'a', 'a', 'a');
    expect(log.history('e')?.handOvers.at(-1)).toEqual({
      election: 'e',
      from: { candidate: 'a', holder: 'a', token: 1001n },
      to: { candidate: 'b', holder: 'b', token: 1002n },
      cause: 'evicted',
      reason: 'charges twice',
      atMs: 1500,
      atWallMs: 1_800_000_001_500,
    });
  });

  test('distinguishes the ways in which a grant ends', () => {
    const log = log3();
    reign(log, 'e', 'resigns');
    log.campaign('e', 'a', 'a', 'a');
    log.campaign('e', 'b', 'b', 'b');
    log.withdraw('e', 'a', 'a', 'somebody');
    log.pass(9999).renew('b', 1, 'b');
    log.pass(1).tick();
    log.revoke('b', 'b');
    log.grantLease('c', 1000, 'c');
    log.campaign('e', 'c', 'c', 'c');
    log.pass(1000).tick();
    expect(log.past('e')).toEqual([
      '- > resigns: campaigned',
      'resigns > -: resigned',
      '- > a: campaigned',
      'a > b: lease-expired',
      'b > -: lease-revoked',
      '- > c: campaigned',
      'c > -: lease-expired',
    ]);
  });

  test('distinguishes a withdrawal by another session from a resignation', () => {
    const log = log3();
    log.campaign('e', 'a', 'a', 'a');
    log.withdraw('e', 'a', 'a', 'somebody');
    log.withdraw('e', 'a', 'a', 'a');
    expect(log.past('e').at(-1)).toBe('a > -: withdrawn');
  });

  test('records every operator action, even on a vacant election', () => {
    const log = log3();
    log.pause('e', 'incident 7');
    log.campaign('e', 'a', 'a', 'a');
    log.campaign('e', 'b', 'b', 'b');
    log.resume('e', 'all clear');
    log.transfer('e', 'b', { now: true });
    log.pause('e', 'again');
    log.withdraw('e', 'b', 'b', 'b');
    log.resume('e');
    expect(log.past('e')).toEqual([
      '- > -: paused (incident 7)',
      '- > a: resumed (all clear)',
      'a > b: transferred (move)',
      'b > -: paused (again)',
      '- > -: resumed (go on)',
    ]);
    expect(log.history('none')).toBeUndefined();
  });

  test('counts each fenced write once', () => {
    const log = log3();
    log.campaign('e', 'a', 'a', 'a');
    const guards = [{ election: 'e', token: token(1001n) }];
    log.put('k', 'v', { guards, by: 'a' });
    log.evict('e', 1001n, { now: true });
    const put = { type: 'put', key: 'k' as never, value: new Uint8Array(), lease: undefined };
    const stamp = log.nextStamp('a');
    log.stamped(stamp, { ...put, type: 'put', guards });
    log.stamped(stamp, { ...put, type: 'put', guards });
    log.put('k', 'v', { guards, by: 'a' });
    log.put('k', 'v', { guards: [{ election: 'none', token: token(1n) }] });
    expect(log.history('e')?.refusedWrites).toBe(2);
  });

  test('returns the latest records in order and reports whether there are more', () => {
    const log = log3();
    for (const id of ['p', 'q']) reign(log, 'e', id);
    expect(log.history('e', 3)).toMatchObject({
      handOvers: [{ cause: 'resigned' }, { to: { candidate: 'q' } }, { from: { candidate: 'q' } }],
      more: true,
    });
    expect(log.history('e', 4)?.more).toBe(false);
  });

  test('is deleted with its election', () => {
    const log = log3();
    reign(log, 'e', 'p');
    reign(log, 'f', 'q');
    const before = log.coordinator.sizeBytes;
    log.pass(DAY_MS).tick();
    expect(log.history('e')).toBeUndefined();
    expect(log.coordinator.sizeBytes).toBeLessThan(before);
    reign(log, 'e', 'p');
    expect(log.past('e')).toHaveLength(0);
  });
});

describe('history keeps', () => {
  test('the latest records of each election, up to the limit', () => {
    const log = log3({ settings: { history: { perElectionMax: 3, bytesMax: 1_000_000 } } });
    for (const id of ['p', 'q', 'r']) reign(log, 'e', id);
    reign(log, 'f', 's');
    expect(log.past('e')).toEqual(['q > -: resigned', '- > r: campaigned', 'r > -: resigned']);
    expect(log.past('f')).toHaveLength(2);
  });

  test('no more than the byte limit, dropping the oldest records first', () => {
    const log = log3({ settings: { history: { perElectionMax: 100, bytesMax: 600 } } });
    reign(log, 'e', 'p');
    reign(log, 'f', 'q');
    expect([log.past('e').length, log.past('f').length]).toEqual([2, 2]);
    reign(log, 'f', 'r');
    expect([log.past('e').length, log.past('f').length]).toEqual([0, 4]);
  });

  test('1,000 records per election by default', () => {
    const log = log3();
    const { coordinator, codec } = log;
    // Skip the per-entry checks, which are slow for this many entries.
    const run = (command: ClientCommand): void => {
      const payload = codec.encode({ stamp: log.nextStamp('a'), command });
      coordinator.apply(coordinator.appliedIndex + 1, log.nowMs, payload);
    };
    for (let at = 0; at < 501; at += 1) {
      const named = { election: 'e', lease: lease('a'), campaignId: campaignId(`p${at}`) };
      const asked = { metadata: new Uint8Array(), shared: false, priority: 0 };
      run({ type: 'campaign', ...named, candidate: `p${at}`, ...asked });
      run({ type: 'withdraw', ...named });
    }
    coordinator.checkInvariants();
    expect(log.history('e')?.handOvers).toHaveLength(1000);
    expect(log.past('e')[0]).toBe('- > p1: campaigned');
  });

  test('nothing for entries below feature level 3', () => {
    const log = log3({ featureLevel: 2 });
    reign(log, 'e', 'p');
    log.put('k', 'v', { guards: [{ election: 'e', token: token(1n) }] });
    expect(log.history('e')).toMatchObject({ handOvers: [], refusedWrites: 0 });
    log.system({ type: 'raise-feature-level', level: 3 });
    reign(log, 'e', 'q');
    expect(log.past('e')).toHaveLength(2);
  });
});

describe('a snapshot with a history', () => {
  type Change = (record: SnapshotRecord) => readonly SnapshotRecord[];

  /**
   * Returns the snapshot parts of one paused election that has two history records and a holder
   * that is being removed. `change` rewrites each snapshot record.
   */
  function partsWith(change: Change): readonly Uint8Array[] {
    const log = log3();
    reign(log, 'e', 'p');
    log.campaign('e', 'a', 'a', 'a');
    log.pause('e');
    const snapshot = log.coordinator.snapshot();
    const parts: Uint8Array[] = [];
    for (let part = snapshot.next(); part !== undefined; part = snapshot.next()) {
      const decoded = jsonCodec.decode(part);
      if (!decoded.ok) throw new Error(decoded.error.message);
      const { value } = decoded;
      const isHead = value.type === 'head';
      parts.push(
        isHead ? part : jsonCodec.encode({ ...value, records: value.records.flatMap(change) }),
      );
    }
    return parts;
  }

  function restore(parts: readonly Uint8Array[]): TestLog {
    const log = new TestLog({ initialize: false });
    const restoring = log.coordinator.beginRestore();
    for (const part of parts) restoring.add(part);
    restoring.finish();
    log.coordinator.checkInvariants();
    return log;
  }

  test('restores it in order', () => {
    const log = restore(partsWith((record) => [record]));
    expect(log.past('e')).toEqual(['- > p: campaigned', 'p > -: resigned', '- > a: campaigned']);
    expect(log.history('e')?.pause).toMatchObject({ reason: 'stop' });
  });

  test.each<[string, Change, RegExp]>([
    [
      'a hand-over is lost',
      (record) => (record.type === 'hand-over' ? [] : [record]),
      /3 hand-over records are missing/,
    ],
    [
      'a hand-over has no election',
      (record) => {
        if (record.type !== 'hand-over') return [record];
        return [{ ...record, handOver: { ...record.handOver, election: 'f' } }];
      },
      /unknown election f/,
    ],
    [
      'a paused election has a leader',
      (record) => {
        if (record.type !== 'election' || record.leader === undefined) return [record];
        const leader = { ...record.leader, ending: false };
        return [{ ...record, leader, ending: undefined }];
      },
      /e is paused but has/,
    ],
  ])('is rejected if %s', (_what, change, fault) => {
    expect(() => restore(partsWith(change))).toThrow(fault);
  });
});
