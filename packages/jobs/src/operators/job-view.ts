// What has become of each tick, from the stored outcomes and what is still running or waiting.

import { upToDate } from '../stored/old-records.js';
import { dayOfDateTick, type StoredSchedule } from '../timing/local-time.js';
import { isMissingTick, missingAround, missingBetween } from '../timing/missing-dates.js';
import { endingOf, isTriggered, type Outcomes, rangeOf, unrepairedOf } from '../stored/outcomes.js';
import type { Ending, Range } from '../stored/outcome-ranges.js';
import {
  type JobHistoryEntry,
  type JobRecord,
  type JobRequest,
  unfinishedTicks,
  type StoredRequest,
  ticksLeft,
} from '../stored/records.js';
import { withAllSchedules } from '../stored/schedule-list.js';
import { nextLeftOut, targetsOf } from './skips.js';
import { type JobElection, type JobStatus, jobStatus } from './status.js';
import { mayBeSameTick, readableTimeline, type Timeline } from '../timing/timeline.js';

/**
 * `owed`: the tick is due or requested, or waits for its next attempt. `unknown`: it is older than
 * the stored outcomes, or its worker did not record how it ended. `missing`: a
 * change of the schedule or the clocks left this date without a tick. `dropped`: no tick of
 * its date had started when a later one was due. `unconfirmed`: it was due
 * before a recovery, and may or may not have run.
 */
export type TickOutcome =
  | 'succeeded'
  | 'failed'
  | 'dropped'
  | 'unconfirmed'
  | 'skipped'
  | 'running'
  | 'owed'
  | 'unknown'
  | 'missing';

/** One tick and its outcome, as `JobHandle.ticks()` returns it. */
export interface JobTick {
  readonly scheduledAtMs: number;
  /** The tick's date in the job's time zone, as YYYY-MM-DD. The job gets it as `tick.date`. */
  readonly date: string;
  /** The tick in ISO 8601 with the offset of that zone. Only the date, if the schedule lacks it. */
  readonly localTime: string;
  readonly outcome: TickOutcome;
  /** Whether a trigger created the tick. */
  readonly triggered: boolean;
}

/** A job's keys, parsed. */
export interface StoredKeys {
  readonly record: JobRecord;
  /** How the ticks have ended, if that is stored. */
  readonly outcomes: Outcomes | undefined;
  /** All of the job's schedules, of which the record lists the latest. */
  readonly schedules?: readonly StoredSchedule[] | undefined;
  /** Newest first. */
  readonly history: readonly JobHistoryEntry[];
  /** Oldest first. */
  readonly requests: readonly StoredRequest[];
  /**
   * Limits the searches of the cron expression that derive the outcomes that are not stored,
   * because a node must not stall. Outcomes that would need more are unknown.
   */
  readonly searchesMax?: number;
}

function currentOutcomes(keys: Omit<StoredKeys, 'requests'>, timeline: Timeline): Outcomes {
  let left = keys.searchesMax ?? Number.POSITIVE_INFINITY;
  const after = (ms: number): number | undefined => (left-- > 0 ? timeline.after(ms) : undefined);
  const lastOfDate = (ms: number): number => timeline.lastOfDate(ms);
  return upToDate(keys.outcomes, keys.record, keys.history, { after, lastOfDate });
}

/** The record, with what lists and metrics need to know of these outcomes. */
export function withSummary(record: JobRecord, outcomes: Outcomes): JobRecord {
  return { ...withOpenTicks(record, outcomes), leftOutMs: nextLeftOut(record, outcomes) };
}

