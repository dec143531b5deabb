// The schedules that a job has had. The record is written at every tick, so it lists only the
// latest ones to stay small. `schedulesKey` lists them all, and is not affected when an operator
// rewrites the record.

import type { StoredSchedule } from '../timing/local-time.js';
import { isSchedules, type JobRecord, parseJson } from './records.js';
import { Timeline } from '../timing/timeline.js';

type Schedules = readonly StoredSchedule[];

/** How many schedules the record lists. It lists more for owed or failed ticks. */
const RECENT = 4;
/** The size limit of the stored list, because a node parses no larger value for the dashboard. */
const BYTES_MAX = 60_000;

export function isSameSchedule(one: StoredSchedule | undefined, other: StoredSchedule): boolean {
  return one?.cron === other.cron && one.timezone === other.timezone;
}

export function parseSchedules(value: Uint8Array): Schedules | undefined {
  const json = parseJson(value);
  return isSchedules(json) ? (json as Schedules) : undefined;
}

const before = (schedules: Schedules, timeMs: number): Schedules =>
  schedules.filter(({ sinceMs = -Infinity }) => sinceMs < timeMs);

/** Returns the record with all of the job's schedules. `all` is the list under `schedulesKey`. */
export function withAllSchedules(record: JobRecord, all: Schedules | undefined): JobRecord {
  if (all === undefined) return record;
  const [first, ...later] = record.schedules ?? [];
  if (first === undefined) {
    // A record without schedules was written by hand. Keep the schedules from before its tick.
    const schedules = before(all, Date.parse(record.tick));
    return schedules.length === 0 ? record : { ...record, schedules };
  }
  if (first.sinceMs !== undefined)
    return { ...record, schedules: [...before(all, first.sinceMs), first, ...later] };
  // `first` has no start time. It is the job's first schedule, or a worker added it to a
  // record that was written by hand.
  const earlier = before(all, later[0]?.sinceMs ?? Infinity);
  if (!isSameSchedule(earlier.at(-1), first)) return record;
  return { ...record, schedules: [...earlier, ...later] };
}

/** The schedules to list in the record: the latest, and all that apply after `neededMs`. */
export function recentSchedules(all: Schedules, neededMs: number): Schedules {
  const needed = all.findLastIndex(({ sinceMs = neededMs }) => sinceMs <= neededMs);
  const afterGap = all.findLastIndex(({ untilMs }) => untilMs !== undefined) + 1;
  return all.slice(Math.max(afterGap, Math.min(needed, all.length - RECENT)));
}

/** Appends a schedule. If that makes too many, drops those without effect, and then the oldest. */
export function withSchedule(schedules: Schedules, added: StoredSchedule): Schedules {
  const isLong = (list: Schedules): boolean => JSON.stringify(list).length > BYTES_MAX;
  let all: Schedules = [...schedules, added];
  if (isLong(all)) all = withoutDetours(all);
  while (all.length > 1 && isLong(all)) all = all.slice(1);
  return all;
}

/** Drops each change that was undone before either schedule had a tick. */
function withoutDetours(all: Schedules): Schedules {
  const timeline = new Timeline('schedules', all);
  const kept: StoredSchedule[] = [];
  for (const schedule of all) {
    const [former, detour] = [kept.at(-2), kept.at(-1)];
    const hasNoTick = (it: StoredSchedule): boolean =>
      (timeline.calendarOf(it).after(detour?.sinceMs ?? 0) ?? Infinity) > (schedule.sinceMs ?? 0);
    const isUndone = isSameSchedule(former, schedule) && former?.untilMs === undefined;
    if (isUndone && detour !== undefined && hasNoTick(detour) && hasNoTick(schedule)) kept.pop();
    else kept.push(schedule);
  }
  return kept;
}
