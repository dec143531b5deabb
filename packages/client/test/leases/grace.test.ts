import { describe, expect, test } from 'vitest';
import type { Connection } from '../../src/calls/connection.js';
import { holdMs, stopBudgetMs } from '../../src/leases/deadline.js';
import { checkGrace, Grace, type SendRecord } from '../../src/leases/grace.js';
import type { Instant } from '../../src/time/instant.js';

const GRACE_MS = 1_000;

const at = (monotonicMs: number, asleepMs = 0): Instant => ({ monotonicMs, asleepMs, aheadMs: 0 });

/** A fake connection that has only the field that `Grace` reads. */
function connect(): { answeredAt: Instant | undefined } & Connection {
  return { answeredAt: undefined } as { answeredAt: Instant | undefined } & Connection;
}

function sent(sentAtMs: number, sentOver: Connection | undefined): SendRecord {
  return { firstSentAt: at(sentAtMs), sentOver };
}

describe('a grace period counts', () => {
  test('from the send time of the grant, shortened like a TTL', () => {
    const grace = new Grace(GRACE_MS, sent(100, connect()));
    expect(grace.remainingMs(at(100))).toBeCloseTo(holdMs(GRACE_MS), 6);
    expect(grace.remainingMs(at(400))).toBeCloseTo(holdMs(GRACE_MS) - 300, 6);
    const stopMs = holdMs(GRACE_MS) - stopBudgetMs(GRACE_MS) - 300;
    expect(grace.untilStopMs(at(400))).toBeCloseTo(stopMs, 6);
  });

  test('from the last answered frame on the connection that carried the grant', () => {
    const connection = connect();
    const grace = new Grace(GRACE_MS, sent(100, connection));
    connection.answeredAt = at(700);
    expect(grace.remainingMs(at(900))).toBeCloseTo(holdMs(GRACE_MS) - 200, 6);
    connection.answeredAt = at(50);
    expect(grace.remainingMs(at(900))).toBeCloseTo(holdMs(GRACE_MS) - 800, 6);
  });

  test('by the faster clock, as the TTL does', () => {
    const grace = new Grace(GRACE_MS, sent(100, connect()));
    expect(grace.remainingMs(at(110, 5_000))).toBeLessThan(0);
  });
});

describe('with several connections', () => {
  test('the longest-silent one sets the deadline until a later attempt is acknowledged', () => {
    const [old, next] = [connect(), connect()];
    const grace = new Grace(GRACE_MS, sent(0, old));
    old.answeredAt = at(100);
    grace.sent(1, sent(500, next));
    next.answeredAt = at(800);
    expect(grace.remainingMs(at(900))).toBeCloseTo(holdMs(GRACE_MS) - 800, 6);
    grace.acknowledged(1);
    expect(grace.remainingMs(at(900))).toBeCloseTo(holdMs(GRACE_MS) - 100, 6);
    expect([...grace.connections]).toEqual([next]);
  });

  test('a connection that carried an attempt after the acknowledged one still counts', () => {
    const [first, second] = [connect(), connect()];
    const grace = new Grace(GRACE_MS, sent(0, first));
    grace.sent(1, sent(100, first));
    grace.sent(2, sent(200, second));
    grace.sent(3, sent(300, first));
    first.answeredAt = at(900);
    grace.acknowledged(1);
    // Attempt 2 may have been applied, and its connection may have closed right afterwards. So the
    // grace period counts from 200 ms, when that attempt was sent.
    expect(grace.remainingMs(at(900))).toBeCloseTo(holdMs(GRACE_MS) - 700, 6);
    grace.acknowledged(3);
    expect(grace.remainingMs(at(900))).toBeCloseTo(holdMs(GRACE_MS), 6);
  });
});

test('a grace period counts from the actual send time of an attempt that was queued', () => {
  const connection = connect();
  const grace = new Grace(GRACE_MS, sent(0, connection));
  connection.answeredAt = at(5_000);
  const waiting: { -readonly [F in keyof SendRecord]: SendRecord[F] } = {
    firstSentAt: undefined,
    sentOver: undefined,
  };
  grace.sent(1, waiting);
  expect(grace.remainingMs(at(5_000))).toBeCloseTo(holdMs(GRACE_MS), 6);
  expect(grace.connections.size).toBe(1);
  waiting.firstSentAt = at(5_100);
  connection.answeredAt = at(5_300);
  expect(grace.remainingMs(at(5_300))).toBeCloseTo(holdMs(GRACE_MS) - 200, 6);
});

test('a grant sent over several connections counts from its first send', () => {
  const grace = new Grace(GRACE_MS, sent(0, undefined));
  expect(grace.remainingMs(at(600))).toBeCloseTo(holdMs(GRACE_MS) - 600, 6);
  expect([...grace.connections]).toEqual([undefined]);
});

test('a grace period must be below the TTL, and needs renewals on the main thread', () => {
  const check = (ms, worker?) => () => checkGrace({ worker }, ms, 1_000);
  check(999)();
  expect(check(1_000)).toThrow('graceMs must be below the TTL');
  expect(check(1)).toThrow('graceMs must be a whole number');
  expect(check(500, Date)).toThrow('graceMs cannot be combined');
});