/** The part of `withSummary` that needs no search of the cron expression. */
function withOpenTicks(record: JobRecord, outcomes: Outcomes): JobRecord {
  const { clearedMs = -1, gap, failure } = record;
  const open = record.missingMs?.filter((ms) => ms > clearedMs && !endingOf(outcomes, ms));
  const missingMs = open?.length ? open : undefined;
  const isInGap = ({ open, fromMs, toMs }: Range): boolean =>
    open > 0 && toMs > clearedMs && fromMs <= (gap?.lastMs ?? -1) && toMs >= (gap?.firstMs ?? 0);
  const hasGap = gap && (outcomes.scheduled.some(isInGap) || outcomes.triggered.some(isInGap));
  const unrepaired = unrepairedOf(outcomes, clearedMs);
  const isFailed = ({ ending, toMs }: Range): boolean => ending === 'failed' && toMs > clearedMs;
  const isRepaired = failure && ![...outcomes.scheduled, ...outcomes.triggered].some(isFailed);
  return {
    ...record,
    unrepaired,
    missingMs,
    ...(gap && !hasGap && { gap: undefined }),
    ...(isRepaired && { failure: undefined }),
  };
}

/** The record, with a summary that includes the outcomes that are not stored. */
export function withCurrentSummary(keys: Omit<StoredKeys, 'requests'>): JobRecord {
  const timeline = readableTimeline(withAllSchedules(keys.record, keys.schedules));
  return withOpenTicks(keys.record, currentOutcomes(keys, timeline));
}

/** A job at one moment. */
export class JobView {
  readonly record: JobRecord;
  readonly history: readonly JobHistoryEntry[];
  readonly timeline: Timeline;
  readonly outcomes: Outcomes;
  /** The requests that have ticks left, with only those ticks. */
  readonly requests: readonly JobRequest[];
  readonly name: string;
  readonly election: JobElection | undefined;
  readonly nowMs: number;
  /** The times of the ticks that are running or waiting to run. */
  readonly #pending: ReadonlySet<number>;

