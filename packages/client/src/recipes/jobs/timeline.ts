import { invalidArgument } from '../../errors.js';
import { Calendar } from '../calendar.js';
import type { StoredSchedule } from './records.js';

/** How many schedules are kept for backfills. More are kept while their ticks are still owed. */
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
