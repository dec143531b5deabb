// Weeks and months that a change of the schedule leaves without a tick. A longer gap alone loses
// nothing: after a move from the 1st to the 9th on the 10th, each month still has one tick.

import { Calendar } from './calendar.js';
import { monthStartsOf } from './cron-expression.js';
import { type Day, DAY_MS, dayIn, dayOf } from './dates.js';
import type { Timeline } from './timeline.js';

export interface LostPeriod {
  /** The date that is reported as missing. */
  readonly day: Day;
  has(day: Day): boolean;
}

const WEEK = 0;
/** The lengths of calendar periods, in months. */
const LENGTHS = [WEEK, 1, 2, 3, 4, 6, 12];

/** Numbers the periods of one length. Weeks start on Monday. */
function periodOf(day: Day, length: number): number {
  if (length === WEEK) return Math.floor((day + 3) / 7);
  const date = new Date(day * DAY_MS);
  return Math.floor(((date.getUTCFullYear() - 1970) * 12 + date.getUTCMonth()) / length);
}

/**
 * How often an expression repeats: weekly if it has a tick in every seven days of a month, or else
 * in the longest period that divides the distance of the two closest months that it names. The gap
 * between two ticks does not tell: the 31st is monthly, and so is a job that leaves out the summer.
 */
function lengthOf({ cron }: Calendar): number {
  const ticks = new Calendar(cron, 'UTC');
  const months = new Calendar(monthStartsOf(cron) ?? cron, 'UTC');
  const firstFrom = (calendar: Calendar, month: number, date = 1): number =>
    calendar.after(Date.UTC(1970, month, date) - 1) ?? Number.NaN;
  const monthOf = (timeMs: number): number => periodOf(timeMs / DAY_MS, 1);
  const first = monthOf(firstFrom(ticks, 1));
  const hasTick = (date: number): boolean =>
    firstFrom(ticks, first, date) < Date.UTC(1970, first, date + 7);
  if ([1, 8, 15, 22].every(hasTick)) return WEEK;
  let gap = 12;
  for (let month = first; month < first + 12 && gap > 1; ) {
    const next = monthOf(firstFrom(months, month + 1));
    [gap, month] = [Math.min(gap, next - month), next];
  }
  return LENGTHS.findLast((length) => gap % length === 0) ?? 12;
}

/**
 * One date for each period between two consecutive ticks in which the old schedule's tick was yet
 * to come and the new one's had passed. It is the date of the latter, so it can be run at once.
 */
export function lostPeriods(timeline: Timeline, previousMs: number, nextMs: number): LostPeriod[] {
  const { periods, schedules } = timeline;
  const lost: LostPeriod[] = [];
  for (const [at, { calendar, afterMs }] of periods.entries()) {
    const old = periods[at - 1]?.calendar;
    if (old === undefined || afterMs < previousMs || afterMs >= nextMs) continue;
    const [droppedMs, passedMs] = [old.after(afterMs), calendar.latest(afterMs)];
    if (droppedMs === undefined || passedMs === undefined) continue;
    const [day, dropped] = [dayIn(calendar.timezone, passedMs), dayIn(old.timezone, droppedMs)];
    const least = Math.max(lengthOf(old), lengthOf(calendar));
    // A job that runs in only some months can also lose a longer period, such as the year.
    const lengths = LENGTHS.filter((it) => it >= least && it % (least || 1) === 0);
    const length = lengths.find((it) => periodOf(day, it) === periodOf(dropped, it));
    if (length === undefined) continue;
    const isInPeriod = (one: Day): boolean => periodOf(one, length) === periodOf(day, length);
    const covered = [previousMs, nextMs].map((ms) => dayOf(schedules, ms));
    covered.push(...lost.map((it) => it.day));
    if (!covered.some(isInPeriod)) lost.push({ day, has: isInPeriod });
  }
  return lost;
}
