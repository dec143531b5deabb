import { expect, onTestFinished, test, vi } from 'vitest';
import {
  Advances,
  allOpen,
  JobView,
  NO_COUNTS,
  parseOutcomes,
  parseRecord,
  retryTick,
  skipTick,
  toWhen,
} from '../src/index.js';
import { Calendar } from '../src/timing/calendar.js';

const START = Date.parse('2026-01-01T12:00:00Z');
const [HOUR, DAY] = [3_600_000, 86_400_000];
const bytes = (json) => new TextEncoder().encode(json);

function keysOf(cron, missed, more = {}, timezone = 'UTC') {
  const written = { token: '1', completed: 0, failed: 0, outcomes: true, missed };
  const tick = new Date(START).toISOString();
  const record = { tick, ...NO_COUNTS, schedules: [{ cron, timezone }], written, ...more };
  return { record, outcomes: undefined, history: [], requests: [] };
}

/** Returns the plan, and the keys as a reader finds them afterwards. */
function advance(keys, toMs, advances = new Advances()) {
  const plan = advances.plan(keys, toMs);
  const outcomes = plan.outcomes ? parseOutcomes(bytes(plan.outcomes)) : keys.outcomes;
  const requests = keys.requests.filter((it) => !plan.canceled.includes(it));
  const after = { ...keys, record: parseRecord(bytes(plan.record)), outcomes, requests };
  const view = new JobView('job', after, undefined, toMs);
  const ticks = [...view.ticks(START)].reverse().map(({ outcome }) => outcome.slice(0, 3));
  return { plan, after, status: view.status(), ticks: ticks.join(' ') };
}

test.each([
  ['0 3 * * *', 'all', 'unc unc unc'],
  ['0 3 * * *', 'unset', 'unc unc unc'],
  ['0 3 * * *', 'latest', 'unk unk unc'],
  ['0 3 * * *', 'skip', 'unk unk unk'],
  ['0 3,4 * * *', 'all', 'unc unc unc unc unc unc'],
  ['0 3,4 * * *', undefined, 'unc unc unc unc unc unc'],
  ['0 3,4 * * *', 'unset', 'unk unc unk unc unk unc'],
])('the gap of %s with missed %s is %s', (cron, missed, expected) => {
  const { plan, status, ticks } = advance(keysOf(cron, missed), START + 3 * DAY);
  const open = expected.split('unc').length - 1;
  expect([ticks, plan.opened, status.unrepaired]).toEqual([expected, open, open]);
  expect(status.nextRunAtMs).toBe(Date.parse('2026-01-05T03:00:00Z'));
  expect(/nothing shows whether.*job retry job/.test(status.problem)).toBe(open > 0);
});

test('a date on which a tick has run is not open', () => {
  const scheduled = [{ fromMs: START, toMs: START, ending: 'succeeded', open: 0 }];
  const outcomes = { sinceMs: START - 1, scheduled, triggered: [], seen: undefined };
  const { ticks } = advance({ ...keysOf('0 12,18 * * *', 'unset'), outcomes }, START + 2 * DAY);
  expect(ticks).toBe('suc unk unk unc unc');
});

test('a request does not search all of many open ticks', () => {
  const toMs = START + DAY / 2 - 1_000;
  const { after } = advance(keysOf('* * * * * *', 'all'), toMs);
  const skip = { id: 1, key: '1', action: 'skip', ticksMs: [toMs], needsOutcomes: true };
  const view = new JobView('job', { ...after, requests: [skip] }, undefined, toMs);
  const searches = vi.spyOn(Calendar.prototype, 'after');
  onTestFinished(() => searches.mockRestore());
  expect(() => skipTick(view, toWhen('tick', '2026-01-01'))).toThrow('has several ticks');
  expect(searches.mock.calls.length).toBeLessThan(2_000);
  expect(retryTick(view, undefined, false).ticksMs).toEqual([toMs - 1_000]);
  expect(searches.mock.calls.length).toBeLessThan(4_000);
});

