// Weeks and months that a change of the schedule leaves without a tick. A longer gap alone loses
// nothing: after a move from the 1st to the 9th on the 10th, each month still has one tick.
//
// For example, on 10 March a monthly job moves from the 15th to the 1st:
//
// 1. The old schedule's next tick, 15 March, is dropped. The new one's latest, 1 March, has passed.
// 2. Both schedules repeat monthly, and both dates are in one month. So March is at risk.
// 3. The ticks that really run are 15 February and 1 April. Neither is in March, so March is lost,
//    and 1 March is reported as missing.

import type { Calendar } from './calendar.js';
import { lengthOf, LENGTHS, periodOf } from './calendar-periods.js';
import { type Day, dayIn, dayOf } from './local-time.js';
import type { Timeline } from './timeline.js';

/** A date, week or longer calendar period in which the job should have run, but has no tick. */
export interface LostPeriod {
  /** The date that is reported as missing. */
  readonly day: Day;
  /** Whether the date is in the period. */
  has(day: Day): boolean;
}

/**
 * Returns the calendar period, if any, that contains both the old schedule's first tick after the
 * change and the new schedule's last tick up to the change.
 */
function periodAtRisk(old: Calendar, current: Calendar, changeMs: number): LostPeriod | undefined {
  const [droppedMs, passedMs] = [old.after(changeMs), current.latest(changeMs)];
  if (droppedMs === undefined || passedMs === undefined) return undefined;
  const [dropped, passed] = [dayIn(old.timezone, droppedMs), dayIn(current.timezone, passedMs)];
  const least = Math.max(lengthOf(old), lengthOf(current));
  // A job that runs in only some months can also lose a longer period, such as the year.
  const lengths = LENGTHS.filter((it) => it >= least && it % (least || 1) === 0);
  const length = lengths.find((it) => periodOf(passed, it) === periodOf(dropped, it));
  if (length === undefined) return undefined;
  // The passed date is the one to report, because it can be run at once.
  return { day: passed, has: (day) => periodOf(day, length) === periodOf(passed, length) };
}

/** The periods that are lost by the changes between two consecutive ticks. */
export function lostPeriods(timeline: Timeline, previousMs: number, nextMs: number): LostPeriod[] {
  const { periods, schedules } = timeline;
  const lost: LostPeriod[] = [];
  for (const [at, { calendar, afterMs }] of periods.entries()) {
    const old = periods[at - 1]?.calendar;
    if (old === undefined || afterMs < previousMs || afterMs >= nextMs) continue;
    const period = periodAtRisk(old, calendar, afterMs);
    if (period === undefined) continue;
    // Skip a period that has one of the two ticks, or that an earlier change has already lost.
    const covered = [previousMs, nextMs].map((ms) => dayOf(schedules, ms));
    covered.push(...lost.map((it) => it.day));
    if (!covered.some((day) => period.has(day))) lost.push(period);
  }
  return lost;
}
