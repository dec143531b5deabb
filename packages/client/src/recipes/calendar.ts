import { Cron } from 'croner';
import { invalidArgument } from '../errors.js';

/** Computes ticks, the times that match a cron expression, in milliseconds since 1970. */
export class Calendar {
  readonly #cron: Cron;

  /** Throws INVALID_ARGUMENT if `cron` or `timezone` is invalid. */
  constructor(cron: string, timezone: string = 'UTC') {
    // Reject colons, because the Croner library would read such a string as a single date.
    if (typeof cron !== 'string' || cron.includes(':')) {
      throw invalidArgument('cron', "must be a cron expression, such as '0 3 * * *'");
    }
    try {
      new Intl.DateTimeFormat('en', { timeZone: timezone });
    } catch {
      throw invalidArgument('timezone', `must be an IANA name like Europe/Berlin, not ${timezone}`);
    }
    try {
      this.#cron = new Cron(cron.trim(), { timezone, fixedTimeRule: 'no-wildcard' });
    } catch (error) {
      const reason = (error as Error).message.replace(/^\w+: /, '');
      throw invalidArgument('cron', `is not a valid expression: ${reason}`);
    }
    if (this.after(0) === undefined) throw invalidArgument('cron', `matches no date: ${cron}`);
  }

  /** The first scheduled time after `timeMs`, if there is one. */
  after(timeMs: number): number | undefined {
    return this.#cron.nextRun(new Date(timeMs))?.getTime();
  }

  /** The last scheduled time at or before `timeMs`, if there is one. */
  latest(timeMs: number): number | undefined {
    const nextSecond = new Date(Math.floor(timeMs / 1_000) * 1_000 + 1_000);
    return this.#cron.previousRuns(1, nextSecond)[0]?.getTime();
  }
}
