import { describe, expect, test } from 'vitest';
import { Coordinator } from '../src/index.js';
import { jsonCodec } from './json-codec.js';
import { partsOf, restoreParts } from './model/snapshots.js';
import { codeOf, refusalOf, TestLog, type TestOptions } from './support.js';

const SHARED = { shared: true };
const DAY_MS = 24 * 60 * 60 * 1000;

/** Gives each id its own 10 s lease and session, both named after the id. */
function withLeases(ids: readonly string[], options: TestOptions = {}): TestLog {
  const log = new TestLog({ featureLevel: 3, ...options });
  for (const id of ids) log.grantLease(id, 10_000, id);
  return log;
}

function share(log: TestLog, ...ids: readonly string[]): void {
  for (const id of ids) log.campaign('e', id, id, id, SHARED);
}

function leave(log: TestLog, id: string): void {
  log.withdraw('e', id, id, id);
}

describe('shared grants', () => {
  test('all end on a transfer to an exclusive candidate', () => {
    const log = withLeases(['a', 'b', 'w']);
    share(log, 'a', 'b');
    log.campaign('e', 'w', 'w', 'w');
    expect(log.transfer('e', 'w')).toMatchObject({ type: 'intervention', waitMs: 10_000 });
    leave(log, 'a');
    expect(log.holders('e')).toEqual(['b']);
    leave(log, 'b');
    expect(log.holder('e')).toBe('w');
  });

  test('coexist with separate tokens and no leader', () => {
    const log = withLeases(['a', 'b']);
    share(log, 'a', 'b');
    expect(log.show('e')).toMatchObject({
      leader: undefined,
      holders: [
        { candidate: 'a', token: 1001n },
        { candidate: 'b', token: 1002n },
      ],
      queue: [],
    });
    expect(log.events).toMatchObject([{ type: 'granted', leader: { shared: true } }]);
    leave(log, 'a');
    expect(log.show('e')).toMatchObject({ leader: undefined, holders: [{ candidate: 'b' }] });
  });

  test('and exclusive grants wait for each other', () => {
    const log = withLeases(['writer', 'a', 'b', 'last']);
    log.campaign('e', 'writer', 'writer', 'writer');
    share(log, 'a', 'b');
    expect(log.holders('e')).toEqual(['writer']);
    leave(log, 'writer');
    expect(log.types()).toEqual(['ended', 'granted', 'granted']);
    expect(log.holders('e')).toEqual(['a', 'b']);
    log.campaign('e', 'last', 'last', 'last');
    leave(log, 'a');
    expect(log.holders('e')).toEqual(['b']);
    leave(log, 'b');
    expect(log.show('e')).toMatchObject({ leader: { candidate: 'last' }, holders: [{}] });
  });

  test('never overtake an exclusive candidate', () => {
    const log = withLeases(['a', 'writer', 'b']);
    share(log, 'a');
    log.campaign('e', 'writer', 'writer', 'writer');
    share(log, 'b');
    expect(log.queue('e')).toEqual(['writer', 'b']);
    leave(log, 'writer');
    expect(log.holders('e')).toEqual(['a', 'b']);
  });

  test('guard writes with any of their tokens, until that one is ending', () => {
    const log = withLeases(['a', 'b']);
    share(log, 'a', 'b');
    const write = (value: bigint): string =>
      codeOf(log.put('k', 'v', { guards: [{ election: 'e', token: value as never }] }));
    expect([write(1001n), write(1002n), write(1003n)]).toEqual(['put', 'put', 'FENCED']);
    log.evict('e', 1001n);
    expect([write(1001n), write(1002n)]).toEqual(['FENCED', 'put']);
  });

  test('cannot advance a fence', () => {
    const log = withLeases(['a', 'b']);
    share(log, 'a', 'b');
    const refusal = { code: 'NOT_EXCLUSIVE', election: 'e' };
    expect(refusalOf(log.advance('db', 'e', 1001n))).toEqual(refusal);
    leave(log, 'b');
    expect(refusalOf(log.advance('db', 'e', 1001n))).toEqual(refusal);
    expect(codeOf(log.advance('db', 'e', 1002n))).toBe('FENCED');
  });

  test('count towards the candidate limit, except for one', () => {
    const log = withLeases(['a', 'b', 'c'], { settings: { candidatesPerElectionMax: 1 } });
    share(log, 'a', 'b');
    expect(refusalOf(log.campaign('e', 'c', 'c', 'c', SHARED))).toMatchObject({
      what: 'candidatesPerElectionMax',
    });
  });

  test('each get a history record', () => {
    const log = withLeases(['writer', 'a', 'b']);
    log.campaign('e', 'writer', 'writer', 'writer');
    share(log, 'a', 'b');
    leave(log, 'writer');
    leave(log, 'a');
    expect(log.past('e')).toEqual([
      '- > writer: campaigned',
      'writer > a: resigned',
      '- > b: campaigned',
      'a > -: resigned',
    ]);
  });
});

