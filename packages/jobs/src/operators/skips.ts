// Which ticks are left out, because of a request to skip them or a change of the schedule.

import { dateTickOf, type Day, DAY_MS, dayOf, dayOfDateTick } from '../timing/local-time.js';
import { isMissingTick } from '../timing/missing-dates.js';
import { ticksOfSamePeriod } from '../timing/repeated-periods.js';
import { type Ending, isOpen } from '../stored/outcome-ranges.js';
import { endingOf, isTriggered, type Outcomes } from '../stored/outcomes.js';
import {
  type JobRecord,
  unfinishedTicks,
  type StoredRequest,
  ticksLeft,
  type Unfinished,
} from '../stored/records.js';
import { readableTimeline, type Timeline } from '../timing/timeline.js';

/** Limits the searches of the cron expression for a job's status, because a node must not stall. */
const SKIPS_FOLLOWED = 31;

/** The state of a job as its leader knows it. */
export interface LeaderState {
  readonly record: JobRecord;
  readonly outcomes: Outcomes;
  readonly timeline: Timeline;
}

/**
 * The ticks that a skip applies to. If a new schedule moves a future tick within its day, the skip
 * moves with it.
 */
export function targetsOf(skip: StoredRequest, timeline: Timeline): readonly number[] {
  return skip.ticksMs.map((ms) => {
    if (isTriggered(ms)) return onlyTickOn(timeline, dayOfDateTick(timeline.schedules, ms)) ?? ms;
    return skip.needsOutcomes ? ms : (timeline.moved(ms) ?? ms);
  });
}

function onlyTickOn(timeline: Timeline, day: Day | undefined): number | undefined {
  const [only, other] = day === undefined ? [] : timeline.ticksOn(day);
  return other === undefined ? only : undefined;
}

/**
 * Whether an operator skipped this tick's date while the date had no tick, and a later change of
 * the schedule has given it one again.
 */
export function isDateSkipped({ outcomes, timeline }: LeaderState, tickMs: number): boolean {
  if (timeline.schedules.length < 2 || outcomes.triggered.length === 0) return false;
  const day = dayOf(timeline.schedules, tickMs);
  const ending = endingOf(outcomes, dateTickOf(timeline.schedules, day));
  return ending === 'skipped' && onlyTickOn(timeline, day) === tickMs;
}

/**
 * Why the tick must not run, if a change of the schedule has given its period another tick. That
 * one counts if it has succeeded, or is the earlier one and may still run.
 */
export function whyPeriodIsTaken(
  { record, outcomes, timeline }: LeaderState,
  tickMs: number,
): string | undefined {
  const startedMs = unfinishedTicks(record).map(({ scheduledAtMs }) => scheduledAtMs);
  const addedMs = [
    ...outcomes.triggered.map(({ fromMs }) => fromMs),
    ...startedMs.filter(isTriggered),
  ];
  const otherMs = ticksOfSamePeriod(timeline, tickMs, addedMs).find((ms) => {
    const ending = endingOf(outcomes, ms);
    return ending === 'succeeded' || (ms < tickMs && (isOpen(ending) || startedMs.includes(ms)));
  });
  if (otherMs === undefined) return undefined;
  return `the schedule has changed, and its period already has the tick ${timeline.text(otherMs)}`;
}

/** A change of the schedule affects only its own period, of which a year is the longest. */
const CHANGE_LASTS_MS = 368 * DAY_MS;
const timelines = new WeakMap<object, Timeline>();

