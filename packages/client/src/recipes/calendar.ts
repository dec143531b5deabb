import { Cron } from 'croner';
import { invalidArgument } from '../errors.js';
import { type Expression, intervalOf, readExpression } from './cron-expression.js';

/** Computes ticks, the times that match a cron expression, in milliseconds since 1970. */
export class Calendar implements Expression {
  readonly cron: string;
  readonly timezone: string;
  /** A number is the interval of `@every`. */
  readonly #rule: Cron | number;

  /** Throws INVALID_ARGUMENT if `text` or `zone` is invalid. */
  constructor(text: string, zone?: string) {
    const { cron, timezone } = readExpression(text, zone);
    this.cron = cron;
    this.timezone = timezone;
    this.#rule = intervalOf(cron) ?? parse(cron, timezone);
    if (this.after(0) === undefined) throw invalidArgument('cron', `matches no date: ${cron}`);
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
