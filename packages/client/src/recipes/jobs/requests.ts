// Decides which ticks an operator's request is about. Each function throws INVALID_ARGUMENT if the
// request would do nothing, or would run a tick twice.

import { invalidArgument, limitExceeded } from '../../errors.js';
import { failedTicks, rangeOf, unrepairedOf } from './outcomes.js';
import { iso, keepsOutcomes, openTicks, parseTime, recordKey } from './records.js';
import type { JobView } from './ticks.js';
import { Timeline } from './timeline.js';

/** A date, milliseconds since 1970, or ISO 8601 text with an offset. */
export type TimeInput = Date | number | string;

/** The ticks of a request, and what the operator should know about them. */
export interface Choice {
  readonly ticksMs: readonly number[];
  /** Whether an older worker would get the request wrong, so that it must not see it. */
  readonly needsOutcomes?: boolean;
  readonly unknownMs?: readonly number[];
  readonly leftOut?: readonly LeftOut[];
  readonly warnings?: readonly (string | false)[];
}

/** A tick that a request was asked to include, but does not. */
export interface LeftOut {
  readonly scheduledAtMs: number;
  readonly outcome: 'succeeded' | 'running' | 'owed';
}

const REQUEST_TICKS_MAX = 1_000;

export function toTimeMs(field: string, time: unknown): number {
  const isTime = typeof time === 'number' || time instanceof Date;
  // Text may be an idempotency key, which ends with its tick.
  const text = typeof time === 'string' ? time.trim().replace(/^.*@/s, '') : '';
  const timeMs = isTime ? new Date(time).getTime() : parseTime(text);
  // `Date.parse` moves a day such as 30 February into the next month.
  const day = text.slice(0, 10);
  if (timeMs >= 0 && (isTime || new Date(day).toJSON()?.startsWith(day))) return timeMs;
  throw invalidArgument(field, 'must be a time with an offset, such as 2026-01-31T03:00:00Z');
}

function timelineOf({ name, record }: JobView): Timeline {
  if (record.schedules !== undefined) return new Timeline(recordKey(name), record.schedules);
  throw invalidArgument('job', `'${name}' has no stored schedule; upgrade its workers first`);
}

/** Whether the time is a tick with an outcome, as opposed to a time between two such ticks. */
function hasEnded(view: JobView, tickMs: number): boolean {
  const range = rangeOf(view.outcomes, tickMs);
  if (range === undefined) return false;
  const isEnd = range.fromMs === tickMs || (range.failed > 0 && range.toMs === tickMs);
  return isEnd || view.timeline.has(tickMs);
}

const leftOut = (view: JobView, scheduledAtMs: number): LeftOut => {
  return { scheduledAtMs, outcome: view.outcomeOf(scheduledAtMs) as LeftOut['outcome'] };
};

function noFailure({ name, outcomes }: JobView, action: 'retry' | 'skip'): Error {
  const waiting = ': each of its failed ticks is already waiting to run or to be skipped';
  const why = unrepairedOf(outcomes).ticks > 0 ? waiting : '';
  return invalidArgument('job', `'${name}' has no failed run to ${action}${why}`);
}

/** The oldest failed ticks that are not waiting to run again or to be skipped. */
export function allFailed(view: JobView, action: 'retry' | 'skip'): Choice {
  const [ticksMs, pendingMs]: [number[], number[]] = [[], []];
  let more = unrepairedOf(view.outcomes).ticks;
  for (const ms of failedTicks(view.outcomes, view.timeline)) {
    more -= 1;
    if (view.isPending(ms)) pendingMs.push(ms);
    else if (!view.isToBeSkipped(ms)) ticksMs.push(ms);
    if (ticksMs.length === REQUEST_TICKS_MAX) break;
  }
  if (ticksMs.length === 0) throw noFailure(view, action);
  return {
    ticksMs: ticksMs.sort((one, other) => one - other),
    needsOutcomes: action === 'skip',
    leftOut: pendingMs.map((ms) => leftOut(view, ms)),
    warnings: [more > 0 && `${more} more failed ticks were left out; repeat this when it is done`],
  };
}

function lastFailure(view: JobView): number | undefined {
  const failures = view.history
    .filter((entry) => entry.type === 'run')
    .filter(({ result }) => result === 'failed' || result === 'timed-out')
    .map(({ scheduledAtMs }) => scheduledAtMs);
  const { lastMs } = unrepairedOf(view.outcomes);
  const isFree = (ms: number): boolean => !view.isToBeSkipped(ms);
  const candidates = (lastMs === undefined ? failures : [...failures, lastMs]).filter(isFree);
  const having = (...outcomes: string[]): number | undefined =>
    candidates.find((ms) => outcomes.includes(view.outcomeOf(ms)));
  return (
    having('failed') ??
    // These are refused, with the reason.
    having('running', 'owed', 'unknown') ??
    // The history may no longer show the failures before one that is going to be skipped.
    [...failedTicks(view.outcomes, view.timeline)].findLast(isFree)
  );
}

