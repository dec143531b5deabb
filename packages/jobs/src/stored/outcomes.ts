// The lasting outcome of each tick. `withEntry` sets it from the history entry that ends an
// attempt. For workers that write no history, `upToDate` derives it from the record's totals.

import {
  withinRangeLimit,
  decodeRanges,
  type Ending,
  encodeRanges,
  failedIn,
  type Range,
  rangeAt,
  type Ticks,
  withGapsSkipped,
  without,
  withTick,
} from './outcome-ranges.js';
import {
  isOutcomesHeader,
  type JobHistoryEntry,
  type JobRecord,
  parseJson,
  type Unrepaired,
} from './records.js';

/** Which ticks of a job succeeded, failed or were skipped, as ranges of tick times. */
export interface Outcomes {
  /** The record's `tick` when the first outcome could be stored. */
  readonly sinceMs: number;
  /** The ranges of the schedule's ticks. */
  readonly scheduled: readonly Range[];
  /** One range for each tick of a trigger. */
  readonly triggered: readonly Range[];
  /** The state of the record that these outcomes cover. */
  readonly seen: Seen | undefined;
}

/** The progress and totals that a job's record had when its outcomes were stored. */
interface Seen extends Pick<JobRecord, 'completed' | 'failed'> {
  /** The id of the first history entry that the outcomes do not cover. */
  readonly nextId: number;
  /** The schedule had finished all ticks up to this time. */
  readonly doneMs: number;
}

/** The most ticks of older workers whose outcomes are derived from the totals at once. */
const DERIVED_TICKS_MAX = 1_000;
const NO_TICKS: Ticks = { after: () => undefined };

/** Whether an operator added the tick. Scheduled ticks are whole seconds; added ones never are. */
export const isTriggered = (tickMs: number): boolean => tickMs % 1_000 !== 0;

/** The range of outcomes that contains the tick, if any. */
export function rangeOf(outcomes: Outcomes, tickMs: number): Range | undefined {
  return rangeAt(isTriggered(tickMs) ? outcomes.triggered : outcomes.scheduled, tickMs);
}

/** Whether the tick succeeded, failed or was skipped. Undefined if it has no outcome. */
export function endingOf(outcomes: Outcomes, tickMs: number): Ending | undefined {
  return rangeOf(outcomes, tickMs)?.ending;
}

function withEnding(outcomes: Outcomes, ticks: Ticks, tickMs: number, ending: Ending): Outcomes {
  return isTriggered(tickMs)
    ? {
        ...outcomes,
        triggered: withinRangeLimit(withTick(outcomes.triggered, NO_TICKS, tickMs, ending)),
      }
    : {
        ...outcomes,
        scheduled: withinRangeLimit(withTick(outcomes.scheduled, ticks, tickMs, ending)),
      };
}

/** Returns the outcomes, updated with the result that one history entry reports. */
export function withEntry(outcomes: Outcomes, ticks: Ticks, entry: JobHistoryEntry): Outcomes {
  if (entry.type !== 'run') return outcomes;
  const { result, scheduledAtMs: tickMs, skippedFromMs, willRetry, cause } = entry;
  if (skippedFromMs !== undefined) {
    const scheduled = withGapsSkipped(outcomes.scheduled, ticks, skippedFromMs, tickMs);
    return { ...outcomes, scheduled: withinRangeLimit(scheduled) };
  }
  // Such a tick gets another attempt.
  if (result === 'interrupted' || result === 'running') return outcomes;
  // If a forced repeat of a succeeded tick is skipped, keep the success. Otherwise a backfill would
  // run the tick again.
  if (result === 'skipped' && endingOf(outcomes, tickMs) === 'succeeded') return outcomes;
  // A requested tick counts as failed between its attempts, because its request can be canceled.
  if (willRetry === true && cause === 'schedule') return outcomes;
  return withEnding(outcomes, ticks, tickMs, result === 'timed-out' ? 'failed' : result);
}

/** Forgets the scheduled ticks after `timeMs`, so that the schedule runs them again. */
export function rewound(outcomes: Outcomes, ticks: Ticks, timeMs: number): Outcomes {
  const scheduled = without(outcomes.scheduled, ticks, timeMs + 1, Number.POSITIVE_INFINITY);
  return { ...outcomes, scheduled };
}

/** The record's progress and totals, in the form that is stored as `Outcomes.seen`. */
export function coveredStateOf({ nextId = 0, tick, attempt, completed, failed }: JobRecord): Seen {
  return { nextId, doneMs: Date.parse(tick) - Number(attempt > 0), completed, failed };
}

/**
 * Adds what older workers, which keep no outcomes, have done since the outcomes were stored. A tick
 * whose result is uncertain gets no outcome, because a guess could repeat it or hide its failure.
 */
