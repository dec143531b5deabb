import { describe, expect, test } from 'vitest';
import { missingAround } from '../../src/timing/missing-dates.js';
import { Timeline } from '../../src/timing/timeline.js';

const YEAR = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12];
const noon = (month, day) => Date.UTC(2026, month - 1, day, 12);
const date = (ms) => new Date(ms).toISOString().slice(0, 10);
const cronOf = (days) => (days.startsWith('@') ? days : `0 0 3 ${days}`);

function missing(from, to, sinceMs) {
  const [old, changed] = [from, to].map((days) => ({ cron: cronOf(days), timezone: 'UTC' }));
  return missingAround(new Timeline('job', [old, { ...changed, sinceMs }]), sinceMs).map(date);
}

describe.each([
  [YEAR],
  [YEAR.slice(1)],
  [[1, 2, 3, 4, 5, 6, 9, 10, 11, 12]],
  [[4, 5, 6, 7, 8, 9, 10]],
  [[1, 4, 7, 10]],
  [[1, 4, 6, 9]],
  [[1, 6]],
  [[3]],
])('a job in the months %j', (months) => {
  test.each([
    ['15', '1', 1],
    ['L', '5', 5],
    ['20,25', '1,5', 5],
    ['28-31', '1-3', 3],
  ])('loses the month in which, on the 10th, it moves from day %s to %s', (late, early, day) => {
    const [from, to] = [late, early].map((days) => `${days} ${months} *`);
    for (const month of YEAR) {
      const lost = months.includes(month) ? [date(noon(month, day))] : [];
      expect(missing(from, to, noon(month, 10))).toEqual(lost);
      expect(missing(to, from, noon(month, 10))).toEqual([]);
    }
  });

  test('loses the week in which, on Tuesday, it moves from Friday to Monday', () => {
    const [from, to] = ['FRI', 'MON'].map((day) => `* ${months} ${day}`);
    const isNamed = (day) => months.includes(new Date(noon(1, day)).getUTCMonth() + 1);
    for (let monday = 5; monday < 365; monday += 7) {
      const lost = isNamed(monday) && isNamed(monday + 4) ? [date(noon(1, monday))] : [];
      expect(missing(from, to, noon(1, monday + 1))).toEqual(lost);
      expect(missing(to, from, noon(1, monday + 1))).toEqual([]);
    }
  });
});

test.each([
  ['15 11,12 *', '15 1,2 *', ['2026-02-15']],
  ['* 12 FRI', '* 1 FRI', ['2026-01-30']],
  ['* * FRI 2026', '* * MON 2026', ['2026-06-29']],
  ['@weekly', '* * MON', ['2026-06-29']],
  ['@every 7d', '* * MON', ['2026-06-29']],
  ['1 12 *', '@yearly', ['2026-01-01']],
  ['@monthly', '* * MON', []],
  ['15 1,2 *', '15 11,12 *', []],
  ['1 1,4,7,10 *', '1 3,6,9,12 *', []],
  ['2 * *', '29 * *', []],
])('a change from %s to %s on 30 June misses %j', (from, to, dates) => {
  expect(missing(from, to, noon(6, 30))).toEqual(dates);
});

test('a job whose two months are five apart loses a half-year', () => {
  const [late, early] = ['15 5,12 *', '15 2,7 *'];
  expect(missing(late, early, noon(3, 1))).toEqual(['2026-02-15']);
  expect(missing(early, late, noon(3, 1))).toEqual([]);
});
