// Decides which ticks an operator's request is about. Each function throws INVALID_ARGUMENT if the
// request would do nothing, or would run a tick twice.

import { invalidArgument, limitExceeded } from '@raftd/protocol';
import { dateText, dateTickOf, dayOf, dayOfDateTick } from '../timing/local-time.js';
import { missingBetween } from '../timing/missing-dates.js';
import { isOpen, openIn } from '../stored/outcome-ranges.js';
import { rangeOf, unrepairedOf, unrepairedTicks } from '../stored/outcomes.js';
import { missingTicks, openSummary, openTicks } from './open-ticks.js';
import { type JobRequest, recordKey, unfinishedTicks } from '../stored/records.js';
import { unscheduledDateWarning, isMissingBeforeTrigger, whyRepeated } from './repairs.js';
import { type JobView, withSummary } from './job-view.js';
import { mayHaveRun } from './may-have-run.js';
import { firstUnskipped } from './skips.js';
import { toSpan, type When } from '../timing/time-input.js';
import { Timeline } from '../timing/timeline.js';

/** The ticks of a request, and what the operator should know about them. */
export interface Choice {
  readonly ticksMs: readonly number[];
  /** See `StoredRequest.needsOutcomes`. */
  readonly needsOutcomes?: boolean;
  /** See `JobRequest.openThroughMs`. */
  readonly openThroughMs?: number | undefined;
  /** The chosen ticks that may have run before. */
  readonly unknownMs?: readonly number[];
  readonly leftOut?: readonly LeftOut[];
  /** Messages for the operator. Entries that are false are ignored. */
  readonly warnings?: readonly (string | false)[];
  /** A warning, if the tick may not be the one that the operator means. */
  readonly doubt?: string | false;
}

/** A tick that a request was asked to include, but does not. */
export interface LeftOut {
  readonly scheduledAtMs: number;
  readonly outcome: 'succeeded' | 'running' | 'owed';
}

const REQUEST_TICKS_MAX = 1_000;

function timelineOf({ name, record }: JobView): Timeline {
  if (record.schedules !== undefined) return new Timeline(recordKey(name), record.schedules);
  throw invalidArgument('job', `'${name}' has no stored schedule; start one of its workers first`);
}

/** Whether the time is a tick with an outcome, as opposed to a time between two such ticks. */
function hasEnded(view: JobView, tickMs: number): boolean {
  const range = rangeOf(view.outcomes, tickMs);
  if (range === undefined) return false;
  const isEnd = range.fromMs === tickMs || (range.open > 0 && range.toMs === tickMs);
  return (
    isEnd || view.timeline.has(range.toMs === tickMs ? view.timeline.inOwnZoneData(tickMs) : tickMs)
  );
}

const leftOut = (view: JobView, scheduledAtMs: number): LeftOut => {
  return { scheduledAtMs, outcome: view.outcomeOf(scheduledAtMs) as LeftOut['outcome'] };
};