describe('permits', () => {
  test('end with their lease, also after a restore (K-019)', () => {
    const log = withLeases(['a', 'b']);
    log.configure('e', { permits: 1 });
    share(log, 'a', 'b');
    expect(log.queue('e')).toEqual(['b']);
    log.pass(5000);
    log.renew('b', 1, 'b');
    const restored = new Coordinator({ codec: log.codec, snapshotCodec: jsonCodec });
    restoreParts(restored, partsOf(log.coordinator));
    log.pass(5000);
    for (const payload of restored.due(log.nowMs, log.wallMs + log.nowMs)) {
      restored.apply(restored.appliedIndex + 1, log.nowMs, payload);
    }
    restored.checkInvariants();
    expect(restored.query({ type: 'election-show', election: 'e' })).toMatchObject({
      election: { holders: [{ candidate: 'b' }], queue: [], settings: { permits: 1 } },
    });
  });

  test('grant waiting candidates in the entry that raises them (K-022)', () => {
    const log = withLeases(['a', 'b', 'c', 'd']);
    log.configure('e', { permits: 1 });
    share(log, 'a', 'b', 'c', 'd');
    expect(log.queue('e')).toEqual(['b', 'c', 'd']);
    log.configure('e', { permits: 3 });
    expect(log.types()).toEqual(['granted', 'granted']);
    expect(log.holders('e')).toEqual(['a', 'b', 'c']);
    log.configure('e', { permits: 0 });
    expect(log.holders('e')).toEqual(['a', 'b', 'c', 'd']);
  });

  test('that are lowered evict no holder', () => {
    const log = withLeases(['a', 'b', 'c', 'd']);
    share(log, 'a', 'b', 'c');
    log.configure('e', { permits: 2 });
    expect(log.events).toEqual([]);
    share(log, 'd');
    leave(log, 'a');
    expect(log.holders('e')).toEqual(['b', 'c']);
    leave(log, 'b');
    expect(log.holders('e')).toEqual(['c', 'd']);
  });

  test('skip a queue of dead waiters immediately (K-023)', () => {
    const dead = Array.from({ length: 50 }, (_, at) => `dead-${at}`);
    const log = withLeases(['a', ...dead]);
    log.configure('e', { permits: 1 });
    share(log, 'a', ...dead);
    log.pass(6000);
    log.renew('a', 1, 'a');
    log.grantLease('alive', 10_000, 'alive');
    share(log, 'alive');
    log.pass(4000);
    leave(log, 'a');
    expect(log.holders('e')).toEqual(['alive']);
    expect(log.queue('e')).toEqual(dead);
    log.tick();
    expect(log.queue('e')).toEqual([]);
  });

  test('stay occupied by an ending grant', () => {
    const log = withLeases(['a', 'b', 'c']);
    log.configure('e', { permits: 2 });
    share(log, 'a', 'b', 'c');
    expect(log.evict('e', 1002n)).toMatchObject({ waitMs: 10_000 });
    expect(log.queue('e')).toEqual(['c']);
    leave(log, 'b');
    expect(log.holders('e')).toEqual(['a', 'c']);
  });
});

describe('a lock delay', () => {
  const delayed = (): TestLog => {
    const log = withLeases(['a', 'b']);
    log.configure('e', { lockDelayMs: 3000 });
    log.campaign('e', 'a', 'a', 'a');
    log.campaign('e', 'b', 'b', 'b');
    return log;
  };

  test('follows a lease expiry and runs on cluster time', () => {
    const log = delayed();
    log.pass(9000);
    log.renew('b', 1, 'b');
    log.pass(1000).tick();
    expect(log.types()).toEqual(['ended']);
    log.pass(2999);
    expect(log.due()).toEqual([]);
    log.campaign('e', 'late', 'b', 'b', { priority: 1 });
    expect(log.queue('e')).toEqual(['late', 'b']);
    log.pass(1);
    expect(log.due()).toEqual([{ type: 'end-lock-delays', elections: ['e'] }]);
    // `tick` applies the due command, so `due` no longer returns it.
    log.tick();
    expect(log.holder('e')).toBe('late');
    expect(log.due()).toEqual([]);
  });

  test('does not apply if the holder released its grant or acknowledged its end', () => {
    const log = delayed();
    leave(log, 'a');
    expect(log.holder('e')).toBe('b');
    log.grantLease('c', 10_000, 'c');
    log.campaign('e', 'c', 'c', 'c');
    log.evict('e', log.tokenOf('e'));
    leave(log, 'b');
    expect(log.holder('e')).toBe('c');
    log.revoke('c', 'c');
    log.grantLease('d', 10_000, 'd');
    log.campaign('e', 'd', 'd', 'd');
    expect(log.holder('e')).toBe('d');
  });

  test('also follows an eviction that does not wait, and shortens its overlap', () => {
    const log = delayed();
    expect(log.evict('e', 1001n, { now: true })).toMatchObject({ waitMs: 0, overlapMs: 7000 });
    expect(log.holder('e')).toBeUndefined();
    log.pass(3000).tick();
    expect(log.holder('e')).toBe('b');
  });

  test('ends immediately if it is set to 0', () => {
    const log = delayed();
    log.evict('e', 1001n, { now: true });
    log.configure('e', { lockDelayMs: 0 });
    expect(log.holder('e')).toBe('b');
    expect(log.due().map(({ type }) => type)).not.toContain('end-lock-delays');
  });

  test('that has elapsed does not block a later candidate', () => {
    const log = delayed();
    leave(log, 'b');
    log.evict('e', 1001n, { now: true });
    log.pass(3000);
    log.campaign('e', 'c', 'b', 'b');
    expect(log.holder('e')).toBe('c');
  });
});