test('a started tick and those of a request are open, whatever the option is', () => {
  const request = (id, action, ticksMs) => ({ id, key: `${id}`, action, ticksMs });
  const requests = [request(1, 'trigger', [START + 5]), request(2, 'skip', [START + DAY])];
  const keys = { ...keysOf('0 12 * * *', 'skip', { attempt: 2 }), requests };
  const { plan, after, ticks } = advance(keys, START + 2 * DAY);
  expect([ticks, plan.opened]).toEqual(['unc unc unk unk', 2]);
  expect(after.requests).toEqual([requests[1]]);
});

test('a gap keeps the outcome of a tick that a request has run ahead', () => {
  const tickMs = START + 2 * HOUR;
  const scheduled = [{ fromMs: tickMs, toMs: tickMs, ending: 'succeeded', open: 0 }];
  const outcomes = { sinceMs: START - 1, scheduled, triggered: [], seen: undefined };
  const { plan, ticks } = advance({ ...keysOf('@hourly', 'all'), outcomes }, START + 4 * HOUR);
  expect([ticks, plan.opened]).toEqual(['unk unc suc unc unc', 3]);
});

test('two steps give the gap of one, and a time that was reached changes nothing', () => {
  const [keys, toMs] = [keysOf('* * * * *', 'all'), START + 2 * DAY];
  const twice = advance(advance(keys, START + DAY + 1).after, toMs);
  const once = advance(keys, toMs);
  expect([twice.ticks, twice.after.record]).toEqual([once.ticks, once.after.record]);
  expect(once.status.unrepaired).toBe(2_880);
  expect(new Advances().plan(once.after, toMs)).toBeUndefined();
});

test('jobs that share a schedule keep their own gaps', () => {
  const advances = new Advances();
  const opened = [5, 1, 9].map((hours) => {
    const tick = new Date(START - hours * HOUR).toISOString();
    return advance(keysOf('@hourly', 'all', { tick }), START, advances).plan.opened;
  });
  expect(opened).toEqual([5, 1, 9]);
});

test('a date that a change of the schedule left without a tick is open too', () => {
  const schedules = [
    { cron: '0 23 * * *', timezone: 'UTC' },
    { cron: '0 3 * * *', timezone: 'UTC', sinceMs: START + 1 },
  ];
  const { ticks, status } = advance(keysOf('', 'unset', { schedules }), START + 2 * DAY);
  expect([ticks, status.missingDates]).toEqual(['unc unc', ['2026-01-01']]);
});

test('a schedule in UTC has the ticks of a zone with the same time', () => {
  for (const cron of ['*/7 9-17 * * 1-5', '30 2 L * *', '0 0 * * 5L', '0 0 29 2 *']) {
    const [utc, same] = ['UTC', 'Africa/Abidjan'].map((zone) => new Calendar(cron, zone));
    for (let ms = START; ms < START + 400 * DAY; ms += 7 * DAY + HOUR)
      expect([utc.after(ms), utc.latest(ms)]).toEqual([same.after(ms), same.latest(ms)]);
  }
});

