import { Calendar, type TimeInput, toSpan, toWhen } from '@raftd/jobs';
import { checkArgumentCount } from '../../arguments/count.js';
import { checkOptions } from '../../arguments/options.js';
import { NEXT_TICKS } from '../../arguments/shapes.js';
import { checkInteger, checkObject } from '../../arguments/values.js';

export interface NextTicksOptions {
  /** An IANA time zone. Default: UTC, as for `schedule()`. */
  readonly timezone?: string | undefined;
  /** How many ticks to return, from 1 to 1,000. Default: 5. */
  readonly count?: number | undefined;
  /** Returns the ticks after this time, or from the start of this date. Default: now. */
  readonly from?: TimeInput | undefined;
}

const COUNT_MAX = 1_000;

/**
 * Returns the next times of a cron expression, and needs no cluster. Throws the INVALID_ARGUMENT
 * error with which `schedule()` would reject the expression or zone. The list is shorter than
 * `count` if the expression ends, and empty if all its times have passed.
 */
export function nextTicks(cron: string, options: NextTicksOptions = {}): Date[] {
  checkObject('options', options, "an object, such as { timezone: 'Europe/Berlin' }");
  checkArgumentCount(arguments, 2);
  checkOptions(NEXT_TICKS, options);
  const { timezone, count = 5 } = options;
  checkInteger('count', count, 1, COUNT_MAX);
  const calendar = Calendar.ofInput(cron, timezone);
  const from = toWhen('from', options.from ?? Date.now());
  const { fromMs = 0 } = toSpan([calendar], from, undefined);
  const afterMs = typeof from === 'number' ? from : fromMs - 1;
  const ticks: Date[] = [];
  for (let ms = calendar.after(afterMs); ms !== undefined; ms = calendar.after(ms))
    if (ticks.push(new Date(ms)) === count) break;
  return ticks;
}