export function upToDate(
  stored: Outcomes | undefined,
  record: JobRecord,
  history: readonly JobHistoryEntry[],
  ticks: Ticks,
): Outcomes {
  const now = coveredStateOf(record);
  const { seen } = stored ?? {};
  const entries = history.filter(({ id }) => id >= (seen?.nextId ?? 0)).toReversed();
  // The record has a copy of the last run, which counts if the given history lacks it.
  if (
    record.last &&
    record.last.id >= (seen?.nextId ?? 0) &&
    record.last.id > (entries.at(-1)?.id ?? -1)
  )
    entries.push(record.last);
  let outcomes = stored ?? { sinceMs: now.doneMs, scheduled: [], triggered: [], seen };
  // Ids are consecutive, so fewer entries than new ids means that some were overwritten.
  if (seen !== undefined && entries.length < now.nextId - seen.nextId)
    outcomes = withoutSkips(outcomes, now.doneMs);
  for (const entry of entries) outcomes = withEntry(outcomes, ticks, entry);
  // The totals tell something only if every run with a history entry can be subtracted from them.
  if (seen === undefined || entries.length !== now.nextId - seen.nextId) return outcomes;
  // The oldest versions store only totals, which suffice if all their ticks ended the same way.
  const runs = entries.filter((entry) => entry.type === 'run').filter((run) => !run.willRetry);
  const count = (...results: string[]): number =>
    runs.filter(({ result }) => results.includes(result)).length;
  const completed = now.completed - seen.completed - count('succeeded');
  const failed = now.failed - seen.failed - count('failed', 'timed-out');
  const total = completed + failed;
  if (Math.min(completed, failed) !== 0 || total === 0 || total > DERIVED_TICKS_MAX)
    return outcomes;
  // Those workers know no requests, so they may also have run a tick that a request has run.
  const bySchedule = entries
    .filter((entry) => entry.type === 'run' && entry.cause === 'schedule')
    .reduce<Outcomes>((all, entry) => withEntry(all, ticks, entry), { ...outcomes, scheduled: [] });
  const span = { ...now, afterMs: seen.doneMs, limit: total + 1 };
  const open = withoutOutcome(outcomes, ticks, span);
  // With more ticks than runs, some ticks were skipped, and nothing says which.
  if (open.length !== total || withoutOutcome(bySchedule, ticks, span).length !== total)
    return outcomes;
  for (const tickMs of open)
    outcomes = withEnding(outcomes, ticks, tickMs, failed > 0 ? 'failed' : 'succeeded');
  return outcomes;
}

/**
 * Forgets the skipped ranges up to `doneMs`, because a request may have run those ticks in a part
 * of the history that is lost.
 */
function withoutSkips(outcomes: Outcomes, doneMs: number): Outcomes {
  const isKept = ({ ending, toMs }: Range): boolean => ending !== 'skipped' || toMs > doneMs;
  return { ...outcomes, scheduled: outcomes.scheduled.filter(isKept) };
}

function withoutOutcome(
  outcomes: Outcomes,
  ticks: Ticks,
  { afterMs, doneMs, limit }: { afterMs: number; doneMs: number; limit: number },
): readonly number[] {
  const found: number[] = [];
  for (let ms = ticks.after(afterMs); ms !== undefined && ms <= doneMs && found.length < limit; ) {
    const range = rangeOf(outcomes, ms);
    if (range === undefined) found.push(ms);
    ms = ticks.after(range?.toMs ?? ms);
  }
  return found;
}

const failedRanges = ({ scheduled, triggered }: Outcomes, afterMs: number): Range[] =>
  [...scheduled, ...triggered].filter(({ failed, toMs }) => failed > 0 && toMs > afterMs);

/** The failed ticks, in the order of their ranges. */
export function* failedTicks(outcomes: Outcomes, ticks: Ticks, clearedMs = -1): Generator<number> {
  const ranges = failedRanges(outcomes, clearedMs);
  for (const range of ranges.sort((one, other) => one.fromMs - other.fromMs))
    yield* failedIn(range, ticks);
}

/** Counts the failed ticks in the ranges that end after `clearedMs`, and finds the latest. */
export function unrepairedOf(outcomes: Outcomes, clearedMs = -1): Unrepaired {
  const ranges = failedRanges(outcomes, clearedMs);
  const ticks = ranges.reduce((sum, { failed }) => sum + failed, 0);
  return { ticks, lastMs: ticks > 0 ? Math.max(...ranges.map(({ toMs }) => toMs)) : undefined };
}

export function encodeOutcomes({ sinceMs, seen, scheduled, triggered }: Outcomes): string {
  const ranges = { scheduled: encodeRanges(scheduled), triggered: encodeRanges(triggered) };
  return JSON.stringify({ sinceMs, seen, ...ranges });
}

export function parseOutcomes(value: Uint8Array): Outcomes | undefined {
  const json = parseJson(value) as Outcomes;
  if (!isOutcomesHeader(json)) return undefined;
  const [scheduled, triggered] = [json.scheduled, json.triggered].map(decodeRanges);
  const { sinceMs, seen } = json;
  return scheduled && triggered && { sinceMs, seen, scheduled, triggered };
}