test.each([
  ['*/20 * * * * *', 'Europe/Berlin', '2026-10-25T01:30:10Z'],
  ['5,50 */7 * * * *', 'Australia/Lord_Howe', '2026-10-03T16:30:30Z'],
  ['10,40 30 2 * * *', 'Europe/Berlin', '2026-04-02T00:00:00Z'],
  ['10,40 30 2 * * *', 'Europe/Berlin', '2026-10-28T00:00:00Z'],
  ['* * * * *', 'America/New_York', '2026-11-01T10:30:00Z'],
  ['*/5 * * * *', 'America/New_York', '2026-03-08T20:30:00Z'],
  ['15,45 2,3 * * *', 'Europe/Berlin', '2026-04-02T00:00:00Z'],
  ['15,45 2,3 * * *', 'Europe/Berlin', '2026-10-28T00:00:00Z'],
  ['*/7 9-17 * * 1-5', 'Asia/Kathmandu', '2026-01-01T06:00:00Z'],
  ['30 2 * * *', 'Europe/Berlin', '2026-11-05T00:00:00Z'],
  ['0 0 * * 1-5', 'America/Havana', '2026-11-05T00:00:00Z'],
  ['*/20 1-4 * * *', 'Antarctica/Troll', '2026-11-01T00:00:00Z'],
  ['0 */5 * * *', 'Pacific/Apia', '2012-01-05T00:00:00Z'],
  ['0 9 * * 1', 'Asia/Kathmandu', '2026-01-01T00:00:00Z'],
  ['@every 7s', 'UTC', '2026-01-01T00:00:00Z'],
])('the ticks of %s in %s before %s are those of single searches', (cron, zone, time) => {
  const calendar = new Calendar(cron, zone);
  const ticks = calendar.backFrom(Date.parse(time));
  for (let count = 0, ms = Date.parse(time) + 1; count < 400; count += 1) {
    ms = calendar.latest(ms - 1);
    expect(ticks.next().value).toBe(ms);
  }
});

const night = (day) => START + day * DAY - 9 * HOUR;
const ended = (day, ending) => {
  return { fromMs: night(day), toMs: night(day), ending, open: Number(ending !== 'succeeded') };
};

test.each([
  ['later', START + DAY, [-2, -1, 1]],
  ['earlier', START - HOUR, [-2, -1]],
])('a recovery at a clock that is %s doubts the ticks that were open', (_, toMs, days) => {
  const scheduled = [ended(-2, 'failed'), ended(-1, 'dropped'), ended(0, 'succeeded')];
  const outcomes = { sinceMs: night(-3), scheduled, triggered: [], seen: undefined };
  const keys = { ...keysOf('0 3 * * *', 'all'), outcomes };
  const unknownAfter = (advances) => {
    const { after } = advance(keys, toMs, advances);
    return allOpen(new JobView('job', after, undefined, START + DAY), 'retry').unknownMs;
  };
  expect(unknownAfter(new Advances(START))).toEqual(days.map(night));
  if (toMs > START) expect(unknownAfter(new Advances())).toEqual([night(1)]);
});

test('a recovery doubts a missing date, which an operator may have run', () => {
  const schedules = [
    { cron: '0 23 * * *', timezone: 'UTC' },
    { cron: '0 3 * * *', timezone: 'UTC', sinceMs: START + 1 },
  ];
  const toMs = START + 2 * DAY;
  const { after } = advance(keysOf('', 'unset', { schedules }), toMs, new Advances(START));
  const { ticksMs, unknownMs } = allOpen(new JobView('job', after, undefined, toMs), 'retry');
  expect([ticksMs.length, unknownMs]).toEqual([3, ticksMs]);
});

test('a retry of all open ticks counts those beyond the first 1,000 that may have run', () => {
  const failed = { fromMs: START - 999_000, toMs: START, ending: 'failed', open: 1_000 };
  const outcomes = { sinceMs: 0, scheduled: [failed], triggered: [], seen: undefined };
  const { after } = advance({ ...keysOf('* * * * * *', 'all'), outcomes }, START + 5_000);
  const choice = allOpen(new JobView('job', after, undefined, START + 5_000), 'retry');
  expect(choice.unknownMs).toEqual([1, 2, 3, 4, 5].map((second) => START + second * 1_000));
});

test('a recovery cancels a waiting retry, also if its clock is behind', () => {
  const retry = { id: 1, key: 'retry', action: 'retry', ticksMs: [night(0)] };
  const skip = { id: 2, key: 'skip', action: 'skip', ticksMs: [night(1)] };
  const keys = { ...keysOf('0 3 * * *', 'all'), requests: [retry, skip] };
  const { record, canceled } = new Advances(START).plan(keys, START - 2 * DAY);
  expect(canceled).toEqual([retry]);
  expect(JSON.parse(record).unrepaired).toEqual({ ticks: 1, lastMs: night(0) });
});