describe('a priority', () => {
  test('orders the queue, keeps arrival order among equals and never preempts a grant', () => {
    const log = withLeases(['a', 'b', 'c', 'd', 'f']);
    log.campaign('e', 'a', 'a', 'a');
    for (const [id, priority] of [
      ['b', 0],
      ['c', 5],
      ['d', 5],
      ['f', 9],
    ] as const) {
      log.campaign('e', id, id, id, { priority });
    }
    expect(log.holder('e')).toBe('a');
    expect(log.queue('e')).toEqual(['f', 'c', 'd', 'b']);
    leave(log, 'a');
    expect(log.holder('e')).toBe('f');
  });

  test('never overtakes a transfer target', () => {
    const log = withLeases(['a', 'b', 'c']);
    log.campaign('e', 'a', 'a', 'a');
    log.campaign('e', 'b', 'b', 'b');
    log.transfer('e', 'b');
    log.campaign('e', 'c', 'c', 'c', { priority: 1_000_000 });
    expect(log.queue('e')).toEqual(['b', 'c']);
  });

  test('is an integer from 0 to a million', () => {
    const log = withLeases(['a']);
    for (const priority of [-1, 0.5, 1_000_001]) {
      const asked = log.campaign('e', 'a', 'a', 'a', { shared: true, priority });
      expect(refusalOf(asked)).toMatchObject({ field: 'priority' });
    }
  });
});

describe('operators', () => {
  test('pause all shared holders, waiting for the longest lease', () => {
    const log = withLeases(['a', 'b']);
    share(log, 'a', 'b');
    log.pass(4000);
    log.renew('b', 1, 'b');
    expect(log.pause('e')).toMatchObject({ waitMs: 10_000 });
    expect(log.types()).toEqual(['ending', 'ending']);
    leave(log, 'b');
    log.pass(6000).tick();
    expect(log.show('e')).toMatchObject({ holders: [], paused: true });
    expect(log.past('e').slice(2)).toEqual(['b > -: paused (stop)', 'a > -: paused (stop)']);
  });

  test('transfer the oldest grant unless they name another', () => {
    const log = withLeases(['a', 'b', 'c', 'd']);
    log.configure('e', { permits: 2 });
    share(log, 'a', 'b', 'c', 'd');
    log.transfer('e', 'd', { now: true });
    expect(log.holders('e')).toEqual(['b', 'd']);
    log.transfer('e', 'c', { now: true, expected: log.show('e')?.holders[1]?.token ?? 0n });
    expect(log.holders('e')).toEqual(['b', 'c']);
  });

  test('transfer to a candidate that only the queue order was blocking', () => {
    const log = withLeases(['a', 'writer', 'b']);
    share(log, 'a');
    log.campaign('e', 'writer', 'writer', 'writer');
    share(log, 'b');
    log.transfer('e', 'b');
    expect(log.holders('e')).toEqual(['a', 'b']);
  });
});

describe('settings of an election', () => {
  test('keep it from being removed until they are reset', () => {
    const log = new TestLog({ featureLevel: 3 });
    log.configure('e', { permits: 2 });
    log.configure('e', { lockDelayMs: 100 });
    log.pass(3 * DAY_MS).tick();
    expect(log.show('e')).toMatchObject({ settings: { permits: 2, lockDelayMs: 100 } });
    log.grantLease('later', 10_000, 'later');
    log.run({ type: 'election-configure', election: 'e', permits: 0, lockDelayMs: 0 }, 'later');
    log.pass(DAY_MS - 1).tick();
    expect(log.show('e')).toBeDefined();
    log.pass(1).tick();
    expect(log.show('e')).toBeUndefined();
  });

  test('are rejected if they are invalid or electionsMax is reached', () => {
    const log = withLeases(['a'], { settings: { electionsMax: 1 } });
    expect(refusalOf(log.configure('', { permits: 1 }))).toMatchObject({ field: 'election' });
    expect(refusalOf(log.configure('e', { permits: -1 }))).toMatchObject({ field: 'permits' });
    const tooLong = log.configure('e', { lockDelayMs: DAY_MS + 1 });
    expect(refusalOf(tooLong)).toMatchObject({ field: 'lockDelayMs' });
    expect(log.show('e')).toBeUndefined();
    log.campaign('e', 'a', 'a', 'a');
    expect(refusalOf(log.configure('f', { permits: 1 }))).toMatchObject({ what: 'electionsMax' });
  });
});