export function retryTick(view: JobView, given: number | undefined, force: boolean): Choice {
  const tickMs = given ?? lastFailure(view);
  if (tickMs === undefined) throw noFailure(view, 'retry');
  const refuse = (reason: string): Error => invalidArgument('tick', `${iso(tickMs)} ${reason}`);
  if (view.isPending(tickMs)) throw refuse('is already running or waiting to run');
  if (!hasEnded(view, tickMs)) {
    if (!view.timeline.has(tickMs)) throw refuse('is not a tick of the job');
    if (view.isAhead(tickMs)) throw refuse('has not run yet');
    throw refuse('has no recorded result and may have succeeded; a backfill runs it anyway');
  }
  if (view.endingOf(tickMs) === 'succeeded' && !force)
    throw refuse('has succeeded, so it runs again only with the option force');
  return { ticksMs: [tickMs], needsOutcomes: force || view.isAhead(tickMs) };
}

function currentOrNext(view: JobView): number {
  const { record, name, nowMs } = view;
  const open = [record.running, ...openTicks(record)].find(
    (tick) => tick !== undefined && view.isPending(tick.scheduledAtMs),
  );
  if (open !== undefined) return open.scheduledAtMs;
  const tickMs = timelineOf(view).after(Date.parse(record.tick));
  if (tickMs === undefined) throw invalidArgument('job', `'${name}' has no tick left to skip`);
  const lastMs = view.timeline.latest(nowMs) ?? tickMs;
  if (lastMs > tickMs)
    throw invalidArgument('tick', `is required: ${iso(tickMs)} to ${iso(lastMs)} are all due`);
  return tickMs;
}

export function skipTick(view: JobView, given: number | undefined): Choice {
  const tickMs = given ?? currentOrNext(view);
  const ticksMs = [tickMs];
  const refuse = (reason: string): Error => invalidArgument('tick', `${iso(tickMs)} ${reason}`);
  if (view.isToBeSkipped(tickMs)) throw refuse('is already going to be skipped');
  if (view.isPending(tickMs)) return { ticksMs, needsOutcomes: view.isHiddenFromOlder(tickMs) };
  const ending = hasEnded(view, tickMs) ? view.endingOf(tickMs) : undefined;
  if (ending === 'failed') return { ticksMs, needsOutcomes: true };
  if (ending !== undefined || tickMs <= Date.parse(view.record.tick))
    throw refuse('is already over');
  if (!timelineOf(view).has(tickMs)) throw refuse("is not a time of the job's schedule");
  return { ticksMs };
}

export interface Backfill {
  readonly fromMs: number;
  readonly toMs: number | undefined;
  readonly force: boolean;
  readonly dryRun: boolean;
}

export function backfillTicks(view: JobView, backfill: Backfill): Choice {
  const { fromMs, toMs = view.nowMs, force, dryRun } = backfill;
  if (fromMs > toMs) throw invalidArgument('from', `must not be after ${iso(toMs)}`);
  const timeline = timelineOf(view);
  const knownMs = timeline.schedules[0]?.sinceMs;
  if (knownMs !== undefined && fromMs < knownMs)
    throw invalidArgument('from', `must be after ${iso(knownMs)}: earlier schedules are not kept`);
  const past: number[] = [];
  let nextMs = timeline.after(fromMs - 1);
  for (
    ;
    nextMs !== undefined && nextMs <= Math.min(toMs, view.nowMs);
    nextMs = timeline.after(nextMs)
  )
    if (past.push(nextMs) > REQUEST_TICKS_MAX)
      throw limitExceeded('backfill', REQUEST_TICKS_MAX, 'ticks');
  const wanted = past.filter(
    (ms) => !view.isPending(ms) && (force || view.endingOf(ms) !== 'succeeded'),
  );
  // An older worker would run such a tick twice: for the request, and for the schedule.
  const ticksMs = wanted.filter((ms) => keepsOutcomes(view.record) || !view.isAhead(ms));
  if (ticksMs.length === 0 && !dryRun) {
    const why = past.length === 0 ? 'has no past tick' : 'has only succeeded or waiting ticks';
    throw invalidArgument('from', `${iso(fromMs)} to ${iso(toMs)} ${why}`);
  }
  const unknownMs = ticksMs.filter((ms) => view.outcomeOf(ms) === 'unknown');
  const owed = wanted.length - ticksMs.length;
  return {
    ticksMs,
    needsOutcomes: force || ticksMs.some((ms) => view.isAhead(ms)),
    unknownMs,
    leftOut: past.filter((ms) => !ticksMs.includes(ms)).map((ms) => leftOut(view, ms)),
    warnings: [
      unknownMs.length > 0 &&
        `no outcome is known for ${unknownMs.length} of these ticks, so they may have run before`,
      owed > 0 &&
        `${owed} owed ticks were left out, because an older worker led last; ` +
          'repeat this after the schedule has passed them',
      nextMs !== undefined &&
        nextMs <= toMs &&
        `the ticks from ${iso(nextMs)} were left out, because they are not due yet`,
    ],
  };
}
