// The changes to a record that start and finish a tick.

import { iso } from '../timing/local-time.js';
import {
  type JobRecord,
  type JobRun,
  unfinishedTicks,
  type StoredRequest,
  ticksLeft,
  type Unfinished,
} from './records.js';

/** One atomic write of a leader. */
export interface Change {
  /** The fields of the job's record to change. */
  readonly record?: Partial<JobRecord> | undefined;
  /** A request with the ticks that it has left. */
  readonly request?: StoredRequest | undefined;
  /** The keys of finished requests. */
  readonly deleted?: readonly string[] | undefined;
}

/**
 * Returns the record fields that hold these unfinished ticks. The schedule's tick goes into
 * `unfinished`, where `unfinishedTicks` looks for it.
 */
export function withUnfinished(ticks: readonly Unfinished[]): Partial<JobRecord> {
  const [unfinished, ...others] = ticks.toSorted((a, b) => (a.request ?? 0) - (b.request ?? 0));
  return { unfinished, alsoUnfinished: others.length > 0 ? others : undefined };
}

const othersThan = (record: JobRecord, tick: Unfinished): readonly Unfinished[] =>
  unfinishedTicks(record).filter(({ scheduledAtMs }) => scheduledAtMs !== tick.scheduledAtMs);

/** Stores a tick that gets a further attempt, and ends the attempt in progress. */
export function withRetryPending(record: JobRecord, tick: Unfinished): Partial<JobRecord> {
  const { scheduledAtMs, attempt, request } = tick;
  return {
    running: undefined,
    ...(request === undefined && { tick: iso(scheduledAtMs), attempt }),
    ...withUnfinished([...othersThan(record, tick), tick]),
  };
}

/** Moves the schedule or the request past a tick, and ends the attempt in progress. */
export function finished(
  record: JobRecord,
  tick: Unfinished,
  requests: readonly StoredRequest[],
  total?: 'completed' | 'failed',
): Change {
  const { scheduledAtMs } = tick;
  const changes = {
    running: undefined,
    ...withUnfinished(unfinishedTicks(record).filter(({ request }) => request !== tick.request)),
    ...(total && { [total]: record[total] + 1 }),
  };
  if (tick.request === undefined)
    return { record: { ...changes, tick: iso(scheduledAtMs), attempt: 0 } };
  const request = requests.find(({ id }) => id === tick.request);
  if (request === undefined) return { record: changes };
  // `served` holds the progress of one request. The others are rewritten without the tick.
  if (request === requests.find(({ action, needsOutcomes }) => action !== 'skip' && !needsOutcomes))
    return { record: { ...changes, served: { request: request.id, throughMs: scheduledAtMs } } };
  const ticksMs = ticksLeft(record, request).filter((ms) => ms > scheduledAtMs);
  if (ticksMs.length === 0) return { record: changes, deleted: [request.key] };
  return { record: changes, request: { ...request, ticksMs } };
}

const hasFailedTick = ({ result, willRetry }: JobRun): boolean =>
  (result === 'failed' || result === 'timed-out') && willRetry !== true;

/** The record's `failure` once `run` has replaced its last run. */
export function failureAfter({ last, failure }: JobRecord, run: JobRun): JobRecord['failure'] {
  if (hasFailedTick(run)) return undefined;
  const isLastFailed = last !== undefined && hasFailedTick(last);
  const latest = isLastFailed ? { scheduledAtMs: last.scheduledAtMs, error: last.error } : failure;
  const isRepaired = run.result === 'succeeded' && run.scheduledAtMs === latest?.scheduledAtMs;
  return isRepaired ? undefined : latest;
}
