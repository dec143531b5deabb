import { RaftdError } from '../base/errors.js';
import { warnProcess } from '../process/own-process.js';
import type { Clock } from '../base/ports.js';

const REPEAT_MS = 60_000;

/**
 * When the next warning may be emitted. All clients and jobs in the process share this time,
 * because a process may have thousands of jobs.
 */
let nextWarningAtMs = Number.NEGATIVE_INFINITY;

/**
 * Warns if the error is QUOTA_EXCEEDED. Call this before a retry that has no limit, because a lack
 * of space lasts until an operator acts.
 */
export function warnIfNoSpace(clock: Clock, error: unknown): void {
  if (!(error instanceof RaftdError) || error.code !== 'QUOTA_EXCEEDED') return;
  const nowMs = clock.monotonicMs();
  if (nowMs < nextWarningAtMs) return;
  nextWarningAtMs = nowMs + REPEAT_MS;
  warnProcess('RAFTD_NO_SPACE', `this worker waits for space in the cluster: ${error.message}`);
}