/** The value of `JobRecord.leftOutMs`. */
export function nextLeftOut(record: JobRecord, outcomes: Outcomes): readonly number[] | undefined {
  const { schedules = [] } = record;
  const doneMs = Date.parse(record.tick);
  const changedMs = schedules.at(-1)?.sinceMs ?? 0;
  if (schedules.length < 2 || doneMs > changedMs + CHANGE_LASTS_MS) return undefined;
  const timeline = timelines.get(schedules) ?? readableTimeline(record);
  timelines.set(schedules, timeline);
  const state = { record, outcomes, timeline };
  const ticksMs: number[] = [];
  for (let ms = timeline.after(doneMs); ms !== undefined; ms = timeline.after(ms)) {
    if (!isDateSkipped(state, ms) && whyPeriodIsTaken(state, ms) === undefined) break;
    if (ticksMs.push(ms) === SKIPS_FOLLOWED) break;
  }
  return ticksMs.length > 0 ? ticksMs : undefined;
}

/** The request to skip this tick. A requested tick is affected only by later requests. */
export function skipOf(
  { scheduledAtMs, request = 0 }: Pick<Unfinished, 'scheduledAtMs' | 'request'>,
  requests: readonly StoredRequest[],
  timeline: Timeline,
): StoredRequest | undefined {
  const isTarget = (ms: number): boolean =>
    ms === scheduledAtMs || ms === timeline.inOwnZoneData(scheduledAtMs);
  return requests.find(
    (it) => it.action === 'skip' && it.id > request && targetsOf(it, timeline).some(isTarget),
  );
}

/** The first tick from `nextMs` on that neither a request nor a change of the schedule skips. */
export function firstUnskipped(
  record: JobRecord,
  nextMs: number,
  requests: readonly Pick<StoredRequest, 'action' | 'ticksMs'>[],
): number | undefined {
  const skips = requests.flatMap(({ action, ticksMs }) => (action === 'skip' ? ticksMs : []));
  const ahead = [...(record.leftOutMs ?? []), ...skips].filter(
    (ms) => ms > Date.parse(record.tick),
  );
  if (ahead.length === 0) return nextMs;
  const timeline = readableTimeline(record);
  const skipped = new Set(ahead.slice(0, SKIPS_FOLLOWED).map((ms) => timeline.moved(ms) ?? ms));
  let tickMs: number | undefined = nextMs;
  while (tickMs !== undefined && skipped.has(tickMs)) tickMs = timeline.after(tickMs);
  return tickMs;
}

/** What the leader has to do about one skip request. */
export interface SkipState {
  /** The open ticks to mark as skipped now. */
  readonly openMs: readonly number[];
  /** Whether one of the ticks to skip has yet to come up. */
  readonly isWaiting: boolean;
  /** Why the skip had no effect, if it has ended without skipping its tick. */
  readonly whyIneffective: string | undefined;
}

export function skipState(
  skip: StoredRequest,
  requests: readonly StoredRequest[],
  { record, outcomes, timeline }: LeaderState,
): SkipState {
  const earlier = requests.filter(({ action, id }) => action !== 'skip' && id < skip.id);
  const pending = new Set([
    ...unfinishedTicks(record).flatMap((it) =>
      (it.request ?? 0) < skip.id ? it.scheduledAtMs : [],
    ),
    ...earlier.flatMap((request) => ticksLeft(record, request)),
  ]);
  const isAhead = (ms: number): boolean =>
    ms > Date.parse(record.tick) && endingOf(outcomes, ms) === undefined && timeline.has(ms);
  const targets = targetsOf(skip, timeline);
  const over = targets.filter((ms) => !pending.has(ms) && !isAhead(ms));
  const stateOf = (ms: number): Ending =>
    endingOf(outcomes, ms) ?? (isMissingTick(timeline, ms) ? 'dropped' : 'succeeded');
  const voidMs = over.find((ms) => stateOf(ms) === 'succeeded');
  const why = (ms: number): string => {
    if (endingOf(outcomes, ms) === 'succeeded') return 'the tick has succeeded';
    return timeline.has(ms) ? 'the tick is over' : 'the job no longer has that tick';
  };
  return {
    openMs: over.filter((ms) => isOpen(stateOf(ms))),
    isWaiting: over.length < targets.length,
    whyIneffective:
      voidMs === undefined
        ? undefined
        : `the skip of ${timeline.text(voidMs)} is void: ${why(voidMs)}`,
  };
}
