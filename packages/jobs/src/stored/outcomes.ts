// The lasting outcome of each tick. `withEntry` sets it from the history entry that ends an
// attempt.

import {
  withinRangeLimit,
  decodeRanges,
  type Ending,
  encodeRanges,
  openIn,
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

/** The endings of a job's ticks, as ranges of tick times. */
export interface Outcomes {
  /** The record's `tick` when the first outcome could be stored. */
  readonly sinceMs: number;
  /** The ranges of the schedule's ticks. */
  readonly scheduled: readonly Range[];
  /** One range for each tick of a trigger. */
  readonly triggered: readonly Range[];
  /** The state of the record that these outcomes cover. */
  readonly seen: Seen | undefined;
  /** A copy of the record's field, which an operator's rewrite of the record would lose. */
  readonly missingMs?: readonly number[] | undefined;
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

/** How the tick has ended. Undefined if it has no outcome. */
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
  if (entry.isOpen === true) return withDropped(outcomes, ticks, skippedFromMs ?? tickMs, tickMs);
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

/** Drops the last of these ticks on each date, and skips the others. */
function withDropped(outcomes: Outcomes, ticks: Ticks, firstMs: number, lastMs: number): Outcomes {
  let { scheduled } = outcomes;
  for (let ms = firstMs; ms <= lastMs;) {
    const droppedMs = Math.min(ticks.lastOfDate?.(ms) ?? ms, lastMs);
    if (ms < droppedMs) scheduled = withGapsSkipped(scheduled, ticks, ms, droppedMs - 1);
    scheduled = withinRangeLimit(withTick(scheduled, ticks, droppedMs, 'dropped'));
    ms = ticks.after(droppedMs) ?? Number.POSITIVE_INFINITY;
  }
  return { ...outcomes, scheduled };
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

const openRanges = (ranges: readonly Range[], afterMs: number): Range[] =>
  ranges.filter(({ open, toMs }) => open > 0 && toMs > afterMs);

/** The open ticks of the ranges that end after `afterMs`, and `addedMs`, oldest first. */
export function* unrepairedTicks(
  { scheduled, triggered }: Outcomes,
  ticks: Ticks,
  afterMs = -1,
  addedMs: readonly number[] = [],
): Generator<number> {
  const others = [...openRanges(triggered, afterMs).map(({ toMs }) => toMs), ...addedMs];
  others.sort((one, other) => one - other);
  for (const range of openRanges(scheduled, afterMs)) {
    for (const tickMs of openIn(range, ticks)) {
      while ((others[0] ?? Infinity) < tickMs) yield* others.splice(0, 1);
      yield tickMs;
    }
  }
  yield* others;
}

/** Counts the open ticks in the ranges that end after `clearedMs`, and finds the latest. */
export function unrepairedOf({ scheduled, triggered }: Outcomes, clearedMs = -1): Unrepaired {
  const ranges = openRanges([...scheduled, ...triggered], clearedMs);
  const ticks = ranges.reduce((sum, { open }) => sum + open, 0);
  return { ticks, lastMs: ticks > 0 ? Math.max(...ranges.map(({ toMs }) => toMs)) : undefined };
}

export function encodeOutcomes({
  sinceMs,
  seen,
  missingMs,
  scheduled,
  triggered,
}: Outcomes): string {
  const ranges = { scheduled: encodeRanges(scheduled), triggered: encodeRanges(triggered) };
  return JSON.stringify({ sinceMs, seen, missingMs, ...ranges });
}

export function parseOutcomes(value: Uint8Array): Outcomes | undefined {
  const json = parseJson(value) as Outcomes;
  if (!isOutcomesHeader(json)) return undefined;
  const [scheduled, triggered] = [json.scheduled, json.triggered].map(decodeRanges);
  const { sinceMs, seen, missingMs } = json;
  return scheduled && triggered && { sinceMs, seen, missingMs, scheduled, triggered };
}
