import { invalidArgument, limitExceeded } from '@raftd/protocol';
import {
  crontabLineError,
  type Expression,
  intervalOf,
  readExpression,
  refuseUnclear,
} from './cron-expression.js';
import { CronRule } from './cron-rule.js';
import { offsetMs } from './local-time.js';

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const DAY_MS = 86_400_000;
/** No zone changes its clocks and changes them back within this time. */
const STEADY_STEP_MS = 4 * DAY_MS;

/** An expression that lists every value of every field is shorter. */
const CRON_CHARS_MAX = 2_000;
const ZONE_CHARS_MAX = 100;

/** Computes ticks, the times that match a cron expression, in milliseconds since 1970. */
export class Calendar implements Expression {
  readonly cron: string;
  readonly timezone: string;
  /** A number is the interval of `@every`. */
  readonly #rule: CronRule | number;
  #plainRule: CronRule | undefined;

  /** Throws INVALID_ARGUMENT if `text` or `zone` is invalid. */
  constructor(text: string, zone?: string) {
    try {
      const { cron, timezone } = readExpression(text, zone);
      this.cron = cron;
      this.timezone = timezone;
      this.#rule = intervalOf(cron) ?? CronRule.of(cron, timezone);
    } catch (error) {
      throw crontabLineError(text) ?? error;
    }
    if (this.after(0) === undefined) throw invalidArgument('cron', `matches no date: ${this.cron}`);
  }

  /** Like the constructor, but with the checks that a stored schedule need not pass. */
  static ofInput(text: string, zone: string | undefined): Calendar {
    if (typeof text === 'string' && text.length > CRON_CHARS_MAX)
      throw limitExceeded('cron', CRON_CHARS_MAX);
    if (typeof zone === 'string' && zone.length > ZONE_CHARS_MAX)
      throw limitExceeded('timezone', ZONE_CHARS_MAX);
    const calendar = new Calendar(text, zone);
    refuseUnclear(calendar);
    return calendar;
  }

  /** The first scheduled time after `timeMs`, if there is one. */
  after(timeMs: number): number | undefined {
    const rule = this.#rule;
    if (typeof rule === 'number') return (Math.floor(timeMs / rule) + 1) * rule;
    return rule.after(timeMs);
  }

  /** The last scheduled time at or before `timeMs`, if there is one. */
  latest(timeMs: number): number | undefined {
    const rule = this.#rule;
    if (typeof rule === 'number') return Math.floor(timeMs / rule) * rule;
    return rule.latest(timeMs);
  }

  /** The scheduled times at or before `timeMs`, newest first. */
  *backFrom(timeMs: number): Generator<number, void> {
    const times = typeof this.#rule === 'number' ? undefined : this.#timesOfHour();
    for (let ms = this.latest(timeMs); ms !== undefined; ms = this.latest(ms - 1)) {
      yield ms;
      if (times !== undefined) ms = yield* this.#sinceClockChange(ms, times);
    }
  }

  /**
   * Yields the ticks before `tickMs` without searching in the time zone, which is slow. Stops at a
   * long gap, or near a change of the clocks, which moves, repeats or leaves out ticks. Returns the
   * oldest tick reached.
   */
  *#sinceClockChange(tickMs: number, times: readonly number[]): Generator<number, number> {
    const offset = offsetMs(this.timezone, tickMs);
    const isSteadyAt = (atMs: number): boolean => {
      const changeMs = Math.abs(offsetMs(this.timezone, atMs - 4 * HOUR_MS) - offset);
      return changeMs === 0 || offsetMs(this.timezone, atMs - HOUR_MS - changeMs) === offset;
    };
    if (!isSteadyAt(tickMs)) return tickMs;
    for (let ms = tickMs, steadyMs = tickMs; ;) {
      // An expression has the same times in each of its hours.
      const sinceHourMs = (ms + offset) % HOUR_MS;
      const hourMs = ms - sinceHourMs;
      for (const time of times) if (time < sinceHourMs) yield (ms = hourMs + time);
      const earlierMs = (this.#plain.latest(ms + offset - 1) ?? -Infinity) - offset;
      if (earlierMs < steadyMs) {
        steadyMs = earlierMs - DAY_MS;
        if (ms - steadyMs > STEADY_STEP_MS || !isSteadyAt(steadyMs)) return ms;
      }
      yield (ms = earlierMs);
    }
  }

  /** In milliseconds since the start of the hour, the last first. */
  #timesOfHour(): number[] {
    const firstMs = this.#plainAfter(-1);
    const [hourMs, minuteMs] = [firstMs - (firstMs % HOUR_MS), firstMs - (firstMs % MINUTE_MS)];
    const [seconds, times]: [number[], number[]] = [[], []];
    for (let ms = firstMs; ms < minuteMs + MINUTE_MS; ms = this.#plainAfter(ms))
      seconds.push(ms - firstMs);
    const toLastSecond = seconds.at(-1) ?? 0;
    for (let ms = firstMs; ms < hourMs + HOUR_MS; ms = this.#plainAfter(ms + toLastSecond))
      times.push(...seconds.map((it) => ms - hourMs + it));
    return times.reverse();
  }

  /**
   * The first date on or after `day` that matches the expression, or Infinity if there is none.
   * Dates are in days since 1970.
   */
  firstDayFrom(day: number): number {
    if (typeof this.#rule === 'number') return this.#rule <= DAY_MS ? day : Infinity;
    return Math.floor(this.#plainAfter(day * DAY_MS - 1) / DAY_MS);
  }

  /** Whether a tick can be the only one of its date. Changes of the clocks do not count. */
  get isOncePerDate(): boolean {
    if (typeof this.#rule === 'number') return this.#rule > DAY_MS / 2;
    // An expression has the same times on each of its dates.
    const firstMs = this.#plainAfter(-1);
    return Math.floor(this.#plainAfter(firstMs) / DAY_MS) > Math.floor(firstMs / DAY_MS);
  }

  /** The same expression in UTC, which has no clock changes. */
  get #plain(): CronRule {
    this.#plainRule ??= CronRule.of(this.cron, 'UTC');
    return this.#plainRule;
  }

  #plainAfter(timeMs: number): number {
    return this.#plain.after(timeMs) ?? Infinity;
  }
}
