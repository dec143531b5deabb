import { invalidArgument } from '@raftd/protocol';
import { Cron } from 'croner';
import cronstrue from 'cronstrue';
import { zoneFormat } from './local-time.js';

/** A schedule as the user wrote it, with the time zone taken out of the expression. */
export interface Expression {
  readonly cron: string;
  readonly timezone: string;
}

/** Matches a leading `TZ=ZONE` or `CRON_TZ=ZONE`, and captures the zone. */
export const ZONE_PREFIX: RegExp = /^(?:CRON_)?TZ=(\S+) /;
const ABBREVIATION = /^[a-z]{2}T$/i;
const EVERY = /^@every\b ?(.*)$/i;
const INTERVAL = /^(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/i;
const UNIT_SECONDS = [86_400, 3_600, 60, 1];
const INTERVAL_MAX_MS = 366 * 86_400_000;
const WEEKDAYS = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT'];
/** A weekday or month with more than its first three letters. */
const LONG_NAME = new RegExp(
  '\\b((sun|mon|tues|wednes|thurs|fri|satur)day|tues|thurs?|(jan|febr)uary|march|april|june|july|' +
    'august|sept|(septem|octo|novem|decem)ber)\\b',
  'gi',
);
/** A weekday given as a number, as opposed to a step or the N of `#N`. */
const WEEKDAY_NUMBER = /(?<![#/\d])\d/g;

/**
 * Normalizes a cron expression and determines its time zone. Throws INVALID_ARGUMENT for a wrong
 * type, an unknown zone, two different zones or an expression in the format of AWS.
 */
export function readExpression(text: string, zone: string | undefined): Expression {
  // Reject colons, because the Croner library would read such a string as a single date.
  if (typeof text !== 'string' || text.includes(':')) {
    throw invalidArgument('cron', "must be a cron expression, such as '0 3 * * *'");
  }
  const spaced = text.trim().replaceAll(/\s+/g, ' ');
  const inline = ZONE_PREFIX.exec(spaced)?.[1];
  if (
    inline !== undefined &&
    zone !== undefined &&
    inline.toLowerCase() !== `${zone}`.toLowerCase()
  )
    throw invalidArgument('timezone', `is ${zone}, but the expression names ${inline}`);
  const { timezone = inline ?? 'UTC' } = { timezone: zone };
  try {
    zoneFormat(timezone);
  } catch {
    throw invalidArgument('timezone', `must be an IANA name like Europe/Berlin, not ${timezone}`);
  }
  const cron = spaced
    .replace(ZONE_PREFIX, '')
    .replaceAll(/ ?([,-]) ?/g, '$1')
    .replaceAll(LONG_NAME, (name) => name.slice(0, 3));
  refuseYearLast(cron);
  return { cron, timezone };
}

/**
 * Throws for an expression in the format of AWS, whose six fields run from minute to year and
 * always have a `?` in one of the two day fields.
 */
function refuseYearLast(cron: string): void {
  const fields = cron.replace(/^cron\((.*)\)$/, '$1').split(' ');
  const [minute, hour, day, month, weekday = '', year] = fields;
  if (fields.length !== 6 || (day !== '?' && weekday !== '?')) return;
  const named = weekday.replaceAll(WEEKDAY_NUMBER, (n) => WEEKDAYS[Number(n) - 1] ?? n);
  const five = [minute, hour, day, month, named].join(' ').replaceAll('?', '*');
  const same = year === '*' ? five : `0 ${five} ${year}`;
  const reason = 'has the form of AWS, with the year last, but six fields start with seconds here';
  throw invalidArgument('cron', `${reason}; write '${same}'`);
}

/** The interval of `@every DURATION`, or undefined for any other expression. */
export function intervalOf(cron: string): number | undefined {
  const duration = EVERY.exec(cron)?.[1];
  if (duration === undefined) return undefined;
  const parts = INTERVAL.exec(duration.replaceAll(' ', ''))?.slice(1) ?? [];
  const ms = 1_000 * UNIT_SECONDS.reduce((sum, unit, at) => sum + unit * Number(parts[at] ?? 0), 0);
  if (ms > 0 && ms <= INTERVAL_MAX_MS) return ms;
  throw invalidArgument('cron', 'needs an interval from 1s to 366d, such as @every 1h30m');
}

/** Second, minute, hour, day, month, weekday and possibly year. Empty for a name like `@daily`. */
export function fieldsOf(cron: string): readonly string[] {
  if (cron.startsWith('@')) return [];
  const fields = cron.replaceAll('?', '*').split(' ');
  return fields.length === 5 ? ['0', ...fields] : fields;
}

/** An expression for the start of each month that `cron` names. Undefined for `@…`. */
export function monthStartsOf(cron: string): string | undefined {
  const [, , , , months] = fieldsOf(cron);
  return months && `0 0 1 ${months} *`;
}

/** The schedule in words. */
export function describeSchedule({ cron, timezone }: Expression): string {
  if (intervalOf(cron) !== undefined)
    return `Every ${EVERY.exec(cron)?.[1]}, counted from 1970-01-01 00:00 UTC`;
  try {
    return `${inWords(cron)} (${timezone})`;
  } catch {
    // The cronstrue library rejects some expressions that Croner accepts.
    return `${cron} (${timezone})`;
  }
}

function inWords(cron: string): string {
  const words = (text: string): string => cronstrue.toString(text, { use24HourTimeFormat: true });
  const fields = fieldsOf(cron).map((field) => field.replace(/^\//, '*/').replace('#L', 'L'));
  const [, , , day = '*', , given = '*'] = fields;
  const weekday = given.replace('+', '').replace(/^\*\/(\d)$/, (_, step: string) => {
    return WEEKDAYS.filter((_, at) => at % Number(step) === 0).join(',');
  });
  if (day === '*' || weekday === '*') {
    const text = words(
      fields.length === 0 ? cron.toLowerCase() : fields.with(5, weekday).join(' '),
    );
    const isDaily = /^At \d\d:[^,]*$/.test(text);
    return isDaily ? `${text}, every day` : text;
  }
  const weekdays = words(`0 0 * * ${weekday}`).replace(/^At 00:00(, (only )?)?/, '');
  const link = given.startsWith('+') ? 'but only' : 'and also';
  return `${words(fields.with(5, '*').join(' '))}, ${link} ${weekdays || 'every day'}`;
}

/**
 * Throws for input that has no agreed meaning, and could run a job at another time than its author
 * expects. A stored schedule may still have such input.
 */
export function refuseUnclear({ cron, timezone }: Expression): void {
  const [, , , , , weekday = '*'] = fieldsOf(cron);
  if (cron.includes('?') && weekday.match(WEEKDAY_NUMBER) !== null) {
    const reason = 'has a ? as in Quartz, where 1 is Sunday, but here 1 is Monday';
    throw invalidArgument('cron', `${reason}; write the weekdays as names, such as MON`);
  }
  if (ABBREVIATION.test(timezone) && !IANA_ABBREVIATIONS.test(timezone)) {
    const { timeZone } = zoneFormat(timezone).resolvedOptions();
    const reason = `must be an IANA name like Europe/Berlin, not ${timezone}`;
    throw invalidArgument('timezone', `${reason}; if you mean ${timeZone}, write that`);
  }
}

/** Warnings about input that another scheduler, or a reader, would understand differently. */
export function ambiguities({ cron, timezone }: Expression): readonly string[] {
  const fields = fieldsOf(cron);
  const [, , , day = '*', , weekday = '*'] = fields;
  const warnings = [...unevenSteps(fields), ...shortMonths(fields), ...zoneWarnings(timezone)];
  if (day !== '*' && weekday !== '*' && !weekday.startsWith('+')) {
    const linux = /^\*/.test(day) || /^\*/.test(weekday) ? ', unlike in a Linux crontab' : '';
    warnings.push(
      `runs on days that match either the day of the month (${day}) or the weekday ` +
        `(${weekday})${linux}; write +${weekday} to require both`,
    );
  }
  return warnings.map((warning) => `the schedule '${cron}' ${warning}`);
}

function shortMonths([, , , days = '*', months]: readonly string[]): readonly string[] {
  const day = Math.min(
    ...days
      .split(',')
      .map(Number)
      .filter((one) => one >= 28),
  );
  if (day > 31 || /L/i.test(days)) return [];
  const ends = new Cron(`0 0 L ${months} *`, { timezone: 'UTC', sloppyRanges: true });
  const lengths = ends.nextRuns(12, new Date(0)).map((end) => end.getUTCDate());
  const isLeapDay = day === 29 && Math.max(...lengths) === 29;
  if (isLeapDay || Math.min(...lengths) >= day) return [];
  return [`leaves out day ${day} in shorter months; for the last day of each month, write L`];
}

const CYCLES = [
  ['second', 60, 'minute'],
  ['minute', 60, 'hour'],
  ['hour', 24, 'day'],
  ['day', 0, 'month'],
  ['month', 12, 'year'],
] as const;

function unevenSteps(fields: readonly string[]): readonly string[] {
  return CYCLES.flatMap(([unit, size, cycle], at) => {
    const step = Number(/^(?:\*|\d*)\/(\d+)$/.exec(fields[at] ?? '')?.[1] ?? 1);
    if (step === 1 || (size > 0 && size % step === 0)) return [];
    const remedy = unit === 'month' ? '' : `; for even intervals, write @every ${step}${unit[0]}`;
    return [
      `does not run every ${step} ${unit}s, because the step restarts each ${cycle}${remedy}`,
    ];
  });
}

/** The three-letter zones in the IANA database. Node.js also accepts others, such as BST. */
const IANA_ABBREVIATIONS = /^(CET|EET|EST|GMT|HST|MET|MST|UCT|WET)$/i;

/** A warning if the zone is an abbreviation that has no standard meaning. */
export function zoneProblem(timezone: string): string | undefined {
  if (!ABBREVIATION.test(timezone) || IANA_ABBREVIATIONS.test(timezone)) return undefined;
  try {
    return `the schedule ${zoneWarnings(timezone).join()}`;
  } catch {
    return `the schedule uses ${timezone}, which is no time zone`;
  }
}

function zoneWarnings(timezone: string): readonly string[] {
  const offset = /^Etc\/GMT([+-])([1-9]\d?)$/i.exec(timezone);
  if (offset !== null)
    return [`uses ${timezone}, which is UTC${offset[1] === '+' ? '-' : '+'}${offset[2]}`];
  if (!ABBREVIATION.test(timezone) || /^(GMT|UCT)$/i.test(timezone)) return [];
  const { timeZone } = zoneFormat(timezone).resolvedOptions();
  const meaning = timeZone.includes('/') ? `which is read as ${timeZone}` : 'an abbreviation';
  return [`uses ${timezone}, ${meaning}; name a place, such as America/New_York`];
}

/** A name such as `@daily`, an interval, or five to seven fields that begin with a time. */
const SCHEDULE = /(?:(?:CRON_)?TZ=\S+ )?(?:@every \w+[dhms]|@(?!every)\w+|[\d*]\S*(?: \S+){4,6}?)/;
/** How a command begins: with a path, shell syntax, or a word that does not look like a weekday. */
const COMMAND = /[.~$(["']|\/[a-z]|(?!sun|mon|tue|wed|thu|fri|sat)[a-z]{2}(?:[\w.]{2}|\w? \D)/;
const CRONTAB_LINE = new RegExp(`^(${SCHEDULE.source})(?<![,-]) (?:${COMMAND.source})`, 'i');

/** The error for an invalid expression that is a whole line of a crontab, with its command. */
export function crontabLineError(text: unknown): Error | undefined {
  if (typeof text !== 'string') return undefined;
  const schedule = CRONTAB_LINE.exec(text.trim().replaceAll(/\s+/g, ' '))?.[1];
  if (schedule === undefined) return undefined;
  return invalidArgument('cron', `takes only the schedule, without a command; write '${schedule}'`);
}
