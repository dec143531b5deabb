import { describe, expect, test } from 'vitest';
import type { Carried, CommandResult } from '../src/index.js';
import { jsonCodec, jsonText } from './json-codec.js';
import { restored } from './restored.js';
import { codeOf, lease, refusalOf, TestLog } from './support.js';

const TTL_MS = 10_000;
const GRACE_MS = 300;

function grant(log: TestLog, id = 'l', graceMs: number = GRACE_MS): CommandResult {
  return log.run({ type: 'lease-grant', lease: lease(id), ttlMs: TTL_MS, graceMs });
}

/**
 * Applies the command that the leader proposes when a client disconnects. `renewals` is the lease's
 * renewal count after that client's last renewal.
 */
function closed(log: TestLog, renewals: number, id = 'l'): void {
  const leases = [{ lease: lease(id), renewals }];
  log.apply(log.coordinator.connectionsLost(leases));
}

/**
 * Returns a log in which one candidate leads election `e` with lease `l`, and another candidate
 * waits.
 */
function led(): TestLog {
  const log = new TestLog({ featureLevel: 3 });
  grant(log);
  log.campaign('e', 'first', 'l');
  log.grantLease('other', TTL_MS, 'session-2');
  log.campaign('e', 'second', 'other', 'session-2');
  return log;
}

test.each([199, 0, -1, 250.5, Number.NaN, TTL_MS, TTL_MS + 1])(
  'a grace of %d ms is refused: it must be at least 200 ms and below the TTL',
  (graceMs) => {
    const log = new TestLog({ featureLevel: 3 });
    expect(refusalOf(grant(log, 'l', graceMs))).toMatchObject({
      code: 'INVALID_ARGUMENT',
      field: 'graceMs',
    });
    expect(codeOf(grant(log, 'l', 200))).toBe('lease-grant');
  },
);

describe('once the connection of its last renewal is closed, a lease with a grace period', () => {
  test('ends after the grace period, and the next candidate is granted in the same entry', () => {
    const log = led();
    log.renew('l', 1);
    log.pass(1000);
    closed(log, 1);
    expect(log.showLease('l')?.remainingMs).toBe(GRACE_MS);
    log.pass(GRACE_MS - 1).tick();
    expect(log.holder('e')).toBe('first');
    log.pass(1).tick();
    expect(log.holder('e')).toBe('second');
    expect(log.past('e').at(-1)).toBe('first > second: lease-expired');
  });

  test('gets its full TTL back if it is renewed before the expiry is applied', () => {
    const log = led();
    closed(log, 0);
    log.pass(GRACE_MS);
    const [expiry] = log.due();
    log.renew('l', 1);
    expect(log.showLease('l')?.remainingMs).toBe(TTL_MS);
    if (expiry !== undefined) log.system(expiry);
    expect(log.holder('e')).toBe('first');
  });

  test('is unaffected if another connection has renewed it since', () => {
    const log = led();
    log.renew('l', 1);
    log.renew('l', 2);
    closed(log, 1);
    expect(log.showLease('l')?.remainingMs).toBe(TTL_MS);
  });

  test('is never extended by the grace period', () => {
    const log = led();
    log.pass(TTL_MS - 100);
    closed(log, 0);
    expect(log.showLease('l')?.remainingMs).toBe(100);
    closed(log, 0);
    expect(log.showLease('l')?.remainingMs).toBe(100);
  });

  test('counts the grace period from the first report', () => {
    const log = led();
    closed(log, 0);
    log.pass(100);
    closed(log, 0);
    expect(log.showLease('l')?.remainingMs).toBe(GRACE_MS - 100);
  });
});

test('a closed connection does not affect a missing lease or one without a grace period', () => {
  const log = led();
  closed(log, 0, 'other');
  closed(log, 0, 'unknown');
  expect(log.showLease('other')?.remainingMs).toBe(TTL_MS);
});

test('a restored replica keeps the grace period', () => {
  const log = led();
  const snapshot = log.coordinator.snapshot();
  const restore = log.replica.beginRestore();
  for (let part = snapshot.next(); part !== undefined; part = snapshot.next()) restore.add(part);
  restore.finish();
  snapshot.release();
  // Both the original and the restored replica apply the command that starts the grace period.
  // `TestLog` checks that their states are equal.
  closed(log, 0);
  expect(log.showLease('l')?.remainingMs).toBe(GRACE_MS);
});

describe('apply reports to the leader', () => {
  function carriedBy(log: TestLog, act: () => void): readonly Carried[] | undefined {
    const { coordinator } = log;
    const apply = coordinator.apply.bind(coordinator);
    let carried: readonly Carried[] | undefined;
    coordinator.apply = (index, timeMs, payload) => {
      const applied = apply(index, timeMs, payload);
      carried = applied.carried;
      return applied;
    };
    act();
    coordinator.apply = apply;
    return carried;
  }

  test('each grant and renewal by the owner', () => {
    const log = new TestLog({ featureLevel: 3 });
    expect(carriedBy(log, () => grant(log))).toEqual([{ lease: 'l', renewals: 0 }]);
    expect(carriedBy(log, () => log.renew('l', 7))).toEqual([{ lease: 'l', renewals: 1 }]);
    expect(carriedBy(log, () => log.renew('l', 7))).toBeUndefined();
  });

  test('a renewal by another session, and the end of the lease', () => {
    const log = new TestLog({ featureLevel: 3 });
    const forget = [{ lease: 'l', renewals: undefined }];
    grant(log);
    expect(carriedBy(log, () => log.renew('l', 1, 'another'))).toEqual(forget);
    expect(carriedBy(log, () => log.revoke('l'))).toEqual(forget);
  });

  test('nothing about leases without a grace period', () => {
    const log = new TestLog({ featureLevel: 3 });
    expect(carriedBy(log, () => log.grantLease('l'))).toBeUndefined();
    expect(carriedBy(log, () => log.renew('l', 1))).toBeUndefined();
    expect(carriedBy(log, () => log.revoke('l'))).toBeUndefined();
  });
});

test('a lease without a grace period has no field for it in a snapshot', () => {
  const log = new TestLog({ featureLevel: 3 });
  log.grantLease('l');
  const snapshot = log.coordinator.snapshot();
  const parts: string[] = [];
  for (let part = snapshot.next(); part !== undefined; part = snapshot.next()) {
    const decoded = jsonCodec.decode(part);
    if (decoded.ok) parts.push(jsonText(decoded.value));
  }
  snapshot.release();
  expect(parts.join('\n')).not.toContain('graceMs');
});

describe('the time in the log may lag by a tenth of the time to the earliest expiry', () => {
  /** The tolerance of the log's state machine, and of one that is restored from its snapshot. */
  const tolerances = (log: TestLog): number[] =>
    [log.coordinator, restored(log)].map(({ timeToleranceMs }) => timeToleranceMs);

  test('but not in a grace period', () => {
    const log = new TestLog({ featureLevel: 3 });
    grant(log, 'l', 8_000);
    expect(tolerances(log)).toEqual([1_000, 1_000]);
    closed(log, 0);
    expect(tolerances(log)).toEqual([0, 0]);
  });

  test('but not in a lock delay', () => {
    const log = new TestLog({ featureLevel: 9 });
    log.configure('e', { lockDelayMs: 20_000 });
    log.grantLease('l', 1_000);
    log.campaign('e', 'first', 'l');
    log.grantLease('other', 60_000);
    log.pass(1_000).tick();
    expect(tolerances(log)).toEqual([0, 0]);
    log.pass(20_000).tick();
    expect(tolerances(log)).toEqual([3_900, 3_900]);
  });
});