  constructor(name: string, keys: StoredKeys, election: JobElection | undefined, nowMs: number) {
    const { history } = keys;
    const record = withAllSchedules(keys.record, keys.schedules);
    this.name = name;
    this.election = election;
    this.nowMs = nowMs;
    this.history = history;
    this.timeline = readableTimeline(record);
    this.outcomes = currentOutcomes(keys, this.timeline);
    // A job that has never had a summary stays as healthy as its lists show it.
    this.record = record.unrepaired ? withOpenTicks(record, this.outcomes) : record;
    // Show a skip at its moved tick (see `targetsOf`), except on a node, which limits its searches.
    const showsMoves = keys.searchesMax === undefined;
    const ticksOf = (it: StoredRequest): readonly number[] =>
      it.action === 'skip' && showsMoves ? targetsOf(it, this.timeline) : ticksLeft(record, it);
    this.requests = keys.requests
      .map((it) => ({ ...it, ticksMs: ticksOf(it) }))
      .map(({ key: _, needsOutcomes: __, ...it }) => it)
      .filter(({ ticksMs }) => ticksMs.length > 0);
    // After a recovery, `running` can name a tick that is no longer open.
    const inProgress = unfinishedTicks(record).filter(
      (it) => it.request === undefined || it.scheduledAtMs === record.running?.scheduledAtMs,
    );
    const toRun = ({ action, ticksMs, force }: JobRequest): readonly number[] =>
      ticksMs.filter((ms) => action !== 'skip' && (force || this.endingOf(ms) !== 'succeeded'));
    this.#pending = new Set([
      ...inProgress.map((it) => it.scheduledAtMs),
      ...this.requests.flatMap(toRun),
    ]);
  }

  /** The time under which a worker with other zone data has stored this tick, or else `tickMs`. */
  asStored(tickMs: number): number {
    const range = rangeOf(this.outcomes, tickMs);
    if (range !== undefined && range.open === 0) return tickMs;
    // Only the ends of a range are stored.
    const ranges = range === undefined ? this.outcomes.scheduled : [range];
    const stored = [...this.#pending, ...ranges.flatMap(({ fromMs, toMs }) => [fromMs, toMs])];
    const isSame = (ms: number): boolean =>
      ms !== tickMs && mayBeSameTick(ms, tickMs) && this.timeline.inOwnZoneData(ms) === tickMs;
    return stored.find(isSame) ?? tickMs;
  }

  /** How the tick has ended. Undefined if it has no stored outcome. */
  endingOf(tickMs: number): Ending | undefined {
    return endingOf(this.outcomes, tickMs);
  }

  /** Whether the tick is running, waits for its next attempt, or has been requested. */
  isPending(tickMs: number): boolean {
    return this.#pending.has(tickMs);
  }

  /** The tick for a new trigger. It is unused even if `lastMs`, the previous one, is wrong. */
  triggerTickAfter(lastMs: number): number {
    let tickMs = Math.max(this.nowMs, lastMs + 1);
    while (!isTriggered(tickMs) || this.isPending(tickMs) || this.endingOf(tickMs)) tickMs += 1;
    return tickMs;
  }

  /** Whether the last request for the tick is a skip. A skip does not affect later requests. */
  isToBeSkipped(tickMs: number): boolean {
    return this.requests.findLast(({ ticksMs }) => ticksMs.includes(tickMs))?.action === 'skip';
  }

  /** Whether the schedule has yet to reach the tick. */
  isAhead(tickMs: number): boolean {
    return !isTriggered(tickMs) && tickMs > Date.parse(this.record.tick);
  }

  /** The state of a tick. Unlike `endingOf`, it also covers ticks that have not ended. */
  outcomeOf(tickMs: number): TickOutcome {
    const { running } = this.record;
    const { leader } = this.election ?? { leader: running };
    if (running?.scheduledAtMs === tickMs && String(leader?.token) === running.token)
      return 'running';
    if (this.isPending(tickMs)) return 'owed';
    const ending = this.endingOf(tickMs);
    if (ending !== undefined) return ending;
    if (isMissingTick(this.timeline, tickMs)) return 'missing';
    return this.isAhead(tickMs) ? 'owed' : 'unknown';
  }

  status(prefix = ''): JobStatus {
    return jobStatus(this.name, this.record, this.election, this.nowMs, this.requests, prefix);
  }

  /**
   * The ticks of a past period, newest first. By default, the period starts where the stored
   * outcomes start.
   */
  *ticks(fromMs?: number, toMs: number = Number.POSITIVE_INFINITY): Generator<JobTick> {
    const { sinceMs, scheduled, triggered } = this.outcomes;
    const known = [...triggered.map((range) => range.fromMs), ...this.#pending];
    const firstMs =
      fromMs ??
      known.reduce(
        (a, b) => Math.min(a, b),
        Math.min(sinceMs + 1, scheduled[0]?.fromMs ?? Infinity),
      );
    const { timeline } = this;
    const lastMs = Math.min(toMs, this.nowMs);
    /** The ticks that are not scheduled, oldest first. */
    const extra = [...new Set(known.filter((ms) => isTriggered(ms) && ms <= toMs))];
    const seen = new Set(extra);
    const add = (missingMs: readonly number[]): void => {
      const added = missingMs.filter((ms) => ms <= lastMs && !seen.has(ms));
      for (const ms of added) seen.add(ms);
      if (added.length === 0) return;
      extra.push(...added);
      extra.sort((one, other) => one - other);
    };
    extra.sort((one, other) => one - other);
    add(missingAround(timeline, lastMs));
    let nextMs = timeline.latest(lastMs);
    for (;;) {
      const isExtra = (extra.at(-1) ?? -Infinity) > (nextMs ?? -Infinity);
      const scheduledAtMs = isExtra ? extra.pop() : nextMs;
      if (scheduledAtMs === undefined || scheduledAtMs < firstMs) return;
      yield {
        scheduledAtMs,
        date: timeline.dateOf(scheduledAtMs),
        localTime: timeline.text(scheduledAtMs),
        outcome: this.outcomeOf(this.asStored(scheduledAtMs)),
        triggered: isExtra && dayOfDateTick(timeline.schedules, scheduledAtMs) === undefined,
      };
      if (isExtra) continue;
      nextMs = timeline.latest(scheduledAtMs - 1);
      add(missingBetween(timeline, nextMs, scheduledAtMs));
    }
  }
}
