import { RaftdError } from '../base/errors.js';
import { warnProcess } from '../base/own-process.js';
import type { Clock } from '../base/ports.js';

const REPEAT_MS = 60_000;

/** Shared by the process, which may have thousands of elections and jobs. */
let nextWarningAtMs = Number.NEGATIVE_INFINITY;

/** Call this before a retry that has no limit. A lack of space lasts until an operator acts. */
export function warnIfNoSpace(clock: Clock, error: unknown): void {
  if (!(error instanceof RaftdError) || error.code !== 'QUOTA_EXCEEDED') return;
  const nowMs = clock.monotonicMs();
  if (nowMs < nextWarningAtMs) return;
  nextWarningAtMs = nowMs + REPEAT_MS;
  warnProcess('RAFTD_NO_SPACE', `this worker waits for space in the cluster: ${error.message}`);
}
