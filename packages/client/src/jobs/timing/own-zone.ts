// Other schedulers read an expression in the zone of their process, and raftd reads it in UTC.

import { Calendar, DAY_MS, fieldsOf, intervalOf, ZONE_PREFIX } from '@raftd/jobs';

const HOUR_MS = 3_600_000;

/** A warning if no zone is given, and the process's own zone would give other times. */
export function ownZoneWarnings(text: string, zone: string | undefined): readonly string[] {
  if (zone !== undefined || ZONE_PREFIX.test(text.trim().replaceAll(/\s+/g, ' '))) return [];
  const months = Array.from({ length: 12 }, (_, month) => Date.now() + month * 30 * DAY_MS);
  const offsets = new Set(months.map((ms) => new Date(ms).getTimezoneOffset() * 60_000));
  offsets.delete(0);
  if (offsets.size === 0) return [];
  const calendar = new Calendar(text);
  if (![...offsets].some((offsetMs) => isMovedBy(calendar, offsetMs))) return [];
  const own = new Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'an IANA name';
  return [
    `the schedule '${calendar.cron}' has no time zone, so it follows UTC and not the zone of ` +
      `this process; set timezone (--timezone in raftctl) to ${own} for local time, or to UTC`,
  ];
}

function isMovedBy(calendar: Calendar, offsetMs: number): boolean {
  if (intervalOf(calendar.cron) !== undefined) return false;
  // Any offset moves the start of a day, so it affects a schedule that names days. Other schedules
  // repeat daily, so comparing one day is enough.
  const [, , , ...days] = fieldsOf(calendar.cron);
  if (days.some((field) => field !== '*')) return true;
  const hours = Array.from({ length: 24 }, (_, hour) => DAY_MS + hour * HOUR_MS - 1_000);
  return hours.some((ms) => calendar.after(ms + offsetMs) !== (calendar.after(ms) ?? 0) + offsetMs);
}
