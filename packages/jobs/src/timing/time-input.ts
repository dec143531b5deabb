// Reads the times and dates that operators give, including every form that raftd prints.

import { invalidArgument } from '@raftd/protocol';
import {
  type Day,
  DAY_MS,
  dayOf,
  firstMsOf,
  lastMsOf,
  parseTime,
  type Zones,
} from './local-time.js';

/**
 * A `Date`, milliseconds since 1970, ISO 8601 text with an offset, or a date in the job's time zone
 * as YYYY-MM-DD.
 */
export type TimeInput = Date | number | string;

/** A moment in milliseconds, or a whole date. */
export type When = number | { readonly day: Day };

const DATE = /^\d{4}-\d\d-\d\d$/;
const SPACED = /^(\d{4}-\d\d-\d\d) +([\d:.]+) *(Z|[+-][\d:]+)$/;
/** As the dashboard shows times. */
const IN_WORDS = /^(\w{3} (\d\d?), \d{4}) \d\d:\d\d:\d\d (UTC|GMT([+-]\d\d?(:\d\d)?)?)$/;
const EXAMPLE = 'a time with an offset, such as 2026-01-31T03:00:00Z';

/** `Date.parse` moves a day such as 30 February into the next month. */
const isDate = (text: string): boolean => new Date(text).toJSON()?.startsWith(text) === true;

function parse(time: unknown): number {
  if (typeof time === 'number' || time instanceof Date) return new Date(time).getTime();
  // Text may be an idempotency key, which ends with its tick.
  const text = typeof time === 'string' ? time.trim().replace(/^.*@/s, '') : '';
  const [, date, day] = IN_WORDS.exec(text) ?? [];
  if (day !== undefined)
    return new Date(`${date} UTC`).getUTCDate() === Number(day) ? Date.parse(text) : Number.NaN;
  return isDate(text.slice(0, 10)) ? parseTime(text.replace(SPACED, '$1T$2$3')) : Number.NaN;
}

/** Parses a time to ms since 1970. Throws INVALID_ARGUMENT for `field` if it is invalid. */
export function toTimeMs(field: string, time: unknown): number {
  const timeMs = parse(time);
  if (timeMs >= 0) return timeMs;
  throw invalidArgument(field, `must be ${EXAMPLE}`);
}

/** Parses a time or a date. Throws INVALID_ARGUMENT for `field` if it is invalid. */
export function toWhen(field: string, time: unknown): When {
  const text = typeof time === 'string' ? time.trim() : '';
  const isDay = DATE.test(text) && isDate(text);
  const timeMs = isDay ? Date.parse(text) : parse(time);
  if (timeMs >= 0) return isDay ? { day: timeMs / DAY_MS } : timeMs;
  throw invalidArgument(field, `must be ${EXAMPLE}, or a date, such as 2026-01-31`);
}

/** The moments from one time or date to another, both inclusive. */
export interface Span {
  readonly fromMs: number | undefined;
  readonly toMs: number | undefined;
  /**
   * Whether a tick between `fromMs` and `toMs` also has one of the span's dates. The times alone do
   * not decide this, because dates can overlap after a change of zone.
   */
  has(tickMs: number): boolean;
}

/** The tick of a missing date can lie this much after the date's last moment. */
const DATE_TICK_MS = 1_003;

/** Converts the ends of a period to moments. Throws INVALID_ARGUMENT if `from` is after `to`. */
export function toSpan(zones: Zones, from: When | undefined, to: When | undefined): Span {
  const [first, last] = [from, to].map((it) => (typeof it === 'object' ? it.day : undefined));
  const fromMs = typeof from === 'object' ? firstMsOf(zones, from.day) : from;
  const toMs = typeof to === 'object' ? lastMsOf(zones, to.day) + DATE_TICK_MS : to;
  if ((first ?? 0) > (last ?? Infinity) || (fromMs ?? 0) > (toMs ?? Infinity))
    throw invalidArgument('from', 'must not be after the end of the period');
  const has = (tickMs: number): boolean => {
    if ((first ?? last) === undefined) return true;
    const day = dayOf(zones, tickMs);
    return day >= (first ?? day) && day <= (last ?? day);
  };
  return { fromMs, toMs, has };
}
