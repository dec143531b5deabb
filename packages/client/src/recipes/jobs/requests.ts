// Decides which ticks an operator's request is about. Each function throws INVALID_ARGUMENT if the
// request would do nothing, or would run a tick twice.

import { invalidArgument, limitExceeded } from '../../errors.js';
import {
  HISTORY_SIZE,
  iso,
  type JobHistoryEntry,
  type JobRecord,
  type JobRequest,
  parseTime,
  recordKey,
  unfinishedOf,
  unrecordedOf,
} from './records.js';
import type { JobElection } from './status.js';
import { hasSucceeded, runsOf } from './ticks.js';
import { Timeline } from './timeline.js';

/** A date, milliseconds since 1970, or ISO 8601 text with an offset. */
export type TimeInput = Date | number | string;

export interface JobView {
  readonly name: string;
  readonly record: JobRecord;
  readonly election: JobElection | undefined;
  readonly requests: readonly JobRequest[];
  /** The backfill that is partly done, with all of its ticks. */
  readonly started: JobRequest | undefined;
  /** Newest first. */
  readonly history: readonly JobHistoryEntry[];
  readonly nowMs: number;
}

const BACKFILL_TICKS_MAX = 1_000;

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

/** Whether the tick is running, waits for a retry, or has been requested. */
function isPending({ record, requests }: JobView, tickMs: number): boolean {
  return (
    unfinishedOf(record)?.scheduledAtMs === tickMs ||
    requests.some(({ action, ticksMs }) => action !== 'skip' && ticksMs.includes(tickMs))
  );
}

export function triggerTick(view: JobView): number {
  let tickMs = view.nowMs;
  // Scheduled ticks are whole seconds, so any other time has an idempotency key of its own.
  while (tickMs % 1_000 === 0 || isPending(view, tickMs) || hasSucceeded(view.history, tickMs))
    tickMs += 1;
  return tickMs;
}

export function retryTick(view: JobView, given: number | undefined): number {
  const { history, name } = view;
  const failures = history
    .filter((entry) => entry.type === 'run')
    .filter(({ result }) => result === 'failed' || result === 'timed-out')
    .filter((run) => run.willRetry !== true || !hasSucceeded(history, run.scheduledAtMs));
  const tickMs = given ?? failures[0]?.scheduledAtMs;
  if (tickMs === undefined) throw invalidArgument('job', `'${name}' has no failed run to retry`);
  const refuse = (reason: string): Error => invalidArgument('tick', `${iso(tickMs)} ${reason}`);
  if (hasSucceeded(history, tickMs)) throw refuse('has succeeded, so it does not run again');
  if (isPending(view, tickMs)) throw refuse('is already running or waiting to run');
  const runs = runsOf(history, tickMs);
  const isKnown = runs.some(({ scheduledAtMs }) => scheduledAtMs === tickMs);
  if (!isKnown && !(runs.length > 0 && timelineOf(view).has(tickMs)))
    throw refuse('is not in the history; use a backfill for older ticks');
  // An older worker may have made the next attempt, and left no entry.
  const [last] = runs;
  if (last?.cause === 'schedule' && (last.result === 'interrupted' || last.willRetry === true))
    throw refuse('has no recorded result and may have succeeded; a backfill runs it anyway');
  return tickMs;
}

export function skipTick(view: JobView, given: number | undefined): number {
  const { record, name, nowMs, requests } = view;
  const doneMs = Date.parse(record.tick);
  let tickMs = given ?? unfinishedOf(record)?.scheduledAtMs;
  if (tickMs === undefined) {
    tickMs = timelineOf(view).after(doneMs);
    if (tickMs === undefined) throw invalidArgument('job', `'${name}' has no tick left to skip`);
    const lastMs = timelineOf(view).latest(nowMs) ?? tickMs;
    if (lastMs > tickMs)
      throw invalidArgument('tick', `is required: ${iso(tickMs)} to ${iso(lastMs)} are all due`);
  }
  const chosenMs = tickMs;
  const refuse = (reason: string): Error => invalidArgument('tick', `${iso(chosenMs)} ${reason}`);
  if (requests.some(({ action, ticksMs }) => action === 'skip' && ticksMs.includes(chosenMs)))
    throw refuse('is already going to be skipped');
  if (isPending(view, tickMs)) return tickMs;
  if (tickMs <= doneMs) throw refuse('is already over');
  if (!timelineOf(view).has(tickMs)) throw refuse("is not a time of the job's schedule");
  return tickMs;
}

export function backfillTicks(
  view: JobView,
  fromMs: number,
  toMs: number = view.nowMs,
): readonly number[] {
  if (fromMs > toMs) throw invalidArgument('from', `must not be after ${iso(toMs)}`);
  // The history may no longer show the ticks that this backfill has already run.
  const { started } = view;
  if (started?.ticksMs.some((ms) => fromMs <= ms && ms <= toMs)) {
    const why = `overlaps request ${started.id}, which is in progress`;
    throw invalidArgument('from', `${iso(fromMs)} to ${iso(toMs)} ${why}`);
  }
  const timeline = timelineOf(view);
  const knownMs = timeline.schedules[0]?.sinceMs;
  if (knownMs !== undefined && fromMs < knownMs)
    throw invalidArgument('from', `must be after ${iso(knownMs)}: earlier schedules are not kept`);
  // Later ticks are still ahead of the regular schedule, which runs them.
  const endMs = Math.min(toMs, Date.parse(view.record.tick));
  const ticksMs: number[] = [];
  for (
    let ms = timeline.after(fromMs - 1);
    ms !== undefined && ms <= endMs;
    ms = timeline.after(ms)
  ) {
    if (ticksMs.push(ms) > BACKFILL_TICKS_MAX)
      throw limitExceeded('backfill', BACKFILL_TICKS_MAX, 'ticks');
  }
  const wanted = ticksMs.filter((ms) => !hasSucceeded(view.history, ms) && !isPending(view, ms));
  if (wanted.length > 0) return wanted;
  const why = ticksMs.length === 0 ? 'has no past tick' : 'has only succeeded or waiting ticks';
  throw invalidArgument('from', `${iso(fromMs)} to ${iso(toMs)} ${why}`);
}

/** A warning if the history is incomplete and has no entry for some of a backfill's ticks. */
export function repeatWarning(
  { record, history }: JobView,
  ticksMs: readonly number[],
): string | undefined {
  const isIncomplete =
    (record.nextId ?? 0) > HISTORY_SIZE ||
    unrecordedOf(record) !== undefined ||
    history.some(({ type }) => type === 'unrecorded-runs');
  const unknown = ticksMs.filter((ms) => runsOf(history, ms).length === 0).length;
  if (!isIncomplete || unknown === 0) return undefined;
  return `the history has no entry for ${unknown} of these ticks, so they may have run before`;
}
