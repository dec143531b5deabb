import { Cron } from 'croner';
import { invalidArgument } from '../base/errors.js';
import {
  crontabLineError,
  type Expression,
  intervalOf,
  readExpression,
} from './cron-expression.js';

const DAY_MS = 86_400_000;

/** Computes ticks, the times that match a cron expression, in milliseconds since 1970. */
export class Calendar implements Expression {
  readonly cron: string;
  readonly timezone: string;
  /** A number is the interval of `@every`. */
  readonly #rule: Cron | number;
  /** The same expression on a clock that never changes. */
  #plain: Cron | undefined;

  /** Throws INVALID_ARGUMENT if `text` or `zone` is invalid. */
  constructor(text: string, zone?: string) {
    try {
      const { cron, timezone } = readExpression(text, zone);
      this.cron = cron;
      this.timezone = timezone;
      this.#rule = intervalOf(cron) ?? parse(cron, timezone);
    } catch (error) {
      throw crontabLineError(text) ?? error;
    }
    if (this.after(0) === undefined) throw invalidArgument('cron', `matches no date: ${this.cron}`);
  }

  /** The first scheduled time after `timeMs`, if there is one. */
  after(timeMs: number): number | undefined {
    const rule = this.#rule;
    if (typeof rule === 'number') return (Math.floor(timeMs / rule) + 1) * rule;
    return rule.nextRun(new Date(timeMs))?.getTime();
  }

  /** The last scheduled time at or before `timeMs`, if there is one. */
  latest(timeMs: number): number | undefined {
    const rule = this.#rule;
    if (typeof rule === 'number') return Math.floor(timeMs / rule) * rule;
    const nextSecond = new Date(Math.floor(timeMs / 1_000) * 1_000 + 1_000);
    return rule.previousRuns(1, nextSecond)[0]?.getTime();
  }

  /** The first date from `day` on that the expression names, in days since 1970, or Infinity. */
  firstDayFrom(day: number): number {
    if (typeof this.#rule === 'number') return this.#rule <= DAY_MS ? day : Infinity;
    this.#plain ??= parse(this.cron, 'UTC');
    const next = this.#plain.nextRun(new Date(day * DAY_MS - 1));
    return Math.floor((next?.getTime() ?? Infinity) / DAY_MS);
  }
}

function parse(cron: string, timezone: string): Cron {
  try {
    // `sloppyRanges` accepts a step after a single value, as in `0/15`.
    return new Cron(cron, { timezone, fixedTimeRule: 'no-wildcard', sloppyRanges: true });
  } catch (error) {
    const reason = (error as Error).message.replace(/^\w+: /, '');
    throw invalidArgument('cron', `is not a valid expression: ${reason}`);
  }
}