/** The tick that an operator means by a date, or by a time without its milliseconds. */
function tickAt(view: JobView, when: When, isRetry = false): number {
  const { timeline, outcomes, record } = view;
  const { schedules } = timeline;
  const started = unfinishedTicks(record).map(({ scheduledAtMs }) => scheduledAtMs);
  if (typeof when === 'number') {
    const added = [...outcomes.triggered.map(({ fromMs }) => fromMs), ...started];
    const near = new Set(added.filter((ms) => ms - (ms % 1_000) === when));
    return near.size === 1 && !timeline.has(when) ? Math.min(...near) : view.asStored(when);
  }
  const [first, second] = timelineOf(view).ticksOn(when.day);
  const dateTick = dateTickOf(schedules, when.day);
  if (first === undefined && view.outcomeOf(dateTick) !== 'unknown') return dateTick;
  const { fromMs = 0, toMs = 0 } = toSpan(schedules, when, when);
  const scheduled = outcomes.scheduled.filter((it) => it.toMs >= fromMs && it.fromMs <= toMs);
  // Two ticks are enough to tell that the date is ambiguous.
  const open = new Set<number>();
  for (const ticksMs of [unrepairedTicks({ ...outcomes, scheduled }, timeline), started]) {
    for (const ms of ticksMs) {
      if (open.size === 2) break;
      if (dayOf(schedules, timeline.inOwnZoneData(ms)) === when.day) open.add(ms);
    }
  }
  const unfinished = [...open];
  const [only, other] = unfinished.length > 0 ? unfinished : [first, second];
  if (only !== undefined && other === undefined) return view.asStored(only);
  // If a trigger already has a tick on that date, use that tick instead of adding one.
  const triggered = [
    ...outcomes.triggered.map((it) => it.fromMs),
    ...view.requests.flatMap((it) => it.ticksMs),
  ];
  if (only === undefined && isRetry)
    return triggered.find((ms) => dayOf(schedules, ms) === when.day) ?? dateTick;
  if (only === undefined || other === undefined)
    throw invalidArgument('tick', `${dateText(when.day)} has no tick`);
  const skipped = isRetry && unfinished.length === 0 ? lastSkipped(view, fromMs, toMs) : [];
  const examples = skipped.length > 0 ? skipped : [only, other];
  const named = examples.map((ms) => timeline.text(ms)).join(' or ');
  const what = skipped.length > 0 ? `the skipped tick ${named}` : named;
  throw invalidArgument(
    'tick',
    `${dateText(when.day)} has several ticks; name one, such as ${what}`,
  );
}

/** The first and the last tick of the latest series of skipped ticks in a period. */
function lastSkipped({ outcomes, timeline }: JobView, fromMs: number, toMs: number): number[] {
  for (const range of outcomes.scheduled.toReversed()) {
    const [startMs, endMs] = [Math.max(range.fromMs, fromMs), Math.min(range.toMs, toMs)];
    if (range.ending !== 'skipped' || startMs > endMs) continue;
    const firstMs = timeline.after(startMs - 1) ?? Infinity;
    if (firstMs <= endMs) return [...new Set([firstMs, timeline.latest(endMs) ?? firstMs])];
  }
  return [];
}

/** A warning about the open ticks that remain if only `chosenMs` is taken. */
function openTicksLeft(view: JobView, action: 'retry' | 'skip', chosenMs: number): string | false {
  const { ticks, lastMs = 0 } = openSummary(view.record, view.nowMs);
  const taken = new Set([chosenMs, ...view.requests.flatMap(({ ticksMs }) => ticksMs)]);
  const isCounted = (ms: number): boolean =>
    isOpen(view.endingOf(ms)) || view.record.missingMs?.includes(ms) === true;
  const left = ticks - [...taken].filter(isCounted).length;
  if (left <= 0) return false;
  const [chosen, last] = [chosenMs, lastMs].map((ms) => view.timeline.text(ms));
  const open = left === 1 ? 'the open tick' : `the ${left} open ticks`;
  const latest = taken.has(lastMs) ? 'before it' : left === 1 ? last : `up to ${last}`;
  const skipped = view.isPending(chosenMs) ? 'the current' : 'the next';
  const which = action === 'retry' ? 'the last open' : skipped;
  return (
    `no tick was named, so this is a ${action} of ${which} tick, ${chosen}, and not of ` +
    `${open} ${latest}; name a tick or its date to choose another`
  );
}

function noOpenTick(view: JobView, action: 'retry' | 'skip'): Error {
  const waiting = ': each of its open ticks is already waiting to run or to be skipped';
  const cleared =
    unrepairedOf(view.outcomes).ticks > 0
      ? `: clearOnSuccess has cleared its failed ticks; name one to ${action} it`
      : '';
  const why = openSummary(view.record, view.nowMs).ticks > 0 ? waiting : cleared;
  return invalidArgument('job', `'${view.name}' has no failed run to ${action}${why}`);
}

/**
 * As many open ticks after `afterMs` as a request can list, except those that are waiting to run or
 * to be skipped, and those whose run would repeat a period.
 */
