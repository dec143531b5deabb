import { iso, Timeline, withEntry, withRetryPending } from '@raftd/jobs';
import { describe, expect, test } from 'vitest';
import {
  chooseTick,
  dueTicks,
  earlierAttempts,
  isSettled,
  newTick,
} from '../../../src/jobs/worker/next-tick.js';
import { afterInterruptions } from '../../../src/jobs/worker/blocked-attempts.js';
import { verdictOn } from '../../../src/jobs/worker/verdict.js';

const at = (minute: number) => Date.UTC(2026, 0, 1) + minute * 60_000;
const timeline = new Timeline('key', [{ cron: '@every 1m', timezone: 'UTC' }]);
/** The schedule has finished minute 9. */
const RECORD = { tick: iso(at(9)), attempt: 0, nextMs: at(10) };
const withOpen = (tick) => (tick ? { ...RECORD, ...withRetryPending(RECORD, tick) } : RECORD);
const ask = (id: number, ms: number, action = 'backfill') => ({ id, action, ticksMs: [ms] });

/** The state in which minute 10 has this result. */
function stateWith({ result = 'running', open }) {
  const none = { sinceMs: at(0), scheduled: [], triggered: [] };
  const outcomes = withEntry(none, timeline, { type: 'run', scheduledAtMs: at(10), result });
  return { timeline, outcomes, record: withOpen(open) };
}

describe('the next tick', () => {
  const [first, second] = [ask(1, at(1)), ask(2, at(2))];
  const trigger = ask(3, at(10) + 1, 'trigger');
  const failed = newTick(at(10), 1);
  const failedFirst = { ...newTick(at(1), 1), request: 1 };
  const IDLE = { type: 'idle' };
  const SCHEDULE = { type: 'schedule', tickMs: at(10) };
  const start = (request) => ({ type: 'request', request, tickMs: request.ticksMs[0] });
  const retry = (tick) => ({ type: 'retry', tick });
  const early = { nowMs: at(10) - 1 };
  const delayed = { mayRetry: () => false };

  test.each([
    ['nothing is due', [], early, IDLE],
    ['the schedule has ended', [], { record: { ...RECORD, nextMs: null } }, IDLE],
    ['a tick is due', [], {}, SCHEDULE],
    ['a failed tick waits', [], { open: failed, ...delayed }, IDLE],
    ['a failed tick has waited', [], { open: failed }, retry(failed)],
    ['only requests wait', [first, second], early, start(first)],
    ['only a skip waits', [ask(1, at(1), 'skip')], early, IDLE],
    ['a request ran last', [first], {}, SCHEDULE],
    ['the schedule ran last', [first], { prefersRequest: true }, start(first)],
    ['a request is ahead of the schedule', [ask(1, at(10))], { prefersRequest: true }, SCHEDULE],
    ['a trigger is ahead of the schedule', [trigger], { prefersRequest: true }, start(trigger)],
    ['the schedule waits to retry', [first], { open: failed, ...delayed }, start(first)],
    ['a request waits to retry', [first], { ...early, open: failedFirst, ...delayed }, IDLE],
    ['a request has just failed', [first, second], { ...early, failedRequestId: 1 }, start(second)],
    [
      'no other waits',
      [first],
      { ...early, open: failedFirst, failedRequestId: 1 },
      retry(failedFirst),
    ],
  ])('if %s', (_, requests, given, expected) => {
    const usual = {
      nowMs: at(10),
      prefersRequest: false,
      failedRequestId: 0,
      mayRetry: () => true,
    };
    const record = withOpen(given.open);
    expect(chooseTick({ ...usual, record, requests, ...given })).toEqual(expected);
  });
});

const REQUESTED = { ...newTick(at(10), 2), request: 1 };

test.each([
  ['all', 13, {}, { tick: newTick(at(10)) }],
  ['latest', 10.75, {}, { tick: newTick(at(10)) }],
  ['latest', 13.75, {}, { tick: newTick(at(13)), passed: { why: 'overtaken', throughMs: at(12) } }],
  ['skip', 10.5, {}, { tick: newTick(at(10)) }],
  ['skip', 10.75, {}, { passed: { why: 'late', throughMs: at(10) } }],
  ['skip', 13.5, {}, { tick: newTick(at(13)), passed: { why: 'overtaken', throughMs: at(12) } }],
  ['skip', 13.75, {}, { passed: { why: 'late', throughMs: at(13) } }],
  ['skip', 13.75, { result: 'succeeded' }, { tick: newTick(at(10)) }],
  ['all', 10, { open: REQUESTED }, { tick: newTick(at(10), 2) }],
])('the due ticks with missed: %s at minute %d, given %j', (missed, minute, given, expected) => {
  const plan = { missed, lateMs: 30_000 };
  expect(dueTicks(stateWith(given), plan, at(10), at(minute))).toEqual(expected);
});

