import { RaftdError } from '../base/errors.js';
import { warnProcess } from '../base/own-process.js';
import type { Clock } from '../base/ports.js';

const REPEAT_MS = 60_000;

/**
 * When the next warning may be emitted. All clients and jobs in the process share this time,
 * because a process may have thousands of jobs.
 */
let nextWarningAtMs = Number.NEGATIVE_INFINITY;

/** Warns if the error lasts until an operator acts. Call this before a retry that has no limit. */
export function warnIfOperatorNeeded(clock: Clock, error: unknown): void {
  const nowMs = clock.monotonicMs();
  if (!(error instanceof RaftdError) || nowMs < nextWarningAtMs) return;
  if (error.code === 'QUOTA_EXCEEDED') {
    warnProcess('RAFTD_NO_SPACE', `this worker waits for space in the cluster: ${error.message}`);
  } else if (error.code === 'FEATURE_UNAVAILABLE') {
    const until = 'until all nodes are upgraded, and run without --feature-level';
    warnProcess('RAFTD_FEATURE_UNAVAILABLE', `this worker waits ${until}: ${error.message}`);
  } else return;
  nextWarningAtMs = nowMs + REPEAT_MS;
}
