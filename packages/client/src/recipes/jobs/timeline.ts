import { invalidArgument } from '../../errors.js';
import { Calendar } from '../calendar.js';
import type { JobRecord, StoredSchedule } from './records.js';

/** How many schedules are kept for backfills. More are kept for owed or failed ticks. */
const SCHEDULES_KEPT = 4;

interface Period {
  readonly calendar: Calendar;
  readonly afterMs: number;
  readonly throughMs: number;
}

/** The ticks of a job whose schedule has changed. Each moment follows the schedule of its time. */
export class Timeline {
  readonly schedules: readonly StoredSchedule[];
  readonly #periods: readonly Period[];

  /** `key` names the source of the schedules in an error. */
  constructor(key: string, schedules: readonly StoredSchedule[]) {
    this.schedules = schedules;
    try {
      this.#periods = schedules.map(({ cron, timezone, sinceMs }, at) => ({
        calendar: new Calendar(cron, timezone),
        afterMs: sinceMs ?? Number.NEGATIVE_INFINITY,
        throughMs: schedules[at + 1]?.sinceMs ?? Number.POSITIVE_INFINITY,
      }));
    } catch (error) {
      throw invalidArgument(key, `holds an invalid schedule: ${(error as Error).message}`);
    }
  }

  /** The first tick after `timeMs`, if there is one. */
  after(timeMs: number): number | undefined {
    for (const { calendar, afterMs, throughMs } of this.#periods) {
      if (throughMs <= timeMs) continue;
      const tickMs = calendar.after(Math.max(timeMs, afterMs));
      if (tickMs !== undefined && tickMs <= throughMs) return tickMs;
    }
    return undefined;
  }

  /** The last tick at or before `timeMs`, if there is one. */
  latest(timeMs: number): number | undefined {
    for (const { calendar, afterMs, throughMs } of this.#periods.toReversed()) {
      if (afterMs >= timeMs) continue;
      const tickMs = calendar.latest(Math.min(timeMs, throughMs));
      if (tickMs !== undefined && tickMs > afterMs) return tickMs;
    }
    return undefined;
  }

  has(timeMs: number): boolean {
    return this.after(timeMs - 1) === timeMs;
  }

  /** The date of a tick, as YYYY-MM-DD, in the zone of the schedule of its time. */
  dateOf(tickMs: number): string {
    const period = this.#periods.find(({ throughMs }) => tickMs <= throughMs);
    return dateIn(period?.calendar.timezone ?? 'UTC', tickMs);
  }

  /**
   * For a time that was the only tick of its day until the schedule changed, the tick that is now
   * the only one of that day.
   */
  moved(timeMs: number): number | undefined {
    if (this.#periods.length < 2 || this.has(timeMs)) return undefined;
    const { calendar } =
      this.#periods.findLast((it) => it.calendar.after(timeMs - 1) === timeMs) ?? {};
    if (calendar === undefined) return undefined;
    const date = dateIn(calendar.timezone, timeMs);
    const neighbors = (ticks: Calendar | Timeline, ms: number): readonly number[] =>
      [ticks.latest(ms - 1), ticks.after(ms)].filter((it) => it !== undefined);
    const isThatDay = (ms: number): boolean => this.dateOf(ms) === date;
    if (neighbors(calendar, timeMs).some((ms) => dateIn(calendar.timezone, ms) === date))
      return undefined;
    const tickMs = neighbors(this, timeMs).find(isThatDay);
    return tickMs === undefined || neighbors(this, tickMs).some(isThatDay) ? undefined : tickMs;
  }
}

/** The record's timeline, which has no ticks if the record has no valid schedule. */
export function readableTimeline({ schedules = [] }: JobRecord): Timeline {
  try {
    return new Timeline('', schedules);
  } catch {
    return new Timeline('', []);
  }
}

const dateFormats = new Map<string, Intl.DateTimeFormat>();

function dateIn(timeZone: string, timeMs: number): string {
  const fields = { year: 'numeric', month: '2-digit', day: '2-digit' } as const;
  const format =
    dateFormats.get(timeZone) ?? new Intl.DateTimeFormat('en', { timeZone, ...fields });
  dateFormats.set(timeZone, format);
  const parts = format.formatToParts(timeMs);
  return Object.keys(fields)
    .map((field) => parts.find(({ type }) => type === field)?.value)
    .join('-');
}

/** Appends a schedule. Drops old ones, unless they apply to a time after `doneMs`. */
export function withSchedule(
  schedules: readonly StoredSchedule[],
  added: StoredSchedule,
  doneMs: number,
): readonly StoredSchedule[] {
  const all = [...schedules, added];
  const needed = all.findLastIndex(({ sinceMs = doneMs }) => sinceMs <= doneMs);
  return all.slice(Math.max(0, Math.min(needed, all.length - SCHEDULES_KEPT)));
}
