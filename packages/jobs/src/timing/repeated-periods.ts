// Days, weeks and months to which a change of the schedule gives a second tick, although the old
// and the new schedule each have only one in that period. An example is a move from the 1st to the
// 15th on the 10th. A change to twice a month gives no such tick.

import type { Calendar } from './calendar.js';
import { datesOfPeriod, lengthOf, WEEK } from './calendar-periods.js';
import { type Day, DAY_MS, dayOf, dayOfDateTick, startIn } from './local-time.js';
import type { Timeline } from './timeline.js';

type Dates = readonly [first: Day, last: Day];

/** Whether an expression runs more than once, but only once on a date. */
const isPeriodic = (calendar: Calendar): boolean =>
  calendar.isOncePerDate && calendar.after(calendar.after(0) ?? 0) !== undefined;

/** The first two ticks that an expression has on these dates. */
function ticksOn(calendar: Calendar, [first, last]: Dates): readonly number[] {
  const firstMs = calendar.after(startIn(calendar.timezone, first) - 1) ?? Infinity;
  const endMs = startIn(calendar.timezone, last + 1);
  if (firstMs >= endMs) return [];
  return [firstMs, calendar.after(firstMs) ?? Infinity].filter((ms) => ms < endMs);
}

/** The week or longer period around `day` in which both expressions run once, or else that day. */
function sharedDates(calendars: readonly Calendar[], day: Day): Dates {
  const lengths = calendars.map(lengthOf);
  const length = Math.min(...lengths);
  // Whether a weekly job stands in for a monthly one is not known.
  if (length === WEEK && Math.max(...lengths) !== WEEK) return [day, day];
  const dates = datesOfPeriod(day, length);
  return calendars.every((it) => ticksOn(it, dates).length < 2) ? dates : [day, day];
}

/**
 * The ticks of other schedules that stand for the same period as this one. They can be among
 * `addedMs`, the ticks that operators have added, if they name a date and are no trigger.
 */
export function ticksOfSamePeriod(
  timeline: Timeline,
  tickMs: number,
  addedMs: readonly number[],
): readonly number[] {
  const { periods, schedules } = timeline;
  const hasDate = (ms: number): boolean =>
    ms % 1_000 === 0 || dayOfDateTick(schedules, ms) !== undefined;
  const own = periods.length > 1 && hasDate(tickMs) ? timeline.periodAt(tickMs) : undefined;
  if (own === undefined || !isPeriodic(own.calendar)) return [];
  const day = dayOf(schedules, tickMs);
  const [first, last] = datesOfPeriod(day, lengthOf(own.calendar));
  const near = periods.filter(
    (it) => it !== own && it.throughMs > (first - 1) * DAY_MS && it.afterMs < (last + 2) * DAY_MS,
  );
  return [...new Set(near.map(({ calendar }) => calendar))].filter(isPeriodic).flatMap((other) => {
    const dates = sharedDates([own.calendar, other], day);
    const isOnDates = (ms: number): boolean =>
      dayOf(schedules, ms) >= dates[0] && dayOf(schedules, ms) <= dates[1];
    const isOfOther = (ms: number): boolean =>
      near.some((it) => it.calendar === other && ms > it.afterMs && ms <= it.throughMs);
    return [...ticksOn(other, dates), ...addedMs.filter(hasDate).filter(isOnDates)].filter(
      isOfOther,
    );
  });
}
