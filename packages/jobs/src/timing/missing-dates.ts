// Dates on which the job should have run, but which have no tick. A change of the schedule causes
// one if the old time has not come yet and the new time has passed. So does a change of the clocks
// that moves a tick past midnight. A week or month without a tick counts as one such date.

import {
  dateTickOf,
  type Day,
  DAY_MS,
  dayIn,
  dayOf,
  dayOfDateTick,
  startIn,
} from './local-time.js';
import { type LostPeriod, lostPeriods } from './lost-periods.js';
import type { Period, Timeline } from './timeline.js';

/** The range of dates on which one schedule was in force. */
interface Reign {
  readonly period: Period;
  readonly first: Day;
  readonly last: Day;
}

/** The first and last date of each schedule that was in force between `first` and `last`. */
function dateRangesOfSchedules({ periods }: Timeline, first: Day, last: Day): readonly Reign[] {
  return periods.flatMap((period, at) => {
    const { calendar, afterMs, throughMs } = period;
    if (throughMs < (first - 1) * DAY_MS || afterMs > (last + 2) * DAY_MS) return [];
    // A change of zone can jump over a date, which then belongs to the new schedule.
    const zones = [calendar, periods[at - 1]?.calendar ?? calendar];
    const starts = zones.map(({ timezone }) => dayIn(timezone, afterMs));
    const reign = { period, first: Math.min(...starts), last: dayIn(calendar.timezone, throughMs) };
    return reign.first <= last && reign.last >= first ? [reign] : [];
  });
}

/** Whether the date has no tick, although every schedule of that date names it. */
function isMissing(timeline: Timeline, day: Day): boolean {
  const inForce = dateRangesOfSchedules(timeline, day, day).map(({ period }) => period.calendar);
  return (
    inForce.length > 0 &&
    inForce.every((it) => it.firstDayFrom(day) === day) &&
    inForce.every(({ timezone }) => startIn(timezone, day) < startIn(timezone, day + 1)) &&
    timeline.ticksOn(day).next().done === true
  );
}

/** Whether this is the tick of a date that has no scheduled one. */
export function isMissingTick(timeline: Timeline, tickMs: number): boolean {
  const day = dayOfDateTick(timeline.schedules, tickMs);
  if (day === undefined) return false;
  return isMissing(timeline, day) || missingAround(timeline, tickMs).includes(tickMs);
}

/** The ticks of the missing dates between two consecutive scheduled ticks, oldest first. */
export function missingBetween(
  timeline: Timeline,
  previousMs: number | undefined,
  nextMs: number | undefined,
): readonly number[] {
  if (previousMs === undefined || nextMs === undefined) return [];
  const { schedules } = timeline;
  const [first, last] = [dayOf(schedules, previousMs) + 1, dayOf(schedules, nextMs) - 1];
  if (first > last) return [];
  const named = new Set<Day>();
  for (const reign of dateRangesOfSchedules(timeline, first, last)) {
    const { calendar } = reign.period;
    let day = calendar.firstDayFrom(Math.max(first, reign.first));
    for (; day <= Math.min(last, reign.last); day = calendar.firstDayFrom(day + 1)) named.add(day);
  }
  const days = [...named].filter((day) => isMissing(timeline, day));
  const lost = lostPeriods(timeline, previousMs, nextMs).map(({ day }) => day);
  const missing = [...new Set([...days, ...lost])];
  return missing.sort((one, other) => one - other).map((day) => dateTickOf(schedules, day));
}

/** Like `missingBetween`, for the last tick up to `timeMs` and the first one after it. */
export function missingAround(timeline: Timeline, timeMs: number): readonly number[] {
  return missingBetween(timeline, timeline.latest(timeMs), timeline.after(timeMs));
}

/**
 * The past dates that are missing because the last change of the schedule has removed their ticks.
 * After a move to a western zone, such a date can be up to two days before that of the last tick.
 */
export function missingAfterChange(timeline: Timeline): readonly number[] {
  const { calendar, throughMs } = timeline.periods.at(-2) ?? {};
  if (calendar === undefined || throughMs === undefined) return [];
  const firstMs = calendar.after(throughMs);
  return [firstMs, firstMs && calendar.after(firstMs)]
    .filter((ms) => ms !== undefined)
    .map((ms) => dateTickOf(timeline.schedules, dayIn(calendar.timezone, ms)))
    .filter((ms) => ms < throughMs)
    .flatMap((ms) => [ms, ...missingAround(timeline, ms)])
    .filter((ms) => isMissingTick(timeline, ms));
}

/**
 * Returns the day, week or longer period that contains `timeMs`, if the job should have run in that
 * period but has no scheduled tick in it.
 */
export function missingPeriodAt(timeline: Timeline, timeMs: number): LostPeriod | undefined {
  const day = dayOf(timeline.schedules, timeMs);
  const [previousMs, nextMs] = [timeline.latest(timeMs), timeline.after(timeMs)];
  const isBetween = previousMs !== undefined && nextMs !== undefined;
  const lost = isBetween ? lostPeriods(timeline, previousMs, nextMs) : [];
  if (isMissing(timeline, day)) lost.push({ day, has: (other) => other === day });
  return lost.find((it) => it.has(day));
}