test.each([
  ['backfill', {}, [], 0],
  ['backfill', { result: 'skipped' }, [], 0],
  ['backfill', { result: 'failed' }, [], 1],
  ['backfill', { result: 'succeeded' }, [], 1],
  ['retry', {}, [], 1],
  ['retry', { result: 'skipped' }, [0], 0],
  ['retry', { result: 'failed' }, [3, 2], 3],
])('a %s, given %j and the attempts %j, follows attempt %i', (action, given, attempts, count) => {
  const history = attempts.map((attempt) => ({ type: 'run', scheduledAtMs: at(10), attempt }));
  history.push({ type: 'run', scheduledAtMs: at(9), attempt: 7 });
  expect(earlierAttempts(stateWith(given), history, { action }, at(10))).toBe(count);
});

test.each([
  [{}, ['schedule', 'request', 'forced']],
  [{ result: 'succeeded' }, ['forced']],
  [{ result: 'failed' }, ['request', 'forced']],
  [{ result: 'skipped' }, ['request', 'forced']],
  [{ open: newTick(at(10), 1) }, ['schedule']],
  [{ open: REQUESTED, result: 'failed' }, ['request']],
])('given %j, a tick runs only for %j', (given, expected) => {
  const callers = { schedule: undefined, request: { id: 1 }, forced: { id: 2, force: true } };
  const runs = (name: string) => !isSettled(stateWith(given), at(10), callers[name]);
  expect(Object.keys(callers).filter(runs)).toEqual(expected);
});

describe('with one retry and maxCrashes: 2', () => {
  const error = 'no route';
  const tickWith = (counts) => ({ ...newTick(at(10), 1), ...counts });
  const open = (counts, details = { error }) => ({
    type: 'again',
    tick: tickWith(counts),
    details,
  });
  const skip = { user: 'ops', reason: 'done by hand' };
  const stopped = { error: 'the worker was stopped' };
  const crashed = { result: 'failed', error: expect.stringContaining('in 2 attempts in a row') };

  test.each([
    [{ type: 'succeeded' }, { failures: 1 }, { type: 'completed', details: {} }],
    [{ type: 'skipped', skip }, {}, { type: 'skipped', details: skip }],
    [{ type: 'failed' }, { crashes: 1 }, open({ failures: 1 }, { error, willRetry: true })],
    [{ type: 'failed' }, { failures: 1 }, { type: 'failed', details: { error } }],
    [{ type: 'timed-out' }, { failures: 1 }, { type: 'failed', details: { error } }],
    [
      { type: 'stopped', isCrash: true },
      { failures: 1 },
      open({ failures: 1, crashes: 1, interruptions: 1 }),
    ],
    [{ type: 'stopped', isCrash: true }, { crashes: 1 }, { type: 'failed', details: crashed }],
    [
      { type: 'stopped', ...stopped },
      { crashes: 1 },
      open({ crashes: 1, interruptions: 1 }, stopped),
    ],
    [{ type: 'stopped' }, { interruptions: 1 }, open({ interruptions: 2 })],
    [{ type: 'busy' }, { crashes: 2 }, open({ crashes: 2, interruptions: 1 })],
  ])('the verdict on %j after %j', (end, counts, expected) => {
    const ended = { error: new Error(error), isCrash: false, ...end };
    expect(verdictOn(tickWith(counts), ended, { retries: 1, maxCrashes: 2 })).toEqual(expected);
  });
});

test.each([
  [[], 9, 0, { type: 'start', maxCrashes: 10 }],
  [['returned'], 5, 0, { type: 'start', maxCrashes: 3 }],
  [['returned', 'returned'], 2, 0, { type: 'start', maxCrashes: 3 }],
  [['returned', 'returned'], 3, 0, { type: 'fail' }],
  [['returned', 'blocked'], 3, 299_999, { type: 'wait', untilMs: 301_000 }],
  [['returned', 'blocked'], 3, 300_000, { type: 'fail' }],
])('a tick with the notes %j and %i crashes, after %i ms', (notes, crashes, sinceMs, expected) => {
  const facts = { notes, crashes, lastEndedAtMs: 1_000, nowMs: 1_000 + sinceMs };
  expect(afterInterruptions(facts, { maxCrashes: 10 })).toEqual(expected);
});
