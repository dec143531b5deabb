import { invalidArgument } from '@raftd/protocol';
import { Calendar } from './calendar.js';
import {
  dateText,
  type Day,
  dayIn,
  dayOf,
  firstMsOf,
  lastMsOf,
  startIn,
  type StoredSchedule,
  tickText,
} from './local-time.js';

/**
 * Two releases of the time zone data differ by multiples of a quarter of an hour. The largest
 * change in recent years was 3 hours.
 */
const SHIFT_STEP_MS = 900_000;
const SHIFT_MAX_MS = 10_800_000;

/** Whether two times can be the same tick, as computed from different zone data. */
export function mayBeSameTick(oneMs: number, otherMs: number): boolean {
  const shiftMs = Math.abs(oneMs - otherMs);
  return shiftMs <= SHIFT_MAX_MS && shiftMs % SHIFT_STEP_MS === 0;
}

/** The time in which one schedule applies. */
export interface Period {
  readonly calendar: Calendar;
  /** The start, exclusive. */
  readonly afterMs: number;
  /** The end, inclusive. */
  readonly throughMs: number;
}

/** The ticks of a job whose schedule has changed. Each moment follows the schedule of its time. */
export class Timeline {
  readonly schedules: readonly StoredSchedule[];
  readonly periods: readonly Period[];
  /** Reuses calendars, because a deployment can switch between two schedules many times. */
  readonly #calendars = new Map<string, Calendar>();

  /** `key` names the source of the schedules in an error. */
  constructor(key: string, schedules: readonly StoredSchedule[]) {
    this.schedules = schedules;
    try {
      this.periods = schedules.map((schedule, at) => ({
        calendar: this.calendarOf(schedule),
        afterMs: schedule.sinceMs ?? Number.NEGATIVE_INFINITY,
        throughMs: schedule.untilMs ?? schedules[at + 1]?.sinceMs ?? Number.POSITIVE_INFINITY,
      }));
    } catch (error) {
      throw invalidArgument(key, `holds an invalid schedule: ${(error as Error).message}`);
    }
  }

  calendarOf({ cron, timezone }: StoredSchedule): Calendar {
    const calendar = this.#calendars.get(`${timezone} ${cron}`) ?? new Calendar(cron, timezone);
    this.#calendars.set(`${timezone} ${cron}`, calendar);
    return calendar;
  }

  /** The period of the schedule that was in force at that time. */
  periodAt(timeMs: number): Period | undefined {
    return this.periods.findLast(({ afterMs }) => afterMs < timeMs);
  }

  /** The first tick after `timeMs`, if there is one. */
  after(timeMs: number): number | undefined {
    for (const { calendar, afterMs, throughMs } of this.periods) {
      if (throughMs <= timeMs) continue;
      const tickMs = calendar.after(Math.max(timeMs, afterMs));
      if (tickMs !== undefined && tickMs <= throughMs) return tickMs;
    }
    return undefined;
  }

  /** The last tick at or before `timeMs`, if there is one. */
  latest(timeMs: number): number | undefined {
    for (const { calendar, afterMs, throughMs } of this.periods.toReversed()) {
      if (afterMs >= timeMs) continue;
      const tickMs = calendar.latest(Math.min(timeMs, throughMs));
      if (tickMs !== undefined && tickMs > afterMs) return tickMs;
    }
    return undefined;
  }

  /** Whether a tick is scheduled at exactly this time. */
  has(timeMs: number): boolean {
    return this.after(timeMs - 1) === timeMs;
  }

  /**
   * Each release of Node.js has its own zone data, so another process may have stored a tick under
   * another time. Returns the time that the tick has in this process.
   */
  inOwnZoneData(tickMs: number): number {
    const { calendar } = this.periodAt(tickMs) ?? {};
    if (calendar === undefined || calendar.timezone === 'UTC' || tickMs % 1_000 !== 0)
      return tickMs;
    const laterMs = calendar.after(tickMs - 1) ?? Infinity;
    if (laterMs === tickMs) return tickMs;
    const earlierMs = calendar.latest(tickMs) ?? -Infinity;
    const nearestMs = tickMs - earlierMs <= laterMs - tickMs ? earlierMs : laterMs;
    return mayBeSameTick(tickMs, nearestMs) && this.has(nearestMs) ? nearestMs : tickMs;
  }

  /** The tick after `tickMs`, which a process with other time zone data may have stored. */
  following(tickMs: number): number | undefined {
    return this.after(Math.max(tickMs, this.inOwnZoneData(tickMs)));
  }

  /** The date of a tick, as YYYY-MM-DD, in the zone of the schedule of its time. */
  dateOf(tickMs: number): string {
    return dateText(dayOf(this.schedules, this.inOwnZoneData(tickMs)));
  }

  /** A tick as messages show it: in the job's zone, so that it starts with its date. */
  text(tickMs: number): string {
    return tickText(this.schedules, tickMs);
  }

  /**
   * The tick that stands for the date of `tickMs` if no tick of that date runs: the last one that
   * the same schedule has on it. If a tick can be the only one of its date, each stands for itself.
   */
  lastOfDate(tickMs: number): number {
    const { calendar, throughMs = tickMs } = this.periodAt(tickMs) ?? {};
    if (calendar === undefined || calendar.isOncePerDate) return tickMs;
    const endMs = startIn(calendar.timezone, dayIn(calendar.timezone, tickMs) + 1) - 1;
    return Math.max(tickMs, calendar.latest(Math.min(endMs, throughMs)) ?? tickMs);
  }

  /** The ticks that have this date, oldest first. */
  *ticksOn(day: Day): Generator<number, void> {
    const lastMs = lastMsOf(this.schedules, day);
    let ms = this.after(firstMsOf(this.schedules, day) - 1);
    for (; ms !== undefined && ms <= lastMs; ms = this.after(ms))
      if (dayOf(this.schedules, ms) === day) yield ms;
  }

  /**
   * Returns the tick that has replaced `timeMs`. If `timeMs` was the only tick of its day until the
   * schedule changed, that is the new schedule's only tick on that day. If no stored schedule has
   * `timeMs`, it is the result of `inOwnZoneData`. Otherwise returns undefined.
   */
  moved(timeMs: number): number | undefined {
    if (this.has(timeMs)) return undefined;
    const { calendar } =
      this.periods.findLast((it) => it.calendar.after(timeMs - 1) === timeMs) ?? {};
    if (calendar === undefined) return this.inOwnZoneData(timeMs);
    const day = dayIn(calendar.timezone, timeMs);
    const neighbors = (ticks: Calendar | Timeline, ms: number): readonly number[] =>
      [ticks.latest(ms - 1), ticks.after(ms)].filter((it) => it !== undefined);
    const isThatDay = (ms: number): boolean => dayOf(this.schedules, ms) === day;
    if (neighbors(calendar, timeMs).some((ms) => dayIn(calendar.timezone, ms) === day))
      return undefined;
    const tickMs = neighbors(this, timeMs).find(isThatDay);
    return tickMs === undefined || neighbors(this, tickMs).some(isThatDay) ? undefined : tickMs;
  }
}

/** The record's timeline, which has no ticks if the record has no valid schedule. */
export function readableTimeline({
  schedules = [],
}: {
  readonly schedules?: readonly StoredSchedule[] | undefined;
}): Timeline {
  try {
    return new Timeline('', schedules);
  } catch {
    return new Timeline('', []);
  }
}
