import {
  iso,
  type JobHistoryEntry,
  type JobRecord,
  type JobRun,
  type Unfinished,
} from './records.js';

/** The change to a record that ends its open attempt. */
export const NO_RUN: Partial<JobRecord> = { running: undefined };

/** The changes to a record that finish a tick, so that it gets no further attempt. */
export function finished(
  record: JobRecord,
  { scheduledAtMs, request }: Unfinished,
  total?: 'completed' | 'failed',
): Partial<JobRecord> {
  return {
    ...NO_RUN,
    unfinished: undefined,
    ...(request === undefined
      ? { tick: iso(scheduledAtMs), attempt: 0 }
      : { served: { request, throughMs: scheduledAtMs } }),
    ...(total && { [total]: record[total] + 1 }),
  };
}

/** The entries of a history that are about this tick, in the history's order. */
export function runsOf(history: readonly JobHistoryEntry[], tickMs: number): readonly JobRun[] {
  return history.filter(
    (entry): entry is JobRun =>
      entry.type === 'run' &&
      (entry.skippedFromMs ?? entry.scheduledAtMs) <= tickMs &&
      tickMs <= entry.scheduledAtMs,
  );
}

export function hasSucceeded(history: readonly JobHistoryEntry[], tickMs: number): boolean {
  return runsOf(history, tickMs).some(({ result }) => result === 'succeeded');
}
