import { RaftdError } from '../base/errors.js';
import { warnProcess } from '../base/own-process.js';
import type { Clock } from '../base/ports.js';

const REPEAT_MS = 60_000;

/** The errors that last until an operator acts, each with its warning and what it waits for. */
const WARNINGS: Partial<Record<RaftdError['code'], readonly [code: string, until: string]>> = {
  QUOTA_EXCEEDED: ['RAFTD_NO_SPACE', 'for space in the cluster'],
  FEATURE_UNAVAILABLE: [
    'RAFTD_FEATURE_UNAVAILABLE',
    'until all nodes are upgraded, and run without --feature-level',
  ],
};

/**
 * When the next warning may be emitted. All clients and jobs in the process share this time,
 * because a process may have thousands of jobs.
 */
let nextWarningAtMs = Number.NEGATIVE_INFINITY;

/** Warns if the error lasts until an operator acts. Call this before a retry that has no limit. */
export function warnIfOperatorNeeded(clock: Clock, error: unknown): void {
  if (!(error instanceof RaftdError)) return;
  const [code, until] = WARNINGS[error.code] ?? [];
  const nowMs = clock.monotonicMs();
  if (code === undefined || nowMs < nextWarningAtMs) return;
  nextWarningAtMs = nowMs + REPEAT_MS;
  warnProcess(code, `this worker waits ${until}: ${error.message}`);
}