export function nextOpenTicks(
  view: JobView,
  action: JobRequest['action'],
  afterMs: number,
  throughMs: number,
): Choice {
  const [ticksMs, pendingMs, warnings]: [number[], number[], string[]] = [[], [], []];
  let openThroughMs: number | undefined;
  for (const ms of openTicks(view, view.nowMs, afterMs)) {
    if (ms > throughMs) break;
    if (ticksMs.length === REQUEST_TICKS_MAX) {
      openThroughMs = throughMs;
      break;
    }
    if (view.isPending(ms)) pendingMs.push(ms);
    if (view.isPending(ms) || view.isToBeSkipped(ms)) continue;
    const repeated = action === 'skip' ? undefined : whyRepeated(view, ms);
    if (repeated === undefined) ticksMs.push(ms);
    else warnings.push(repeated);
  }
  return { ticksMs, openThroughMs, leftOut: pendingMs.map((ms) => leftOut(view, ms)), warnings };
}

/** Chooses all open ticks. */
export function allOpen(view: JobView, action: 'retry' | 'skip'): Choice {
  const { lastMs = 0 } = openSummary(withSummary(view.record, view.outcomes), view.nowMs);
  // An earlier request that goes on by itself covers the ticks that it does not list yet.
  const coveredMs = view.requests.map((it) => (it.action === action && it.openThroughMs) || -1);
  const choice = nextOpenTicks(view, action, Math.max(-1, ...coveredMs), lastMs);
  const { ticksMs, warnings = [] } = choice;
  if (ticksMs.length === 0)
    throw warnings.length > 0
      ? invalidArgument('tick', warnings.join('; '))
      : noOpenTick(view, action);
  if (action === 'skip') return { ...choice, needsOutcomes: true, unknownMs: [], doubt: false };
  const unknownMs = [
    ...ticksMs.filter((ms) => mayHaveRun(view, ms)),
    ...(choice.openThroughMs === undefined ? [] : unknownAfter(view, ticksMs.at(-1) ?? 0)),
  ];
  const doubts = ticksMs
    .filter((ms) => isMissingBeforeTrigger(view, ms))
    .map((ms) => unscheduledDateWarning(view, ms));
  return { ...choice, needsOutcomes: false, unknownMs, doubt: doubts.join('; ') || false };
}

/** The first open ticks that may have run, of those that the leader adds to a request later. */
function unknownAfter(view: JobView, afterMs: number): readonly number[] {
  const { outcomes, timeline, record, nowMs } = view;
  const ranges = [...outcomes.scheduled, ...outcomes.triggered].filter(
    ({ ending, toMs }) => ending === 'unconfirmed' && toMs > afterMs,
  );
  const unconfirmed = Iterator.from(ranges).flatMap((range) => openIn(range, timeline));
  return Iterator.from([unconfirmed, missingTicks(record, nowMs)])
    .flatMap((ticksMs) => ticksMs)
    .filter((ms) => ms > afterMs && !view.isPending(ms) && mayHaveRun(view, ms))
    .take(REQUEST_TICKS_MAX)
    .toArray();
}

/** Searches one range of outcomes at a time, because a job can have very many open ticks. */
function findLastOpen(view: JobView, isWanted: (tickMs: number) => boolean): number | undefined {
  const startsMs = view.outcomes.scheduled.flatMap(({ open, fromMs }) => (open > 0 ? fromMs : []));
  let endMs = Infinity;
  for (const startMs of [0, ...startsMs].reverse()) {
    let foundMs: number | undefined;
    for (const ms of openTicks(view, view.nowMs, startMs - 1)) {
      if (ms >= endMs) break;
      if (isWanted(ms)) foundMs = ms;
    }
    if (foundMs !== undefined) return foundMs;
    endMs = startMs;
  }
  return undefined;
}

/** The tick that failed last, or else the latest open one. */
function lastOpenTick(view: JobView): number | undefined {
  const failures = view.history
    .filter((entry) => entry.type === 'run')
    .filter(({ result }) => result === 'failed' || result === 'timed-out')
    .map(({ scheduledAtMs }) => scheduledAtMs);
  const lastMs = [unrepairedOf(view.outcomes), openSummary(view.record, view.nowMs)].flatMap(
    (it) => it.lastMs ?? [],
  );
  const isFree = (ms: number): boolean => !view.isToBeSkipped(ms);
  const candidates = [...failures, ...lastMs].filter(isFree);
  const having = (...outcomes: string[]): number | undefined =>
    candidates.find((ms) => outcomes.includes(view.outcomeOf(ms)));
  return (
    having('failed', 'dropped', 'unconfirmed', 'missing') ??
    // The caller refuses a tick in one of these states, and says why.
    having('running', 'owed', 'unknown') ??
    // The history may no longer show the failures before one that is going to be skipped.
    findLastOpen(view, isFree)
  );
}

