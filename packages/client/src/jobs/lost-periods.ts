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

/**
 * The interval around `timeMs`, but at most that of the months which the expression names. The 31st
 * and the first Monday are monthly, although their ticks can be more than a month apart.
 */
function intervalAt(calendar: Calendar, timeMs: number): number {
  const [fromMs, toMs] = [calendar.latest(timeMs), calendar.after(timeMs)];
  if (fromMs === undefined || toMs === undefined) return 0;
  const months = new Calendar(monthStartsOf(calendar.cron) ?? calendar.cron, calendar.timezone);
  const monthsMs = (months.after(fromMs) ?? toMs) - (months.latest(fromMs) ?? fromMs);
  return Math.min(toMs - fromMs, monthsMs);
}

/** Numbers the calendar periods of a schedule with this interval. Weeks start on Monday. */
function periodOf(day: Day, intervalMs: number): number {
  const days = Math.round(intervalMs / DAY_MS);
  if (days <= 7) return Math.floor((day + 3) / 7);
  const months = [1, 2, 3, 4, 6].find((count) => days <= 31 * count) ?? 12;
  const date = new Date(day * DAY_MS);
  return Math.floor((date.getUTCFullYear() * 12 + date.getUTCMonth()) / months);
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
    const intervalMs = Math.max(intervalAt(old, afterMs), intervalAt(calendar, afterMs));
    const day = dayIn(calendar.timezone, passedMs);
    const isInPeriod = (one: Day): boolean =>
      periodOf(one, intervalMs) === periodOf(day, intervalMs);
    const covered = [previousMs, nextMs].map((ms) => dayOf(schedules, ms));
    covered.push(...lost.map((it) => it.day));
    if (isInPeriod(dayIn(old.timezone, droppedMs)) && !covered.some(isInPeriod))
      lost.push({ day, has: isInPeriod });
  }
  return lost;
}
