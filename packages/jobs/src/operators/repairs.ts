// Runs that an operator added, and that may have done the work of a missing date. A trigger does
// not say which period it is for. So the date stays missing, and the operator decides.

import { dateText, dateTickOf, dayOf, dayOfDateTick } from '../timing/local-time.js';
import { missingPeriodAt } from '../timing/missing-dates.js';
import { isTriggered } from '../stored/outcomes.js';
import { unfinishedTicks } from '../stored/records.js';
import type { JobView } from './job-view.js';
import { whyPeriodIsTaken } from './skips.js';

/** Whether the tick has run or is going to. A failed tick counts, because it can be retried. */
const hasRunOrWill = (view: JobView, tickMs: number): boolean =>
  view.isPending(tickMs) || (view.endingOf(tickMs) ?? 'skipped') !== 'skipped';

function addedTicks(view: JobView): readonly number[] {
  return [
    ...view.outcomes.triggered.map(({ fromMs }) => fromMs),
    ...unfinishedTicks(view.record).map(({ scheduledAtMs }) => scheduledAtMs),
    ...view.requests.flatMap(({ ticksMs }) => ticksMs),
  ].filter((ms) => isTriggered(ms) && hasRunOrWill(view, ms));
}

const FORCE_TEXT = 'retry it with the option force (--force in raftctl)';

/** Why the tick needs `force`, if it would be the second run of its period. */
export function whyRepeated(view: JobView, tickMs: number): string | undefined {
  const { timeline } = view;
  const taken = view.endingOf(tickMs) !== 'succeeded' && whyPeriodIsTaken(view, tickMs);
  if (taken) return `${timeline.text(tickMs)} is not run: ${taken}; to run both, ${FORCE_TEXT}`;
  if (!isTriggered(tickMs) || hasRunOrWill(view, tickMs)) return undefined;
  const period = missingPeriodAt(timeline, tickMs);
  const otherMs =
    period && addedTicks(view).find((ms) => period.has(dayOf(timeline.schedules, ms)));
  if (otherMs === undefined) return undefined;
  const skip =
    view.outcomeOf(tickMs) === 'missing' ? 'skip it if that tick does its work, or ' : '';
  return (
    `${timeline.text(tickMs)} may repeat the tick ${timeline.text(otherMs)} ` +
    `(${view.outcomeOf(otherMs)}) of the same period, so it is not run; ` +
    `${skip}${FORCE_TEXT}`
  );
}

/** Whether a later trigger may have done this date's work, or displaced its stored outcome. */
export function isMissingBeforeTrigger(view: JobView, tickMs: number): boolean {
  const isLater = (ms: number): boolean =>
    ms > tickMs && dayOfDateTick(view.timeline.schedules, ms) === undefined;
  return view.outcomeOf(tickMs) === 'missing' && addedTicks(view).some(isLater);
}

/** What to tell an operator who runs a date that has no scheduled tick. */
export function unscheduledDateWarning(view: JobView, tickMs: number): string | false {
  const { timeline } = view;
  if (isMissingBeforeTrigger(view, tickMs))
    return `a later trigger may have done the work of ${timeline.text(tickMs)}`;
  if (view.outcomeOf(tickMs) === 'missing') return false;
  const text = `the schedule has no tick on ${timeline.text(tickMs)}, so this adds a run`;
  const { day } = missingPeriodAt(timeline, tickMs) ?? {};
  if (day === undefined || view.outcomeOf(dateTickOf(timeline.schedules, day)) !== 'missing')
    return text;
  return `${text}; ${dateText(day)} stays missing, so skip it if this run does its work`;
}