/** Whether this is the tick of a date that no stored schedule names, and that has not run. */
function isUnscheduledDate(view: JobView, tickMs: number): boolean {
  const { timeline } = view;
  const day = dayOfDateTick(timeline.schedules, tickMs);
  if (day === undefined || tickMs < (timeline.schedules[0]?.sinceMs ?? 0)) return false;
  return view.outcomeOf(tickMs) === 'unknown' && timeline.ticksOn(day).next().done === true;
}

/** Chooses the tick to retry: the given one, or else the last open one. */
export function retryTick(view: JobView, given: When | undefined, force: boolean): Choice {
  const tickMs = given === undefined ? lastOpenTick(view) : tickAt(view, given, true);
  if (tickMs === undefined) throw noOpenTick(view, 'retry');
  const refuse = (reason: string): Error =>
    invalidArgument('tick', `${view.timeline.text(tickMs)} ${reason}`);
  if (view.isPending(tickMs)) throw refuse('is already running or waiting to run');
  const repeated = force ? undefined : whyRepeated(view, tickMs);
  if (repeated !== undefined) throw invalidArgument('tick', repeated);
  if (isUnscheduledDate(view, tickMs) || view.outcomeOf(tickMs) === 'missing') {
    if (tickMs > view.nowMs + 1_000) throw refuse('has not begun yet');
    const left = given === undefined && openTicksLeft(view, 'retry', tickMs);
    const doubt = unscheduledDateWarning(view, tickMs) || left;
    return { ticksMs: [tickMs], doubt, ...(mayHaveRun(view, tickMs) && { unknownMs: [tickMs] }) };
  }
  if (!hasEnded(view, tickMs)) {
    if (!view.timeline.has(tickMs)) throw refuse('is not a tick of the job');
    if (view.isAhead(tickMs)) throw refuse('has not run yet');
    throw refuse('has no recorded result and may have succeeded; a backfill runs it anyway');
  }
  if (view.endingOf(tickMs) === 'succeeded' && !force)
    throw refuse('has succeeded, so it runs again only with the option force (--force in raftctl)');
  const doubt = given === undefined && openTicksLeft(view, 'retry', tickMs);
  const unknownMs = mayHaveRun(view, tickMs) ? [tickMs] : [];
  return { ticksMs: [tickMs], needsOutcomes: force || view.isAhead(tickMs), doubt, unknownMs };
}

function currentOrNext(view: JobView): number {
  const { record, name, nowMs } = view;
  const open = [record.running, ...unfinishedTicks(record)].find(
    (tick) => tick !== undefined && view.isPending(tick.scheduledAtMs),
  );
  if (open !== undefined) return open.scheduledAtMs;
  const doneMs = Date.parse(record.tick);
  const timeline = timelineOf(view);
  const { nextMs } = record;
  const firstMs =
    nextMs && nextMs > doneMs ? timeline.inOwnZoneData(nextMs) : timeline.after(doneMs);
  const tickMs = firstMs && firstUnskipped(record, firstMs, []);
  if (tickMs === undefined) throw invalidArgument('job', `'${name}' has no tick left to skip`);
  const lastMs = view.timeline.latest(nowMs) ?? tickMs;
  if (lastMs > tickMs)
    throw invalidArgument(
      'tick',
      `is required: ${view.timeline.text(tickMs)} to ${view.timeline.text(lastMs)} are all due`,
    );
  return tickMs;
}

