// Moves a job past ticks that may have run without a record, as between a backup and its restore.
// Those ticks become `unconfirmed`, which is open. A tick that the option `missed` would give up
// after an outage gets no outcome instead. In a recovery, the ticks that were already open become
// `unconfirmed` too, because an operator may have run them since.

import { type Range, withinRangeLimit, withOpenTicks } from '../stored/outcome-ranges.js';
import {
  coveredStateOf,
  encodeOutcomes,
  endingOf,
  type Outcomes,
  withEnding,
} from '../stored/outcomes.js';
import { upToDate } from '../stored/old-records.js';
import { withUnfinished } from '../stored/record-changes.js';
import {
  type JobRecord,
  type StoredRequest,
  ticksLeft,
  unfinishedTicks,
} from '../stored/records.js';
import { withAllSchedules } from '../stored/schedule-list.js';
import { iso } from '../timing/local-time.js';
import { missingBetween } from '../timing/missing-dates.js';
import { type Period, readableTimeline, type Timeline } from '../timing/timeline.js';
import { type StoredKeys, withSummary } from './job-view.js';
import { lastTicksOfLostDates } from './lost-dates.js';

/** What an advance changes. */
export interface AdvancePlan {
  /** The first and the last scheduled tick that the job moves past. */
  readonly firstAtMs: number | undefined;
  readonly lastAtMs: number | undefined;
  /** The number of ticks that become open. */
  readonly opened: number;
  /** The requests to delete, because a worker may have carried them out. */
  readonly canceled: readonly StoredRequest[];
  /** The new JSON of the record. */
  readonly record: string;
  /** The new JSON of the outcomes. Undefined if they stay as they are. */
  readonly outcomes: string | undefined;
}

/** The outcomes have room for 500,000 open ticks, of which this leaves some to other causes. */
const GAP_TICKS_MAX = 400_000;
/** Limits the memory of the searches that jobs share. */
const SHARED_TICKS_MAX = 2_000_000;

/** Plans the advances of any number of jobs. Jobs with the same schedule share their searches. */
export class Advances {
  /** By period, its latest ticks, newest first. */
  readonly #ticks = new Map<string, number[]>();
  #tickCount = 0;
  readonly #dataAtMs: number | undefined;

  /** For a recovery, `dataAtMs` is the time of the recovered data. */
  constructor(dataAtMs?: number) {
    this.#dataAtMs = dataAtMs;
  }

  /** Returns undefined if the job has already reached `toMs`, except in a recovery. */
  plan(keys: StoredKeys, toMs: number): AdvancePlan | undefined {
    const { record, requests } = keys;
    const { doneMs } = coveredStateOf(record);
    const dataAtMs = this.#dataAtMs;
    const isRecovery = dataAtMs !== undefined;
    if (toMs <= doneMs && !isRecovery) return undefined;
    const timeline = readableTimeline(withAllSchedules(record, keys.schedules));
    // The old cluster may have carried out any request, whatever the clock of the new one says.
    const startedMs = (it: StoredRequest): number[] =>
      ticksLeft(record, it).filter((ms) => isRecovery || ms <= toMs);
    const canceled = requests.filter(
      (it) => it.action !== 'skip' && (it.openThroughMs !== undefined || startedMs(it).length > 0),
    );
    const before = upToDate(keys.outcomes, record, keys.history, timeline);
    const passed = this.#open(record, timeline, before, canceled.flatMap(startedMs), toMs);
    const { openedMs, missingMs } = passed;
    const allMissing = [...new Set([...(record.missingMs ?? []), ...missingMs])];
    const pastMissing = allMissing.filter((ms) => ms <= Math.max(toMs, doneMs));
    const { outcomes, doubtedMs } = isRecovery
      ? withOpenUnconfirmed(passed.outcomes, timeline, pastMissing, record.clearedMs)
      : { outcomes: passed.outcomes, doubtedMs: [] };
    const gap = { firstMs: Infinity, lastMs: -1, ...record.gap };
    for (const ms of openedMs.concat(doubtedMs)) {
      gap.firstMs = Math.min(gap.firstMs, ms);
      gap.lastMs = Math.max(gap.lastMs, ms);
    }
    const isChanged = outcomes !== before || missingMs.length > 0;
    const moved = {
      ...movedTo(Math.max(toMs, Date.parse(record.tick)), record, timeline, canceled),
      ...(isRecovery && { recovery: { dataAtMs, atMs: toMs } }),
    };
    const next = isChanged
      ? withSummary({ ...moved, gap, missingMs: allMissing }, outcomes)
      : moved;
    const firstAtMs = timeline.after(doneMs) ?? Infinity;
    const stored = { ...outcomes, missingMs: next.missingMs, seen: coveredStateOf(next) };
    return {
      firstAtMs: firstAtMs <= toMs ? firstAtMs : undefined,
      lastAtMs: firstAtMs <= toMs ? timeline.latest(toMs) : undefined,
      opened: openedMs.length,
      canceled,
      record: JSON.stringify(next),
      outcomes: isChanged ? encodeOutcomes(stored) : undefined,
    };
  }

