// The lasting outcome of each tick. `withEntry` sets it from the history entry that ends an
// attempt.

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

/** Returns the outcomes with the ending of one tick. */
export function withEnding(
  outcomes: Outcomes,
  ticks: Ticks,
  tickMs: number,
  ending: Ending,
): Outcomes {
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