/** Chooses the tick to skip: the given one, or else the one in progress, or else the next one. */
export function skipTick(view: JobView, given: When | undefined): Choice {
  const tickMs = given === undefined ? currentOrNext(view) : tickAt(view, given);
  const ticksMs = [tickMs];
  const doubt = given === undefined && openTicksLeft(view, 'skip', tickMs);
  const refuse = (reason: string): Error =>
    invalidArgument('tick', `${view.timeline.text(tickMs)} ${reason}`);
  if (view.isToBeSkipped(tickMs)) throw refuse('is already going to be skipped');
  if (view.isPending(tickMs)) return { ticksMs, doubt };
  const ending = hasEnded(view, tickMs) ? view.endingOf(tickMs) : undefined;
  if (isOpen(ending) || view.outcomeOf(tickMs) === 'missing')
    return { ticksMs, needsOutcomes: true };
  if (ending !== undefined || tickMs <= Date.parse(view.record.tick))
    throw refuse('is already over');
  if (!timelineOf(view).has(tickMs)) throw refuse("is not a time of the job's schedule");
  return { ticksMs, doubt };
}

/** The parsed options of `JobHandle.backfill()`. */
export interface Backfill {
  readonly from: When;
  readonly to: When | undefined;
  readonly force: boolean;
  readonly dryRun: boolean;
}

/** Chooses the ticks and missing dates to run in a past period. */
export function backfillTicks(view: JobView, backfill: Backfill): Choice {
  const { force, dryRun } = backfill;
  const timeline = timelineOf(view);
  const span = toSpan(timeline.schedules, backfill.from, backfill.to);
  const { fromMs = 0, toMs = view.nowMs } = span;
  if (fromMs > toMs) throw invalidArgument('from', `must not be after ${view.timeline.text(toMs)}`);
  const knownMs = timeline.schedules[0]?.sinceMs;
  if (knownMs !== undefined && fromMs < knownMs)
    throw invalidArgument(
      'from',
      `must be after ${view.timeline.text(knownMs)}: earlier schedules are not kept`,
    );
  const lastMs = Math.min(toMs, view.nowMs);
  const found = new Set<number>();
  let nextMs = timeline.after(fromMs - 1);
  for (let previousMs = timeline.latest(fromMs - 1); ; nextMs = timeline.after(nextMs)) {
    for (const ms of [...missingBetween(timeline, previousMs, nextMs), nextMs ?? Infinity])
      if (ms >= fromMs && ms <= lastMs && span.has(ms)) found.add(view.asStored(ms));
    if (found.size > REQUEST_TICKS_MAX) throw limitExceeded('backfill', REQUEST_TICKS_MAX, 'ticks');
    if (nextMs === undefined || nextMs > lastMs) break;
    previousMs = nextMs;
  }
  const repeats = new Map([...found].map((ms) => [ms, force ? undefined : whyRepeated(view, ms)]));
  const repeated = [...repeats.values()].filter((why) => why !== undefined);
  const past = [...found].filter((ms) => !repeats.get(ms)).sort((one, other) => one - other);
  const ticksMs = past.filter(
    (ms) => !view.isPending(ms) && (force || view.endingOf(ms) !== 'succeeded'),
  );
  const text = (when: When): string =>
    typeof when === 'object' ? dateText(when.day) : view.timeline.text(when);
  const whyEmpty = (): string =>
    `${text(backfill.from)} to ${text(backfill.to ?? toMs)} ` +
    (past.length === 0
      ? 'has no past tick; to run a date that the schedule does not have, retry that date'
      : 'has only succeeded or waiting ticks');
  if (ticksMs.length === 0 && !dryRun) {
    if (repeated.length > 0) throw invalidArgument('tick', repeated.join('; '));
    throw invalidArgument('from', whyEmpty());
  }
  const unknownMs = ticksMs.filter(
    (ms) => view.outcomeOf(ms) === 'unknown' || mayHaveRun(view, ms),
  );
  return {
    ticksMs,
    needsOutcomes: force || ticksMs.some((ms) => view.isAhead(ms)),
    unknownMs,
    leftOut: past.filter((ms) => !ticksMs.includes(ms)).map((ms) => leftOut(view, ms)),
    warnings: [
      ...repeated,
      found.size === 0 && whyEmpty(),
      unknownMs.length > 0 && `${unknownMs.length} of these ticks may have run before`,
      nextMs !== undefined &&
        nextMs <= toMs &&
        span.has(nextMs) &&
        `the ticks from ${view.timeline.text(nextMs)} were left out, because they are not due yet`,
    ],
  };
}