  #open(
    record: JobRecord,
    timeline: Timeline,
    before: Outcomes,
    requestedMs: readonly number[],
    toMs: number,
  ): { readonly outcomes: Outcomes; readonly openedMs: number[]; readonly missingMs: number[] } {
    const startedMs = Date.parse(record.tick);
    // If the option is not known, it may be `all`.
    const { missed = 'all' } = record.written ?? {};
    let outcomes = before;
    const [openedMs, missingMs]: [number[][], number[]] = [[], []];
    const datesMs: number[] = [];
    for (const period of timeline.periods) {
      const { isOncePerDate } = period.calendar;
      if (missed === 'unset' && !isOncePerDate)
        datesMs.push(...lastTicksOfLostDates({ outcomes, timeline }, period, startedMs, toMs));
      if (missed !== 'all' && !(missed === 'unset' && isOncePerDate)) continue;
      const ticksMs = this.#ticksOf(period, startedMs, toMs);
      if (ticksMs.length === 0) continue;
      const scheduled = withinRangeLimit(withOpenTicks(outcomes.scheduled, ticksMs, 'unconfirmed'));
      outcomes = { ...outcomes, scheduled };
      const hasLater = (before.scheduled.at(-1)?.toMs ?? 0) > startedMs;
      openedMs.push(hasLater ? ticksMs.filter((ms) => !endingOf(before, ms)) : ticksMs);
      for (const [at, ms] of (isOncePerDate ? ticksMs : []).entries())
        missingMs.push(...missingBetween(timeline, ticksMs[at - 1] ?? timeline.latest(ms - 1), ms));
    }
    const latestMs = missed === 'skip' ? undefined : timeline.latest(toMs);
    const isDue = latestMs !== undefined && latestMs > startedMs && !endingOf(before, latestMs);
    const singlesMs = [
      ...datesMs,
      ...(isDue ? [latestMs] : []),
      ...(record.attempt > 0 ? [startedMs] : []),
      ...requestedMs,
    ].filter((ms) => endingOf(before, ms) !== 'succeeded');
    const moreMs = [...new Set(singlesMs)].filter((ms) => !openedMs.some((it) => it.includes(ms)));
    for (const ms of singlesMs) outcomes = withEnding(outcomes, timeline, ms, 'unconfirmed');
    return { outcomes, openedMs: moreMs.concat(...openedMs), missingMs };
  }

  /** The ticks of a period that lie after `afterMs` and up to `toMs`, oldest first. */
  #ticksOf({ calendar, ...period }: Period, afterMs: number, toMs: number): number[] {
    const [startMs, endMs] = [Math.max(afterMs, period.afterMs), Math.min(toMs, period.throughMs)];
    if (startMs >= endMs) return [];
    const key = `${endMs} ${calendar.timezone} ${calendar.cron}`;
    if (this.#tickCount > SHARED_TICKS_MAX) {
      this.#ticks.clear();
      this.#tickCount = 0;
    }
    const ticksMs = this.#ticks.get(key) ?? [];
    this.#ticks.set(key, ticksMs);
    const oldestMs = ticksMs.at(-1) ?? endMs + 1;
    if (oldestMs > startMs && ticksMs.length < GAP_TICKS_MAX) {
      for (const ms of calendar.backFrom(oldestMs - 1)) {
        this.#tickCount += 1;
        if (ticksMs.push(ms) === GAP_TICKS_MAX || ms <= startMs) break;
      }
    }
    return ticksMs.filter((ms) => ms > startMs).reverse();
  }
}

/** `doubtedMs` has the first and the last tick of each changed range that the job shows as open. */
function withOpenUnconfirmed(
  before: Outcomes,
  timeline: Timeline,
  missingMs: readonly number[],
  clearedMs = -1,
): { readonly outcomes: Outcomes; readonly doubtedMs: number[] } {
  const isKnown = ({ open, ending }: Range): boolean => open > 0 && ending !== 'unconfirmed';
  const known = [...before.scheduled, ...before.triggered].filter(isKnown);
  const doubt = (ranges: readonly Range[]): Range[] =>
    ranges.map((it) => (isKnown(it) ? { ...it, ending: 'unconfirmed' } : it));
  let outcomes =
    known.length === 0
      ? before
      : { ...before, scheduled: doubt(before.scheduled), triggered: doubt(before.triggered) };
  const datesMs = missingMs.filter((ms) => !endingOf(before, ms));
  for (const ms of datesMs) outcomes = withEnding(outcomes, timeline, ms, 'unconfirmed');
  const endsMs = known.flatMap(({ fromMs, toMs }) => (toMs > clearedMs ? [fromMs, toMs] : []));
  return { outcomes, doubtedMs: [...endsMs, ...datesMs] };
}

/** Keeps `running`, from which the next leader adds the interrupted attempt to the history. */
function movedTo(
  toMs: number,
  record: JobRecord,
  timeline: Timeline,
  canceled: readonly StoredRequest[],
): JobRecord {
  const kept = unfinishedTicks(record).filter(
    ({ request }) => request !== undefined && !canceled.some(({ id }) => id === request),
  );
  // Without a readable schedule, only a worker can tell the next tick.
  const nextMs = timeline.periods.length === 0 ? undefined : (timeline.after(toMs) ?? null);
  const moved = { tick: iso(toMs), attempt: 0, nextMs, waitsAfter: undefined };
  return { ...record, ...moved, ...withUnfinished(kept) };
}
