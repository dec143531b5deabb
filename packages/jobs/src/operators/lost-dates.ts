// Without the option `missed`, a date on which no tick ran keeps one open tick, however many the
// schedule has on that date.

import { endingOf, type Outcomes } from '../stored/outcomes.js';
import { OPEN_RANGES_MAX } from '../stored/outcome-ranges.js';
import { dayIn, dayOf, firstMsOf, lastMsOf, startIn } from '../timing/local-time.js';
import { missingBetween } from '../timing/missing-dates.js';
import type { Period, Timeline } from '../timing/timeline.js';
import type { LeaderState } from './skips.js';

/** The most dates that one step passes, because each needs searches of the cron expression. */
const STEP_DATES_MAX = 200;

/** Whether a scheduled tick on the date of `tickMs` has succeeded or is open. */
function isDateCovered({ scheduled }: Outcomes, timeline: Timeline, tickMs: number): boolean {
  const day = dayOf(timeline.schedules, tickMs);
  const [firstMs, lastMs] = [firstMsOf(timeline.schedules, day), lastMsOf(timeline.schedules, day)];
  return scheduled.some(({ ending, fromMs, toMs }) => {
    if (ending === 'skipped' || toMs < firstMs || fromMs > lastMs) return false;
    // A range need not end with a tick.
    return fromMs >= firstMs || (timeline.after(firstMs - 1) ?? Infinity) <= toMs;
  });
}

/** Consecutive overdue ticks that one history entry can record. */
interface Passed {
  /** Whether their dates stay open. */
  readonly isLost: boolean;
  readonly throughMs: number;
}

/**
 * The first step past the overdue ticks from `firstMs` on, when only the one at `runMs` is to run.
 * It stops before a missing date, which the next write then finds. Returns undefined if the first
 * tick is to be left out by itself.
 */
export function lostDates(
  { outcomes, timeline }: LeaderState,
  isLeftOut: (tickMs: number) => boolean,
  firstMs: number,
  runMs: number,
): Passed | undefined {
  const period = timeline.periodAt(firstMs);
  const before = (ms: number): number => Math.max(firstMs, timeline.latest(ms - 1) ?? firstMs);
  const lastMs = before(Math.min(runMs, (period?.throughMs ?? Infinity) + 1));
  const willRun = !isLeftOut(runMs) || timeline.lastOfDate(runMs) > runMs;
  const runDay = willRun ? dayOf(timeline.schedules, runMs) : undefined;
  const isLostAt = (ms: number): boolean =>
    period?.calendar.isOncePerDate === true ||
    (dayOf(timeline.schedules, ms) !== runDay && !isDateCovered(outcomes, timeline, ms));
  const isLost = isLostAt(firstMs);
  const cannotDrop = (ms: number): boolean =>
    isLost && (endingOf(outcomes, ms) !== undefined || isLeftOut(ms));
  let throughMs: number | undefined;
  for (let ms = firstMs, count = 0; count < STEP_DATES_MAX; count += 1) {
    let endMs = Math.min(timeline.lastOfDate(ms), lastMs);
    while (endMs > ms && cannotDrop(endMs)) endMs = before(endMs);
    if (cannotDrop(endMs)) break;
    throughMs = endMs;
    ms = timeline.after(endMs) ?? Infinity;
    if (ms > lastMs || isLostAt(ms) !== isLost) break;
    if (missingBetween(timeline, endMs, ms).length > 0) break;
  }
  return throughMs === undefined ? undefined : { isLost, throughMs };
}

/** The last tick of each date on which none has run, of those after `afterMs` and up to `toMs`. */
export function lastTicksOfLostDates(
  { outcomes, timeline }: Omit<LeaderState, 'record'>,
  { calendar, ...period }: Period,
  afterMs: number,
  toMs: number,
): readonly number[] {
  const { timezone } = calendar;
  const ticksMs: number[] = [];
  let ms = calendar.latest(Math.min(toMs, period.throughMs)) ?? -Infinity;
  while (ms > Math.max(afterMs, period.afterMs) && ticksMs.length < OPEN_RANGES_MAX) {
    if (!isDateCovered(outcomes, timeline, ms)) ticksMs.push(ms);
    ms = calendar.latest(Math.min(ms, startIn(timezone, dayIn(timezone, ms))) - 1) ?? -Infinity;
  }
  return ticksMs.reverse();
}
