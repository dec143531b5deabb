import { expect, test } from 'vitest';
import { Calendar } from '../../src/timing/calendar.js';
import { ambiguities, describeSchedule } from '../../src/timing/cron-expression.js';

// In 2026 Berlin skips 02:00 to 03:00 on 29 March and repeats it on 25 October.
test.each([
  ['30 2 * * *', ['03-28T01:30', '03-29T01:00', '03-30T00:30']],
  ['30 2 * * *', ['10-24T00:30', '10-25T00:30', '10-26T01:30']],
  ['30 2,14 * * *', ['10-24T12:30', '10-25T00:30', '10-25T13:30']],
  ['0 * * * *', ['03-29T00:00', '03-29T01:00', '03-29T02:00']],
  ['0 * * * *', ['10-24T23:00', '10-25T00:00', '10-25T01:00', '10-25T02:00']],
])('across a daylight-saving change, %s ticks at %j UTC', (cron, times) => {
  const calendar = new Calendar(cron, 'Europe/Berlin');
  const ticks = times.map((time) => Date.parse(`2026-${time}Z`));
  for (let atMs = ticks[0] + 600_000; atMs < ticks.at(-1); atMs += 600_000) {
    for (const nowMs of [atMs - 1, atMs]) {
      expect(calendar.after(nowMs)).toBe(ticks.find((tick) => tick > nowMs));
      expect(calendar.latest(nowMs)).toBe(ticks.findLast((tick) => tick <= nowMs));
    }
  }
});

test.each([
  ['0/15 * * * *', '00:15:00', 'Every 15 minutes (UTC)'],
  ['CRON_TZ=Europe/Berlin 0 3 * * *', '02:00:00', 'At 03:00, every day (Europe/Berlin)'],
  [' TZ=Asia/Tokyo\t@DAILY ', '15:00:00', 'At 00:00, every day (Asia/Tokyo)'],
  ['@every 90s', '00:01:30', 'Every 90s, counted from 1970-01-01 00:00 UTC'],
  [
    '0 9 1-7 * +THU',
    '09:00:00',
    'At 09:00, between day 1 and 7 of the month, but only on Thursday (UTC)',
  ],
])('%j is accepted without a warning', (cron, first, words) => {
  const calendar = new Calendar(cron);
  const firstMs = Date.parse(`2026-01-01T${first}Z`);
  expect([calendar.after(Date.UTC(2026, 0, 1)), calendar.latest(firstMs + 1)]).toEqual([
    firstMs,
    firstMs,
  ]);
  expect([describeSchedule(calendar), ...ambiguities(calendar)]).toEqual([words]);
});

test.each([
  ['0 12 * * ? *', undefined, "write '0 12 * * *'"],
  ['cron(0 12 ? * 2-6 *)', undefined, "write '0 12 * * MON-FRI'"],
  ['0 12 ? * 6#3 2030', undefined, "write '0 0 12 * * FRI#3 2030'"],
  ['CRON_TZ=Asia/Tokyo @daily', 'UTC', 'timezone is UTC, but the expression names Asia/Tokyo'],
  ['@every 90', undefined, 'needs an interval'],
  ['@every 500ms', undefined, 'needs an interval'],
])('%j is refused with advice', (cron, zone, advice) => {
  expect(() => new Calendar(cron, zone)).toThrow(advice);
});

test.each([
  ['0 0 1-7 * */7', 'UTC', /either the day .* unlike in a Linux crontab; write \+\*\/7/],
  ['0 0 13 * FRI', 'UTC', /either the day/],
  ['*/45 * * * *', 'UTC', /write @every 45m/],
  ['0 0 */2 * *', 'UTC', /restarts each month/],
  ['@daily', 'Etc/GMT+5', /which is UTC-5/],
  ['@daily', 'EST', /name a place/],
])('%j in %s gets a warning', (cron, zone, warning) => {
  expect(ambiguities(new Calendar(cron, zone))).toEqual([expect.stringMatching(warning)]);
});

test('the remedy for two day fields means the first Sunday', () => {
  const nextMs = new Calendar('0 0 1-7 * +*/7').after(Date.UTC(2026, 0, 5));
  expect(nextMs).toBe(Date.UTC(2026, 1, 1));
});

test.each([
  ['0 3 31 * *', 1],
  ['0 3 15,30 * *', 1],
  ['0 3 31 MAR,JUN *', 1],
  ['0 3 31 12 *', 0],
  ['0 3 30 3-12 *', 0],
  ['0 3 28-31 * *', 0],
  ['0 3 28,29,30,31 * *', 0],
  ['0 3 L * *', 0],
])('%s gets %i warnings about short months', (cron, count) => {
  expect(ambiguities(new Calendar(cron))).toEqual(
    Array(count).fill(expect.stringMatching('write L')),
  );
});
